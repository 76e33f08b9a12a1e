package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.query.QueryException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends blocks to the clients (readers) of all WebSocket streams, round-robin. A reader gets a
 * small batch, and the next one when it has read that. Slow readers fall behind without blocking
 * the node. Stalled readers are disconnected.
 *
 * <p>Any thread may report readers and new data; the work runs on the scheduler's one thread.
 */
final class StreamHub {
  private static final Logger LOG = LoggerFactory.getLogger(StreamHub.class);

  /**
   * The byte and message limits of one batch sent to a client. The message that reaches either one
   * is still sent.
   */
  static final int TURN_BYTES = 64 << 10;

  static final int TURN_MESSAGES = 32;

  /** The rate at which a client must read a batch, after the grace period {@code SEND_TIMEOUT}. */
  private static final long MIN_BYTES_PER_SECOND = 64 << 10;

  private static final long SEND_TIMEOUT = TimeUnit.SECONDS.toNanos(10);

  /**
   * The stricter read rate, in bytes per second, and grace period that apply while other clients
   * wait for space in the message cache.
   */
  private static final long PACE_WHEN_FULL = 1 << 20;

  private static final long SEND_TIMEOUT_WHEN_FULL = TimeUnit.SECONDS.toNanos(3);

  /** The idle time, in nanoseconds, after which a client is pinged. */
  private static final long QUIET = TimeUnit.SECONDS.toNanos(20);

  /**
   * The pause after a pass over all clients, as a multiple of the pass's duration. Passes thus take
   * at most a fifth of the time, so that many clients do not slow down the node.
   */
  private static final int PAUSE_FACTOR = 4;

  /**
   * The longest pause between passes over all clients, in nanoseconds. A very long pass has mostly
   * waited for the database, which uses no CPU.
   */
  private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(2);

  private final LongSupplier height;
  private final SharedMessages messages;
  private final StreamScheduler turns;
  private final AtomicBoolean isRoundDue = new AtomicBoolean();

  private final Set<StreamReader> readers = new LinkedHashSet<>();

  /**
   * Whether any client may be connected; if not, new blocks are ignored. Set before the chain
   * height is read for a new client, so that it misses no block.
   */
  private volatile boolean mayHaveReaders;

  /** The latest known height of the chain. */
  private long latest;

  private long nextRound;

  /** Whether a client is waiting for space in the message cache. */
  private boolean isHungry;

  /**
   * Creates a hub.
   *
   * @param height supplies the height of the latest block
   */
  StreamHub(LongSupplier height, SharedMessages messages, StreamScheduler turns) {
    this.height = height;
    this.messages = messages;
    this.turns = turns;
    this.nextRound = turns.nanoTime();
  }

  /** Starts streaming to a new client, until it disconnects. */
  void open(StreamReader reader) {
    turns.run(() -> {
      if (!reader.isGone) {
        readers.add(reader);
        mayHaveReaders = true;
        reader.sinceNanos = turns.nanoTime();
        latest = Math.max(latest, currentHeight());
        serve(reader);
      }
    });
  }

  /** Removes a reader that has disconnected. */
  void left(StreamReader reader) {
    turns.run(() -> forget(reader));
  }

  /**
   * Schedules a pass over all clients because new data has arrived. Calls made before that pass
   * starts are merged into it.
   */
  void announce() {
    if (mayHaveReaders && isRoundDue.compareAndSet(false, true)) {
      turns.run(() -> {
        long pause = nextRound - turns.nanoTime();
        if (pause > 0) {
          turns.runLater(this::round, pause);
        } else {
          round();
        }
      });
    }
  }

  private void round() {
    isRoundDue.set(false);
    long begin = turns.nanoTime();
    mayHaveReaders = !readers.isEmpty();
    if (mayHaveReaders) {
      messages.expectMore();
      latest = currentHeight();
      List.copyOf(readers).forEach(this::serve);
    }
    long end = turns.nanoTime();
    nextRound = end + Math.min(LONGEST_PAUSE, PAUSE_FACTOR * (end - begin));
  }

  /**
   * Returns the chain's height, or the last known one if the database fails. Readers get that error
   * when they are served.
   */
  private long currentHeight() {
    try {
      return height.getAsLong();
    } catch (QueryException e) {
      LOG.debug("cannot read the chain height", e);
      return latest;
    }
  }

  private void serve(StreamReader reader) {
    if (reader.isBusy() || reader.isGone) {
      return;
    }
    List<SharedMessages.Message> batch = new ArrayList<>();
    try {
      fill(batch, reader);
    } catch (ApiError e) {
      if (batch.isEmpty()) {
        close(reader, e);
      }
    } catch (QueryException e) {
      if (e.isTransient()) {
        LOG.debug("cannot read a stream from the query database", e);
      } else {
        LOG.error(
            "cannot read a stream from the query database; check that database and the"
                + " disk, where a block may be damaged",
            e);
      }
      close(reader, ApiError.unavailable("database", "the query database is unavailable"));
    } catch (RuntimeException e) {
      // A bug must end only this stream, not the others.
      LOG.error("cannot build a stream message. Please report this bug with the stack trace", e);
      close(reader, ApiError.of(500, "internal", "internal error; see the node's log"));
    }
    if (reader.isGone) {
      batch.forEach(messages::giveBack);
    } else if (!batch.isEmpty()) {
      send(reader, batch);
    }
  }

