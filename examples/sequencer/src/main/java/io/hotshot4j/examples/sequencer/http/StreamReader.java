package io.hotshot4j.examples.sequencer.http;

import java.util.List;

/**
 * A client of a WebSocket block stream, and its position in the chain.
 *
 * <p>Used only on the thread of {@link StreamHub}.
 */
final class StreamReader {
  final StreamFeed feed;
  final StreamConnection line;

  /** The height of the next block to send. */
  long next;

  /** The messages that are being sent. */
  List<SharedMessages.Message> sending = List.of();

  /** The time at which the current send or idle period began. */
  long sinceNanos;

  /**
   * The total bytes received from the client as of the last ping; negative if it has not been
   * pinged since the last send.
   */
  long heardBefore = -1;

  boolean isGone;

  StreamReader(StreamFeed feed, long from, StreamConnection line) {
    this.feed = feed;
    this.next = from;
    this.line = line;
  }

  boolean isBusy() {
    return !sending.isEmpty();
  }

  long sendingBytes() {
    return sending.stream().mapToLong(SharedMessages.Message::length).sum();
  }
}
