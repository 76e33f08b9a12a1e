package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.sequencer.http.NodeGateway.Readiness;
import io.hotshot4j.examples.sequencer.live.Activity;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.members.MembersStatus;
import io.hotshot4j.program.internal.recovery.ExternalState;
import io.hotshot4j.program.internal.recovery.NodeReport;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.EthereumStatus;
import io.hotshot4j.settlement.StakeStatus;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.settlement.types.SettlementTree;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node that answers what a test tells it to. */
final class FakeGateway implements NodeGateway {
  volatile Optional<L1Position> l1Position = Optional.empty();
  volatile Optional<StakeStatus> stakeStatus = Optional.empty();
  final List<Transaction> submitted = new CopyOnWriteArrayList<>();
  final List<String> submitters = new CopyOnWriteArrayList<>();
  volatile SubmitResult result = SubmitResult.ACCEPTED;
  volatile Function<Transaction, SubmitResult> pool = _ -> result;
  volatile CompletableFuture<Boolean> stored = CompletableFuture.completedFuture(true);

  /** Gets a permit for each submission. */
  final Semaphore held = new Semaphore(0);

  volatile boolean backlogged;
  volatile boolean isInDoubt;
  volatile boolean running = true;

  /** Whether block 1 is decided, and the node is unready because its database lacks it. */
  volatile boolean refilling;

  volatile OptionalInt member = OptionalInt.of(0);

  /** Of block 1. */
  volatile @Nullable PayloadShare share;

  /** The engine's history. */
  volatile EpochHistory epochs;

  volatile Optional<EpochStatus.Change> change = Optional.empty();
  volatile boolean mayLeave;
  volatile Optional<SettlementTree> tree = Optional.empty();

  /** Of the epochs after the first. */
  final Map<Epoch, Roster> rosters = new ConcurrentHashMap<>();

  final Map<Epoch, EndSignatures> ends = new ConcurrentHashMap<>();

  final Activity activity = new Activity(Clock.systemUTC());
  private final Genesis genesis;
  private final boolean retrieves;

  FakeGateway(Genesis genesis, boolean retrieves) {
    this.genesis = genesis;
    this.retrieves = retrieves;
    this.epochs = new Epochs(genesis, Ed25519.quorumScheme());
  }

  void reset() {
    submitted.clear();
    submitters.clear();
    result = SubmitResult.ACCEPTED;
    pool = _ -> result;
    backlogged = false;
    running = true;
    refilling = false;
    member = OptionalInt.of(0);
  }

  @Override
  public Optional<NodeReport> recoveryReport(long askedHeight) {
    String key = "12".repeat(32);
    String block = "1:0x" + key;
    return Optional.of(
        new NodeReport(
            "0x" + key,
            key,
            1,
            List.of(new NodeReport.Seat(key, 1)),
            null,
            block,
            2,
            ExternalState.QUERY_DATABASE,
            block,
            NodeReport.Safety.LOST,
            NodeReport.State.HELD,
            new NodeReport.Plan(true, block, List.of(key)),
            "held"));
  }

