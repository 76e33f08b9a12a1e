package io.hotshot4j.runtimesim.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.runtime.internal.DefaultHotShotNode;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.VoteBroadcastPolicy;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.pruning.BlockRetentionPolicy;
import io.hotshot4j.runtimesim.disk.DiskFaults;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.disk.SimDisk;
import io.hotshot4j.runtimesim.disk.SimWriting;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.runtimesim.net.SimTransport;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.storage.internal.DiskStorage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The parts of a node that end with its process. */
public final class SimProcess {
  /** Options with short timeouts. */
  public static final NodeOptions OPTIONS =
      NodeOptions.defaults()
          .withTiming(
              Timing.defaults()
                  .withViewTimeout(Duration.ofMillis(500))
                  .withProposeTimes(Duration.ZERO, Duration.ofMillis(200)));

  /** The same with frequent snapshots and pruning. */
  public static final NodeOptions WITH_SNAPSHOTS =
      OPTIONS.withSnapshotEvery(10).withRetainedBlocks(4);

  /** Small, so that old blocks are really deleted within a run. */
  public static final long SEGMENT_BYTES = 8_000;

  private static final long MAX_THREAD_DELAY = 5 * VirtualTime.MILLI;

  public final SimScheduling scheduling;
  private final Dice dice;
  private final SimDisk disk;
  private final SimWriting writing;
  private final SimTransport transport;
  private Preparation preparation = Preparation.NEW_KEY;
  private Optional<SigningHold> hold = Optional.empty();
  private Optional<RecoveryPlan> recovery = Optional.empty();
  private Optional<DurableState> intactStorage = Optional.empty();
  private Optional<BiPredicate<Block, Block>> history = Optional.empty();
  private UnaryOperator<ConsensusStorage> storageWrapper = UnaryOperator.identity();
  private Duration changeTimeout = EpochSettings.DEFAULT_CHANGE_TIMEOUT;
  private Duration blockSpacing = Duration.ZERO;
  private long segmentBytes = SEGMENT_BYTES;

  /** Creates a process on a machine; {@code powerLoss} runs if the power fails during a write. */
  public SimProcess(
      Universe universe,
      Dice dice,
      SimNet net,
      int index,
      NodeClock clock,
      Platter platter,
      Runnable powerLoss) {
    this.dice = dice;
    DiskFaults faults = new DiskFaults(universe, dice.split(), powerLoss);
    disk = new SimDisk(platter, faults);
    writing = new SimWriting(universe, faults::latencyNanos);
    transport =
        new SimTransport(universe, dice.split(), net, index, SimTransport.Outgoing.UNWATCHED);
    scheduling = new SimScheduling(universe, dice.split(), clock, MAX_THREAD_DELAY);
  }

  /** Sets what is done before the start. By default, the key is new. */
  public void setPreparation(Preparation done) {
    preparation = done;
  }

  /** Sets the joint recovery in which the node takes part. */
  public void setRecovery(Optional<RecoveryPlan> plan) {
    recovery = plan;
  }

  /** Sets the database for which the operator states that the storage is intact. */
  public void setIntactStorage(Optional<DurableState> database) {
    intactStorage = database;
  }

  /** Sets the blocks that the application retains itself. */
  public void setHistory(Optional<BiPredicate<Block, Block>> kept) {
    history = kept;
  }

  /** Sets a wrapper for the storage that the engine gets. */
  public void setStorageWrapper(UnaryOperator<ConsensusStorage> wrapper) {
    storageWrapper = wrapper;
  }

  /** Sets the node's block spacing. With any, it also wants trailing blocks. */
  public void setBlockSpacing(Duration spacing) {
    blockSpacing = spacing;
  }

  /** Sets how long a change waits for members that are not ready. */
  public void setChangeTimeout(Duration timeout) {
    changeTimeout = timeout;
  }

  /** Sets the size of the log's files. Larger ones make a run with much data faster. */
  public void setSegmentBytes(long bytes) {
    segmentBytes = bytes;
  }

  /** Starts a node. This blocks, so it needs {@link SimScheduling#onHostThread}. */
  public HotShotNode start(
      Genesis genesis,
      CryptoSuite crypto,
      Application application,
      NodeOptions options,
      int allowedVersion) {
    return startWithStorage(genesis, crypto, _ -> application, options, allowedVersion);
  }

  /** The same, for an application that reads the node's storage. */
  public HotShotNode startWithStorage(
      Genesis genesis,
      CryptoSuite crypto,
      Function<ConsensusStorage, Application> application,
      NodeOptions options,
      int allowedVersion) {
    var storage = DiskStorage.open(disk, segmentBytes, () -> (int) dice.number(), () -> writing);
    var epochs =
        new EpochSettings(
            SigningDomain.highestVersion(), allowedVersion, changeTimeout, Optional.empty());
    return DefaultHotShotNode.start(
        new NodeComponents(
                genesis,
                crypto,
                transport,
                storageWrapper.apply(
                    new PreparedStorage(
                        storage,
                        new PreparedStorage.Calls(preparation, recovery, intactStorage),
                        genesis,
                        crypto.signer().publicKey(),
                        scheduling::await)),
                application.apply(storage),
                options,
                new VoteBroadcastPolicy(VoteBroadcastPolicy.DEFAULT.broadcastLimit(), true),
                epochs,
                history.map(BlockRetentionPolicy::of),
                /* bootstrapObjection= */ Optional::empty)
            .withPacing(blockSpacing, !blockSpacing.isZero()),
        scheduling,
        hold);
  }

  /** Sets what may keep the node from signing. */
  public void setHold(Optional<SigningHold> condition) {
    hold = condition;
  }

  /** Ends the process at once. */
  public void kill() {
    disk.stop();
    writing.kill();
    transport.kill();
    scheduling.kill();
  }
}
