package io.hotshot4j.examples.sequencer.http;

import java.util.List;

/**
 * The reader of a stream, and its position.
 *
 * <p>Threads: that of {@link StreamHub}.
 */
final class StreamReader {
  final StreamFeed feed;
  final StreamConnection line;

  /** The height of the next message. */
  long next;

  /** The messages that are being sent. */
  List<SharedMessages.Message> sending = List.of();

  /** The time at which the current send or idle period began. */
  long sinceNanos;

  /** The amount received from the reader when it was pinged; negative if it was not. */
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
