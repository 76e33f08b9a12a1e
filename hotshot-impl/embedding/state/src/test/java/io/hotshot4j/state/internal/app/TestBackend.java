package io.hotshot4j.state.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.state.internal.backend.NonRetryableException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A backend whose content a test can inspect and damage, and which fails on demand. */
public final class TestBackend implements StateBackend {
  public final TreeMap<Long, Bytes> records = new TreeMap<>();
  Optional<Bytes> head = Optional.empty();
  public int writesLeft = Integer.MAX_VALUE;
  public long corrupt = Long.MAX_VALUE;
  Predicate<Bytes> unreadable = _ -> false;
  public Runnable onRead = () -> {};
  boolean syncs;
  Runnable onHead = () -> {};
  public Runnable afterWrite = () -> {};

  @Override
  public Optional<Bytes> head() {
    onHead.run();
    return head;
  }

  @Override
  public Map<Long, Bytes> read(List<Long> ids) throws IOException {
    assertTrue(!ids.isEmpty() && ids.size() <= 32);
    onRead.run();
    if (ids.contains(corrupt)) {
      throw new NonRetryableException("the file is corrupt");
    }
    Map<Long, Bytes> found = new HashMap<>();
    ids.forEach(id -> found.computeIfAbsent(id, records::get));
    if (found.values().stream().anyMatch(unreadable)) {
      throw new IOException("connection lost");
    }
    return found;
  }

  @Override
  public void write(Update update) throws IOException {
    if (writesLeft-- == 0) {
      throw new IOException("disk full");
    }
    assertEquals(head, update.expected());
    update.removed().forEach(ids -> records.subMap(ids.first(), true, ids.last(), true).clear());
    update.added().forEach((id, record) -> assertNull(records.put(id, record), "id " + id));
    head = Optional.of(update.head());
    afterWrite.run();
  }

  @Override
  public boolean writeDurably(Update update) throws IOException {
    write(update);
    return syncs;
  }

  @Override
  public String toString() {
    return "the test database";
  }
}
