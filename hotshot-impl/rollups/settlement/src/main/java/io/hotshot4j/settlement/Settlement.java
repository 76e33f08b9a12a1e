package io.hotshot4j.settlement;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.shared.Ed25519Only;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.internal.EndSigning;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.internal.l1.BridgeCheck;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.ChainGuard;
import io.hotshot4j.settlement.internal.l1.Committees;
import io.hotshot4j.settlement.internal.l1.Confirmations;
import io.hotshot4j.settlement.internal.signing.KeyCheck;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.settlement.internal.signing.RootCheck;
import io.hotshot4j.settlement.internal.signing.SharedTransport;
import io.hotshot4j.settlement.internal.signing.SignatureExchange;
import io.hotshot4j.settlement.internal.signing.SignatureFile;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.settlement.types.SettlementTree;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a node sign {@linkplain FinalizedState finalized states} for L1 contracts, and keep each
 * committee's signatures on the last block of its epoch. A member signs only blocks that it has
 * decided itself. Add one instance to each node, and an {@link Ethereum} with a paying account to
 * at least one of them. With a data availability committee, it signs the root of the {@link #tree}
 * from protocol version 3 on, in place of any {@link Builder#root}. Thread-safe.
 */
public final class Settlement implements NodeExtension {
  private static final Logger LOG = LoggerFactory.getLogger(Settlement.class);

  private final BiFunction<BlockHeight, BlockHeight, Optional<List<Hash>>> paths;
  private final boolean hasRoot;
  private final boolean hasPaths;
  private final Optional<Members> members;
  private final Optional<KeyPair> key;
  private final Function<Block, Optional<Hash>> roots;
  private final Map<Epoch, EthereumCommittee> committees = new ConcurrentHashMap<>();
  private volatile @Nullable Function<OwnChain, SignatureExchange> prepared;
  private volatile @Nullable RootCheck rootCheck;

  /**
   * The component that exchanges state signatures with peers, from the engine's latest start. It
   * may have stopped since.
   */
  private volatile Optional<SignatureExchange> exchange = Optional.empty();

  private volatile Optional<HotShotNode> latestEngine = Optional.empty();
  private volatile Optional<KeyCheck> keys = Optional.empty();

  /**
   * Whether this node signs the last block of each epoch for L1. Without {@link Members} it does
   * not, because it cannot know the Ethereum addresses of later committees.
   */
  private volatile boolean signsEnds;

  private volatile Optional<Epoch> uncertified = Optional.empty();

  final ChainGuard guard = new ChainGuard();
  private volatile Optional<Path> gasBudget = Optional.empty();
  private final TreeExtension trees = new TreeExtension();

  private Settlement(Builder builder) {
    members = builder.members;
    key = builder.key;
    roots = builder.roots;
    paths = builder.paths;
    hasRoot = builder.hasRoot;
    hasPaths = builder.hasPaths;
  }

  /** Returns a builder for the extension of one node. */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * Returns a genesis with these members, for a network that may settle only on one L1. Deploying
   * its contracts or starting a node with the provider of another fails, so that a rehearsal's
   * states can never be posted to the real contracts. Its application data holds the members'
   * Ethereum addresses, so do not replace that data.
   *
   * @param l1ChainId as {@code eth_chainId} returns it: 1 for Ethereum's main network
   * @throws IllegalArgumentException if an address lacks a valid proof, or if the members with
   *     addresses are not a quorum
   */
  public static Genesis genesis(List<Seat> members, long l1ChainId) {
    return GenesisL1.naming(genesisWithoutL1(members), l1ChainId);
  }

  /**
   * Like {@link #genesis}, but names no L1, so the states that members sign are valid on every one.
   * Use it only for a network that will have no bridge, or that already runs with such a genesis.
   */
  public static Genesis genesisWithoutL1(List<Seat> members) {
    return Committees.genesis(new Roster(members));
  }

  /**
   * Returns a member together with the Ethereum address that is derived from {@code source}, the
   * key that its node passes to {@link Builder#key}.
   */
  public static Seat seat(Member member, KeyPair source) {
    return new Seat(member, Optional.of(address(member.key(), source)));
  }

  @Override
  public boolean keepsChainState() {
    return true;
  }

  @Override
  public void prepare(Node.Builder node) {
    node.engine(
        engine -> engine.stayWhile(this::obstacle).discountInChanges(this::unable).hold(guard));
    node.with(trees);
  }

  private Optional<String> obstacle() {
    return signsEnds
        ? exchange
            .map(SignatureExchange::obstacle)
            .orElse(Optional.of(SignatureExchange.NOT_RUNNING))
        : Optional.empty();
  }

  private Map<PublicKey, String> unable(Committee committee) {
    boolean isAllowed =
        latestEngine
            .map(it -> it.epochs().latest())
            .filter(it -> !it.supportsSettlement() || uncertified.equals(Optional.of(it.epoch())))
            .isPresent();
    return signsEnds && !isAllowed ? keys.orElseThrow().unable(committee) : Map.of();
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    if (type.equals(EndSigning.class) && members.isPresent()) {
      EndSigning ends = () -> exchange.map(SignatureExchange::isCollecting).orElse(true);
      return Optional.of(type.cast(ends));
    }
    return NodeExtension.super
        .find(type)
        .or(() -> exchange.filter(type::isInstance).map(type::cast));
  }

  /**
   * Returns the Ethereum address derived from {@code source}, encoded with the proof that it
   * belongs to the member's consensus key.
   */
  private static Bytes address(PublicKey member, KeyPair source) {
    return MemberAddress.of(member, source::deriveSecret).encoded();
  }

  @Override
  public Bytes memberData(NodeRun run) {
    return address(run.crypto().signer().publicKey(), key(run));
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport inner) {
    Ed25519Only.require("settlement", run.genesis(), NodeException::new);
    // The key and the file are read now, so that a failure comes before the engine starts.
    EthereumKey own = EthereumKey.ofMember(key(run)::deriveSecret);
    SignatureFile file = read(run.file("end-signatures"));
    guard.open(run);
    gasBudget = run.file(HomeFileNames.GAS_BUDGET);
    SharedTransport shared = new SharedTransport(inner);
    Scheduler time = run.find(Scheduler.class).orElse(Scheduler.SYSTEM);
    KeyCheck check = new KeyCheck(run.crypto().signer().publicKey(), own.address(), rosters(run));
    keys = Optional.of(check);
    signsEnds = members.isPresent();
    prepared = chain -> new SignatureExchange(time, chain, own, file, shared, check, this::maySign);
    rootCheck = RootCheck.on(shared, time, own.address());
    return shared.transport();
  }

  private Supplier<List<Roster>> rosters(NodeRun run) {
    if (members.isPresent()) {
      return members.get()::currentAndDue;
    }
    List<Roster> first = List.of(Roster.of(run.genesis()));
    return () -> first;
  }

  /**
   * Returns the file that counts the gas spent per day on posts to a light client, or empty if the
   * node has no data directory.
   */
  Optional<Path> gasBudget(EthereumAddress lightClient) {
    return gasBudget.map(it -> it.resolveSibling(it.getFileName() + "-" + lightClient));
  }

  private static SignatureFile read(Optional<Path> file) {
    try {
      return new SignatureFile(file);
    } catch (IOException e) {
      throw new NodeException(
          "cannot read " + file.orElseThrow() + ": " + FailureText.describe(e), e);
    }
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    latestEngine = Optional.of(engine);

    OwnChain chain =
        new OwnChain(
            engine.epochs(),
            () -> engine.status().decidedHeight().value(),
            height -> engine.decided(new BlockHeight(height)).map(DecidedBlock::block),
            epoch -> committee(run.genesis(), epoch),
            roots,
            height -> engine.decided(new BlockHeight(height)).map(DecidedBlock::payload));
    if (run.genesis().availability().isDispersed()) {
      chain = trees.start(run, engine, chain);
    }
    exchange = Optional.of(run.own(Objects.requireNonNull(prepared).apply(chain)));
  }

  private KeyPair key(NodeRun run) {
    return key.or(run::key)
        .orElseThrow(() ->
            new NodeException(
                "Settlement derives its Ethereum key from the node's key, but this node has a"
                    + " CryptoSuite instead; set Settlement.Builder.key"));
  }

  private Optional<EthereumCommittee> committee(Genesis genesis, Epoch epoch) {
    if (!committees.containsKey(epoch)) {
      Optional<Roster> roster =
          members
              .flatMap(it -> it.roster(epoch))
              .or(() ->
                  epoch.equals(Epoch.FIRST) ? Optional.of(Roster.of(genesis)) : Optional.empty());
      roster.ifPresent(known -> committees.put(epoch, Committees.of(known)));
    }
    return Optional.ofNullable(committees.get(epoch));
  }

  /**
   * Waits up to 5 s until members with more than a third of the stake have signed a {@linkplain
   * Builder#root root} for a recent decided block. Use it for a root that no header commits to and
   * that comes from a peer, before this node signs it.
   *
   * @return true if they have; false at once if too few members have an Ethereum address to sign
   *     for L1 at all
   * @throws IOException if too few have signed that root, or the node is not running
   */
  public boolean confirm(Block block, Hash root) throws IOException, InterruptedException {
    return exchange().requireRunning().confirm(block, root);
  }

  /**
   * Waits up to 5 s until the current members have signed the {@linkplain Builder#root root} in a
   * peer's snapshot, for {@link io.hotshot4j.api.app.SnapshotApplication#checkSnapshot}. It works
   * while the node starts. It only logs a warning if their Ethereum addresses are unknown or not a
   * quorum, so still {@link #confirm} the root before this node signs it.
   *
   * @throws IOException if too few have signed that root
   */
  public void checkRoot(EpochHistory epochs, Block block, Hash root)
      throws IOException, InterruptedException {
    Membership present = epochs.latest();
    Genesis genesis = present.genesis();
    Optional<EthereumCommittee> signers =
        committee(genesis, present.epoch())
            .or(() -> members.flatMap(it -> it.roster(present)).map(Committees::of));
    if (signers.isPresent() && signers.get().canSign()) {
      Block end = block.header().end().isPresent() ? block : epochs.at(block.height()).root();
      Hash next =
          EthereumCommittee.nextHash(end.header())
              .orElseGet(() -> committee(genesis, Epoch.FIRST).orElseThrow().hash());
      List<PeerId> peers =
          present.committee().members().stream().map(it -> it.key().toPeerId()).toList();
      Objects.requireNonNull(rootCheck, "start the node with this Settlement first")
          .require(genesis.hash(), FinalizedState.at(block, root, next), peers, signers.get());
    } else {
      LOG.warn(
          "the block tree of the snapshot at height {} is accepted unchecked, because {}."
              + " The peer may have forged it, so this node signs no state for L1 until the tree"
              + " is confirmed. If too few members have addresses, compare this node's block tree"
              + " proofs with those of a node that you trust",
          block.height(),
          signers.isEmpty()
              ? "the members' Ethereum addresses are unknown"
              : "the members with Ethereum addresses are not a quorum");
    }
  }

  /**
   * Returns why this node must not accept a bridge contract, or empty if it may. It is meant for
   * {@link io.hotshot4j.l1.L1Follower.Builder#allowBridge}. The bridge's address must prove that it
   * and its light client were created with this release's code and the true committee, and every
   * member must have an Ethereum address. Also set {@link Members#keepAddresses}. Once the chain
   * uses the bridge, only its own code is checked.
   *
   * @param trusted the first epoch whose members may have signed for the light client; empty for
   *     the current one
   */
  public Optional<String> objectionToBridge(L1Bridge bridge, Optional<Epoch> trusted) {
    if (members.isEmpty() || !hasRoot || !hasPaths) {
      return Optional.of(
          "a bridge needs a Settlement with members, and with the root and the paths of the block"
              + " tree");
    }
    return BridgeCheck.objection(BridgeKind.EVM, members.get(), bridge, trusted);
  }

  /**
   * Returns the Merkle tree of blocks whose root members sign for L1. Empty unless the network has
   * a data availability committee and the node has started.
   */
  public Optional<SettlementTree> tree() {
    return exchange.flatMap(SignatureExchange::tree);
  }

  /** Returns the signatures for L1 that this node has on the last block of an epoch. */
  public Optional<EndSignatures> endSignatures(Epoch epoch) {
    return exchange.flatMap(it -> it.signatures(epoch));
  }

  /**
   * Returns why this node must keep running, or empty if it may stop permanently. This is {@link
   * EpochStatus#neededFor}, which includes the signatures that L1 contracts still need from it.
   */
  public Optional<String> reasonToStay() {
    return latestEngine
        .map(it -> it.epochStatus().neededFor())
        .orElse(Optional.of(SignatureExchange.NOT_RUNNING));
  }

  /**
   * Returns a message if this node's Ethereum key does not match the address that the current or
   * the pending next committee lists for it, or if another member reports that of its own key.
   */
  public Optional<String> keyProblem() {
    return keys.flatMap(KeyCheck::problem);
  }

  Optional<String> keyProblem(Seat seat) {
    return keys.flatMap(it -> it.problemOf(seat));
  }

  /** Returns why this node delays the pending change of members, or empty if it does not. */
  Optional<String> heldBack() {
    // Ask the engine only with a due change or a wrong key: on an observer, that sends requests.
    boolean isPossible =
        keyProblem().isPresent() || members.filter(it -> it.currentAndDue().size() > 1).isPresent();
    return latestEngine
        .filter(_ -> isPossible)
        .flatMap(it -> it.epochStatus().change())
        .flatMap(EpochStatus.Change::heldBack)
        .map(why -> "the change is held back: " + why);
  }

  /**
   * Lets one epoch end even if too few members can sign its last block for L1, which normally
   * {@linkplain EpochStatus.Change#heldBack delays} the change. <b>The light client cannot advance
   * past such a block, so a bridge's funds may stay locked for good.</b> Call it on all current and
   * next members, and again after a restart. It replaces an earlier call.
   *
   * @param epoch the epoch that is to end, which is normally the current one
   */
  public void allowUncertifiedEnd(Epoch epoch) {
    if (epoch.compareTo(Epoch.FIRST) < 0) {
      throw new IllegalArgumentException("the epoch must be at least 1, not " + epoch);
    }
    uncertified = Optional.of(epoch);
    LOG.warn(
        "epoch {} may end even if too few members can sign for L1, which would freeze a"
            + " bridge; remove {} unless you accept that",
        epoch,
        KeyCheck.UNCERTIFIED_END);
  }

  /**
   * Returns whether this node may sign states for L1 contracts. It may not while its chain could
   * lack blocks that L1 has accepted, as after a forced rejoin.
   */
  public boolean maySign() {
    return guard.reason().isEmpty();
  }

  /**
   * Durably records that this node signs states for an outside program that posts them to L1. Call
   * it before you hand out such a signature. After a forced rejoin or a recovery from backups, the
   * node then signs nothing until it has compared its chain with a light client.
   *
   * @throws IOException if that cannot be recorded in the node's home
   */
  public void recordSignedState() throws IOException {
    guard.recordSignedState();
  }

  /**
   * Returns the roots, by height, that L1's light clients had when this process let the node sign
   * again after a forced rejoin; otherwise an empty map. They can confirm a restored root if no
   * member is left to {@link #confirm} it.
   */
  public Map<BlockHeight, Hash> rootsAfterHold() {
    return guard.rootsAfterHold();
  }

  Optional<Members> members() {
    return members;
  }

  boolean hasRoot() {
    return hasRoot;
  }

  /**
   * Returns a source of decided blocks and their Merkle paths that stays valid across restarts of
   * the engine.
   */
  Confirmations.Chain blocks() {
    return new Confirmations.Chain() {
      @Override
      public Block block(long height) throws IOException {
        return exchange()
            .requireRunning()
            .chain()
            .blocks()
            .apply(height)
            .orElseThrow(() -> new IOException("this node does not have block " + height));
      }

      @Override
      public List<Hash> path(long height, long until) throws IOException {
        return tree()
            .map(it -> it.path(height, until))
            .orElseGet(() -> paths.apply(new BlockHeight(height), new BlockHeight(until)))
            .orElseThrow(() ->
                new IOException(
                    "this node has no audit path from block %d to the root at height %d"
                        .formatted(height, until)));
      }
    };
  }

  /**
   * Returns the component that exchanges state signatures with peers, from the engine's latest
   * start. It may have stopped since.
   */
  SignatureExchange exchange() {
    return exchange.orElseThrow(
        () -> new IllegalStateException("Start the node with this Settlement first"));
  }

  /** Configures the extension. Not thread-safe. */
  public static final class Builder {
    private Optional<Members> members = Optional.empty();
    private Optional<KeyPair> key = Optional.empty();
    private Function<Block, Optional<Hash>> roots =
        block -> Optional.of(block.header().stateCommitment());

    private BiFunction<BlockHeight, BlockHeight, Optional<List<Hash>>> paths =
        (_, _) -> Optional.empty();

    private boolean hasRoot;
    private boolean hasPaths;

    private Builder() {}

    /**
     * Sets the node's extension for changes of members, which knows the Ethereum addresses of later
     * committees. Without it, settlement stops at the end of the first epoch.
     */
    public Builder members(Members changes) {
      members = Optional.of(changes);
      return this;
    }

    /**
     * Derives the node's Ethereum key from {@code source} instead of from its consensus key, which
     * an HSM does not reveal. {@link Settlement#seat} returns the committee entry of such a member.
     */
    public Builder key(KeyPair source) {
      key = Optional.of(source);
      return this;
    }

    /**
     * Sets the {@linkplain FinalizedState#blocks root} that the light client stores for a decided
     * block; the default is the header's state commitment. All nodes must always compute the same
     * root for a block. The function returns empty if it cannot yet, and must be thread-safe.
     */
    public Builder root(Function<Block, Optional<Hash>> rootAt) {
      roots = Objects.requireNonNull(rootAt, "rootAt");
      hasRoot = true;
      return this;
    }

    /**
     * Sets the source of Merkle paths, if the {@link #root} is that of the Merkle tree over all
     * lower blocks. Given a block's height and a greater one, the function returns the block's path
     * to the root at the greater height, as {@code BlockTree.path} of {@code hotshot-light} does,
     * or empty if it cannot. It must be thread-safe. Without it, {@link LightClient.Builder#inbox}
     * works only when the header of the newest state's own block records how far the chain has read
     * the inbox.
     */
    public Builder paths(BiFunction<BlockHeight, BlockHeight, Optional<List<Hash>>> pathOf) {
      paths = Objects.requireNonNull(pathOf, "pathOf");
      hasPaths = true;
      return this;
    }

    /** Returns the extension. */
    public Settlement build() {
      return new Settlement(this);
    }
  }
}
