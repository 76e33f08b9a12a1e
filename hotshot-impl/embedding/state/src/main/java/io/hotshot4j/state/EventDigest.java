package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.exec.OutputHash;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import io.hotshot4j.state.receipt.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Summarizes the events that one node has emitted in a range of blocks. Operators compare their
 * digests before they switch to {@linkplain StateRules state rules} version 4, under which a node
 * with other events stops.
 *
 * @param events the number of events
 * @param hash equal on two nodes only if each call, message and hook has emitted the same events
 */
public record EventDigest(long events, Hash hash) {
  /**
   * Reads a node's receipts between two heights, which are included. Cancelling the future ends the
   * work.
   *
   * @throws IllegalArgumentException if the range is empty, or the node has not applied all of it
   * @throws ReceiptUnavailableException if the node no longer has the first receipt
   */
  public static CompletableFuture<EventDigest> of(
      ReplicatedState<?> node, BlockHeight from, BlockHeight to) {
    BlockHeight applied = node.summary().height();
    if (from.equals(BlockHeight.GENESIS) || from.isAfter(to) || to.isAfter(applied)) {
      throw new IllegalArgumentException(
          "expected rising heights from 1 to %s, which this node has applied, not %s to %s"
              .formatted(applied, from, to));
    }
    var digest = new CompletableFuture<EventDigest>();
    Sum sum = new Sum();
    Subscription receipts =
        node.subscribe(
            from,
            block -> {
              sum.add(block);
              if (block.height().equals(to)) {
                digest.complete(new EventDigest(sum.events, sum.hash.finish()));
              }
            });
    var _ = digest.whenComplete((_, _) -> receipts.close());
    var _ =
        receipts
            .ended()
            .whenComplete((_, failure) ->
                digest.completeExceptionally(
                    Objects.requireNonNullElseGet(
                        failure, () -> new HotShotException("the node has been closed"))));
    return digest;
  }

  @Override
  public String toString() {
    return events + " events with the digest " + hash;
  }

  private static final class Sum {
    final OutputHash hash = new OutputHash();
    long events;

    void add(BlockReceipt block) {
      List<List<Event>> steps = new ArrayList<>(List.of(block.beginEvents()));
      block.l1Messages().forEach(message -> steps.add(message.events()));
      block.calls().forEach(call -> steps.add(call.events()));
      steps.add(block.endEvents());
      for (int step = 0; step < steps.size(); step++) {
        hash.add(block.height(), step, Bytes.EMPTY, steps.get(step));
        events += steps.get(step).size();
      }
    }
  }
}
