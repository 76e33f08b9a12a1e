package io.hotshot4j.sim.world;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.TimerKind;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.verify.Verified;
import io.hotshot4j.sim.disk.SimDisk;
import io.hotshot4j.sim.internal.pacing.TimeScale;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.mutant.Mutant;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.trace.Fingerprint;
import io.hotshot4j.sim.trace.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A node from a start to a crash: a replica for each epoch, and what executes its effects. */
public final class Incarnation {
  private static final int STEPS_PER_LOOK = 16;
  private static final double REPETITION = 0.02;
  private static final long CLAIMED_NANOS = 3_600_000_000_000L;

  private final World world;
  private final SimNode node;
  private final Mouth mouth;
  private final Cluster cluster;
  private final Dice dice;
  private final Persistence persistence;
  private final boolean byzantine;

  /** Whether it stands back whenever the rules allow it, even after the faults have ended. */
  private final boolean claimsDelay;

  private final NodeClock clock;
  private final Suspension process;
  private final Handover handover;
  private final SimApplication application;
  private final SimPool pool;
  private final BlockWork blocks;

  private final long[] timerSettings = new long[TimerKind.values().length];
  private Replica replica;
  private Reception reception;
  private PayloadCache payloadCache;
  private ReplicaStatus status;

  /** Of the last input. */
  private List<Effect> lastEffects = List.of();

  private final Deque<Effect.Attest> unsaid = new ArrayDeque<>();
  private long steps;

  Incarnation(World world, SimNode node, Mouth mouth, Cluster cluster, Dice dice) {
    this.world = world;
    this.node = node;
    this.mouth = mouth;
    this.cluster = cluster;
    this.dice = dice;
    this.persistence = new Persistence(world, node, cluster, dice.split());
    this.byzantine = world.byzantine.get(node.index);
    this.claimsDelay =
        world.plan.has(FaultKind.SLOW_DISK)
            && Dice.of(world.config.seed() + node.index).chance(0.3);
    this.clock = new NodeClock(world.time, world.plan, dice);
    this.process = new Suspension(world.time, byzantine ? this::contain : Runnable::run);
    Recovered stored = stored();
    handover = new Handover(world, cluster, this, persistence, stored);
    application = new SimApplication(stored.decided());
    pool =
        new SimPool(
            node.disk, world::payloadOf, world.config.mutant() != Mutant.POOL_FORGETS_DECIDED);
    blocks =
        new BlockWork(
            world, application, pool, handover, () -> clock.wallMillis() + node.wallOffsetMillis());
    createReplica(stored);
    if (!byzantine) {
      world.checkers.onStarted(node.index, node.disk, handover.guard().record(), status);
    }
  }

  private Recovered stored() {
    return Recovery.read(node.disk, world.genesis, world.config.mutant(), Optional.empty());
  }

  private void createReplica(Recovered stored) {
    replica = handover.replica(stored);
    payloadCache = new PayloadCache(world, node, handover.membership(), mouth, this::step);
    reception = new Reception(world, this, handover, payloadCache, mouth);
    status = replica.status();
    world.log(() -> node.index + " starts with " + status.record() + " on " + stored.decided());
  }

  /** Replaces the replica, whose ending block is durably decided. */
  private void beginNextEpoch() {
    Replica previous = replica;
    createReplica(stored());
    if (!byzantine) {
      world.checkers.onReplica(node.index, status);
    }
    step(new Input.Started());
    List.copyOf(handover.present()).forEach(peer -> step(new Input.PeerChanged(peer, true)));
    tell(new Input.EpochBegun(previous));
    step(new Input.PoolChanged(pool.size()));
  }

  /** Returns the epoch of the node's replica. */
  public Epoch epoch() {
    return handover.membership().epoch();
  }

  Handover handover() {
    return handover;
  }

  boolean isAlive() {
    return process.isAlive();
  }

  public ReplicaStatus status() {
    return status;
  }

  /** Transactions that wait for a block. */
  public int pending() {
    return pool.size();
  }

  public SimNode node() {
    return node;
  }

  Dice dice() {
    return dice;
  }

  /** The power goes off. */
  public void die() {
    process.die();
  }

