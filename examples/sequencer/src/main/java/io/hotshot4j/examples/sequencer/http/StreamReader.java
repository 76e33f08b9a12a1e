package io.hotshot4j.examples.sequencer.http;

import java.util.List;

/**
 * Who reads a stream, and how far he is.
 *
 * <p>Threads: that of {@link StreamHub}.
 */
final class StreamReader {
  final StreamFeed feed;
  final StreamLine line;

  /** Height of the next message he gets. */
  long next;

  /** What he is being sent. */
  List<SharedMessages.Message> sending = List.of();

  /** Since when: to be sent something, or to have nothing to read. */
  long sinceNanos;

  /** What was heard of him when he was asked for a sign of life; negative if he was not. */
  long heardBefore = -1;

  boolean isGone;

  StreamReader(StreamFeed feed, long from, StreamLine line) {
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
