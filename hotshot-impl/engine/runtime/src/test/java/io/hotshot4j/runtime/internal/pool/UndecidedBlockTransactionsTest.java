package io.hotshot4j.runtime.internal.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a block remembers of the pool is bounded by the block. */
class UndecidedBlockTransactionsTest {
  @Test
  void evictedCopiesOfALongTransactionDoNotPileUp() {
    Transaction large = Transaction.of(Bytes.wrap(new byte[100_000]));
    List<Transaction> all = new ArrayList<>(List.of(large));
    IntStream.range(0, 100).forEach(i -> all.add(Transaction.ofUtf8("small " + i)));
    BlockHeader header =
        new BlockHeader(
            Hash.ZERO,
            Payload.of(all).encoded().length(),
            all.size(),
            Hash.ZERO,
            0,
            Hash.ZERO,
            Bytes.EMPTY);
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(List.of(new PublicKey(Bytes.ofUtf8("only")))));
    Block block = Block.extending(genesis.block().leaf(), new View(1), Epoch.FIRST, header);
    UndecidedBlockTransactions chain = new UndecidedBlockTransactions();
    UndecidedBlockTransactions.Node node = Objects.requireNonNull(chain.add(block, all));
    for (int i = 0; i < 50; i++) {
      PendingTransaction copy =
          new PendingTransaction(large, new TransactionPoolPartition(1, 1 << 20, true));
      assertEquals(1, chain.link(copy));
      copy.removed = true;
      int copies = node.link(Map.of()).size();
      assertTrue(copies <= 2, copies + " copies");
    }
  }
}