  // ---------------------------------------------------------------- inputs

  /** The process stands still for a while. */
  public void pause(long nanos) {
    process.pause(nanos);
  }

  void whenAwake(Runnable action) {
    process.whenAwake(action);
  }

  /** A member that breaks the rules may break itself: then its owner starts it again. */
  private void contain(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      // Failure policy: nothing is promised to a member that breaks the rules.
      world.log(() -> node.index + " breaks itself: " + e);
      cluster.crash(node, TimeScale.nanos(world.scenario.viewTimeoutNanos));
    }
  }

  /** Lets the replica take an input and carries out what it wants, unless the node dies on it. */
  public void step(Input input) {
    step(replica, input);
  }

  /** An input is void once its replica is replaced, unless it is about the peers or the pool. */
  private void step(Replica target, Input input) {
    whenAwake(() -> {
      switch (input) {
        case Input.PeerChanged changed -> {
          handover.onPeer(changed);
          stepNow(input);
        }
        case Input.Started _ -> {
          handover.passEnd();
          stepNow(input);
          handover.name();
          handover.announce();
        }
        case Input.PoolChanged _ -> stepNow(input);
        case Input.Received _,
            Input.SnapshotRestored _,
            Input.Stale _,
            Input.Attested _,
            Input.Returned _,
            Input.TimerFired _,
            Input.PayloadAvailable _,
            Input.ShareAvailable _,
            Input.PayloadDropped _,
            Input.PayloadLost _,
            Input.Built _,
            Input.Validated _,
            Input.EndReceived _,
            Input.MembersNamed _,
            Input.EpochBegun _,
            Input.Held _,
            Input.HoldReleased _,
            Input.RoundTrip _,
            Input.OwnDelay _,
            Input.RecordAdopted _,
            Input.SkippedTo _ -> {
          if (target.equals(replica)) {
            stepNow(input);
          }
        }
      }
    });
  }

  private void stepNow(Input input) {
    if (isAlive()) {
      world.trace.add(world.time.nowNanos());
      world.trace.add(Fingerprint.of(node.index, input));
      world.log(() -> node.index + " <- " + Words.of(input));
      long now = clock.nowNanos();
      long delay = claimsDelay ? CLAIMED_NANOS : cluster.diskDelay(node.index);
      replica.step(now, new Input.OwnDelay(delay, true, false));
      lastEffects = replica.step(now, input);
      carryOut(lastEffects);
    }
  }

  /** Gives the replica an input about a change of members at once, outside the trace. */
  void tell(Input input) {
    if (isAlive()) {
      world.log(() -> node.index + " <- " + Words.of(input));
      carryOut(replica.step(clock.nowNanos(), input));
    }
  }

  private void carryOut(List<Effect> effects) {
    status = replica.status();
    replica.end().ifPresent(handover::keep);
    if (!byzantine) {
      world.checkers.onStatus(node.index, status);
      if (steps++ % STEPS_PER_LOOK == 0) {
        world.checkers.onFootprint(node.index, replica.footprint(), status);
      }
    }
    for (Effect effect : effects) {
      // An effect without a fingerprint is no crash point either, so that seeds keep their runs.
      OptionalLong fingerprint = Fingerprint.of(effect);
      if (!isAlive() || fingerprint.isPresent() && cluster.strikesDown(this)) {
        return;
      }
      world.log(() -> node.index + " -> " + Words.of(effect));
      fingerprint.ifPresent(world.trace::add);
      execute(effect);
    }
  }

  /** Gives the replica a verified message. */
  void take(Verified message) {
    Input input = new Input.Received(message);
    if (byzantine) {
      step(input);
      return;
    }
    ReplicaStatus before = status;
    world.checkers.onAccepted(node.index, message.message(), before);
    step(input);
    if (isAlive()) {
      world.checkers.onTaken(node.index, message.message(), before);
    }
    if (isAlive() && dice.chance(REPETITION)) {
      takeAgain(input, message.message());
    }
  }

  /** The same message in the same moment, which must change nothing (B-29, N-04). */
  private void takeAgain(Input input, Message message) {
    ReplicaStatus before = status;
    List<Effect> first = lastEffects;
    List<Effect> effects = replica.step(clock.nowNanos(), input);
    world.checkers.idempotence.onRepeated(
        node.index, message, before, replica.status(), first, effects);
    carryOut(effects);
  }

  private void stepLater(long delayNanos, Input input) {
    Replica target = replica;
    world.time.after(delayNanos, () -> step(target, input));
  }

  /** A peer has sent something. */
  public void receive(int from, Message message) {
    whenAwake(() -> reception.receive(from, message));
  }

  /** A user submits a transaction here. */
  public boolean submit(Transaction transaction) {
    boolean added = pool.add(transaction);
    if (added) {
      step(new Input.PoolChanged(pool.size()));
    }
    return added;
  }

  void onForwarded(Payload transactions) {
    long added = transactions.transactions().stream().filter(pool::add).count();
    if (added > 0) {
      step(new Input.PoolChanged(pool.size()));
    }
  }

  /** Returns a decided block's payload at once, because retrieval is not simulated. */
  private Payload payload(Block block) {
    return world.dispersed() ? world.payloadOf(block.header()) : payloadCache.payload(block);
  }

  // ---------------------------------------------------------------- effects

  private void execute(Effect effect) {
    switch (effect) {
      case Effect.Attest attest -> onAttest(attest);
      case Effect.Return back -> onReturn(back);
      case Effect.Send send -> transmit(send.to(), send.message());
      case Effect.Disseminate payload -> onDisseminate(payload);
      case Effect.StoreBlock store -> onStoreBlock(store);
      case Effect.Build build -> answer(blocks.build(build, payloadCache, status.decided()));
      case Effect.Validate validate -> answer(blocks.validate(validate, payloadCache));
      case Effect.Decide decide -> onDecide(decide);
      case Effect.Redeliver again -> stepLater(0, again.input());
      case Effect.SetTimer set -> onSetTimer(set);
      case Effect.CancelTimer cancel -> timerSettings[cancel.timer().ordinal()]++;
      case Effect.NextProposer next -> onNextProposer(next);
      case Effect.Trace trace -> onTrace(trace);
      case Effect.Halt halt -> {
        // A mutant goes on, so that the checker for its defect has to find it.
        if (!byzantine && world.config.mutant() == Mutant.NONE) {
          throw Violation.halted(node.index, halt);
        }
      }
      // Nobody forgets blocks here.
      case Effect.SeekSnapshot _ -> {}
      // Only the runtime has a use for these.
      case Effect.TrustQc _,
          Effect.EnterView _,
          Effect.StandBack _,
          Effect.Overdue _,
          Effect.Overrun _,
          Effect.EndEpoch _ -> {}
    }
  }

  private void onAttest(Effect.Attest effect) {
    Optional<String> objection = handover.guard().objection(effect.after(), effect.statement());
    if (objection.isPresent() && !world.config.mutant().isUnguarded()) {
      throw new Violation("I-4 guard", "node " + node.index + " wants " + objection.get());
    }
    boolean isReport = effect.statement() instanceof UnsignedReport;
    if (!isReport && !persistence.write(disk -> disk.append(effect.after()))) {
      return;
    }
    unsaid.add(effect);
    if (handover.sendsBeforeDurable(effect.statement())) {
      world.time.after(0, () -> whenAwake(this::sayNext));
      persistence.sync(() -> {});
    } else {
      persistence.sync(() -> whenAwake(this::sayNext));
    }
  }

  private void onReturn(Effect.Return effect) {
    Membership membership = handover.membership();
    Optional<String> objection =
        handover
            .guard()
            .objectionToReturn(
                effect.after(),
                effect.reports(),
                membership.committee(),
                world.seat(membership, node));
    if (objection.isPresent()) {
      throw new Violation("I-4 guard", "node " + node.index + " returns with " + objection.get());
    }
    if (persistence.write(disk -> disk.append(effect.after()))) {
      persistence.sync(() -> step(new Input.Returned()));
    }
  }

  /** One lane signs, in the order of the records, also when a pause has held several up. */
  private void sayNext() {
    say(unsaid.remove());
  }

  private void say(Effect.Attest effect) {
    if (cluster.strikesDown(this)) {
      return;
    }
    Statement statement = effect.statement().statement(handover.membership().domain());
    if (!byzantine) {
      world.checkers.onSaid(node.index, node.disk, effect.statement(), statement);
    }
    Signature signature = world.crypto.sign(node.key, statement);
    Message message = effect.statement().signed(signature);
    transmit(effect.to(), message);
    step(new Input.Attested(message));
  }

  private void transmit(Recipients to, Message message) {
    if (to instanceof Recipients.Only only) {
      mouth.send(world.index(only.peer()), message);
    } else {
      mouth.broadcast(message);
    }
  }

  private void onDisseminate(Effect.Disseminate effect) {
    if (effect.view().isAfter(status.view())) {
      world.payloadsAhead++;
    }
    payloadCache.disseminate(effect.view(), effect.payload());
  }

  private void onStoreBlock(Effect.StoreBlock effect) {
    Payload payload = payloadCache.toStore(effect.block());
    Optional<Bytes> share = payloadCache.shareToStore(effect.block());
    world.checkers.ledger.add(effect.block());
    if (world.config.mutant() == Mutant.VOTE_BEFORE_STORED) {
      world.time.after(
          world.scenario.mostLatencyNanos,
          () -> node.disk.append(effect.block(), payload, share, effect.justify()));
    } else {
      persistence.write(disk -> disk.append(effect.block(), payload, share, effect.justify()));
    }
  }

  private void answer(Input input) {
    stepLater(dice.between(0, world.scenario.applicationLatencyNanos), input);
  }

  private void onDecide(Effect.Decide effect) {
    List<Effect.Decided> inOrder = new ArrayList<>(effect.blocks());
    if (world.config.mutant() == Mutant.WRONG_ANCESTOR_ORDER) {
      Collections.reverse(inOrder);
    }
    for (Effect.Decided decided : inOrder) {
      Block block = decided.block();
      if (!byzantine) {
        world.checkers.onDecided(node.index, decided);
      }
      Payload payload = payload(block);
      if (world.dispersed()) {
        application.decide(block);
      } else {
        application.decide(block, payload);
      }
      if (!byzantine) {
        check(block, payload);
      }
      pool.onDecided(payload);
      SimDisk.Final last = new SimDisk.Final(block.commitment(), decided.proof());
      if (!persistence.write(disk -> disk.append(last))) {
        return;
      }
    }
    persistence.sync(() -> whenAwake(() -> report(effect)));
    stepLater(0, new Input.PoolChanged(pool.size()));
  }

  /** A leader that has not got a payload does not know what is in it, and may say it again. */
  private void check(Block block, Payload payload) {
    world.checkers.onStored(block, world.disks(), world.scenario.doomed);
    if (!world.dispersed()) {
      world.checkers.exactlyOnce.onDecided(block, payload);
    }
  }

  private void report(Effect.Decide effect) {
    Block last = effect.blocks().getLast().block();
    if (!byzantine) {
      for (Effect.Decided decided : effect.blocks()) {
        Block block = decided.block();
        world.checkers.durability.onReported(
            node.index, block.height(), block.commitment(), node.disk);
        world.checkers.delivery.onReported(node.index, block.height().value(), payload(block));
      }
    }
    if (handover.membership().isEndedBy(last)) {
      beginNextEpoch();
    } else {
      handover.name();
    }
  }

  private void onSetTimer(Effect.SetTimer effect) {
    int timer = effect.timer().ordinal();
    long setting = ++timerSettings[timer];
    Replica target = replica;
    world.time.at(
        clock.virtual(effect.atNanos()),
        () -> {
          if (timerSettings[timer] == setting) {
            step(target, new Input.TimerFired(effect.timer()));
          }
        });
  }

  private void onNextProposer(Effect.NextProposer effect) {
    int proposer = world.members(handover.membership()).get(effect.member()).index;
    if (proposer != node.index && pool.size() > 0) {
      mouth.send(proposer, new TransactionForward(pool.oldest().encoded(), Optional.empty()));
    }
  }

  private void onTrace(Effect.Trace effect) {
    if (!byzantine) {
      world.checkers.onTrace(node.index, effect.event());
    }
  }
}
