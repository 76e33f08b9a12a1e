package io.hotshot4j.server.internal.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.MessageReceipt;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import io.hotshot4j.state.receipt.Subscription;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the state machine's events from a run of consecutive blocks (a page) as server-sent
 * events, with at most one message per block. A long message continues over several pages.
 */
final class EventPage {
  /**
   * A page ends inside a message once it has this size. With one more event, it is below the memory
   * that a client can always reserve on an otherwise idle server.
   */
  private static final int MAX_BYTES = 3 << 20;

  // A page ends with the block that reaches one of these, so that other readers get their turn.
  private static final int BYTES = 64 * 1024;
  private static final int BLOCKS_AND_CALLS = 2_000;

  private static final long WAIT_SECONDS = 30;

  record Delivered(String index, @Nullable String failure) {
    static Delivered of(MessageReceipt receipt) {
      return new Delivered(
          Long.toString(receipt.message().index()), receipt.failure().orElse(null));
    }
  }

  /**
   * A place in the stream: a block, and the number of its events that have been sent.
   *
   * @param block inside a message, the receipt, which would otherwise be read again for each page.
   *     The reference is soft, so that slow readers cannot fill the heap
   */
  record Position(long height, int events, @Nullable SoftReference<BlockReceipt> block) {
    static Position before(long height) {
      return new Position(height, 0, null);
    }

    boolean isAt(Position other) {
      return height == other.height && events == other.events;
    }

    boolean isInsideMessage() {
      return events > 0;
    }
  }

  /** The encoded server-sent events of consecutive blocks, and the position after them. */
  record Text(Bytes bytes, Position next) {}

  // The following fields are guarded by this.
  private final CanonicalWriter text = new CanonicalWriter(1024);
  private final CompletableFuture<Text> whole = new CompletableFuture<>();
  private Position next;
  private long work;
  private int length;

  private EventPage(Position from) {
    next = from;
  }

  /**
   * Encodes the events of one or more consecutive blocks, from a position up to at most height
   * {@code last}, which the node must have applied.
   *
   * @throws ApiError if the first block cannot be served
   */
  static Text read(ReplicatedState<?> node, Position from, long last) throws InterruptedException {
    EventPage page = new EventPage(from);
    BlockReceipt begun = from.block() == null ? null : from.block().get();
    if (begun != null) {
      page.add(begun, from.height());
      return page.whole.join();
    }
    try (Subscription receipts =
        node.subscribe(new BlockHeight(from.height()), block -> page.add(block, last))) {
      var _ =
          receipts
              .ended()
              .whenComplete((_, failure) -> page.end(failure == null ? unavailable() : failure));
      return page.whole.get(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw refusal(Objects.requireNonNull(e.getCause()), from.height());
    } catch (HotShotException | TimeoutException e) {
      throw refusal(e, from.height());
    } catch (IllegalStateException _) {
      throw ApiError.notFound("no_receipts", "this node keeps no receipts; ask another node");
    }
  }

  private synchronized void add(BlockReceipt block, long last) {
    if (whole.isDone()) {
      return;
    }
    next = appendMessage(block);
    work += 1 + block.calls().size();
    if (next.height() > last || length >= BYTES || work >= BLOCKS_AND_CALLS) {
      whole.complete(new Text(text.toBytes(), next));
    }
  }

  /**
   * Appends what fits of the rest of a block's message, and returns the position after that. A
   * block with neither events nor L1 messages has no message. The JSON has no line breaks, so no
   * data can forge a field.
   */
  private Position appendMessage(BlockReceipt block) {
    List<Event> events = block.events();
    long height = next.height();
    if (events.isEmpty() && block.l1Messages().isEmpty()) {
      return Position.before(height + 1);
    }
    if (!next.isInsideMessage()) {
      append("id: " + height + "\ndata: {\"height\":\"" + height + "\",\"events\":[");
    }
    for (int i = next.events(); i < events.size(); i++) {
      if (length >= MAX_BYTES) {
        return new Position(height, i, new SoftReference<>(block));
      }
      append(i == 0 ? "" : ",");
      append(Json.bytes(Responses.Emitted.of(events.get(i))));
    }
    append("],\"l1_messages\":");
    append(Json.bytes(block.l1Messages().stream().map(Delivered::of).toList()));
    append("}\n\n");
    return Position.before(height + 1);
  }

  private void append(String part) {
    append(part.getBytes(UTF_8));
  }

  private void append(byte[] part) {
    text.raw(Bytes.wrap(part));
    length += part.length;
  }

  /**
   * Ends the page after a failure. Blocks already read are delivered, and the next page then hits
   * the failure again.
   */
  private synchronized void end(Throwable failure) {
    if (work == 0) {
      whole.completeExceptionally(failure);
    } else if (!whole.isDone()) {
      whole.complete(new Text(text.toBytes(), next));
    }
  }

  /** Encodes the last server-sent event of a stream that has failed. */
  static Bytes failure(ApiError why) {
    return Bytes.ofUtf8(
        "event: failure\ndata: " + new String(Json.bytes(why.body()), UTF_8) + "\n\n");
  }

  private static ApiError refusal(Throwable cause, long height) {
    if (cause instanceof ReceiptUnavailableException gone) {
      return ApiError.of(
          410,
          "pruned",
          ("this node has no events for height %d, and continues at height %s; ask another node, or"
                  + " read the state and continue after its height")
              .formatted(height, gone.oldestAvailable()));
    }
    return cause instanceof ApiError error ? error : unavailable();
  }

  static ApiError unavailable() {
    return ApiError.unavailable(
        "unavailable", "this node cannot read its events; see /readyz, or ask another node");
  }
}
