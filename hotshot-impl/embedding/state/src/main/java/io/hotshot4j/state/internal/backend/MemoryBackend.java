package io.hotshot4j.state.internal.backend;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the records in a map. They remain after {@code close}, so that tests can restart a node.
 */
public final class MemoryBackend implements StateBackend {
  private final Map<Long, Bytes> records = new HashMap<>();
  private Optional<Bytes> head = Optional.empty();

  @Override
  public synchronized Optional<Bytes> head() {
    return head;
  }

  @Override
  public synchronized Map<Long, Bytes> read(List<Long> ids) {
    Map<Long, Bytes> found = new HashMap<>();
    for (Long id : ids) {
      Bytes record = records.get(id);
      if (record != null) {
        found.put(id, record);
      }
    }
    return found;
  }

  @Override
  public synchronized void write(Update update) throws IOException {
    if (!head.equals(update.expected())) {
      throw new HeadConflictException(
          "another node writes to this backend; give each node its own");
    }
    update.removed().forEach(this::remove);
    records.putAll(update.added());
    head = Optional.of(update.head());
  }

  private void remove(Range range) {
    if (Long.compareUnsigned(range.last() - range.first(), records.size()) > 0) {
      records.keySet().removeIf(id -> range.first() <= id && id <= range.last());
    } else {
      for (long i = 0; i <= range.last() - range.first(); i++) {
        records.remove(range.first() + i);
      }
    }
  }

  @Override
  public String toString() {
    return "the memory backend";
  }
}
