package io.hotshot4j.runtime;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.core.Limits;
import io.hotshot4j.runtime.internal.DefaultHotShotNode;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.VoteBroadcastPolicy;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.SystemScheduling;
import io.hotshot4j.runtime.internal.net.DenyListTransport;
import io.hotshot4j.runtime.internal.pruning.BlockRetentionPolicy;
import io.hotshot4j.support.internal.time.BlockSpacingCodec;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Configures and starts one node. The crypto suite, transport, storage and application are
 * required. Not thread-safe.
 */
public final class NodeBuilder {
  /** The maximum value for {@link #spinWait}. */
  public static final Duration LONGEST_SPIN_WAIT = Duration.ofMillis(10);

  /** The maximum value for {@link #blockSpacing}. */
  public static final Duration LONGEST_BLOCK_SPACING = BlockSpacingCodec.LONGEST;

  /** The default and minimum value for {@link #voteBroadcastLimit}. */
  public static final int DEFAULT_VOTE_BROADCAST_LIMIT = Limits.VOTE_TO_EVERYONE_MEMBERS;

  /** The default for {@link #changePatience}: 10 minutes. */
  public static final Duration DEFAULT_CHANGE_PATIENCE = EpochSettings.DEFAULT_CHANGE_TIMEOUT;

  private static final Duration MAX_CHANGE_TIMEOUT = Duration.ofDays(365);

  private final Genesis genesis;
  private @Nullable CryptoSuite crypto;
  private @Nullable Transport transport;
  private @Nullable ConsensusStorage storage;
  private @Nullable Application application;
  private NodeOptions options = NodeOptions.defaults();
  private Duration spinWait = Duration.ZERO;
  private int workerThreads;
  private Duration blockSpacing = Duration.ZERO;
  private boolean trailingBlock;
  private int voteBroadcastLimit = DEFAULT_VOTE_BROADCAST_LIMIT;
  private boolean commitVotes = VoteBroadcastPolicy.DEFAULT.commitVotes();
  private Supplier<Optional<String>> bootstrapObjection = this::objectionToVersion;
  private int protocolVersion = SigningDomain.FIRST_VERSION;
  private Duration changePatience = DEFAULT_CHANGE_PATIENCE;
  private Optional<EpochSettings.Checkpoint> checkpoint = Optional.empty();
  private Supplier<Optional<String>> reasonToStay = Optional::empty;
  private Function<Committee, Map<PublicKey, String>> discounted = _ -> Map.of();
  private Set<PeerId> denied = Set.of();
  private Optional<SigningHold> hold = Optional.empty();
  private Consumer<String> onStartStep = _ -> {};
  private Optional<BlockRetentionPolicy> history = Optional.empty();
  private BlockHeight databaseHeight = BlockHeight.GENESIS;
  private Optional<Supplier<BlockHeight>> oldestRetainedState = Optional.empty();
  private InstantSource clock = InstantSource.system();
  private boolean started;

  NodeBuilder(Genesis genesis) {
    this.genesis = genesis;
  }

  /** Sets the suite that signs and verifies. All members must use the same scheme. */
  public NodeBuilder crypto(CryptoSuite suite) {
    crypto = suite;
    return this;
  }

  /** Sets the transport, which must not be started yet. The node starts and closes it. */
  public NodeBuilder transport(Transport frames) {
    transport = frames;
    return this;
  }

  /** Sets the storage, which must not be recovered yet. The node recovers and closes it. */
  public NodeBuilder storage(ConsensusStorage memory) {
    storage = memory;
    return this;
  }

  /** Sets the application, which is the replicated state machine. */
  public NodeBuilder application(Application stateMachine) {
    application = stateMachine;
    return this;
  }

  /** Sets this node's local options. The default is {@link NodeOptions#defaults}. */
  public NodeBuilder options(NodeOptions settings) {
    options = Objects.requireNonNull(settings, "options");
    return this;
  }

  /**
   * Sets how long the replica's thread spins for the next message before it parks (default zero).
   * Spinning trades CPU time for latency, especially in a virtual machine: it keeps up to one
   * processor busy while messages arrive within this limit, yielding to other threads. It starts
   * after several consecutive short waits and stops after one or two longer ones, so an idle
   * network costs nothing.
   *
   * @param limit from zero to {@link #LONGEST_SPIN_WAIT}
   */
  public NodeBuilder spinWait(Duration limit) {
    if (limit.isNegative() || limit.compareTo(LONGEST_SPIN_WAIT) > 0) {
      throw new IllegalArgumentException(
          "spin wait is " + limit + ", but must be 0 to " + LONGEST_SPIN_WAIT.toMillis() + " ms");
    }
    spinWait = limit;
    return this;
  }

