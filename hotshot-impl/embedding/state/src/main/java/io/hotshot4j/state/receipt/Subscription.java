package io.hotshot4j.state.receipt;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Passes the receipts of consecutive blocks to a {@link ReceiptHandler}. Thread-safe. */
public interface Subscription extends AutoCloseable {
  /**
   * Returns a stage that completes once this subscription or its node has been closed. It fails
   * with the handler's exception, with a {@link ReceiptUnavailableException} if the next receipt is
   * gone, or with the failure that has stopped the node for good.
   */
  CompletionStage<@Nullable Void> ended();

  /**
   * Ends the subscription. Waits up to 5 s for a running handler, without interrupting it, unless
   * the handler itself calls this. Idempotent.
   */
  @Override
  void close();
}
