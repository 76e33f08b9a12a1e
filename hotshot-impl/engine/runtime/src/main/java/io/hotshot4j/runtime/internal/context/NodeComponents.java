package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.internal.BlockPacing;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.pruning.BlockRetentionPolicy;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.time.BlockSpacingCodec;
import io.hotshot4j.transport.Transport;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The components and settings of a node.
 *
 * @param genesis the network
 * @param crypto signs and verifies
 * @param transport carries frames; owned by the node
 * @param storage holds the durable state; owned by the node
 * @param application the replicated state machine
 * @param options the node's own settings
 * @param assignment whether it stores payloads or shares in the first epoch
 * @param voting which votes it sends to everyone
 * @param epochSettings how it takes part in changes of members and protocol version
 * @param pacing how it paces the blocks that it proposes
 * @param history the blocks that the application keeps
 * @param bootstrapObjection why no network may be bootstrapped on this genesis, if so
 * @param databaseHeight the height of a database that only this node writes, or 0
 * @param oldestRetainedState the lowest height whose state a replay must be able to rebuild
 */
public record NodeComponents(
    Genesis genesis,
    CryptoSuite crypto,
    Transport transport,
    ConsensusStorage storage,
    Application application,
    NodeOptions options,
    PayloadAssignment assignment,
    VoteBroadcastPolicy voting,
    EpochSettings epochSettings,
    BlockPacing pacing,
    Optional<BlockRetentionPolicy> history,
    Supplier<Optional<String>> bootstrapObjection,
    BlockHeight databaseHeight,
    Optional<Supplier<BlockHeight>> oldestRetainedState) {
  /**
   * Creates components that store payloads or shares as the genesis specifies, with no limit on the
   * rate of proposed blocks.
   */
  public NodeComponents(
      Genesis genesis,
      CryptoSuite crypto,
      Transport transport,
      ConsensusStorage storage,
      Application application,
      NodeOptions options,
      VoteBroadcastPolicy voting,
      EpochSettings epochSettings,
      Optional<BlockRetentionPolicy> history,
      Supplier<Optional<String>> bootstrapObjection) {
    this(
        genesis,
        crypto,
        transport,
        storage,
        application,
        options,
        PayloadAssignment.of(genesis, crypto.signer().publicKey()),
        voting,
        epochSettings,
        BlockPacing.NONE,
        history,
        bootstrapObjection,
        BlockHeight.GENESIS,
        /* oldestRetainedState= */ Optional.empty());
  }

  /** Uses the default settings for votes and epochs, and none of the optional ones. */
  public NodeComponents(
      Genesis genesis,
      CryptoSuite crypto,
      Transport transport,
      ConsensusStorage storage,
      Application application,
      NodeOptions options) {
    this(
        genesis,
        crypto,
        transport,
        storage,
        application,
        options,
        VoteBroadcastPolicy.DEFAULT,
        EpochSettings.defaults(),
        /* history= */ Optional.empty(),
        /* bootstrapObjection= */ Optional::empty);
  }

  /** Returns a copy with this application. */
  public NodeComponents withApplication(Application other) {
    return copy(transport, other, options, pacing, databaseHeight, oldestRetainedState);
  }

  /** Returns a copy with this transport. */
  public NodeComponents withTransport(Transport other) {
    return copy(other, application, options, pacing, databaseHeight, oldestRetainedState);
  }

  /**
   * Returns a copy with this pacing of proposed blocks. If {@code spacing}, the average time
   * between blocks, is zero, the spacing in the options' timing is used.
   */
  public NodeComponents withPacing(Duration spacing, boolean trailingBlock) {
    Duration chosen = spacing.isZero() ? BlockSpacingCodec.spacing(options.timing()) : spacing;
    NodeOptions plain = options.withTiming(BlockSpacingCodec.withoutSpacing(options.timing()));
    return copy(
        transport,
        application,
        plain,
        new BlockPacing(chosen, trailingBlock),
        databaseHeight,
        oldestRetainedState);
  }

  public NodeComponents withDatabaseHeight(BlockHeight height) {
    return copy(transport, application, options, pacing, height, oldestRetainedState);
  }

  public NodeComponents withOldestRetainedState(Optional<Supplier<BlockHeight>> height) {
    return copy(transport, application, options, pacing, databaseHeight, height);
  }

  private NodeComponents copy(
      Transport frames,
      Application other,
      NodeOptions settings,
      BlockPacing pace,
      BlockHeight database,
      Optional<Supplier<BlockHeight>> oldestState) {
    return new NodeComponents(
        genesis,
        crypto,
        frames,
        storage,
        other,
        settings,
        assignment,
        voting,
        epochSettings,
        pace,
        history,
        bootstrapObjection,
        database,
        oldestState);
  }

  public PublicKey self() {
    return crypto.signer().publicKey();
  }

  public WireLimits wireLimits() {
    return WireLimits.of(genesis, crypto.quorums());
  }

  /**
   * Returns the wire limits that are large enough for both the genesis committee and this next one.
   */
  public WireLimits wireLimits(Committee next) {
    return WireLimits.of(
        genesis, crypto.quorums(), Math.max(next.size(), genesis.committee().size()));
  }

  /** Creates an empty pool. */
  public TransactionPool newPool(EpochContext current, Scheduling scheduling) {
    return new TransactionPool(
        options.pool(),
        scheduling.rememberedTransactions(TransactionPool.rememberedFor(options.pool())),
        genesis,
        current.peers(),
        application::quotaKey,
        application::objectionTo,
        current.assignment().storesPayloads(),
        options.retrieval(),
        scheduling::nanoTime);
  }

  /** Whether the application has a kind of snapshots that the storage can hold. */
  public boolean supportsSnapshots() {
    return application instanceof StreamingSnapshotApplication
        ? storage.snapshotStore().isPresent()
        : application instanceof SnapshotApplication;
  }

  /** Returns why the node can take no snapshots, if so. */
  public Optional<String> objectionToSnapshotFormat() {
    if (!supportsSnapshots()) {
      return Optional.of(
          application instanceof StreamingSnapshotApplication
              ? "its storage does not support streamed snapshots"
              : "its application does not support snapshots");
    }
    return assignment.isDispersed() && application instanceof StreamingSnapshotApplication
        ? Optional.of("streamed snapshots are not supported with dispersed payloads")
        : Optional.empty();
  }

  /** Why the node cannot continue its chain from a later snapshot, if so. */
  public Optional<String> objectionToSnapshots() {
    Optional<String> objection = objectionToFirstSnapshot();
    if (options.retainedBlocks() != NodeOptions.RETAIN_ALL) {
      return objection;
    }
    String unset = ", and " + SettingName.RETENTION + " is not set";
    return Optional.of(objection.orElse("it would have to delete its blocks") + unset);
  }

  /** Why a running node that has no blocks, and so can lose none, cannot use a snapshot, if so. */
  public Optional<String> objectionToFirstSnapshot() {
    return objectionToSnapshotFormat()
        .or(() ->
            storage.canBeginAnew()
                ? Optional.empty()
                : Optional.of("its storage does not support beginAnew"));
  }

  /** Whether the application keeps all blocks, so that a snapshot is only its last resort. */
  public boolean isArchive() {
    return options.retainedBlocks() == NodeOptions.RETAIN_ALL && history.isPresent();
  }

  /** Fails if the components and settings are incompatible. */
  public void check() {
    for (Member member : genesis.committee().members()) {
      if (!crypto.verifier().isValidKey(member.key())) {
        throw new HotShotException(
            "The genesis committee contains "
                + member.key()
                + ", which is not a valid key for this crypto suite. All members of a network"
                + " must use the same suite");
      }
    }
    if (options.snapshotEvery() > 0 && !supportsSnapshots()) {
      throw new HotShotException(
          "NodeOptions.withSnapshotEvery is "
              + snapshotInterval()
              + (application instanceof StreamingSnapshotApplication
                  ? ", but the storage cannot hold streamed snapshots. Use FileStorage, implement"
                      + " ConsensusStorage.snapshotStore, or use 0"
                  : ", but the application is not a SnapshotApplication. Implement it, or use 0"));
    }
    if (genesis.availability().isDispersed()) {
      checkDispersed();
    }
    int needed = wireLimits().frameBytes();
    if (transport.maxFrameLength() < needed) {
      throw new HotShotException(
          "The transport carries frames of up to %d bytes, but this genesis needs %d (for blocks of %d bytes). Use another transport or smaller blocks"
              .formatted(transport.maxFrameLength(), needed, genesis.maxBlockBytes()));
    }
  }

  private String snapshotInterval() {
    long every = options.snapshotEvery();
    return every == NodeOptions.AUTOMATIC ? "AUTOMATIC" : Long.toString(every);
  }

  private void checkDispersed() {
    if (!(application instanceof DispersedApplication)) {
      throw new HotShotException(
          "The genesis specifies availability "
              + genesis.availability()
              + ", where members decide blocks without their payloads, but the application is"
              + " not a DispersedApplication. Implement it, or use availability "
              + Availability.ALL);
    }
    if (options.snapshotEvery() > 0 && application instanceof StreamingSnapshotApplication) {
      throw new HotShotException(
          "NodeOptions.withSnapshotEvery is "
              + snapshotInterval()
              + ", but the genesis specifies availability "
              + genesis.availability()
              + ". Snapshots cannot be streamed in that mode. Use a SnapshotApplication, or 0");
    }
    if (options.retainedBlocks() == NodeOptions.AUTOMATIC) {
      throw new HotShotException(
          "NodeOptions.withRetainedBlocks is AUTOMATIC, but the genesis specifies availability "
              + genesis.availability()
              + ". Use a number of blocks or RETAIN_ALL");
    }
  }
}