  /**
   * Sets how many threads run the tasks of {@link io.hotshot4j.api.app.Screening#prepare}, such as
   * verifying a block's signatures. Half as many others check forwarded transactions. A greater
   * {@link NodeOptions#verifyThreads} overrides it.
   *
   * @param threads from 1 to 64, or 0 (the default) for one per processor, up to 32
   */
  public NodeBuilder workerThreads(int threads) {
    if (threads < 0 || threads > 64) {
      throw new IllegalArgumentException("worker threads are " + threads + ", but must be 0 to 64");
    }
    workerThreads = threads;
    return this;
  }

  /**
   * Limits the network's rate of blocks, empty ones included, to one per interval (default zero: no
   * limit). That saves disk space and CPU time under light load. Unused intervals are saved for up
   * to a minute, and that many blocks then do not wait. Nor does a block with more than a 32nd of
   * the bytes or transactions that its epoch allows, or the two after it. Any other block waits for
   * one interval at most.
   *
   * <p>The limit applies when this member leads, so set it on all members. They may use different
   * values. It is capped at the maximum propose time and at a quarter of the view timeout. With
   * zero, a node that takes its timing settings from a CDN server (a relay) uses that server's
   * spacing.
   *
   * @param interval from zero to {@link #LONGEST_BLOCK_SPACING}; the sequencer uses 55 ms
   */
  public NodeBuilder blockSpacing(Duration interval) {
    if (interval.isNegative() || interval.compareTo(LONGEST_BLOCK_SPACING) > 0) {
      throw new IllegalArgumentException("block spacing is " + interval + ", but must be 0 to 1 s");
    }
    blockSpacing = interval;
    return this;
  }

  /**
   * Sets whether a network that falls idle decides one empty block after the last one with
   * transactions, 250 ms later (default false). That serves readers that stay one block behind the
   * latest. Members may use different values.
   */
  public NodeBuilder trailingBlock(boolean enabled) {
    trailingBlock = enabled;
    return this;
  }

  /**
   * Sets the largest committee in which this member sends its votes to every member (default 16).
   * In a larger committee it sends them to the next leader, which passes the certificate on.
   * Broadcasting saves one message delay per decision once a quorum does it, but every member then
   * receives and verifies the votes. Use 128 if the members are far apart and connected directly.
   * Members may use different values.
   *
   * @param members at least {@link #DEFAULT_VOTE_BROADCAST_LIMIT}
   */
  public NodeBuilder voteBroadcastLimit(int members) {
    if (members < DEFAULT_VOTE_BROADCAST_LIMIT) {
      throw new IllegalArgumentException(
          "vote broadcast limit is "
              + members
              + ", but must be at least "
              + DEFAULT_VOTE_BROADCAST_LIMIT
              + " members");
    }
    voteBroadcastLimit = members;
    return this;
  }

  /**
   * Sets whether this member casts commit votes from protocol version 2 on (default true). Once a
   * quorum does, a block is final three message delays after its proposal instead of four. Each
   * costs a signature and a sync. A member casts none above its {@link #voteBroadcastLimit}, or if
   * it has a third of the stake or more. Members may use different values.
   */
  public NodeBuilder commitVotes(boolean enabled) {
    commitVotes = enabled;
    return this;
  }

  /**
   * States the height of the application's database, for an application that keeps a database which
   * is ahead of the log, and skips the blocks up to it. Such a log may have been rolled back, so
   * the node then signs nothing until it has rejoined. A {@link
   * io.hotshot4j.api.app.DurableApplication} needs no such call.
   */
  public NodeBuilder databaseHeight(BlockHeight height) {
    databaseHeight = Objects.requireNonNull(height, "height");
    return this;
  }

  /** Sets the clock for the times of blocks, in tests. Timeouts do not use it. */
  public NodeBuilder clock(InstantSource source) {
    clock = Objects.requireNonNull(source, "source");
    return this;
  }

  /**
   * Adds a check of the genesis for a new network. It runs at a start at which this member could
   * bootstrap one, before anything is stored, and returns what to correct or empty. With an
   * objection, the start fails unless a peer proves that the network exists. The node itself
   * objects to an older protocol version than the newest.
   */
  public NodeBuilder checkBootstrap(Supplier<Optional<String>> objection) {
    Objects.requireNonNull(objection, "objection");
    Supplier<Optional<String>> earlier = bootstrapObjection;
    bootstrapObjection =
        () ->
            Stream.of(earlier.get(), objection.get())
                .flatMap(Optional::stream)
                .reduce((one, other) -> one + "; also, " + other);
    return this;
  }

