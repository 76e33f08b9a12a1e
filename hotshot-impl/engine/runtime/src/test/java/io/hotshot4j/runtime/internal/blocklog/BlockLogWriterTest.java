package io.hotshot4j.runtime.internal.blocklog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.NoApplication;
import io.hotshot4j.runtime.internal.context.Contexts;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.BlockRecord.StoredShare;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** A member that keeps shares stores blocks. */
class BlockLogWriterTest {
  private static final int SELF = 9;
  private static final View VIEW = new View(3);
  private static final List<PublicKey> KEYS =
      IntStream.range(0, 10).mapToObj(i -> Ed25519.insecureKeyPair(i).publicKey()).toList();
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(KEYS)).withAvailability(Availability.committee(4));
  private static final Payload PAYLOAD = Payload.of(List.of(Transaction.ofUtf8("text")));

  private static final Application NONE = new NoApplication();

  private final PayloadAssignment assignment = PayloadAssignment.of(GENESIS, KEYS.get(SELF));
  private final VidShare own = assignment.share(VIEW, PAYLOAD, SELF);
  private final PayloadAndShareCache memory =
      new PayloadAndShareCache(NONE, assignment, GENESIS.maxBlockBytes());
  private final MemoryStorage storage = MemoryStorage.create();
  private final BlockLogReader log = new BlockLogReader(storage, GENESIS.block());
  private final BlockLogWriter logWriter = logWriter();
  private final Block block =
      Block.extending(
          GENESIS.block().leaf(),
          VIEW,
          Epoch.FIRST,
          new BlockHeader(
              PAYLOAD.merkleRoot(),
              PAYLOAD.encoded().length(),
              1,
              own.vid(),
              0,
              GENESIS.block().header().stateCommitment(),
              Bytes.EMPTY));

  @SuppressWarnings("NullAway") // What storing does not need.
  private BlockLogWriter logWriter() {
    NodeContext node =
        Contexts.of(
            Genesis.of(GENESIS.committee()),
            Ed25519.insecureKeyPair(SELF),
            storage,
            Assertions::fail);
    return new BlockLogWriter(node, log, memory, null, null, null, Runnable::run, () -> 0, null);
  }

  private void store(boolean complete) {
    logWriter.store(
        new Effect.StoreBlock(block, Optional.of(GENESIS.quorumCertificate()), complete));
  }

  private Optional<StoredShare> stored() {
    return log.block(block.commitment()).orElseThrow().share();
  }

  /** It may be decided without the share, and what is decided must be in the log. */
  @Test
  void aBlockWhoseShareHasNotComeIsInTheLogAllTheSame() throws IOException {
    storage.recover();
    store(false);
    assertEquals(Optional.empty(), stored());
    StoredShare share = new StoredShare(own.common(), own.share());
    memory.keepShare(VIEW, own.vid(), share);
    store(true);
    assertEquals(Optional.of(share), stored());
    assertEquals(
        Bytes.EMPTY, log.block(block.commitment()).map(BlockRecord::payload).orElseThrow());
  }

  /** An own block is there with its payload, which is worth more than a share of it. */
  @Test
  void aPayloadInTheLogIsNotReplacedByAShare() throws IOException {
    storage.recover();
    BlockRecord whole =
        new BlockRecord(block, Optional.of(GENESIS.quorumCertificate()), PAYLOAD.encoded());
    storage.append(
        WriteBatch.ofBlock(
            new WriteBatch.BlockRecord(block.commitment(), VIEW, whole.parts(), true)),
        Durability.BUFFERED);
    memory.keepShare(VIEW, own.vid(), new StoredShare(own.common(), own.share()));
    store(true);
    assertEquals(Optional.of(whole), log.block(block.commitment()));
  }
}
