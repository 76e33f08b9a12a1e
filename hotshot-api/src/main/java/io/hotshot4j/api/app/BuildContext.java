package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The input to {@link Application#build(BuildContext)}. The block's timestamp and proposer are in
 * its {@link BlockStamp}.
 *
 * @param view the view of the new block
 * @param parent the block to extend
 * @param parentState the state after the parent
 * @param pending pending transactions that fit in one block, oldest first unless a draft has failed
 * @param maxTransactions the maximum number of transactions in this block; 0 if it must be empty
 *     because the data availability committee may have no quorum
 * @param maxPayloadBytes the maximum size of the encoded payload
 * @param timeLeft the time until the deadline for building, measured from the call; see also {@link
 *     BlockStamp#targetTime}
 */
public record BuildContext(
    View view,
    Block parent,
    StateRef parentState,
    List<Transaction> pending,
    int maxTransactions,
    int maxPayloadBytes,
    Duration timeLeft) {
  /** Creates a context with a copy of the list. */
  public BuildContext {
    pending = List.copyOf(pending);
  }

  /**
   * Returns the first transactions that fit in this block, in their order. One that is too large
   * even alone is skipped.
   */
  public List<Transaction> fit(Iterable<Transaction> candidates) {
    List<Transaction> fitting = new ArrayList<>();
    int capacity = maxPayloadBytes - Integer.BYTES;
    int room = capacity;
    for (Transaction each : candidates) {
      int length = Payload.encodedLength(each);
      if (length <= capacity) {
        if (length > room || fitting.size() >= maxTransactions) {
          break;
        }
        fitting.add(each);
        room -= length;
      }
    }
    return List.copyOf(fitting);
  }
}
