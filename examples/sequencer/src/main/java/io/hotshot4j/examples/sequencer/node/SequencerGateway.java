package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.sequencer.http.NodeGateway;
import io.hotshot4j.examples.sequencer.http.NodeGateway.Readiness;
import io.hotshot4j.examples.sequencer.live.Activity;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.examples.sequencer.live.MemberPath;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.members.MembersStatus;
import io.hotshot4j.program.internal.metrics.Meters;
import io.hotshot4j.program.internal.recovery.NodeReport;
import io.hotshot4j.program.internal.recovery.Reporter;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.settlement.EthereumStatus;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.settlement.types.SettlementTree;
import io.hotshot4j.transport.tcp.MeshStatus;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** Gives the HTTP API access to the node, by delegating to its components. Thread-safe. */
public final class SequencerGateway implements NodeGateway {
  private final RunState state;
  private final Submissions submissions;
  private final NodeMeters meters;
  private final Activity activity = new Activity(Clock.systemUTC());

  private final boolean retrieves;
  private final EthereumKey ethereumKey;
  private volatile MemberNames memberNames = MemberNames.NONE;
  private volatile BooleanSupplier trustsTree = () -> false;
  private volatile Optional<Settlement> settlement = Optional.empty();
  private volatile Optional<Ethereum> ethereum = Optional.empty();
  private volatile Optional<Execution> execution = Optional.empty();
  private volatile Optional<Links> links = Optional.empty();
  private volatile Optional<Members> members = Optional.empty();
  private volatile Optional<Reporter> reporter = Optional.empty();
  private volatile Optional<Place> place = Optional.empty();

  /** The genesis of the node's network, and the node's public key. */
  private record Place(Genesis genesis, PublicKey key) {}

  /**
   * Creates the gateway of a node that has not started yet.
   *
   * @param retrieves whether missing payloads are fetched
   */
  SequencerGateway(RunState state, PoolLimits limits, boolean retrieves, EthereumKey key) {
    this.state = state;
    this.submissions = new Submissions(state, limits, retrieves);
    this.retrieves = retrieves;
    this.ethereumKey = key;
    this.meters = new NodeMeters(this, this::meshStatus);
    submissions.bindTo(meters.all().registry());
  }

  RunState state() {
    return state;
  }

  Submissions submissions() {
    return submissions;
  }

  Optional<Ethereum> ethereum() {
    return ethereum;
  }

  void namesMembers(MemberNames names) {
    memberNames = names;
  }

  @Override
  public MemberNames memberNames() {
    return memberNames;
  }

  void readsL1With(Optional<Ethereum> connection, Optional<Execution> executor) {
    ethereum = connection;
    execution = executor;
  }

  @Override
  public Optional<EthereumStatus> ethereumStatus() {
    return ethereum.map(Ethereum::status);
  }

  @Override
  public Optional<L1Follower> l1Follower() {
    return ethereum.flatMap(it -> it.find(L1Follower.class));
  }

  @Override
  public Optional<L1Position> l1Position() {
    return execution.flatMap(Execution::l1Position).or(() -> members.flatMap(Members::l1Position));
  }

  void reportsWith(Reporter source) {
    reporter = Optional.of(source);
  }

  @Override
  public Optional<NodeReport> recoveryReport(long askedHeight) {
    Readiness now = readiness();
    return state
        .running()
        .flatMap(
            node -> reporter.map(it -> it.report(node, now.ready(), now.detail(), askedHeight)));
  }

  Meters registry() {
    return meters.all();
  }

  /** Records the genesis, which came from the network or from a file, and this node's key. */
  void learned(Genesis network, PublicKey key) {
    activity.learn(network.committee());
    place = Optional.of(new Place(network, key));
  }

  /**
   * Attaches a consensus engine that has just started. Transactions accepted before the start reach
   * it before any later one.
   */
  void started(HotShotNode running, Timing timing) {
    IntSupplier size = () -> place.map(known -> committee(known).size()).orElse(1);
    Health health = new Health(timing, size);
    // Not under the state's lock, because the hand-over may wait for the disk.
    if (state.start(running, health)) {
      meters.measure(running);
      running
          .events()
          .subscribe(new EventBursts(List.of(activity::onNext, meters::onEvent, health::onEvent)));
      submissions.handOver(running);
    }
  }

  /** Stops accepting transactions for good. */
  void ended(String why) {
    if (state.end(why)) {
      submissions.logPending();
    }
  }

