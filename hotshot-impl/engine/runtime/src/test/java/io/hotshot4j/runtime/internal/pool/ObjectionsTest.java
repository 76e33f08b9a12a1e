package io.hotshot4j.runtime.internal.pool;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static io.hotshot4j.runtime.internal.pool.Pools.blockAt;
import static io.hotshot4j.runtime.internal.pool.Pools.forwardOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.TransactionRefusedException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the application does not want is not in the pool. */
class ObjectionsTest {
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("only")))));
  private static final PeerId PEER = PeerId.of(new byte[] {7});
  private static final Transaction GOOD = Transaction.ofUtf8("good");
  private static final Transaction BETTER = Transaction.ofUtf8("better");
  private static final Transaction BEST = Transaction.ofUtf8("best");
  private static final Transaction BAD = Transaction.ofUtf8("bad");
  private static final Transaction WORSE = Transaction.ofUtf8("worse");

  private final TransactionPool pool =
      new TransactionPool(
          new PoolLimits(100, 1_000, 100),
          REMEMBERED,
          GENESIS,
          List.of(PEER),
          _ -> 0,
          ObjectionsTest::objection,
          true,
          true,
          () -> 0);

  private static Optional<String> objection(Transaction transaction) {
    if (transaction.equals(WORSE)) {
      throw new IllegalStateException("the application fails on it");
    }
    return transaction.equals(BAD) ? Optional.of("it is bad") : Optional.empty();
  }

  @Test
  void whoeverSubmitsLearnsTheReason() {
    assertEquals(SubmitResult.ACCEPTED, pool.submit(GOOD));
    TransactionRefusedException refusal =
        assertThrows(TransactionRefusedException.class, () -> pool.submit(BAD));
    assertEquals("it is bad", refusal.getMessage());
    assertThrows(IllegalStateException.class, () -> pool.submit(WORSE));
    assertEquals(1, pool.size());
  }

  /** Most likely it is of no use because it has been decided: its client may stop asking. */
  @Test
  void whatIsDecidedIsADuplicateWhateverTheApplicationSays() {
    pool.onDecided(blockAt(1), Payload.of(List.of(BAD)));
    assertEquals(SubmitResult.DUPLICATE, pool.submit(BAD));
  }

  @Test
  void whatPeersForwardIsAskedAboutAsWell() {
    pool.addForwarded(PEER, forwardOf(List.of(BAD, WORSE, GOOD)));
    assertEquals(List.of(GOOD), pool.select(new View(1), GENESIS.block(), 10, 10_000));
  }

  @Test
  void thePoolLetsGoOfWhatCanBeInNoBlockAnyMore() {
    Transaction inBlock = Transaction.ofUtf8("somebody has it in a block");
    pool.submit(GOOD);
    pool.submit(inBlock);
    Payload payload = Payload.of(List.of(inBlock));
    BlockHeader header =
        new BlockHeader(
            payload.merkleRoot(),
            payload.encoded().length(),
            1,
            Hash.ZERO,
            0,
            Hash.ZERO,
            Bytes.EMPTY);
    pool.onAccepted(
        Block.extending(GENESIS.block().leaf(), new View(1), Epoch.FIRST, header), payload);
    pool.onObjection(GOOD);
    pool.onObjection(inBlock);
    assertEquals(1, pool.size());
    assertEquals(SubmitResult.DUPLICATE, pool.submit(inBlock));
    assertEquals(SubmitResult.ACCEPTED, pool.submit(GOOD), "it is not remembered");
  }

  @Test
  void whatABuildLeavesOutIsInDoubtUntilItIsDecided() {
    List<Transaction> offered = List.of(GOOD, BETTER, BEST);
    offered.forEach(pool::submit);
    pool.onBuilt(offered, Payload.of(offered));
    assertEquals(List.of(), pool.passedOver());
    pool.onBuilt(offered, Payload.of(List.of(BETTER)));
    assertEquals(List.of(GOOD, BEST), pool.passedOver());
    pool.onDecided(blockAt(1), Payload.of(List.of(GOOD)));
    assertEquals(List.of(BEST), pool.passedOver());
    pool.onObjection(BEST);
    assertFalse(pool.hasPassedOver());
  }

  @Test
  void whatIsForwardedOnceMoreIsInDoubt() {
    pool.onNextProposer(new View(1), true);
    pool.submit(GOOD);
    pool.takeForwards().transactions();
    assertEquals(List.of(), pool.passedOver());
    pool.submit(BETTER);
    pool.repeatForwards();
    assertEquals(List.of(GOOD, BETTER), pool.takeForwards().transactions());
    assertEquals(List.of(GOOD), pool.passedOver());
  }
}
