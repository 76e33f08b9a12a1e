package io.hotshot4j.state.internal.receipt;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Reads pages of consecutive receipts. Any thread. */
public final class ReceiptRanges {
  /** The most receipts in a page. */
  public static final int MAX_RECEIPTS = 1_000;

  /** No receipt is added to a page that has this many bytes. */
  private static final int PAGE_BYTES = 8 << 20;

  private final Lock turn = new ReentrantLock(true);

  /**
   * Returns the receipts from a height on, as far as {@code upTo} and the limits allow. The page
   * ends before a missing receipt.
   *
   * @throws ReceiptUnavailableException if the first receipt is missing
   */
  public List<BlockReceipt> page(ReceiptLog log, BlockHeight from, BlockHeight upTo, int limit)
      throws IOException {
    List<BlockReceipt> page = new ArrayList<>();
    var reader = new ReceiptReader(from, turn);
    long last = reader.height() + Math.min(upTo.value() - reader.height(), limit - 1);
    try {
      for (long bytes = 0;
          reader.height() <= last && bytes < PAGE_BYTES;
          bytes += reader.lastBytes) {
        page.add(
            reader.poll(log, last).orElseThrow(() -> new IOException("the node is restarting")));
      }
    } catch (ReceiptUnavailableException e) {
      if (page.isEmpty()) {
        throw e;
      }
    }
    return List.copyOf(page);
  }
}