  @Override
  public Optional<EthereumStatus> ethereumStatus() {
    return stakeStatus.map(it ->
        new EthereumStatus(
            Map.of(),
            Optional.empty(),
            Optional.of(it),
            OptionalLong.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  @Override
  public Optional<SettlementTree> settlementTree() {
    return tree;
  }

  @Override
  public Optional<L1Position> l1Position() {
    return l1Position;
  }

  @Override
  public CompletableFuture<List<SubmitResult>> submit(List<Transaction> transactions) {
    if (!running) {
      return CompletableFuture.failedFuture(new IllegalStateException("internal words"));
    }
    submitted.addAll(transactions);
    List<SubmitResult> results = transactions.stream().map(pool).toList();
    held.release();
    return stored.thenApply(_ -> results);
  }

  /** Answers no submission until {@link #stored} is completed. */
  void holdsSubmissions() {
    stored = new CompletableFuture<>();
  }

  @Override
  public boolean isBacklogged() {
    return backlogged;
  }

  @Override
  public void submittedBy(String name, int count) {
    submitters.addAll(Collections.nCopies(count, name));
  }

  @Override
  public boolean isPending(Hash transaction) {
    return submitted.stream().anyMatch(each -> each.hash().equals(transaction));
  }

  @Override
  public boolean isInDoubt(Hash transaction) {
    return isInDoubt;
  }

  @Override
  public Optional<NodeStatus> status() {
    return running ? Optional.of(status(10, 9, refilling ? 1 : 0)) : Optional.empty();
  }

  @Override
  public Optional<Genesis> genesis() {
    return Optional.of(genesis);
  }

  @Override
  public Optional<EpochHistory> epochs() {
    return running ? Optional.of(epochs) : Optional.empty();
  }

  private record Status(
      Membership membership, Optional<Change> change, boolean mayLeave, boolean isSupported)
      implements EpochStatus {
    @Override
    public Optional<String> neededFor() {
      return mayLeave ? Optional.empty() : Optional.of("the network still needs it");
    }

    @Override
    public List<PublicKey> unreachable() {
      return List.of();
    }

    @Override
    public long decidedByCommitVotes() {
      return 0;
    }
  }

  @Override
  public Optional<EpochStatus> epochStatus() {
    return epochs().map(known -> new Status(known.latest(), change, mayLeave, true));
  }

  private record Due(
      Committee committee,
      int protocolVersion,
      Instant dueSince,
      List<PublicKey> ready,
      List<PublicKey> missing)
      implements EpochStatus.Change {
    @Override
    public BlockLimits limits() {
      return Genesis.of(committee).limits();
    }

    @Override
    public Optional<String> obstacle() {
      return Optional.empty();
    }

    @Override
    public Optional<Instant> patienceEnds() {
      return Optional.empty();
    }

    @Override
    public Optional<String> heldBack() {
      return Optional.empty();
    }
  }

  /** A change to these members that has been due since the second 1,700,000,000. */
  static Optional<EpochStatus.Change> change(List<KeyPair> named, List<KeyPair> missing) {
    return Optional.of(
        new Due(
            Committee.ofEqualStake(Ed25519.publicKeys(named)),
            1,
            Instant.ofEpochSecond(1_700_000_000),
            List.of(),
            Ed25519.publicKeys(missing)));
  }

  /** The key of the founder with the index {@link #member}. */
  @Override
  public Optional<PublicKey> key() {
    return member.stream().mapToObj(index -> Ed25519.insecureKeyPair(index).publicKey()).findAny();
  }

  @Override
  public Optional<PayloadShare> share(long height) {
    return height == 1 ? Optional.ofNullable(share) : Optional.empty();
  }

  @Override
  public boolean retrieves() {
    return retrieves;
  }

  @Override
  public boolean submitChange(Change change) {
    return false;
  }

  @Override
  public Optional<MembersStatus> membersStatus() {
    return roster(Epoch.FIRST)
        .map(MembersStatus.Entry::of)
        .map(members ->
            new MembersStatus(
                genesis().orElseThrow().hash().toString(),
                1,
                1,
                1,
                true,
                new MembersStatus.Limits(4 << 20, 100),
                null,
                0,
                members,
                0,
                null,
                new MembersStatus.Held(2, Hash.ZERO.toString(), true, List.of()),
                new MembersStatus.Due(
                    1L,
                    members,
                    1,
                    new MembersStatus.Limits(8 << 20, 100),
                    0L,
                    0L,
                    List.of(members.getFirst().key()),
                    "why",
                    "too little heap"),
                new MembersStatus.Node(
                    members.getFirst().key(),
                    true,
                    false,
                    List.of("it is a member"),
                    true,
                    null,
                    List.of(),
                    null)));
  }

  @Override
  public Optional<Roster> roster(Epoch epoch) {
    return genesis()
        .filter(_ -> epoch.equals(Epoch.FIRST))
        .map(Roster::of)
        .or(() -> Optional.ofNullable(rosters.get(epoch)));
  }

  @Override
  public Optional<EndSignatures> endSignatures(Epoch epoch) {
    return Optional.ofNullable(ends.get(epoch));
  }

  @Override
  public String meters() {
    return "hotshot_ready 1.0\n";
  }

  @Override
  public Activity activity() {
    return activity;
  }

  @Override
  public EthereumKey ethereumKey() {
    return EthereumKey.ofMember(Ed25519.insecureKeyPair(member.orElse(99))::deriveSecret);
  }

  @Override
  public Readiness readiness() {
    if (refilling) {
      return new Readiness(false, "the query database is being filled");
    }
    return new Readiness(running, running ? "member in view 10" : "3/5 nodes connected");
  }

  /** A running member's status. */
  static NodeStatus status(long view, long highQcView) {
    return status(view, highQcView, 0);
  }

  private static NodeStatus status(long view, long highQcView, long decided) {
    return new NodeStatus(
        NodeState.RUNNING,
        Role.MEMBER,
        new View(view),
        SampleChain.GENESIS.committee().member(0).key(),
        new View(highQcView),
        View.GENESIS,
        new BlockHeight(decided),
        Hash.ZERO,
        BlockHeight.GENESIS,
        3,
        0,
        0,
        0,
        2,
        0,
        Optional.empty(),
        Optional.empty(),
        true,
        Optional.empty(),
        new BlockHeight(decided),
        0,
        false);
  }
}
