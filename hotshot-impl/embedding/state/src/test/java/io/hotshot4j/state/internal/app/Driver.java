package io.hotshot4j.state.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.internal.exec.CallResult;
import io.hotshot4j.state.internal.exec.MemberUpgradeOrSkipConsent;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plays the engine for one node's application, without a cache. */
public final class Driver {
  /** Has the first state rules. */
  public static final Genesis GENESIS = Genesis.of(committee(4)).withMaxTransactions(100);

  public static final long EXPIRY = 30_000;

  public final Script machine;
  public final StateApplication<String> application;
  public final TestBackend backend;

  /** The timestamp of the next block. */
  public long millis = 1_000;

  /** The last decided block. */
  public Block tip;

  /** How long each call takes. */
  public long nanosPerCall;

  /** The time that has passed outside of calls. */
  long idleNanos;

  /** What the engine allows in the next block, and the end of the epoch that it has. */
  int maxTransactions = 100;

  int maxPayloadBytes = 1 << 20;
  Optional<NextEpoch> end = Optional.empty();

  private final Genesis genesis;
  private long view;
  private long sequence;

  /** Returns the genesis of a new network for version 1 of a machine. */
  public static Genesis withNewestRules(Genesis genesis) {
    return GenesisRulesAndMachineVersion.newest(1).applyTo(genesis);
  }

  public Driver(int member) {
    this(member, new TestBackend(), GENESIS);
  }

  public Driver(int member, TestBackend backend, Genesis genesis) {
    this(member, backend, genesis, script -> script);
  }

  /** Runs a machine that is built on the script. */
  public Driver(int member, Function<Script, StateMachine<String>> wrap) {
    this(member, new TestBackend(), GENESIS, wrap);
  }

  public Driver(
      int member,
      TestBackend backend,
      Genesis genesis,
      Function<Script, StateMachine<String>> wrap) {
    this.machine = new Script(member);
    this.backend = backend;
    this.genesis = genesis;
    this.tip = genesis.block();
    CryptoSuite crypto = Ed25519.suite(Ed25519.insecureKeyPair(member));
    this.application =
        new StateApplication<>(
            wrap.apply(machine),
            backend,
            genesis,
            crypto,
            0,
            () -> idleNanos + nanosPerCall * machine.executions.get());
    application.initialize();
    application.setEpochHistory(new Epochs(genesis, crypto.quorums()));
  }

  static Committee committee(int size) {
    return Committee.ofEqualStake(
        IntStream.range(0, size).mapToObj(i -> signer(i).publicKey()).toList());
  }

  public static Signer signer(int client) {
    return Ed25519.signer(Ed25519.insecureKeyPair(client));
  }

  static <T> T join(CompletionStage<T> stage) {
    assertTrue(stage.toCompletableFuture().isDone());
    return stage.toCompletableFuture().join();
  }

  /** Returns the cause with which a stage has failed, whose message must contain these parts. */
  public static Throwable failure(CompletionStage<?> stage, String... parts) {
    Throwable cause = assertThrows(CompletionException.class, () -> join(stage)).getCause();
    mentions(String.valueOf(cause), parts);
    return Objects.requireNonNull(cause);
  }

  public static void mentions(Object text, String... parts) {
    for (String part : parts) {
      assertTrue(text.toString().contains(part), () -> "no '" + part + "' in: " + text);
    }
  }

  SignedRequest request(int client, long expiry, String... calls) {
    List<Transaction> all = Stream.of(calls).map(Transaction::ofUtf8).toList();
    return join(SignedRequest.sign(genesis.domain(), signer(client), sequence++, expiry, all));
  }

  public Transaction request(String... calls) {
    return request(9, EXPIRY, calls).encoded();
  }

  /** Returns a quorum's approvals of the next switch. */
  public Transaction[] approvals() {
    return declarations(
        MemberUpgradeOrSkipConsent.APPROVED.sequence(application.regime()), 0, 1, 2);
  }

  Transaction[] declarations(long approved, int... members) {
    long expiry = MemberUpgradeOrSkipConsent.expiry(millis);
    return IntStream.of(members)
        .mapToObj(
            i -> join(SignedRequest.sign(genesis.domain(), signer(i), approved, expiry, List.of())))
        .map(SignedRequest::encoded)
        .toArray(Transaction[]::new);
  }

  public DecidedBlock build(Block parent, Transaction... pending) {
    View next = new View(view + 1);
    var context =
        new BuildContext(
            next,
            parent,
            StateRef.of(Hash.ZERO),
            List.of(pending),
            maxTransactions,
            maxPayloadBytes,
            Duration.ofSeconds(15));
    BlockDraft draft =
        join(
            application.build(
                context, BlockStamp.of(millis, Membership.of(genesis).leader(next), end)));
    return block(parent, draft.payload(), draft.stateCommitment(), draft.header());
  }

  DecidedBlock block(Block parent, Payload payload, Hash state) {
    return block(parent, payload, state, Bytes.EMPTY);
  }

  DecidedBlock block(Block parent, Payload payload, Hash state, Bytes skipped) {
    int count = payload.transactions().size();
    var header =
        new BlockHeader(
            payload.merkleRoot(),
            payload.encoded().length(),
            count,
            Hash.ZERO,
            millis,
            state,
            skipped);
    Block block =
        Block.extending(
            parent.leaf(), new View(++view), Epoch.FIRST, end.map(header::ending).orElse(header));
    var proof = new CommitProof(List.of(block.leaf()), block.leaf(), GENESIS.quorumCertificate());
    return new DecidedBlock(block, payload, proof);
  }

  public CompletionStage<Verdict> validate(DecidedBlock block) {
    return application.validate(
        new ProposedBlock(block.block(), block.payload(), StateRef.of(Hash.ZERO)));
  }

  /** Validates a proposal for a vote. */
  CompletionStage<Verdict> vote(DecidedBlock block, long failedViews, boolean isOver) {
    record Vote(long failedViews, boolean isOver) implements VoteContext {}
    return application.validateForVote(
        new ProposedBlock(block.block(), block.payload(), StateRef.of(Hash.ZERO)),
        new Vote(failedViews, isOver));
  }

  DecidedBlock accept(DecidedBlock block) {
    Verdict.Accepted accepted = assertInstanceOf(Verdict.Accepted.class, join(validate(block)));
    assertEquals(block.block().header().stateCommitment(), accepted.state().commitment());
    return block;
  }

  public DecidedBlock decide(DecidedBlock block) {
    join(application.onDecide(block));
    tip = block.block();
    return block;
  }

  /** Builds, validates and decides a block. */
  public DecidedBlock next(Transaction... pending) {
    return decide(accept(build(tip, pending)));
  }

  /** Decides a block with one call. */
  CallResult<String> run(int client, String call) {
    SignedRequest request = request(client, EXPIRY, call);
    next(request.encoded());
    return application.decided().trace(request).executed().orElseThrow().results().getFirst();
  }

  /** Restores the latest state of another node. */
  public CompletionStage<Void> restore(Driver source) {
    try (SnapshotChunks chunks = source.application.decided().openSnapshot()) {
      return application.restore(source.tip, chunks).thenRun(() -> tip = source.tip);
    }
  }

  public long get(String key) {
    return application.decided().read(state -> state.getLong(key));
  }
}
