package io.hotshot4j.engine;

import static io.hotshot4j.engine.Expect.assertContains;
import static io.hotshot4j.engine.Expect.assertFails;
import static io.hotshot4j.engine.Expect.await;
import static io.hotshot4j.engine.Expect.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.engine.scripted.Exchange;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Setup;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An application and its scripted client, with the test in the place of the node. View n takes
 * place n seconds after the genesis.
 */
final class DrivenMember implements AutoCloseable {
  static final Genesis NETWORK =
      Genesis.of(
          Committee.ofEqualStake(
              IntStream.rangeClosed(1, 4)
                  .mapToObj(i -> PublicKey.parse(("0" + i).repeat(32)))
                  .toList()));

  final ScriptedClient client;
  final EngineClient connection;
  Genesis genesis;
  final List<Transaction> submitted = new CopyOnWriteArrayList<>();
  final List<CompletableFuture<?>> receipts = new CopyOnWriteArrayList<>();
  final AtomicLong clockMillis = new AtomicLong(millisOf(0));
  EngineApplication application;
  int maxEntries = NETWORK.maxTransactions();
  int maxBytes = NETWORK.maxBlockBytes();

  /** The lowest height that the node has. */
  volatile long prunedBelow;

  /** The limits of the latest epoch, if they are not those of the genesis. */
  Optional<BlockLimits> raised = Optional.empty();

  /** Set while the blocks that are built end their epoch. */
  Optional<NextEpoch> end = Optional.empty();

  private final List<DecidedBlock> decided = new CopyOnWriteArrayList<>();

  DrivenMember(Setup setup, boolean relays, Consumer<EngineApplication.Builder> settings) {
    client = ScriptedClient.start(setup);
    var builder =
        EngineClient.builder(client.engineUrl(), JwtSecret.of(client.jwtSecret()))
            .timeout(Expect.PATIENCE);
    connection = (relays ? builder.ethUrl(client.ethUrl()) : builder).build();
    genesis = NETWORK.withInitialState(client.genesisHash());
    application = start(settings);
  }

  private EngineApplication start(Consumer<EngineApplication.Builder> settings) {
    ForkSchedule forks =
        ForkSchedule.cancun()
            .withPrague(client.setup().pragueTime())
            .withOsaka(client.setup().osakaTime());
    var builder =
        EngineApplication.builder(connection, genesis, forks)
            .snapshots(true)
            .clock(() -> Instant.ofEpochMilli(clockMillis.get()))
            .buildTime(Duration.ZERO)
            .feeRecipients((_, proposer) -> proposer.key().encoded().slice(0, 20));
    settings.accept(builder);
    EngineApplication started = builder.build();
    started.onStart(new BlockHeight(decided.size()));
    started.attach(node());
    await(
        "synchronization",
        () -> started.status().trouble().map(it -> it.contains("from its peers")).orElse(true));
    return started;
  }

