package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaConfig;
import io.hotshot4j.core.TimerKind;
import io.hotshot4j.core.TraceEvent;
import io.hotshot4j.core.Tuning;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.tree.PayloadKey;
import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.world.Library;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One member: a real replica, with a pool, a disk and an application that makes one call at a time.
 */
final class Node {
  final int index;
  final PeerId peer;
  final boolean faulty;

  private final FairnessRun run;
  private final PublicKey key;
  private final Replica replica;
  private final SimDisk disk;
  private final Dice dice;
  private final List<Timer> timers = new ArrayList<>();

  /** The running call of the application, and those that wait for it. */
  private final Deque<Runnable> calls = new ArrayDeque<>();

  /**
   * The undecided transactions that this member knows, and those of them that its clients
   * submitted.
   */
  private final BitSet pool = new BitSet();

  private final BitSet own = new BitSet();
  private final Map<Hash, Block> accepted = new HashMap<>();

  /** The block that the next one is expected to extend. */
  private Block tip;

  private int reportedPending;
  private int nextProposer;
  private long view;

  Node(FairnessRun run, int index, Dice dice) {
    this.run = run;
    this.index = index;
    this.dice = dice;
    Genesis genesis = run.genesis;
    key = genesis.committee().member(index).key();
    peer = key.toPeerId();
    faulty = run.plan.seating.isFaulty(index);
    Recovered fresh = Recovered.fresh(genesis);
    disk = new SimDisk(run.time, fresh.record());
    ReplicaConfig config =
        ReplicaConfig.of(
            Membership.of(genesis),
            key,
            true,
            run.plan.pacing.timing(index, run.plan.timing),
            run.crypto);
    replica =
        new Replica(
            (run.plan.commitVotesOff.get(index) ? config : config.withCommitVotes())
                .withTuning(
                    Tuning.NONE.withPacing(
                        run.plan.pacing.spacing(index), run.plan.pacing.trails(index))),
            fresh);
    tip = genesis.block();
    accepted.put(tip.commitment(), tip);
    nextProposer = index;
    for (TimerKind kind : TimerKind.values()) {
      timers.add(new Timer(run.time, () -> step(new Input.TimerFired(kind))));
    }
  }

  long view() {
    return view;
  }

  SafetyRecord record() {
    return replica.status().record();
  }

  Message sign(Unsigned statement) {
    return statement.signed(run.crypto.sign(key, statement.statement(run.genesis.domain())));
  }

  void step(Input input) {
    run.log.onInput(index, input);
    List<Effect> effects = replica.step(run.time.nowNanos(), input);
    for (int i = 0; i < effects.size(); i++) {
      run.log.onEffect(index, effects.get(i));
      execute(effects.get(i));
    }
  }

  void receive(Packet sent) {
    Packet packet = faulty ? run.coalition.admit(sent, this) : sent;
    if (packet == null) {
      return;
    }
    Message message = packet.message;
    if (message instanceof BlockRequest request) {
      Library.block(disk, request.leaf())
          .ifPresent(block -> send(new Packet(index, block), packet.from));
    } else if (message instanceof RangeRequest request) {
      send(new Packet(index, Library.range(disk, request.from())), packet.from);
    } else if (message instanceof Vote vote
        && vote.view().value() < view
        && !vote.view().isAfter(record().highQc().view())) {
      step(new Input.Stale(run.node(packet.from).peer, vote.view()));
    } else {
      step(run.network.input(packet));
    }
  }

  private void send(Recipients recipients, Packet packet) {
    if (recipients instanceof Recipients.Only only) {
      send(packet, run.index(only.peer()));
      return;
    }
    for (int to = 0; to < run.plan.seating.size(); to++) {
      if (to != index) {
        send(packet, to);
      }
    }
  }

  private void send(Packet packet, int to) {
    if (faulty) {
      run.coalition.send(packet, to);
    } else {
      run.network.send(packet, to);
    }
  }

  // ---------------------------------------------------------------- transactions

  /** Takes a client's transaction, and forwards it until it is in a block. */
  void submit(int transaction) {
    own.set(transaction);
    pool.set(transaction);
    forward();
    reportPool();
  }

  /** Takes transactions from another member. They are not forwarded any further. */
  void onForwarded(BitSet transactions) {
    pool.or(transactions);
    reportPool();
  }

  private BitSet notIn(Block block, BitSet transactions) {
    BitSet missing = (BitSet) transactions.clone();
    missing.andNot(run.contents.of(block).chain());
    return missing;
  }

  private void forward() {
    BitSet waiting = notIn(tip, own);
    if (nextProposer != index && !waiting.isEmpty()) {
      Node to = run.node(nextProposer);
      run.time.after(run.network.delayNanos(index, to.index), () -> to.onForwarded(waiting));
    }
  }

  /** Makes the replica see a pending transaction until the pool next changes. */
  void pretendToBeBusy() {
    report(1);
  }

  private void reportPool() {
    report(notIn(tip, pool).cardinality());
  }

  private void report(int pending) {
    if (pending != reportedPending) {
      reportedPending = pending;
      run.time.after(0, () -> step(new Input.PoolChanged(pending)));
    }
  }

