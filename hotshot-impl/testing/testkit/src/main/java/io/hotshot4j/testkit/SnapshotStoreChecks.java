package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.util.List;

/** The storage kits' checks of a {@link SnapshotStore}. A storage without one passes them. */
final class SnapshotStoreChecks {
  private static final String NAME = "kept-" + "0".repeat(95);
  private static final Bytes CONTENT = Bytes.ofUtf8("first, se-third");

  private SnapshotStoreChecks() {}

  /** Leaves one synced file. */
  static void write(ConsensusStorage storage) throws IOException {
    SnapshotStore store = storage.snapshotStore().orElse(null);
    if (store != null) {
      store.write(NAME, 0, Bytes.ofUtf8("first, "));
      store.write(NAME, 7, Bytes.ofUtf8("second and longest"));
      store.write(NAME, 9, Bytes.ofUtf8("-third"));
      store.sync(NAME);
    }
  }

  /** Expects the start of that file. */
  static void expectContent(ConsensusStorage storage) throws IOException {
    SnapshotStore store = storage.snapshotStore().orElse(null);
    if (store != null) {
      assertEquals(List.of(NAME), store.names(), "the synced files");
      assertEquals(CONTENT, store.read(NAME, 0, CONTENT.length()));
    }
  }

  /** Expects exactly that file, and checks the other operations. */
  static void expectAll(ConsensusStorage storage) throws IOException {
    expectContent(storage);
    SnapshotStore store = storage.snapshotStore().orElse(null);
    if (store == null) {
      return;
    }
    assertEquals(CONTENT.length(), store.length(NAME), "a write replaces the rest of the file");
    assertEquals(CONTENT.slice(5, 6), store.read(NAME, 5, 6));
    assertThrows(IOException.class, () -> store.read(NAME, 1, CONTENT.length()), "past the end");
    assertThrows(IOException.class, () -> store.write(NAME, 99, CONTENT), "after a gap");
    store.write("another", 0, CONTENT);
    storage.keepSnapshot(CONTENT);
    assertTrue(storage.snapshot().isPresent(), "a snapshot store needs keepSnapshot too");
    assertEquals(List.of("another", NAME), store.names());
    store.delete(NAME);
    store.delete(NAME);
    assertEquals(List.of("another"), store.names());
    assertEquals(0, store.length(NAME), "the length of a missing file");
    assertThrows(IOException.class, () -> store.read(NAME, 0, 1), "a missing file");
  }
}
