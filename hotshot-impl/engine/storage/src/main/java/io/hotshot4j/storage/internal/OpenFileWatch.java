package io.hotshot4j.storage.internal;

import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Notices that a path no longer names the file that is open under it. Closed files cannot be
 * watched, because a file system reuses their keys. Thread-safe.
 */
final class OpenFileWatch {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(OpenFileWatch.class);

  private static final String DIRECTORY = "";
  static final long PERIOD_NANOS = 1_000_000_000L;

  private final Path directory;
  private final LongSupplier nanoClock;
  private final Map<String, Object> keys = new HashMap<>();
  private Optional<String> loss = Optional.empty();
  private long comparedAt;

  OpenFileWatch(Path directory, LongSupplier nanoClock) {
    this.directory = directory;
    this.nanoClock = nanoClock;
    this.comparedAt = nanoClock.getAsLong();
  }

  /** Watches a file. A segment takes the place of the previous one. */
  synchronized void add(String name) throws IOException {
    keys.putIfAbsent(DIRECTORY, keyOf(DIRECTORY));
    keys.put(name, keyOf(name));
    removeIf(other -> Segment.isName(name) && Segment.isName(other) && !other.equals(name));
  }

  synchronized void removeIf(Predicate<String> names) {
    keys.keySet().removeIf(names);
  }

  /**
   * Returns a message about the first loss, which is permanent. The files must exist in the same
   * directory. Their own keys are compared only once a second, because on Linux reading a file's
   * attributes can slow its next sync by half.
   */
  synchronized Optional<String> check() {
    long now = nanoClock.getAsLong();
    boolean compares = now - comparedAt >= PERIOD_NANOS;
    comparedAt = compares ? now : comparedAt;
    keys.forEach((name, key) -> check(name, key, compares || name.equals(DIRECTORY)));
    return loss;
  }

  private void check(String name, Object key, boolean compares) {
    try {
      if (loss.isPresent()
          || (compares ? keyOf(name).equals(key) : Files.isReadable(directory.resolve(name)))) {
        return;
      }
    } catch (IOException e) {
      LOG.get().debug("cannot find an open file: {}", e.toString());
    }
    loss =
        Optional.of(
            directory.resolve(name)
                + " was deleted, moved or replaced, so this node stores and signs nothing more. Do"
                + " not stop it before you have saved its open files, which may be the only copy."
                + " See doc/network/recovery.md#files-deleted-under-a-running-node");
    LOG.get().error("{}", loss.get());
  }

  /** Returns the device and inode. Where files have no such key, only their absence is noticed. */
  private Object keyOf(String name) throws IOException {
    Object key = Files.readAttributes(directory.resolve(name), BasicFileAttributes.class).fileKey();
    return key == null ? name : key;
  }
}
