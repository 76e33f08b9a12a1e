package io.hotshot4j.runtime.internal.pool;

import static io.hotshot4j.runtime.internal.pool.Pools.REMEMBERED;
import static io.hotshot4j.runtime.internal.pool.Pools.blockAt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.app.Screening;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The window of a member that leads every view. */
class AdaptivePayloadLimitTest {
  private final Genesis genesis =
      Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("member")))));
  private final TransactionPool pool =
      new TransactionPool(
          PoolLimits.defaults(),
          REMEMBERED,
          genesis,
          List.of(),
          _ -> 0,
          _ -> Optional.empty(),
          true,
          true,
          () -> 0);
  private final AdaptivePayloadLimit window = pool.window();
  private View view = new View(1);

  /** Returns the window in KiB after a view with such a payload. */
  private int after(int kib, boolean certified) {
    window.onSent(view, kib << 10);
    view = view.next();
    window.onViewEntered(view, certified);
    return window.bytes() >> 10;
  }

  private void submit(int... kib) {
    for (int each : kib) {
      pool.submit(Transaction.ofUtf8(Character.toString('a' + pool.size()).repeat(each << 10)));
    }
  }

  private List<Transaction> select() {
    return pool.select(view, blockAt(0), 100, genesis.maxBlockBytes());
  }

  @Test
  void doublesWhileItIsUsed() {
    assertEquals(2048, after(1024, true));
    assertEquals(4096, after(2048, true));
    assertEquals(1024, after(1, true));
  }

  @Test
  void shrinksOnlyIfALargePayloadFails() {
    assertEquals(1024, after(8, false));
    assertEquals(256, after(1024, false));
    assertEquals(8, after(20, false));
    assertEquals(8, after(1, true));
    assertEquals(16, after(8, true));
  }

  @Test
  void growsAlthoughTheNextPayloadWasSentAhead() {
    window.onSent(view.next(), 1);
    assertEquals(2048, after(1024, true));
  }

  @Test
  void theTransactionThatFillsItIsSelectedWhateverItsLength() {
    after(20, false);
    submit(1, 1024, 1);
    assertEquals(2, select().size());
  }

  @Test
  void transactionsThatTheApplicationSkipsDoNotFillIt() {
    submit(1024, 1024, 1024, 1);
    List<Transaction> unwanted = select();
    assertEquals(1, unwanted.size());
    pool.onBuilt(unwanted, Payload.EMPTY);
    assertEquals(4, select().size());
  }

  /** Returns how many transactions the pool ranks before the next block. */
  private int ranked() {
    List<Transaction> ranked = new ArrayList<>();
    Screening screening =
        new Screening() {
          @Override
          public List<Transaction> admitted(List<Transaction> forwarded) {
            return forwarded;
          }

          @Override
          public long priority(Transaction pending) {
            ranked.add(pending);
            return 0;
          }

          @Override
          public List<Runnable> prepare(Payload payload) {
            return List.of();
          }
        };
    pool.prioritize(screening, 100, genesis.maxBlockBytes());
    return ranked.size();
  }

  @Test
  void thePoolIsSortedOnlyIfTheTransactionsOutsideBlocksExceedIt() {
    submit(600, 600, 600);
    assertEquals(3, ranked());
    Payload payload = Payload.of(select());
    var header =
        new BlockHeader(
            payload.merkleRoot(),
            payload.encoded().length(),
            payload.transactions().size(),
            Hash.ZERO,
            0,
            Hash.ZERO,
            Bytes.EMPTY);
    pool.onAccepted(Block.extending(genesis.block().leaf(), view, Epoch.FIRST, header), payload);
    assertEquals(0, ranked());
  }

  @Test
  void holdsTheTransactionsThatALeaderWaitsFor() {
    submit(1024, 1024, 1024, 1);
    window.setMinTransactions(3);
    assertEquals(3, select().size());
  }
}