  private void execute(Effect effect) {
    switch (effect) {
      case Effect.Attest attest -> onAttest(attest);
      case Effect.Return _ ->
          throw new IllegalStateException(
              "member " + index + " rejoins although it has its record");
      case Effect.Send send -> send(send.to(), new Packet(index, send.message()));
      case Effect.Disseminate payload -> onDisseminate(payload);
      case Effect.StoreBlock store ->
          disk.append(store.block(), run.contents.of(store.block()).payload(), store.justify());
      case Effect.Build build -> onBuild(build);
      case Effect.Validate validate -> onValidate(validate);
      case Effect.Decide decide -> onDecide(decide);
      case Effect.Redeliver again -> run.time.after(0, () -> step(again.input()));
      case Effect.SetTimer set -> onSetTimer(set);
      case Effect.CancelTimer cancel -> timers.get(cancel.timer().ordinal()).cancel();
      case Effect.NextProposer next -> onNextProposer(next);
      case Effect.Trace trace -> onTrace(trace);
      case Effect.Halt halt -> {
        if (!faulty) {
          throw Violation.halted(index, halt);
        }
      }
      // Only the runtime has a use for these.
      case Effect.SeekSnapshot _,
          Effect.TrustQc _,
          Effect.EnterView _,
          Effect.StandBack _,
          Effect.Overdue _,
          Effect.Overrun _,
          Effect.EndEpoch _ -> {}
    }
  }

  private void onNextProposer(Effect.NextProposer effect) {
    nextProposer = effect.member();
    forward();
  }

  // ---------------------------------------------------------------- application

  /** Starts a call once the earlier ones have finished. It must end with {@link #finishAfter}. */
  private void callApplication(Runnable call) {
    calls.add(call);
    if (calls.size() == 1) {
      call.run();
    }
  }

  private void finishAfter(long nanos, Runnable answer) {
    run.time.after(
        nanos,
        () -> {
          answer.run();
          calls.remove();
          if (!calls.isEmpty()) {
            calls.element().run();
          }
        });
  }

  private void onBuild(Effect.Build effect) {
    ApplicationTimes times = run.plan.application;
    BitSet included =
        faulty ? run.coalition.transactionsFor(effect.view()) : notIn(effect.parent(), pool);
    Contents.Content content =
        run.contents.create(effect.parent(), included, times.drawValidation(faulty, dice));
    run.checker.onBuilt(effect.view().value(), content.validationNanos());
    long nanos = faulty ? 0 : times.drawBuild(dice);
    run.checker.onBuilding(effect.view().value(), nanos);
    Input built = new Input.Built(effect.view(), effect.parent().commitment(), content.header());
    callApplication(() -> finishAfter(nanos, () -> step(built)));
  }

  private void onValidate(Effect.Validate effect) {
    Block block = effect.block();
    long nanos =
        run.plan.application.validationNanos(index, run.contents.of(block).validationNanos());
    callApplication(() -> {
      // Like the runtime, it skips a proposal whose view has ended without a certificate.
      if (effect.checkClock()
          && block.view().value() < view
          && !record().highQc().view().equals(block.view())) {
        finishAfter(0, () -> step(new Input.Validated(block.commitment(), false)));
      } else {
        finishAfter(faulty ? 0 : nanos, () -> onAccepted(block));
      }
    });
  }

  private void onAccepted(Block block) {
    accepted.put(block.commitment(), block);
    step(new Input.Validated(block.commitment(), true));
    if (block.view().value() == view) {
      tip = block;
      reportPool();
    } else {
      followCertificate();
    }
  }

  /** Transactions in a block that was not certified are pending again. */
  private void followCertificate() {
    tip = accepted.getOrDefault(record().highQc().leaf(), replica.status().decided());
    reportPool();
  }

  private void onDecide(Effect.Decide effect) {
    for (Effect.Decided decided : effect.blocks()) {
      Block block = decided.block();
      Contents.Content content = run.contents.of(block);
      disk.append(block, content.payload(), Optional.empty());
      disk.append(new SimDisk.Final(block.commitment(), decided.proof()));
      pool.andNot(content.chain());
      own.andNot(content.chain());
      if (!faulty) {
        run.onDecided(index, block, decided.proof());
      }
    }
    reportPool();
  }

  // ---------------------------------------------------------------- other effects

  private void onAttest(Effect.Attest effect) {
    Message message = sign(effect.statement());
    if (faulty && run.coalition.keepsSecret(message)) {
      return;
    }
    run.time.after(
        faulty ? 0 : run.plan.diskNanos,
        () -> {
          send(effect.to(), new Packet(index, message));
          step(new Input.Attested(message));
        });
  }

  private void onDisseminate(Effect.Disseminate effect) {
    Payload payload = run.contents.withPayload(effect.payload()).payload();
    Packet packet = new Packet(index, new DaProposal(effect.view(), payload.encoded()));
    packet.input =
        new Input.PayloadAvailable(
            effect.view(), effect.payload(), Hash.ZERO, PayloadKey.ANY, PayloadKey.ANY);
    send(Recipients.EVERYONE, packet);
  }

  private void onSetTimer(Effect.SetTimer effect) {
    timers.get(effect.timer().ordinal()).set(effect.atNanos());
    if (effect.timer() == TimerKind.VIEW && !faulty) {
      run.coalition.onDeadline(index, effect.atNanos());
    }
  }

  private void onTrace(Effect.Trace effect) {
    if (effect.event() instanceof TraceEvent.ViewEntered entered) {
      view = entered.view().value();
      followCertificate();
      if (faulty) {
        run.coalition.onFaultyMemberEntered(this);
      } else {
        run.onViewEntered(view);
      }
    }
  }
}
