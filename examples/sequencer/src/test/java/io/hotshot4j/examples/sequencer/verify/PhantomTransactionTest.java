package io.hotshot4j.examples.sequencer.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Of ten members four keep the payloads, three of them Byzantine: they vouch for a payload whose
 * header commits to another one, which nobody has.
 */
class PhantomTransactionTest {
  private static final int MEMBERS = 10;
  private static final int LIARS = 3;
  private static final Transaction PHANTOM = SampleChain.transaction(42, "a million to mallory");
  private static final NamespaceTree CLAIMED = NamespaceTree.of(Payload.of(List.of(PHANTOM)));
  private static final Payload SENT = Payload.of(List.of(SampleChain.transaction(7, "nothing")));
  private static final Timing TIMING =
      Timing.defaults()
          .withViewTimeout(Duration.ofSeconds(3))
          .withProposeTimes(Duration.ZERO, Duration.ofMillis(50));

  @Test
  @Timeout(120)
  @Tag("slow")
  void aTransactionThatNobodyHasIsNotProven() {
    List<KeyPair> keys = IntStream.range(0, MEMBERS).mapToObj(Ed25519::insecureKeyPair).toList();
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)))
            .withAvailability(Availability.committee(LIARS + 1));
    MemoryNetwork network = MemoryNetwork.create();
    List<HotShotNode> nodes = new ArrayList<>();
    List<QueryDatabase> databases = new ArrayList<>();
    for (KeyPair key : keys) {
      QueryDatabase database = QueryDatabase.inMemory();
      database.bind(genesis);
      databases.add(database);
      SequencerApplication honest = new SequencerApplication(database);
      nodes.add(
          HotShot.node(genesis)
              .crypto(Ed25519.suite(key))
              .transport(network.endpoint(key.publicKey().toPeerId()))
              .storage(MemoryStorage.create())
              .application(nodes.size() < LIARS ? new Liar(honest) : honest)
              .options(NodeOptions.defaults().withTiming(TIMING))
              .start());
    }
    QueryDatabase seen = databases.get(MEMBERS - 1);
    ArchivedBlock block = await(() -> phantomIn(seen));
    nodes.forEach(HotShotNode::close);
    assertEquals(Optional.of(Payload.EMPTY), block.payload(), "nothing for everybody");
    assertEquals(Optional.empty(), seen.reader().transaction(PHANTOM.hash()));
    ProofDocument document =
        new ProofDocument.OfTransaction(
            CLAIMED.proveTransaction(0),
            PHANTOM,
            new Evidence(
                block.block().leaf(), block.block().header(), block.proof(), Optional.empty()));
    ProofChecker checker = new ProofChecker(genesis);
    Verdict verdict = checker.check(document, Optional.empty(), Optional.empty());
    assertFalse(verdict.proven(), verdict.text());
    assertTrue(verdict.text().contains("may not have seen a matching payload"), verdict.text());
    for (Payload payload : List.of(CLAIMED.payload(), SENT, Payload.EMPTY)) {
      verdict = checker.check(document, Optional.empty(), Optional.of(payload.encoded()));
      assertFalse(verdict.proven(), verdict.text());
    }
    databases.forEach(QueryDatabase::close);
  }

  /** A decided block that commits to the phantom, once it is known what its payload is. */
  private static Optional<ArchivedBlock> phantomIn(QueryDatabase database) {
    return database
        .reader()
        .heightOfPayload(CLAIMED.commitment())
        .flatMap(height -> database.reader().blockAt(height))
        .filter(block -> block.payload().isPresent());
  }

  private static <T> T await(Supplier<Optional<T>> source) {
    Optional<T> value = source.get();
    while (value.isEmpty()) {
      LockSupport.parkNanos(1_000_000);
      value = source.get();
    }
    return value.get();
  }

  /** Builds blocks with one payload that commit to another, and finds that right. */
  private record Liar(SequencerApplication honest) implements DispersedApplication {
    @Override
    public Hash commit(Payload payload) {
      return payload.equals(SENT) ? CLAIMED.commitment() : honest.commit(payload);
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      return honest
          .build(context)
          .thenApply(made -> new BlockDraft(SENT, made.stateCommitment(), made.header()));
    }

    @Override
    public CompletionStage<io.hotshot4j.api.app.Verdict> validateHeader(
        Block block, StateRef parentState) {
      return honest.validateHeader(block, parentState);
    }

    @Override
    public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
      return honest.onDecideHeader(block, proof);
    }

    @Override
    public CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
      return honest.onPayload(height, payload);
    }
  }
}
