package io.hotshot4j.storage.internal;

import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Streamed snapshots on the heap. */
public final class MemorySnapshotStore implements SnapshotStore {
  /** The writes to each file, by position. */
  private final Map<String, TreeMap<Long, Bytes>> files = new TreeMap<>();

  private final ClosedStorageGuard open;

  public MemorySnapshotStore(ClosedStorageGuard open) {
    this.open = open;
  }

  @Override
  public synchronized List<String> names() {
    return List.copyOf(files.keySet());
  }

  @Override
  public synchronized long length(String name) {
    TreeMap<Long, Bytes> file = files.get(name);
    return file == null ? 0 : file.lastKey() + file.lastEntry().getValue().length();
  }

  @Override
  public synchronized void write(String name, long position, Bytes bytes) throws IOException {
    open.require();
    if (length(name) < position) {
      throw tooShort(name, position);
    }
    TreeMap<Long, Bytes> file = files.computeIfAbsent(name, _ -> new TreeMap<>());
    file.tailMap(position).clear();
    Map.Entry<Long, Bytes> last = file.lastEntry();
    if (last != null) {
      file.put(last.getKey(), last.getValue().slice(0, (int) (position - last.getKey())));
    }
    file.put(position, bytes);
  }

  @Override
  public synchronized Bytes read(String name, long position, int length) throws IOException {
    TreeMap<Long, Bytes> file = files.get(name);
    if (file == null || length(name) < position + length) {
      throw tooShort(name, position + length);
    }
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; ) {
      Map.Entry<Long, Bytes> part = Objects.requireNonNull(file.floorEntry(position + done));
      int from = (int) (position + done - part.getKey());
      int count = Math.min(length - done, part.getValue().length() - from);
      part.getValue().slice(from, count).copyTo(bytes, done);
      done += count;
    }
    return Bytes.wrap(bytes);
  }

  private static IOException tooShort(String name, long offset) {
    return new IOException("the snapshot " + name + " ends before offset " + offset);
  }

  @Override
  public void sync(String name) throws IOException {
    open.require();
  }

  @Override
  public synchronized void delete(String name) throws IOException {
    open.require();
    files.remove(name);
  }
}
