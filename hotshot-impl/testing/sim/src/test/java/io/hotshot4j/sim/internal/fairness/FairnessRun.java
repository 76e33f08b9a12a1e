package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.sim.check.AgreementChecker;
import io.hotshot4j.sim.internal.pacing.PacingPlan;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;

/** Runs the scenario of one seed, and holds what the parts of the run share. */
final class FairnessRun {
  private static final long MAX_EVENTS = 20_000_000;

  /** Blocks with more than a 32nd of this many transactions make leaders send payloads ahead. */
  private static final int LOADED_BLOCK_LIMIT = 63;

  final VirtualTime time = new VirtualTime();
  final FakeCrypto crypto = new FakeCrypto();
  final RunLog log;
  final Plan plan;
  final Genesis genesis;
  final Contents contents;
  final Network network;
  final Coalition coalition;
  final FairnessChecker checker;

  private final LeaderSchedule leaders;
  private final Bounds bounds;
  private final Clients clients;
  private final AgreementChecker agreement = new AgreementChecker();
  private final List<Node> nodes = new ArrayList<>();
  private final Map<PeerId, Integer> indices = new HashMap<>();
  private long highestView;
  private long enteredNanos;
  private long commitDecisions;
  private boolean healed;
  private boolean finished;

  private FairnessRun(long seed, RunLog.Detail detail, Consumer<String> lines) {
    log = new RunLog(time, detail, lines);
    Dice root = Dice.of(seed);
    plan = new Plan(root.split(), seed % 3 == 1 ? 2 : 1, seed % 20 == 9, PacingPlan.of(seed));
    genesis = createGenesis(plan, crypto, root.split());
    LeaderSchedule schedule = LeaderSchedule.of(genesis);
    leaders = schedule;
    LongToIntFunction leaderOf = view -> schedule.leader(new View(view));
    bounds = Bounds.of(plan, leaderOf);
    checker = new FairnessChecker(plan.seating, leaderOf, bounds);
    contents = new Contents(genesis.block());
    network = new Network(this, root.split());
    coalition = new Coalition(this, root.split());
    clients = new Clients(this, root.split());
    for (int member = 0; member < plan.seating.size(); member++) {
      nodes.add(new Node(this, member, root.split()));
      indices.put(nodes.get(member).peer, member);
    }
  }

  /** Runs a seed to its end or to the first violation. */
  static FairnessReport run(long seed) {
    return run(seed, RunLog.Detail.NOTHING, _ -> {});
  }

  static FairnessReport run(long seed, RunLog.Detail detail, Consumer<String> lines) {
    FairnessRun run = new FairnessRun(seed, detail, lines);
    Optional<Violation> violation = Optional.empty();
    try {
      run.play();
    } catch (Violation e) {
      violation = Optional.of(e);
    } catch (RuntimeException e) {
      // Failure policy: nothing that a peer does may make a replica throw, so this is a finding.
      Violation thrown = new Violation("I-13 total", "a replica threw " + e);
      thrown.initCause(e);
      violation = Optional.of(thrown);
    }
    return new FairnessReport(
        seed,
        violation,
        run.nodes.size(),
        run.highestView,
        run.agreement.height(),
        run.commitDecisions,
        run.time.events(),
        run.time.nowNanos(),
        run.checker.usage(),
        run.plan + "\n  " + run.bounds);
  }

  private static Genesis createGenesis(Plan plan, FakeCrypto crypto, Dice dice) {
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < plan.seating.size(); i++) {
      members.add(new Member(crypto.createKey(i, dice), plan.seating.stake(i)));
    }
    Genesis genesis = Genesis.of(Committee.of(members)).withProtocolVersion(plan.protocolVersion);
    return plan.load == Plan.Load.LOADED
        ? genesis.withMaxTransactions(LOADED_BLOCK_LIMIT)
        : genesis;
  }

  private void play() {
    for (Node node : nodes) {
      node.step(new Input.Started());
      for (Node other : nodes) {
        if (other != node) {
          node.step(new Input.PeerChanged(other.peer, true));
        }
      }
    }
    clients.start();
    time.after(plan.unreliableNanos, this::heal);
    long longestView = 2 * Timing.MAX_BACKOFF * plan.timing.viewTimeout().toNanos();
    while (!finished) {
      if (!time.runNext()
          || time.nowNanos() - enteredNanos > longestView
          || time.events() > MAX_EVENTS) {
        throw new Violation("I-10 liveness", "view " + highestView + " does not end");
      }
    }
  }

  private void heal() {
    if (!healed) {
      healed = true;
      time.after(
          network.heal(),
          () -> {
            log.note(() -> "the network is timely");
            checker.onTimely();
          });
    }
  }

  Node node(int member) {
    return nodes.get(member);
  }

  int index(PeerId peer) {
    Integer index = indices.get(peer);
    if (index == null) {
      throw new IllegalArgumentException("no such peer in this simulation: " + peer);
    }
    return index;
  }

  int leader(long view) {
    return leaders.leader(new View(view));
  }

  /** Returns the view of the most advanced honest member. */
  long highestView() {
    return highestView;
  }

  /** An honest member has entered a view. */
  void onViewEntered(long view) {
    if (view <= highestView) {
      return;
    }
    highestView = view;
    enteredNanos = time.nowNanos();
    int leader = leader(view);
    log.note(() ->
        "view %d, led by %s member %d"
            .formatted(view, plan.seating.isFaulty(leader) ? "faulty" : "honest", leader));
    if (view > 2L * nodes.size()) {
      heal();
    }
    boolean settled = checker.hasSettled();
    checker.onViewEntered(view, time.nowNanos());
    if (!settled && checker.hasSettled()) {
      // Otherwise a run may end within one pause of an idle client.
      time.after(0, clients::submit);
    }
    coalition.onViewEntered(view);
    finished = checker.hasChecked((long) plan.rounds * bounds.round());
  }

  /** An honest member has decided a block. */
  void onDecided(int member, Block block, CommitProof proof) {
    commitDecisions += proof.commitCertificate().isPresent() ? 1 : 0;
    boolean first = block.height().value() > agreement.height();
    agreement.onDecided(member, block);
    Contents.Content content = contents.of(block);
    if (first) {
      log.note(() ->
          "decided the block of view %s, which takes %d ms to validate"
              .formatted(block.view(), content.validationNanos() / VirtualTime.MILLI));
      checker.onDecided(block.view().value());
      coalition.onDecided(content.transactions());
    }
    clients.onDecided(member, content.transactions());
  }
}
