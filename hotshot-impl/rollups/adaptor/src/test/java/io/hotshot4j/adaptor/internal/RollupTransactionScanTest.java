package io.hotshot4j.adaptor.internal;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.client.NamespaceBlocks;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RollupTransactionScanTest {
  /** An idle rollup's contract stays behind, so its writer may restart at a pruned height. */
  @Test
  void prunedBlocksCauseABatch() throws Exception {
    Optional<NamespaceBlocks> rest = Optional.of(new NamespaceBlocks(5, 9, List.of()));
    Namespace fromFive =
        new Namespace(
            from -> new Namespace.Reader(_ -> rest.filter(_ -> from >= 5), () -> {}),
            () -> 8,
            _ -> {});
    RollupTransactionScan transactionScan =
        new RollupTransactionScan(RollupTransactionScan.of(fromFive), () -> () -> _ -> true);
    assertTrue(transactionScan.hasTransaction(4, 8));
    assertFalse(transactionScan.hasTransaction(5, 8));
  }
}