  private void fill(List<SharedMessages.Message> batch, StreamReader reader) {
    long bytes = 0;
    while (reader.next + batch.size() <= latest
        && bytes < TURN_BYTES
        && batch.size() < TURN_MESSAGES) {
      Optional<SharedMessages.Message> message =
          messages.take(reader.feed, reader.next + batch.size());
      if (message.isEmpty()) {
        isHungry |= messages.isFull();
        return;
      }
      batch.add(message.get());
      bytes += message.get().length();
    }
  }

  private void send(StreamReader reader, List<SharedMessages.Message> batch) {
    reader.next += batch.size();
    reader.sending = batch;
    reader.sinceNanos = turns.nanoTime();
    reader.heardBefore = -1;
    sendSome(reader, new Unsent(batch));
  }

  /** Iterates over the unsent messages of a batch without copying them. */
  private static final class Unsent {
    private final Iterator<SharedMessages.Message> heights;
    private Iterator<Bytes> messages = Collections.emptyIterator();

    Unsent(List<SharedMessages.Message> batch) {
      heights = batch.iterator();
    }

    boolean hasNext() {
      while (!messages.hasNext() && heights.hasNext()) {
        messages = heights.next().content().iterator();
      }
      return messages.hasNext();
    }
  }

  /**
   * Sends the next few messages of a batch, and continues once they are written. One block may have
   * thousands of messages, which must not all queue in the connection.
   */
  private void sendSome(StreamReader reader, Unsent unsent) {
    if (!unsent.hasNext()) {
      turns.run(() -> taken(reader));
    }
    for (int sent = 1; sent <= TURN_MESSAGES && unsent.hasNext(); sent++) {
      Bytes message = unsent.messages.next();
      boolean isLast = sent == TURN_MESSAGES || !unsent.hasNext();
      Callback done =
          isLast
              ? Callback.from(
                  () -> turns.run(() -> resume(reader, unsent)),
                  _ -> turns.run(() -> forget(reader)))
              : Callback.NOOP;
      reader.line.send(message, reader.feed.isBinary(), isLast, done);
    }
  }

  private void resume(StreamReader reader, Unsent unsent) {
    if (unsent.hasNext() && !reader.isGone) {
      sendSome(reader, unsent);
    } else {
      taken(reader);
    }
  }

  private void taken(StreamReader reader) {
    giveBack(reader);
    reader.sinceNanos = turns.nanoTime();
    serve(reader);
  }

  private void giveBack(StreamReader reader) {
    reader.sending.forEach(messages::giveBack);
    reader.sending = List.of();
    if (isHungry && !messages.isFull()) {
      isHungry = false;
      announce();
    }
  }

  private void forget(StreamReader reader) {
    reader.isGone = true;
    readers.remove(reader);
    giveBack(reader);
  }

  /**
   * Disconnects stalled readers, pings idle ones and serves those that waited for cache space. Call
   * it every second.
   */
  void look() {
    boolean isShort = isHungry;
    for (StreamReader reader : List.copyOf(readers)) {
      long nanos = turns.nanoTime() - reader.sinceNanos;
      if (!reader.isBusy()) {
        if (nanos >= QUIET && reader.line.takesPings()) {
          requireLife(reader);
        }
        serve(reader);
      } else if (nanos > timeout(reader.sendingBytes(), SEND_TIMEOUT, MIN_BYTES_PER_SECOND)) {
        close(reader, tooSlow());
      } else if (isShort
          && nanos > timeout(reader.sendingBytes(), SEND_TIMEOUT_WHEN_FULL, PACE_WHEN_FULL)) {
        // The memory of its pending messages is needed now, so it gets no closing message.
        reader.line.cutOff();
      }
    }
  }

  private static long timeout(long bytes, long nanos, long pace) {
    return nanos + TimeUnit.SECONDS.toNanos(bytes) / pace;
  }

  private void requireLife(StreamReader reader) {
    long heard = reader.line.heard();
    if (heard == reader.heardBefore) {
      close(reader, ApiError.of(408, "no_answer", "the client did not respond to a ping"));
    } else {
      reader.heardBefore = heard;
      reader.sinceNanos = turns.nanoTime();
      reader.line.ping();
    }
  }

  private static ApiError tooSlow() {
    return ApiError.of(
        408, "too_slow", "the client reads too slowly; reconnect after the last height received");
  }

  /** Ends a stream with an error. Its pending messages stay in memory until it disconnects. */
  private void close(StreamReader reader, ApiError why) {
    reader.isGone = true;
    readers.remove(reader);
    StreamEnd.of(why).close(reader.line);
  }

  /** Ends all streams. */
  void close() {
    for (StreamReader reader : List.copyOf(readers)) {
      reader.isGone = true;
      StreamEnd.GOING_AWAY.close(reader.line);
    }
    readers.clear();
  }

  /** Returns the number of readers. Call it only on the {@link StreamScheduler}'s thread. */
  int size() {
    return readers.size();
  }
}
