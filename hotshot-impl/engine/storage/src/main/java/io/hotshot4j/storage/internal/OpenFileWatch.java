package io.hotshot4j.storage.internal;

import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Notices that a path no longer names the file that is open under it. Closed files cannot be
 * watched, because a file system reuses their keys. Thread-safe.
 */
final class OpenFileWatch {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(OpenFileWatch.class);

  private final Path directory;
  private final Map<String, Object> keys = new HashMap<>();
  private Optional<String> loss = Optional.empty();

  OpenFileWatch(Path directory) {
    this.directory = directory;
  }

  /** Watches a file. A segment takes the place of the previous one. */
  synchronized void add(String name) throws IOException {
    keys.put(name, keyOf(name));
    removeIf(other -> Segment.isName(name) && Segment.isName(other) && !other.equals(name));
  }

  synchronized void removeIf(Predicate<String> names) {
    keys.keySet().removeIf(names);
  }

  /** Checks the files, and returns a message about the first loss, which is permanent. */
  synchronized Optional<String> check() {
    keys.forEach(this::check);
    return loss;
  }

  private void check(String name, Object key) {
    try {
      if (loss.isPresent() || keyOf(name).equals(key)) {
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
