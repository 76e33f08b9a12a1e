package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A FIFO queue of bytes, stored in reusable chunks and discarded from the front. Copying the block
 * history into it is far cheaper than retaining separate arrays, each of which the garbage
 * collector would move between generations. Not thread-safe.
 */
public final class InMemoryByteLog {
  private static final int CHUNK = 256 << 10;

  private final List<byte[]> chunks = new ArrayList<>();
  private final ArrayDeque<byte[]> spare = new ArrayDeque<>();
  private long begin;
  private long end;

  /** Appends the parts contiguously and returns the position of their first byte. */
  public long append(List<Bytes> parts) {
    long position = end;
    for (Bytes part : parts) {
      int done = 0;
      while (done < part.length()) {
        int offset = (int) (end % CHUNK);
        if (end - begin == (long) chunks.size() * CHUNK) {
          chunks.add(spare.isEmpty() ? new byte[CHUNK] : spare.pop());
        }
        int count = Math.min(CHUNK - offset, part.length() - done);
        part.slice(done, count).copyTo(chunks.getLast(), offset);
        done += count;
        end += count;
      }
    }
    return position;
  }

  /** Returns a copy of {@code length} bytes at a position. They must not have been discarded. */
  public Bytes read(long position, int length) {
    if (position < begin || position + length > end) {
      throw new IllegalArgumentException(
          length + " bytes at " + position + " are not within " + begin + " to " + end);
    }
    byte[] copy = new byte[length];
    int done = 0;
    while (done < length) {
      int offset = (int) ((position + done) % CHUNK);
      int count = Math.min(CHUNK - offset, length - done);
      System.arraycopy(
          chunks.get((int) ((position + done - begin) / CHUNK)), offset, copy, done, count);
      done += count;
    }
    return Bytes.wrap(copy);
  }

  /** Discards the chunks that lie entirely before a position. */
  public void forgetBefore(long position) {
    while (begin + CHUNK <= position) {
      byte[] freed = chunks.removeFirst();
      begin += CHUNK;
      // Keep about one spare chunk per four in use, so that the memory of a peak is eventually
      // released.
      if (spare.size() <= chunks.size() / 4) {
        spare.push(freed);
      }
    }
  }
}