  HotShotNode node() {
    return (HotShotNode)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {HotShotNode.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "decided" ->
                      decided.stream()
                          .filter(each -> each.height().equals(arguments[0]))
                          .filter(each -> each.height().value() >= prunedBelow)
                          .findAny();
                  case "submit" -> {
                    submitted.add((Transaction) arguments[0]);
                    yield CompletableFuture.completedFuture(SubmitResult.ACCEPTED);
                  }
                  case "submitForReceipt" -> {
                    receipts.add(new CompletableFuture<>());
                    yield receipts.getLast();
                  }
                  case "termination" -> new CompletableFuture<>();
                  case "status" -> idleStatus();
                  case "epochs" -> epochs();
                  case "requestBlock" -> CompletableFuture.completedFuture(null);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  /** Every epoch has the committee of the genesis. */
  private EpochHistory epochs() {
    return (EpochHistory)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {EpochHistory.class},
            (_, method, _) ->
                switch (method.getName()) {
                  case "membership" -> Optional.of(Membership.of(genesis));
                  case "latest" -> latestEpoch();
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }

  private Membership latestEpoch() {
    BlockLimits limits = raised.orElse(genesis.limits());
    return Membership.of(
        genesis
            .withMaxBlockBytes(limits.maxBlockBytes())
            .withMaxTransactions(limits.maxTransactions()));
  }

  private static NodeStatus idleStatus() {
    return new NodeStatus(
        NodeState.RUNNING,
        Role.MEMBER,
        View.GENESIS,
        leader(1).key(),
        View.GENESIS,
        View.GENESIS,
        BlockHeight.GENESIS,
        Hash.ZERO,
        BlockHeight.GENESIS,
        0,
        0,
        0,
        0,
        0,
        0,
        Optional.empty(),
        Optional.empty(),
        true,
        Optional.empty(),
        BlockHeight.GENESIS,
        0,
        false);
  }

  /** Replaces the application by one whose node has decided these blocks. */
  void restart(Consumer<EngineApplication.Builder> settings, ProposedBlock... blocks) {
    application.close();
    decided.clear();
    Stream.of(blocks).map(DrivenMember::withProof).forEach(decided::add);
    application = start(settings);
  }

  /** Replaces the application by that of a new network, which continues after a block. */
  void anchorAt(Hash block) {
    genesis = NETWORK.withInitialState(block);
    restart();
  }

  void restart(ProposedBlock... blocks) {
    restart(_ -> {}, blocks);
  }

  /** Kills and starts the client, and uses up the connections that this has broken. */
  void restartClient(long lostBlocks) {
    client.restartLosing(lostBlocks);
    await(
        "the client",
        () -> {
          try {
            return connection.genesisHash().equals(genesis.initialState());
          } catch (EngineException _) {
            return false;
          }
        });
  }

  static long millisOf(long view) {
    return 1000 * (Setup.GENESIS_TIME + view);
  }

  private static Proposer leader(long view) {
    return ProposerSchedule.of(NETWORK).leader(Epoch.FIRST, new View(view));
  }

  /** Builds on the last decided block, with these transactions in the node's pool. */
  ProposedBlock build(long view, Bytes... pending) {
    clockMillis.set(millisOf(view));
    return buildAt(view, millisOf(view), pending);
  }

  /** The same with another time in the header, and without setting the clock. */
  ProposedBlock buildAt(long view, long millis, Bytes... pending) {
    Block parent = decided.isEmpty() ? genesis.block() : decided.getLast().block();
    var context =
        new BuildContext(
            new View(view),
            parent,
            StateRef.of(parent.header().stateCommitment()),
            Stream.of(pending).map(DrivenMember::relayed).toList(),
            maxEntries,
            maxBytes,
            Duration.ofMinutes(10));
    BlockDraft draft = result(application.build(context, BlockStamp.of(millis, leader(view), end)));
    return proposal(parent, view, millis, draft);
  }

  static Transaction relayed(Bytes raw) {
    return ExecutionBlock.entry(ExecutionBlock.TRANSACTIONS_NAMESPACE, raw);
  }

  ProposedBlock proposal(Block parent, long view, long millis, Payload payload, Hash state) {
    return proposal(parent, view, millis, new BlockDraft(payload, state, Bytes.EMPTY));
  }

  ProposedBlock proposal(Block parent, long view, long millis, BlockDraft draft) {
    Payload payload = draft.payload();
    var header =
        new BlockHeader(
            application.commit(payload),
            payload.encoded().length(),
            payload.transactions().size(),
            Hash.ZERO,
            millis,
            draft.stateCommitment(),
            draft.header());
    header = end.map(header::ending).orElse(header);
    return new ProposedBlock(
        Block.extending(parent.leaf(), new View(view), Epoch.FIRST, header),
        payload,
        StateRef.of(parent.header().stateCommitment()));
  }

  Verdict vote(ProposedBlock block) {
    record Vote(long failedViews, boolean isOver) implements VoteContext {}
    return result(application.validateForVote(block, new Vote(9, false)));
  }

  Verdict validate(ProposedBlock block) {
    return result(application.validate(block));
  }

  /** Checks that the member accepts the blocks, and that its client has executed them. */
  void assertAccepts(ProposedBlock... blocks) {
    for (ProposedBlock block : blocks) {
      assertEquals(hashOf(block), accepted(block).commitment());
      assertTrue(client.hasExecuted(hashOf(block)), "accepted without execution");
    }
  }

  StateRef accepted(ProposedBlock block) {
    Verdict verdict = validate(block);
    return assertInstanceOf(Verdict.Accepted.class, verdict, verdict::toString).state();
  }

  void assertRejects(String reason, ProposedBlock block) {
    assertContains(reason, assertInstanceOf(Verdict.Rejected.class, validate(block)).reason());
  }

  void assertNoVerdict(String reason, ProposedBlock block) {
    assertFails(EngineException.class, reason, () -> validate(block));
  }

  CompletableFuture<Void> startDeciding(ProposedBlock block) {
    decided.add(withProof(block));
    return application.onDecide(withProof(block)).toCompletableFuture();
  }

  void decide(ProposedBlock... blocks) {
    Stream.of(blocks).forEach(block -> result(startDeciding(block)));
  }

  SnapshotApplication snapshots() {
    return (SnapshotApplication) application;
  }

  /** Restores a snapshot after the last of these blocks, and keeps only that one. */
  void restore(List<ProposedBlock> chain) {
    Block at = chain.getLast().block();
    assertEquals(at.header().stateCommitment(), result(snapshots().restore(at, Bytes.EMPTY)));
    prunedBelow = chain.size();
    chain.stream().skip(decided.size()).map(DrivenMember::withProof).forEach(decided::add);
  }

  /** Builds, validates and decides a block. */
  ProposedBlock lead(long view, Bytes... pending) {
    ProposedBlock block = build(view, pending);
    assertAccepts(block);
    decide(block);
    return block;
  }

  private static DecidedBlock withProof(ProposedBlock proposed) {
    Block block = proposed.block();
    Leaf child =
        Block.extending(block.leaf(), block.view().next(), Epoch.FIRST, block.header()).leaf();
    var certificate =
        new QuorumCertificate(
            child.commitment(), child.view(), Epoch.FIRST, SignerSet.of(0), Bytes.EMPTY);
    return new DecidedBlock(
        block, proposed.payload(), new CommitProof(List.of(block.leaf()), child, certificate));
  }

  /** Checks the numbers of the client's three labelled blocks. */
  void assertLabels(long latest, long safe, long finalized) {
    assertEquals(
        List.of(latest, safe, finalized),
        List.of(client.latest().number(), client.safe().number(), client.finalized().number()));
  }

  void awaitTrouble(String part) {
    await(part, () -> application.status().trouble().orElse("").contains(part));
  }

  void awaitRecovery() {
    await("recovery", () -> application.status().trouble().isEmpty());
  }

  /** The statuses with which the client has answered a method. */
  List<String> statuses(String method) {
    return client.log(method).stream().map(Exchange::status).toList();
  }

  /** The distinct values of a field in the fork choices that an action causes. */
  List<Hash> chosenDuring(String field, Runnable action) {
    int before = client.log("forkchoice").size();
    action.run();
    return client.log("forkchoice").stream()
        .skip(before)
        .map(each -> Hash.parse(each.call().params().path(0).path(field).asString("")))
        .distinct()
        .toList();
  }

  static Hash hashOf(ProposedBlock block) {
    return block.block().header().stateCommitment();
  }

  static ExecutionBlock executionOf(ProposedBlock block) {
    try {
      return ExecutionBlock.of(block.payload()).orElseThrow();
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    application.close();
    connection.close();
    client.close();
  }
}
