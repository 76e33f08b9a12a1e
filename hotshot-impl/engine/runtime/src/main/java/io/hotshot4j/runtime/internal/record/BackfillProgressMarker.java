package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Persists the range of heights that a fetch of blocks or payloads still has to check, so that the
 * fetch survives a restart. The range covers all heights until the fetch has finished, and then
 * those that the log still lacks. It is encoded in a file's name, because a power loss may garble a
 * file's content. A power loss may also bring a deleted file back, which only widens the range.
 * Used by one thread at a time.
 */
public final class BackfillProgressMarker {
  private final String prefix;
  private final Pattern pattern;
  private final Optional<SnapshotStore> store;
  private final Consumer<String> trouble;

  /** A range of heights, including both ends. */
  public record Heights(long first, long last) {
    /**
     * The range of all heights. It stands in for an upper end that is known only once the member
     * has rejoined.
     */
    public static final Heights ALL = new Heights(1, 999_999_999_999_999_999L);

    private Heights span(Heights other) {
      return new Heights(Math.min(first, other.first), Math.max(last, other.last));
    }
  }

  /** Creates a marker kept in the files whose names begin with {@code prefix}. */
  public BackfillProgressMarker(
      String prefix, Optional<SnapshotStore> store, Consumer<String> trouble) {
    this.prefix = prefix;
    this.pattern = Pattern.compile(prefix + "-([0-9]{1,18})-([0-9]{1,18})");
    this.store = store;
    this.trouble = trouble;
  }

  /** Whether the storage can hold a marker. */
  public boolean isDurable() {
    return store.isPresent();
  }

  /** Returns the recorded heights, or all if they cannot be read. */
  public Optional<Heights> read() {
    try {
      return files().stream()
          .map(name -> new Heights(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
          .reduce(Heights::span);
    } catch (IOException e) {
      report(e);
      return Optional.of(Heights.ALL);
    }
  }

  /** Replaces the recorded heights. A failure is only reported. */
  public void write(Optional<Heights> heights) {
    if (store.isEmpty()) {
      return;
    }
    try {
      List<String> old = files().stream().map(MatchResult::group).toList();
      String name = heights.map(it -> prefix + "-" + it.first() + "-" + it.last()).orElse("");
      if (heights.isPresent()) {
        if (!old.contains(name)) {
          store.get().write(name, 0, Bytes.wrap(new byte[1]));
        }
        store.get().sync(name);
      }
      for (String each : old) {
        if (!each.equals(name)) {
          store.get().delete(each);
        }
      }
    } catch (IOException e) {
      report(e);
    }
  }

  private List<Matcher> files() throws IOException {
    List<String> names = store.isPresent() ? store.get().names() : List.of();
    return names.stream().map(pattern::matcher).filter(Matcher::matches).toList();
  }

  private void report(IOException why) {
    trouble.accept(
        "cannot keep track of the heights to retrieve: "
            + FailureText.message(why)
            + ". Check the disk. If this member has lost its storage, do not restart it before it"
            + " is ready");
  }
}
