package io.hotshot4j.examples.sequencer.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespaceTree;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RecentTreesTest {
  private final RecentTrees trees = new RecentTrees();
  private int reads;

  private static Payload payload(int length) {
    return Payload.of(List.of(Transaction.of(Bytes.wrap(new byte[length]))));
  }

  private boolean ask(Payload committed, Payload stored) {
    Supplier<Payload> read =
        () -> {
          reads++;
          return stored;
        };
    return trees
        .of(committed.merkleRoot(), NamespaceTree.of(committed).commitment(), read)
        .isPresent();
  }

  @Test
  void readsABlockOnceUntilOthersHaveTakenItsRoom() {
    Payload first = payload(100);
    assertTrue(ask(first, first));
    assertTrue(ask(first, first));
    assertEquals(1, reads);
    for (int i = 0; i < 4; i++) {
      Payload large = payload((int) RecentTrees.CAPACITY_BYTES / 4 + i);
      ask(large, large);
    }
    ask(first, first);
    assertEquals(6, reads);
  }

  @Test
  void doesNotKeepAPayloadWithAnotherCommitment() {
    assertFalse(ask(payload(100), payload(101)));
    assertTrue(ask(payload(100), payload(100)));
    assertEquals(2, reads);
  }
}