  @Override
  public CompletableFuture<List<SubmitResult>> submit(List<Transaction> transactions) {
    return submissions.submit(transactions);
  }

  @Override
  public boolean isBacklogged() {
    return state.isBacklogged();
  }

  @Override
  public void submittedBy(String name, int count) {
    meters.submittedBy(name, count);
  }

  @Override
  public boolean isPending(Hash transaction) {
    return submissions.isPending(transaction);
  }

  @Override
  public boolean isInDoubt(Hash transaction) {
    return submissions.isInDoubt(transaction);
  }

  @Override
  public Optional<NodeStatus> status() {
    return state.running().map(HotShotNode::status);
  }

  @Override
  public Optional<PayloadShare> share(long height) {
    return state.running().flatMap(node -> node.share(new BlockHeight(height)));
  }

  @Override
  public Optional<EpochHistory> epochs() {
    return state.running().map(HotShotNode::epochs);
  }

  @Override
  public Optional<EpochStatus> epochStatus() {
    return state.running().map(HotShotNode::epochStatus);
  }

  @Override
  public Optional<PublicKey> key() {
    return place.map(Place::key);
  }

  @Override
  public Readiness readiness() {
    return state.readiness();
  }

  @Override
  public Optional<Genesis> genesis() {
    return place.map(Place::genesis);
  }

  private Committee committee(Place known) {
    return members.flatMap(Members::committee).orElseGet(known.genesis()::committee);
  }

  /** Sets the extension that handles changes of the committee's members. */
  void changesWith(Members extension) {
    members = Optional.of(extension);
  }

  @Override
  public boolean submitChange(Change change) {
    return state.running().isPresent() && members.orElseThrow().submit(change);
  }

  @Override
  public Optional<MembersStatus> membersStatus() {
    Optional<HotShotNode> engine = state.running();
    return engine
        .flatMap(_ -> members.flatMap(Members::status))
        .map(now ->
            MembersStatus.of(
                key().orElseThrow(),
                now,
                engine.get().epochStatus(),
                settlement.flatMap(Settlement::keyProblem)));
  }

  /**
   * Returns why the node must stay in the network, if it holds undecided transactions. The engine
   * includes this when it reports whether the node may leave.
   */
  Optional<String> undecidedTransactions() {
    return Optional.of(submissions.pending())
        .filter(pending -> pending > 0)
        .map(pending ->
            "transactions in its pool are not decided yet ("
                + pending
                + "); if the members do not take them, clients must resubmit them to a member");
  }

  /** Sets the transports whose paths and counters are reported. Call it before {@link #started}. */
  void reachesBy(Links open) {
    links = Optional.of(open);
  }

  /** Returns the counters of the direct peer connections, or empty if the node uses none. */
  private Optional<MeshStatus> meshStatus() {
    return links.flatMap(Links::meshStatus);
  }

  @Override
  public MemberPath pathTo(PublicKey peer) {
    return activity.isPresent(peer.toPeerId())
        ? links.map(open -> open.pathTo(peer.toPeerId())).orElse(MemberPath.NONE)
        : MemberPath.NONE;
  }

  /**
   * Sets the extension that collects members' signatures for L1 contracts, and the test behind
   * {@link #trustsBlockTree}. Call it before {@link #started}.
   */
  void settlesWith(Settlement extension, BooleanSupplier trustsTree) {
    settlement = Optional.of(extension);
    this.trustsTree = trustsTree;
  }

  @Override
  public Optional<SettlementTree> settlementTree() {
    return state.running().flatMap(_ -> settlement).flatMap(Settlement::tree);
  }

  @Override
  public boolean trustsBlockTree() {
    return trustsTree.getAsBoolean();
  }

  @Override
  public void recordSignedState() throws IOException {
    settlement.orElseThrow().recordSignedState();
  }

  @Override
  public boolean maySignStates() {
    return state.running().isPresent() && settlement.filter(Settlement::maySign).isPresent();
  }

  @Override
  public Optional<EndSignatures> endSignatures(Epoch epoch) {
    return settlement.flatMap(it -> it.endSignatures(epoch));
  }

  @Override
  public Optional<Roster> roster(Epoch epoch) {
    return members.flatMap(known -> known.roster(epoch));
  }

  @Override
  public EthereumKey ethereumKey() {
    return ethereumKey;
  }

  @Override
  public boolean retrieves() {
    return retrieves;
  }

  @Override
  public String meters() {
    return meters.text();
  }

  @Override
  public Activity activity() {
    return activity;
  }
}
