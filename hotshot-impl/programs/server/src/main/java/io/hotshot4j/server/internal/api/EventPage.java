package io.hotshot4j.server.internal.api;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import io.hotshot4j.state.receipt.Subscription;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the state machine's events from a run of consecutive blocks (a page) as server-sent
 * events, with at most one message per block.
 */
final class EventPage {
  /**
   * The size limit of the server-sent event for one block. It is below the memory that a client can
   * always reserve on an otherwise idle server.
   */
  private static final int MAX_MESSAGE_BYTES = 6 << 20;

  // A page ends with the block that reaches one of these, so that other readers get their turn.
  private static final int BYTES = 64 * 1024;
  private static final int BLOCKS_AND_CALLS = 2_000;

  private static final long WAIT_SECONDS = 30;

  record Delivered(String index, @Nullable String failure) {}

  record Message(String height, List<Responses.Emitted> events, List<Delivered> l1Messages) {}

  /**
   * The encoded server-sent events of consecutive blocks, and the height after the last of them.
   */
  record Text(Bytes bytes, long next) {}

  // The following fields are guarded by this.
  private final CanonicalWriter text = new CanonicalWriter(1024);
  private final CompletableFuture<Text> whole = new CompletableFuture<>();
  private long next;
  private long work;
  private int length;

  private EventPage(long from) {
    next = from;
  }

  /**
   * Encodes the events of one or more consecutive blocks, from height {@code from} up to at most
   * {@code last}, which the node must have applied.
   *
   * @throws ApiError if the first block cannot be served
   */
  static Text read(ReplicatedState<?> node, long from, long last) throws InterruptedException {
    EventPage page = new EventPage(from);
    try (Subscription receipts =
        node.subscribe(new BlockHeight(from), block -> page.add(block, last))) {
      var unused =
          receipts
              .ended()
              .whenComplete((any, failure) -> page.end(failure == null ? unavailable() : failure));
      return page.whole.get(WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw refusal(Objects.requireNonNull(e.getCause()), from);
    } catch (HotShotException | TimeoutException e) {
      throw refusal(e, from);
    } catch (IllegalStateException e) {
      throw ApiError.notFound("no_receipts", "this node keeps no receipts; ask another node");
    }
  }

  private synchronized void add(BlockReceipt block, long last) {
    if (whole.isDone()) {
      return;
    }
    Optional<Bytes> message = message(block).filter(it -> it.length() <= MAX_MESSAGE_BYTES);
    if (message.isEmpty()) {
      end(
          ApiError.of(
              410,
              "too_large",
              "the events at height %d exceed %d bytes; read the state, and continue after its height"
                  .formatted(next, MAX_MESSAGE_BYTES)));
      return;
    }
    text.raw(message.get());
    length += message.get().length();
    next++;
    work += 1 + block.calls().size();
    if (next > last || length >= BYTES || work >= BLOCKS_AND_CALLS) {
      whole.complete(new Text(text.toBytes(), next));
    }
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

  /**
   * Encodes a block as one server-sent event. The result has no bytes if the block has neither
   * events nor L1 messages, and is an empty optional if its events are too large.
   */
  private static Optional<Bytes> message(BlockReceipt block) {
    List<Event> events = block.events();
    if (Responses.length(events) > MAX_MESSAGE_BYTES) {
      return Optional.empty();
    }
    List<Delivered> messages =
        block.l1Messages().stream()
            .map(
                it -> new Delivered(Long.toString(it.message().index()), it.failure().orElse(null)))
            .toList();
    String height = block.height().toString();
    return Optional.of(
        events.isEmpty() && messages.isEmpty()
            ? Bytes.EMPTY
            : message("id: " + height, new Message(height, Responses.events(events), messages)));
  }

  /** Encodes one server-sent event. The JSON has no line breaks, so no data can forge a field. */
  static Bytes message(String field, Object data) {
    byte[] json = Json.bytes(data);
    return new CanonicalWriter(json.length + 64)
        .raw(Bytes.ofUtf8(field + "\ndata: "))
        .raw(Bytes.wrap(json))
        .raw(Bytes.ofUtf8("\n\n"))
        .toBytes();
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