  private Optional<String> objectionToVersion() {
    return genesis.protocolVersion() < SigningDomain.NEWEST_VERSION
        ? Optional.of(
            ("the genesis has protocol version %d: put \"protocolVersion\": %d into its file, or create it with Genesis.of")
                .formatted(genesis.protocolVersion(), SigningDomain.NEWEST_VERSION))
        : Optional.empty();
  }

  /**
   * Allows the network to move to a protocol version up to this one. By default the node allows
   * only the version in force. The version rises once all members allow it, or a quorum does and
   * {@link #changePatience} has passed. It never falls, and the node follows the network to any
   * version that this release implements, whatever is set here.
   *
   * @param version from 1 to {@link SigningDomain#highestVersion}
   */
  public NodeBuilder protocolVersion(int version) {
    if (version < 1 || version > SigningDomain.highestVersion()) {
      throw new IllegalArgumentException(
          "protocol version is "
              + version
              + ", but this release supports 1 to "
              + SigningDomain.highestVersion());
    }
    protocolVersion = version;
    return this;
  }

  /**
   * Sets how long a committee change waits for each member of the next committee to be ready,
   * counted from when that member is named. After that, a quorum of them is enough. If further
   * members keep being named, the change waits at most twice as long. Use the same value on all
   * members. A restart starts the wait again.
   *
   * @param patience from zero to one year
   */
  public NodeBuilder changePatience(Duration patience) {
    if (patience.isNegative() || patience.compareTo(MAX_CHANGE_TIMEOUT) > 0) {
      throw new IllegalArgumentException(
          "change patience is " + patience + ", but must be 0 to 365 days");
    }
    changePatience = patience;
    return this;
  }

  /**
   * Adds a condition to {@link io.hotshot4j.api.EpochStatus#mayLeave}. The supplier returns why the
   * node is still needed, as a clause for operators, or empty. It is called on any thread, and must
   * not block.
   */
  public NodeBuilder stayWhile(Supplier<Optional<String>> reason) {
    Objects.requireNonNull(reason, "reason");
    Supplier<Optional<String>> earlier = reasonToStay;
    reasonToStay = () -> earlier.get().or(reason);
    return this;
  }

  /**
   * Excludes certain members from the count of ready members during a committee change. This node
   * {@linkplain io.hotshot4j.api.EpochStatus.Change#heldBack holds back} the end of an epoch while
   * the ready members of the current or the next committee are a quorum only with the excluded
   * ones. Given a committee, the function returns the members to exclude, each with a reason for
   * operators. It is called on any thread, and must neither block nor call the node. The functions
   * of repeated calls all apply.
   */
  public NodeBuilder discountInChanges(Function<Committee, Map<PublicKey, String>> members) {
    Objects.requireNonNull(members, "members");
    Function<Committee, Map<PublicKey, String>> earlier = discounted;
    discounted =
        committee -> {
          Map<PublicKey, String> all = new HashMap<>(members.apply(committee));
          all.putAll(earlier.apply(committee));
          return all;
        };
    return this;
  }

  /**
   * Makes the node refuse any chain without this decided block. That protects a new node from a
   * chain that former members sign with their old keys. The node is not ready below the checkpoint,
   * and stops if its chain has another block there. Use the {@linkplain
   * io.hotshot4j.api.types.Membership#root root} of a recent epoch: with any other block, the node
   * cannot start from a later snapshot.
   */
  public NodeBuilder checkpoint(BlockHeight height, Hash leaf) {
    checkpoint =
        Optional.of(
            new EpochSettings.Checkpoint(
                Objects.requireNonNull(height, "height"), Objects.requireNonNull(leaf, "leaf")));
    return this;
  }

  /**
   * Sets keys, such as stolen ones, whose messages this node ignores on every transport and whose
   * connections the mesh refuses (default none). Set the same keys on all nodes. A member whose key
   * is denied counts as offline, but its signatures in certificates stay valid until it is removed.
   */
  public NodeBuilder deny(Collection<PublicKey> keys) {
    denied = keys.stream().map(PublicKey::toPeerId).collect(Collectors.toUnmodifiableSet());
    return this;
  }

  /**
   * Sets a condition that keeps this member from signing until it is met (default none). A node
   * that settles on L1 sets its own.
   */
  public NodeBuilder hold(SigningHold condition) {
    hold = Optional.of(condition);
    return this;
  }

  /**
   * Describes the blocks that the application keeps in the log through {@link
   * Application#oldestNeededBlock}. A member that starts from a peer's snapshot fetches these
   * blocks, like those that {@link NodeOptions#retainedBlocks} covers, and reports the ones that no
   * member supplies. It stops fetching if the application lets them be pruned meanwhile.
   *
   * @param isKept tests whether its first argument is kept when its second is the latest block. If
   *     it holds for a block, it must hold for all later ones. It must not block or throw
   */
  public NodeBuilder retainedHistory(BiPredicate<Block, Block> isKept) {
    history = Optional.of(BlockRetentionPolicy.of(isKept));
    return this;
  }

