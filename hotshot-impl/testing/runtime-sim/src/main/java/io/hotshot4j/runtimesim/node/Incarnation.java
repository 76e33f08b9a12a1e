package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.DefaultHotShotNode;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.VoteBroadcastPolicy;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtimesim.check.DeliveryWatch;
import io.hotshot4j.runtimesim.disk.SimDisk;
import io.hotshot4j.runtimesim.disk.SimWriting;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.mutant.RuntimeMutant;
import io.hotshot4j.runtimesim.net.SimTransport;
import io.hotshot4j.runtimesim.plan.Shortage;
import io.hotshot4j.runtimesim.plan.Succession;
import io.hotshot4j.sim.check.LimitsChecker;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Transactions;
import io.hotshot4j.storage.internal.DiskStorage;
import io.hotshot4j.transport.Topic;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One life of a node: the real one, on parts that are not. */
public final class Incarnation
    implements SimTransport.Outgoing, SimApp.Witness, FaultyStorage.Ends {
  private static final List<Integer> REMEMBERED = List.of(4, 16, 128, Integer.MAX_VALUE);

  /** The note for each applied block whose proof has a commit certificate. */
  public static final String BY_COMMIT_VOTES = "decisions by commit certificate";

  /** The note for a node that restores a snapshot of an epoch with raised limits. */
  public static final String SNAPSHOT_ACROSS_RAISE = "limits: snapshots restored after a raise";

  /** The note for a node that starts without blocks after the limits have risen. */
  public static final String EMPTY_AFTER_RAISE = "limits: empty nodes started after a raise";

  private static final double MAX_DEATHS_PER_FRAME = 0.002;
  private static final Topic KEEPERS = new Topic("hotshot-da");

  private final Host host;
  private final World world;
  private final Universe universe;
  private final Dice dice;
  private final SimScheduling scheduling;
  private final SimTransport transport;
  private final SimDisk disk;
  private final SimWriting writing;
  private final LogWatch log;
  private final FaultyStorage storage;
  private final StartConditions conditions;
  private final SimApp application;
  private final Map<Hash, Transaction> submitted = new HashMap<>();
  private @Nullable HotShotNode node;
  private BlockHeight startedAt = BlockHeight.GENESIS;

  /** The epoch that follows the ends which the transport has been given. */
  private Epoch transportEpoch = Epoch.FIRST;

  private boolean killed;
  private boolean closing;

  Incarnation(Host host) {
    this.host = host;
    this.world = host.world;
    this.universe = world.universe();
    this.dice = host.dice.split();
    scheduling = new SimScheduling(universe, dice.split(), host.clock, host.mostDelayNanos());
    transport = new SimTransport(universe, dice.split(), world.net(), host.index, this);
    disk = new SimDisk(host.platter(), host.disk);
    writing = new SimWriting(universe, host.disk::latencyNanos);
    Dice salts = dice.split();
    DiskStorage real =
        DiskStorage.open(
            world.mutant().disk(disk),
            world.segmentBytes(),
            () -> (int) salts.number(),
            () -> writing);
    log = new LogWatch(host, real);
    disk.watchDeletions(log::onDeleted);
    storage =
        new FaultyStorage(universe, dice.split(), world.mutant().storage(log, universe.time), this);
    conditions = host.conditions();
    if (world.genesis().availability().isDispersed()) {
      application = new DispersedSimApp(world, dice.split(), host.database, this);
    } else if (world.options().snapshotEvery() > 0) {
      application = new SnapshotSimApp(world, dice.split(), host.database, this);
    } else {
      application = new SimApp(world, dice.split(), host.database, this);
    }
  }

  void start() {
    SimSigner signer =
        new SimSigner(universe, dice.split(), world.signers().get(host.index), this::onSigned);
    CryptoSuite crypto =
        new CryptoSuite(signer, world.verifier(), world.mutant().quorums(world.quorums()));
    // One start in eight has commit votes off. The chain ID is random.
    boolean commitVotes = (world.genesis().chainId() + host.index + host.starts()) % 8 != 0;
    NodeComponents parts =
        new NodeComponents(
                world.genesis(),
                crypto,
                transport,
                new PreparedStorage(
                    storage, host.calls(), world.genesis(), signer.publicKey(), scheduling::await),
                world.mutant().application(application),
                host.options(),
                new VoteBroadcastPolicy(VoteBroadcastPolicy.DEFAULT.broadcastLimit(), commitVotes),
                host.settings(),
                /* history= */ Optional.empty(),
                /* bootstrapObjection= */ Optional::empty)
            .withPacing(host.pacing().spacing(host.index), host.pacing().trails(host.index));
    // Three nodes in four soon forget decided transactions, each after another number.
    int size = Math.floorMod(world.genesis().chainId() / 8 + host.index, REMEMBERED.size());
    scheduling.limitRememberedTransactions(REMEMBERED.get(size));
    shortage().ifPresent(it -> scheduling.limitHeap(it.heapBytes()));
    EpochSettings release = host.settings();
    transport.limitBlocks(bytes ->
        shortage().stream().allMatch(it -> it.carries(bytes))
            && world.succession().stream().allMatch(it -> it.carries(release, bytes)));
    scheduling.onHostThread("start-" + host.index, () -> start(parts));
  }

  private Optional<Shortage> shortage() {
    return world
        .succession()
        .flatMap(Succession::shortage)
        .filter(it -> it.node() == host.index && world.mutant() != RuntimeMutant.SHORTAGE_IGNORED);
  }

  private boolean isRaised(Epoch epoch) {
    return !world.watch().boundary().limits().of(epoch).equals(world.genesis().limits());
  }

  private void start(NodeComponents parts) {
    var forgotten = host.disk.takeMisread();
    try {
      HotShotNode started = DefaultHotShotNode.start(parts, scheduling);
      if (!killed) {
        node = started;
        host.onStarted();
        if (host.hasOperator()) {
          started
              .events()
              .subscribe(new Warnings(text -> universe.time.after(0, () -> onWarning(text))));
        }
        startedAt = started.status().decidedHeight();
        var _ = started.termination().thenAccept(this::onTermination);
        started.addStepListener(
            new StepListener() {
              @Override
              public void onStep(Step step, long nanos) {}

              @Override
              public void onSkipped(Hash transaction) {
                universe.time.after(0, () -> watchForEviction(transaction));
              }
            });
      }
    } catch (HotShotException e) {
      onRefused(e);
    }
  }

  LogWatch log() {
    return log;
  }

  boolean isUp() {
    HotShotNode up = node;
    return up != null && !killed && up.status().state() == NodeState.RUNNING;
  }

  /** The node's own words. */
  public HotShotNode node() {
    HotShotNode up = node;
    if (up == null) {
      throw new IllegalStateException("not started");
    }
    return up;
  }

  // ---------------------------------------------------------------- ends

  /** The process is gone from one instruction to the next. */
  void kill() {
    killed = true;
    disk.stop();
    writing.kill();
    transport.kill();
    scheduling.kill();
  }

  /** Its disk hangs no longer. */
  void resumeWriting() {
    writing.resume();
  }

  /** Asks the node to end. */
  public void close() {
    closing = true;
    scheduling.onHostThread("close-" + host.index, () -> node().close());
  }

  private boolean hasExcuse() {
    boolean excused = host.disk.takeFailed();
    return excused
        || application.hasFailed()
        || storage.hasFailed()
        || world.watch().isTampered(host.index);
  }

  private void onRefused(HotShotException why) {
    if (killed) {
      return;
    }
    boolean excused = hasExcuse();
    String message = String.valueOf(why.getMessage());
    Optional<Refusal> refusal = Refusal.of(message);
    excused |= refusal.filter(it -> conditions.cause(it, log)).isPresent();
    // Closing takes a while on a disk that hangs, so all may be well again by now.
    boolean misread =
        host.disk.takeMisread()
            || universe.faults.intensity(Fault.READ_ERROR) > 0
            || universe.faults.intensity(Fault.MISDIRECTED_READ) > 0;
    if (!excused && !misread) {
      universe.found("start", "node " + host.index + " did not start: " + why.getMessage(), why);
    }
    refusal.ifPresent(it -> host.advise(it, message));
    checkLeftovers(true);
    host.onRefused(this, why);
  }

  private void onWarning(String message) {
    if (isUp() && Refusal.of(message).equals(Optional.of(Refusal.IGNORED_SNAPSHOT))) {
      universe.log(() -> host.index + " warns: " + message);
      if (!conditions.cause(Refusal.IGNORED_SNAPSHOT, log)) {
        universe.found("advice", "node " + host.index + " warns without cause: " + message, null);
      }
      host.advise(Refusal.IGNORED_SNAPSHOT, message);
    }
  }

  private void onTermination(Termination termination) {
    if (killed) {
      return;
    }
    boolean excused = hasExcuse();
    if (termination.state() == NodeState.FAILED) {
      Throwable cause = termination.cause().orElse(null);
      if (!excused) {
        universe.found("fatal", "node " + host.index + " stopped unexpectedly: " + cause, cause);
      }
    } else if (!closing) {
      universe.found("fatal", "node " + host.index + " was closed unexpectedly", null);
    }
    // Whoever waits for the end is woken by it; what is left after that is left for ever.
    universe.time.after(10_000_000, () -> checkLeftovers(false));
    host.onEnded(this, termination);
  }

  private void checkLeftovers(boolean starting) {
    List<String> left = new ArrayList<>(scheduling.leftovers());
    if (starting) {
      left.remove("a thread");
    }
    if (!disk.isClosed()) {
      left.add("the disk");
    }
    if (!transport.isClosed()) {
      left.add("the transport");
    }
    if (!killed && !left.isEmpty()) {
      universe.found("leak", "node " + host.index + " stopped without releasing " + left, null);
    }
  }

  // ---------------------------------------------------------------- spies

  private void onSigned(Statement statement) {
    if (killed || statement.epoch().compareTo(Epoch.FIRST) < 0) {
      return; // A receipt for payloads is of no epoch.
    }
    universe.log(() ->
        "%d signs %s of epoch %s, view %s"
            .formatted(host.index, statement.type(), statement.epoch(), statement.view()));
    if (world.watch().boundary().crosses(host.index, statement)) {
      host.onBoundary();
    }
    universe.guard(() -> world.watch().onSigned(host.index, statement, host.platter()));
    boolean lacksEnd =
        statement.type() != StatementType.READY && statement.epoch().compareTo(transportEpoch) > 0;
    if (lacksEnd
        || statement.type() == StatementType.DA_VOTE && !transport.isSubscribedTo(KEEPERS)) {
      universe.found(
          "transport", "node " + host.index + " has not prepared it for " + statement, null);
    }
  }

  @Override
  public void beforeKept(Bytes encoded) {
    if (!killed) {
      EpochEnd end = decode(encoded);
      universe.log(() -> host.index + " stores the " + end + ", view " + end.block().view());
      universe.guard(() -> world.watch().boundary().onEnd(host.index, end));
      host.onBoundary();
    }
  }

  @Override
  public void afterKept(Bytes end) {
    if (!killed) {
      universe.guard(() -> world.watch().onEndKept(host.index, decode(end), host.platter()));
    }
  }

  @Override
  public void onEpochEnd(ByteBuffer encoded) {
    EpochEnd end = decode(Bytes.wrap(encoded));
    if (!end.epoch().equals(transportEpoch)) {
      universe.found(
          "transport", "node " + host.index + " gave it the " + end + " out of order", null);
    }
    transportEpoch = end.epoch().next();
    HotShotNode up = node;
    if (up != null
        && !killed
        && up.status().decidedHeight().equals(startedAt)
        && removes(up, end)) {
      // It has not run as a member, so it reports its transactions and does not hand them over.
      world.watch().delivery().onEnd(host.index);
    }
  }

  private boolean removes(HotShotNode up, EpochEnd end) {
    PublicKey self = world.signers().get(host.index).publicKey();
    return up.epochs().membership(end.epoch()).orElseThrow().committee().indexOf(self).isPresent()
        && end.next().committee().indexOf(self).isEmpty();
  }

  private static EpochEnd decode(Bytes end) {
    try {
      return EpochEnd.decode(end);
    } catch (DecodeException e) {
      throw new IllegalArgumentException("not the end of an epoch", e);
    }
  }

  @Override
  public boolean leaves(ByteBuffer frame) {
    if (universe.faults.strikes(Fault.KILL_AT_SEND, MAX_DEATHS_PER_FRAME, dice)) {
      host.crash(dice.chance(0.5));
      return false;
    }
    universe.guard(() -> world.watch().onFrame(host.index, frame, host.platter()));
    return !world.mutant().withholds(frame);
  }

  @Override
  public void left() {
    if (universe.faults.strikes(Fault.KILL_AT_SEND, MAX_DEATHS_PER_FRAME, dice)) {
      host.crash(dice.chance(0.5));
    }
  }

  @Override
  public void onStart(long lastDecided, long kept) {
    if (!killed) {
      universe.guard(() -> world.watch().onStart(host.index, lastDecided, kept));
      if (lastDecided == 0 && isRaised(world.latest().epoch())) {
        universe.note(EMPTY_AFTER_RAISE);
      }
    }
  }

  @Override
  public void onDecided(DecidedBlock block) {
    block.proof().commitCertificate().ifPresent(_ -> universe.note(BY_COMMIT_VOTES));
    onDecided(block.block(), () -> world.watch().onDecided(host.index, block, host.platter()));
  }

  @Override
  public void onHeader(Block block, CommitProof proof) {
    if (proof.commitCertificate().isPresent()) {
      universe.note(BY_COMMIT_VOTES + ", with dispersed payloads");
    }
    onDecided(block, () -> world.watch().onHeader(host.index, block, proof, host.platter()));
  }

  private void onDecided(Block block, Runnable check) {
    if (!killed) {
      universe.trace.add(host.index);
      universe.trace.add(block.commitment().prefix());
      universe.log(() -> host.index + " decides " + block);
      universe.guard(check);
      if (block.header().end().isPresent()) {
        host.onBoundary();
      }
    }
  }

  @Override
  public void onPayload(long height, Payload payload) {
    if (!killed) {
      universe.guard(() -> world.watch().onPayload(host.index, height, payload));
    }
  }

  @Override
  public void onRestored(Block block) {
    if (!killed) {
      log.onRestored();
      HotShotNode up = node;
      boolean jumps =
          up != null && !up.epochStatus().membership().epoch().equals(block.leaf().epoch());
      universe.note(
          jumps
              ? "snapshots that took a running node to another epoch"
              : "other snapshots restored");
      if (isRaised(block.leaf().epoch())) {
        universe.note(SNAPSHOT_ACROSS_RAISE);
      }
      universe.log(() -> host.index + " has the state after " + block);
      universe.guard(() -> world.watch().onRestored(host.index, block));
    }
  }

  @Override
  public void inCallback() {
    HotShotNode up = node;
    if (killed || up == null || !universe.faults.strikes(Fault.REENTRANT_CALL, 0.05, dice)) {
      return;
    }
    int choice = dice.below(40);
    if (choice == 0) {
      closing = true;
      up.close();
    } else if (choice < 15) {
      up.status();
    } else if (choice < 25) {
      read(up);
    } else {
      submit(Transaction.ofUtf8("from a callback " + dice.number()));
    }
  }

  /** An application that reads the chain bears with a disk that cannot. */
  private void read(HotShotNode up) {
    try {
      up.decided(new BlockHeight(dice.between(0, up.status().decidedHeight().value() + 1)));
    } catch (UncheckedIOException e) {
      universe.log(() -> "cannot read: " + e.getMessage());
    }
  }

  /**
   * Asks for the receipt of a blamed transaction. A full pool may evict that, and the failed
   * receipt then ends the promise to decide it.
   */
  private void watchForEviction(Hash blamed) {
    Transaction transaction = submitted.get(blamed);
    DeliveryWatch delivery = world.watch().delivery();
    if (transaction != null && !killed && isUp() && delivery.isPromised(blamed)) {
      if (!node().isPending(blamed)) {
        world.watch().repeats().onResubmitted(blamed);
      }
      var _ =
          node()
              .submitForReceipt(transaction)
              .whenComplete((receipt, failure) -> {
                if (failure != null || receipt.result() == SubmitResult.POOL_FULL) {
                  delivery.onEvicted(blamed);
                }
              });
    }
  }

  /** Returns whether the node has dropped a transaction as in doubt. */
  public boolean isInDoubt(Hash transaction) {
    return node().isInDoubt(transaction);
  }

  /** A client's transaction. */
  public void submit(Transaction transaction) {
    HotShotNode up = node();
    world.watch().delivery().onCreated(transaction);
    submitted.put(transaction.hash(), transaction);
    int longest =
        Math.min(
            host.options().pool().transactionBytes(),
            Transactions.longestIn(up.epochStatus().membership().limits().maxBlockBytes()));
    var _ =
        up.submit(transaction)
            .thenAccept(result -> {
              if (result == SubmitResult.ACCEPTED && !killed) {
                world.watch().delivery().onAccepted(host.index, transaction);
              } else if (result == SubmitResult.TOO_LARGE
                  && transaction.bytes().length() <= longest) {
                universe.found(
                    LimitsChecker.NAME,
                    "node "
                        + host.index
                        + " refuses "
                        + transaction
                        + ", which fits in its epoch's blocks",
                    null);
              }
            });
  }
}
