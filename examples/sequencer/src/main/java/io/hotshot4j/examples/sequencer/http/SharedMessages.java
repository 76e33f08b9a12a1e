package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Caches the encoded messages of WebSocket block streams within a memory limit. Each is built once
 * for all readers that need it at about the same time.
 *
 * <p>Not thread-safe.
 */
final class SharedMessages {
  /** The minimum size charged for a cache entry, because an empty one takes memory too. */
  private static final int MIN_BYTES = 128;

  private final long maxBytes;
  private final long maxUnused;

  private final Map<Key, Message> used = new HashMap<>();

  /** The messages that no reader is using, least recently used first. */
  private final Map<Key, Message> unused = new LinkedHashMap<>();

  /** The keys whose messages were not available when requested. Cleared when new data arrives. */
  private final Set<Key> absent = new HashSet<>();

  private long bytes;
  private long unusedBytes;

  /**
   * Creates an empty cache.
   *
   * @param maxBytes a message is built only while the total size is below this; the last one may
   *     exceed it
   * @param maxUnused the size limit for the messages that no reader is using
   */
  SharedMessages(long maxBytes, long maxUnused) {
    this.maxBytes = maxBytes;
    this.maxUnused = maxUnused;
  }

  private record Key(String feed, boolean isBinary, long height) {}

  /** A cache entry: a stream's messages for one block, and the number of clients using them. */
  static final class Message {
    private final Key key;
    private final List<Bytes> content;
    private final long length;
    private int readers;

    private Message(Key key, List<Bytes> content) {
      this.key = key;
      this.content = content;
      this.length = Math.max(MIN_BYTES, content.stream().mapToLong(Bytes::length).sum());
    }

    List<Bytes> content() {
      return content;
    }

    long length() {
      return length;
    }
  }

  /**
   * Returns a stream's messages for a block height; release them with {@link #giveBack}. Returns
   * empty if they are not available yet, or would have to be built while the cache {@link #isFull}.
   */
  Optional<Message> take(StreamFeed feed, long height) {
    Key key = new Key(feed.name(), feed.isBinary(), height);
    Message message = used.get(key);
    if (message == null) {
      message = unused.remove(key);
      if (message != null) {
        unusedBytes -= message.length;
      } else if (absent.contains(key) || isFull()) {
        return Optional.empty();
      } else {
        Optional<List<Bytes>> made = feed.messages().apply(height);
        if (made.isEmpty()) {
          absent.add(key);
          return Optional.empty();
        }
        message = new Message(key, made.get());
        bytes += message.length;
      }
      used.put(key, message);
    }
    message.readers++;
    return Optional.of(message);
  }

  /** Evicts unused messages as needed, and returns whether those in use still fill the cache. */
  boolean isFull() {
    shrinkUnused(Math.max(0, maxBytes - 1 - (bytes - unusedBytes)));
    return bytes >= maxBytes;
  }

  /** Releases a message that a reader has finished with. */
  void giveBack(Message message) {
    if (--message.readers == 0) {
      used.remove(message.key);
      unused.put(message.key, message);
      unusedBytes += message.length;
      shrinkUnused(maxUnused);
    }
  }

  private void shrinkUnused(long most) {
    Iterator<Message> eldest = unused.values().iterator();
    while (unusedBytes > most) {
      long length = eldest.next().length;
      eldest.remove();
      unusedBytes -= length;
      bytes -= length;
    }
  }

  /** Forgets which messages were unavailable, because new data has arrived. */
  void expectMore() {
    absent.clear();
  }

  /** Returns the total size of the cached messages. */
  long bytes() {
    return bytes;
  }
}