  /**
   * Like {@link #retainedHistory(BiPredicate)}, for a predicate that may overestimate. The member
   * fetches all blocks that the predicate allows. If every member has pruned some, it reports a
   * loss only for those within both limits. The limits also give its estimate of the time left.
   *
   * @param blocks the number of the latest blocks that are kept; {@link Long#MAX_VALUE} for all
   * @param age the age up to which they are kept
   */
  public NodeBuilder retainedHistory(
      BiPredicate<Block, Block> mayBeKept, long blocks, Duration age) {
    if (blocks < 0 || age.isNegative()) {
      throw new IllegalArgumentException(
          "The limits of the retention must not be negative, but are %d blocks and %s"
              .formatted(blocks, age));
    }
    history = Optional.of(new BlockRetentionPolicy(mayBeKept, blocks, age));
    return this;
  }

  /**
   * Keeps what a replay needs to rebuild the state at a height and at every later one, whatever the
   * retention: a snapshot at or below that height, and all blocks above it. A newer streamed
   * snapshot replaces the stored one only once the height has reached it, so backups and new peers
   * get the older one too. Only a snapshot from {@link HotShotNode#takeSnapshot} is offered to
   * peers before that. With other snapshots, the node prunes only while the latest is old enough.
   *
   * @param oldest returns the height, which must not fall, or 0 while it is unknown, or {@code
   *     View.MAX_VALUE} if no state is needed. It is called on any thread, and must not block. The
   *     lowest height of repeated calls applies
   */
  public NodeBuilder retainStatesFrom(Supplier<BlockHeight> oldest) {
    Objects.requireNonNull(oldest, "oldest");
    Supplier<BlockHeight> earlier = oldestRetainedState.orElse(oldest);
    oldestRetainedState = Optional.of(() -> Collections.min(List.of(earlier.get(), oldest.get())));
    return this;
  }

  /**
   * Adds a listener for the steps of {@link #start}, such as a wait for peers or a restore, for
   * example to show them in a health check. It is called on any thread, and must not block or
   * throw. The texts are for people, and may change.
   */
  public NodeBuilder onStartStep(Consumer<String> listener) {
    onStartStep = onStartStep.andThen(listener);
    return this;
  }

  /**
   * Starts the node. Returns once the node has recovered, the application has caught up with the
   * stored blocks and the transport is listening. If startup fails, the transport and storage are
   * closed and no thread remains.
   *
   * @throws IllegalStateException if required components are missing (the message lists them), or
   *     if this builder has already started a node
   * @throws io.hotshot4j.api.HotShotException if the node cannot start with these components
   */
  public HotShotNode start() {
    CryptoSuite suite = crypto;
    Transport frames = transport;
    ConsensusStorage memory = storage;
    Application stateMachine = application;
    if (suite == null || frames == null || memory == null || stateMachine == null) {
      throw new IllegalStateException(
          "Cannot start the node; required components are missing: " + missing());
    }
    if (started) {
      throw new IllegalStateException(
          "This builder has already started a node; each node needs its own builder and"
              + " components");
    }
    started = true;
    String name = suite.signer().publicKey().toPeerId().toString();
    return DefaultHotShotNode.start(
        new NodeComponents(
                genesis,
                suite,
                denied.isEmpty() ? frames : new DenyListTransport(frames, denied),
                memory,
                stateMachine,
                options,
                new VoteBroadcastPolicy(voteBroadcastLimit, commitVotes),
                new EpochSettings(
                    SigningDomain.highestVersion(),
                    protocolVersion,
                    changePatience,
                    checkpoint,
                    reasonToStay,
                    discounted),
                history,
                bootstrapObjection)
            .withDatabaseHeight(databaseHeight)
            .withOldestRetainedState(oldestRetainedState)
            .withPacing(blockSpacing, trailingBlock),
        frames instanceof Scheduling.Source simulated
            ? simulated.scheduling()
            : new SystemScheduling(name, spinWait, workerThreads, clock),
        hold,
        onStartStep);
  }

  private String missing() {
    List<String> missing = new ArrayList<>();
    if (crypto == null) {
      missing.add("crypto");
    }
    if (transport == null) {
      missing.add("transport");
    }
    if (storage == null) {
      missing.add("storage");
    }
    if (application == null) {
      missing.add("application");
    }
    return String.join(", ", missing);
  }
}
