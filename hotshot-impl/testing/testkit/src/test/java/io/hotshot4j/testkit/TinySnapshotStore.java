package io.hotshot4j.testkit;

import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The files of a {@link TinyStorage}, and those that would survive a crash. */
record TinySnapshotStore(Map<String, Bytes> files, Map<String, Bytes> durable, StorageDefect defect)
    implements SnapshotStore {
  @Override
  public List<String> names() {
    return files.keySet().stream().sorted().toList();
  }

  private Bytes content(String name) {
    return files.getOrDefault(name, Bytes.EMPTY);
  }

  @Override
  public long length(String name) {
    return content(name).length();
  }

  @Override
  public void write(String name, long position, Bytes bytes) throws IOException {
    files.put(
        name, new CanonicalWriter(64).raw(read(name, 0, (int) position)).raw(bytes).toBytes());
  }

  @Override
  public Bytes read(String name, long position, int length) throws IOException {
    if (position + length > length(name)) {
      throw new IOException("too short");
    }
    return content(name).slice((int) position, length);
  }

  @Override
  public void sync(String name) {
    if (defect != StorageDefect.DOES_NOT_SYNC_CHUNKS) {
      durable.put(name, content(name));
    }
  }

  @Override
  public void delete(String name) {
    if (defect != StorageDefect.DOES_NOT_DELETE_CHUNKS) {
      files.remove(name);
    }
  }
}
