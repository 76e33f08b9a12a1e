package io.hotshot4j.runtime.internal.blocklog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.Effect;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.NoApplication;
import io.hotshot4j.runtime.internal.application.ApplicationCallDependencies;
import io.hotshot4j.runtime.internal.application.ApplicationLane;
import io.hotshot4j.runtime.internal.application.ApplicationStatesByBlock;
import io.hotshot4j.runtime.internal.application.FinalBlock;
import io.hotshot4j.runtime.internal.application.FullReplicationBlockExecution;
import io.hotshot4j.runtime.internal.application.OneEpoch;
import io.hotshot4j.runtime.internal.context.Contexts;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.pool.PendingReceipts;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A final block has no payload here, and other members are asked for it. */
class WaitingDecisionsTest {
  private static final Payload PAYLOAD = Payload.of(List.of(Transaction.ofUtf8("text")));
  private static final KeyPair KEY = Ed25519.insecureKeyPair(0);
  private static final PublicKey SELF = KEY.publicKey();
  private static final Genesis GENESIS = Genesis.of(Committee.ofEqualStake(List.of(SELF)));

  private final Block first = on(GENESIS.block());
  private final MemoryStorage storage = MemoryStorage.create();
  private final CompletableFuture<FinalBlock> given = new CompletableFuture<>();
  private final List<BlockHeight> asked = new ArrayList<>();
  private final List<Throwable> failures = new ArrayList<>();
  private final BlockLogWriter logWriter = logWriter();

  private static Block on(Block parent) {
    BlockHeader header =
        new BlockHeader(
            PAYLOAD.merkleRoot(),
            PAYLOAD.encoded().length(),
            1,
            Hash.ZERO,
            0,
            parent.header().stateCommitment(),
            Bytes.EMPTY);
    return Block.extending(parent.leaf(), parent.view().next(), Epoch.FIRST, header);
  }

  private static CommitProof proof(Block block) {
    return new CommitProof(List.of(block.leaf()), on(block).leaf(), GENESIS.quorumCertificate());
  }

  @SuppressWarnings("NullAway") // Nothing gets as far as the application's cursor.
  private BlockLogWriter logWriter() {
    NoApplication none = new NoApplication();
    PayloadAndShareCache memory =
        new PayloadAndShareCache(
            none, PayloadAssignment.of(GENESIS, SELF), GENESIS.maxBlockBytes());
    NodeContext node = Contexts.of(GENESIS, KEY, storage, failures::add);
    ApplicationLane application =
        new ApplicationLane(
            new ApplicationCallDependencies(
                none,
                new Inline(),
                node.components().newPool(node.epochs().current(), node.scheduling()),
                new PendingReceipts(),
                _ -> {},
                () -> {},
                _ -> {}),
            new FullReplicationBlockExecution(none, null, null, null, Optional.empty()),
            Membership.of(GENESIS),
            new OneEpoch(GENESIS),
            node.scheduling(),
            memory,
            new ApplicationStatesByBlock(GENESIS.block(), BlockHeight.GENESIS),
            _ -> {});
    return new BlockLogWriter(
        node,
        new BlockLogReader(storage, GENESIS.block()),
        memory,
        application,
        null,
        (height, _, _) -> {
          asked.add(height);
          return given;
        },
        Runnable::run,
        () -> 0,
        (_, _) -> {});
  }

  @BeforeEach
  void decide() throws IOException {
    storage.recover();
    logWriter.decide(new Effect.Decide(List.of(new Effect.Decided(first, proof(first)))));
    assertEquals(List.of(first.height()), asked);
  }

  @Test
  void withoutItTheNodeDoesNotGoOn() {
    IOException nobody = new IOException("nobody has it");
    given.completeExceptionally(nobody);
    assertEquals(List.of(nobody), failures);
  }

  /** The others may have forgotten it, and then nobody answers. */
  @Test
  void whatIsBelowANewBeginningIsNotNeededAnyMore() {
    Block later = on(first);
    CompletableFuture<Void> begun = new CompletableFuture<>();
    logWriter.beginAnew(
        SnapshotWithBlockRecord.of(later, proof(later), PAYLOAD.encoded(), Bytes.EMPTY),
        () -> begun.complete(null));
    assertTrue(begun.isDone());
    given.completeExceptionally(new IOException("nobody has it"));
    assertEquals(List.of(), failures);
  }

  private static final class Inline implements Lane {
    @Override
    public void execute(Runnable task) {
      task.run();
    }

    @Override
    public int size() {
      return 0;
    }

    @Override
    public void close() {}
  }
}
