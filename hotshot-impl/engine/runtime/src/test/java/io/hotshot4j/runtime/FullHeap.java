package io.hotshot4j.runtime;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A node whose application first asks for more than the heap has, and then fills the heap. */
final class FullHeap extends Ledger {
  static final String SURVIVED = "survived an oversized array";
  static final String ENDED = "ended: ";

  private final List<byte[]> leak = new ArrayList<>();

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    if (context.pending().contains(Transaction.ofUtf8("oversized"))) {
      leak.add(new byte[2_000_000_000]);
    }
    try {
      while (context.pending().contains(Transaction.ofUtf8("leaks"))) {
        leak.add(new byte[1 << 16]);
      }
    } catch (OutOfMemoryError e) {
      for (int i = 0; i < 48; i++) {
        leak.removeLast(); // Leaves 3 MiB, so that the node can report its end.
      }
      throw e;
    }
    return super.build(context);
  }

  public static void main(String[] arguments) {
    try (TestNetwork network = TestNetwork.of(1)) {
      HotShotNode node = network.start(0, new FullHeap());
      var unused = node.submit(Transaction.ofUtf8("oversized"));
      node.submitForReceipt(Transaction.ofUtf8("good")).toCompletableFuture().join();
      System.out.println(SURVIVED);
      var end = node.termination().toCompletableFuture();
      unused = node.submit(Transaction.ofUtf8("leaks"));
      Await.until(() -> "the end of the node", end::isDone);
      System.out.println(ENDED + end.join());
    }
  }
}
