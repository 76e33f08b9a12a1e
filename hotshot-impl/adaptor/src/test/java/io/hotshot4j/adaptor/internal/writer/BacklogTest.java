package io.hotshot4j.adaptor.internal.writer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.adaptor.internal.Namespace;
import io.hotshot4j.client.NamespaceBlocks;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BacklogTest {
  /** An idle rollup's contract stays behind, so its writer may restart at a pruned height. */
  @Test
  void prunedBlocksCauseABatch() throws Exception {
    Namespace fromFive =
        new Namespace() {
          @Override
          public Namespace.Reader read(long from) {
            return most ->
                Optional.of(new NamespaceBlocks(from, 9, List.of())).filter(any -> from >= 5);
          }

          @Override
          public long height() {
            return 8;
          }

          @Override
          public void requireBlock(long height) {}
        };
    Backlog backlog = new Backlog(Backlog.of(fromFive), () -> Backlog.Filter.ALL);
    assertTrue(backlog.hasTransaction(4, 8));
    assertFalse(backlog.hasTransaction(5, 8));
  }
}
