package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.BitSet;
import java.util.List;

/** Carries messages between members. It may be unreliable at first, and is timely from then on. */
final class Network {
  private static final long LONGEST_EXTRA_NANOS = 3_000 * VirtualTime.MILLI;

  private final FairnessRun run;
  private final Dice dice;
  private final MessageVerifier verifier;
  private final double loss;
  private final long extraNanos;
  private final BitSet disturbed = new BitSet();
  private boolean healed;

  Network(FairnessRun run, Dice dice) {
    this.run = run;
    this.dice = dice;
    Genesis genesis = run.genesis;
    // Faulty members choose which messages to send, but do not forge payloads.
    verifier =
        new MessageVerifier(
            Membership.of(genesis),
            LeaderSchedule.of(genesis),
            run.crypto,
            new CertificateVerifier(
                Membership.of(genesis), Thresholds.of(genesis.committee()), run.crypto),
            (_, _) -> true);
    loss = dice.pick(List.of(0.0, 0.3, 1.0));
    extraNanos = dice.between(0, Math.min(run.plan.unreliableNanos, LONGEST_EXTRA_NANOS));
    double share = dice.pick(List.of(0.2, 0.5, 1.0));
    for (int member = 0; member < run.plan.seating.size(); member++) {
      disturbed.set(member, dice.chance(share));
    }
    healed = run.plan.unreliableNanos == 0;
  }

  /** Ends the faults, and returns the time until the last delayed message has arrived. */
  long heal() {
    healed = true;
    return extraNanos + run.plan.delays.mostNanos();
  }

  /** Sends a message over the link from its sender to a member. */
  void send(Packet packet, int to) {
    long delay = delayNanos(packet.from, to);
    if (!healed && (disturbed.get(packet.from) || disturbed.get(to))) {
      if (dice.chance(loss)) {
        return;
      }
      delay += dice.between(0, extraNanos);
    }
    deliverAfter(delay, packet, to);
  }

  void deliverAfter(long nanos, Packet packet, int to) {
    run.time.after(nanos, () -> run.node(to).receive(packet));
  }

  long delayNanos(int from, int to) {
    return run.plan.delays.draw(from, to, dice);
  }

  /** Returns the input that a packet becomes. */
  Input input(Packet packet) {
    Input input = packet.input;
    if (input == null) {
      if (!(verifier.check(run.node(packet.from).peer, packet.message)
          instanceof Verification.Passed passed)) {
        throw new Violation(
            "verification", "member %d sent the invalid %s".formatted(packet.from, packet.message));
      }
      input = new Input.Received(passed.message());
      packet.input = input;
    }
    return input;
  }
}
