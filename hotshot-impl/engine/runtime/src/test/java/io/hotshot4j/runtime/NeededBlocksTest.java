package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.MemoryStorage;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node that retains no blocks, with an application that reads them later. */
class NeededBlocksTest {
  private volatile long needed = 5;
  private volatile long pruned;
  private int submitted;

  private final Ledger ledger =
      new Ledger() {
        @Override
        public Optional<BlockHeight> oldestNeededBlock() {
          return Optional.of(new BlockHeight(needed));
        }
      };

  private final ConsensusStorage storage =
      new ForwardingStorage(MemoryStorage.create()) {
        @Override
        public void prune(View view, BlockHeight height) {
          pruned = height.value();
        }
      };

  private void decideUntilPruned(HotShotNode node) {
    Await.until(
        "the log is pruned",
        () -> {
          if (ledger.transactions.size() == submitted) {
            node.submit(Transaction.ofUtf8("t" + submitted++));
          }
          return pruned >= needed - 1;
        });
    assertEquals(needed - 1, pruned, "the parent stays, for the missed leaders");
  }

  @Test
  void theLogIsPrunedUpToTheOldestNeededBlock() {
    try (TestNetwork network = TestNetwork.of(1).with(TestNetwork.OPTIONS.withRetainedBlocks(0));
        HotShotNode node = network.builder(0).application(ledger).storage(storage).start()) {
      decideUntilPruned(node);
      needed = 20;
      decideUntilPruned(node);
    }
  }
}
