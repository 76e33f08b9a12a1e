package io.hotshot4j.node.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stores a settlement tree (the Merkle tree of blocks that members sign for L1), as
 * doc/spec/storage-format.md#the-settlement-tree specifies. The tree is derived from the log, so a
 * damaged file cuts it short, and the caller appends the rest again. Other failures of the disk
 * throw an {@link UncheckedIOException}. Thread-safe.
 */
public final class SettlementTreeFiles {
  /** The directory's name in a node's home. */
  public static final String NAME = "settlement-tree";

  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(SettlementTreeFiles.class);
  private static final int SEGMENT_ENTRIES = 2_048;

  /**
   * The maximum number of cached segments. An audit path reads up to two segments for each doubling
   * of the total number of segments.
   */
  private static final int MAX_CACHED = 48;

  private final Optional<Path> directory;
  private final int segmentEntries;

  /**
   * The stored segments by their first height. Without a directory, the values are their content.
   */
  private final NavigableMap<Long, Bytes> stored = new TreeMap<>();

  private final SequencedMap<Long, SettlementTreeSegment> cached =
      new LinkedHashMap<>(16, 0.75f, true);
  private SettlementTreeSegment open = new SettlementTreeSegment(BlockTree.EMPTY);

  /** Opens the tree in a directory, which need not exist, or an empty one in memory. */
  public SettlementTreeFiles(Optional<Path> directory) {
    this(directory, SEGMENT_ENTRIES);
  }

  SettlementTreeFiles(Optional<Path> directory, int segmentEntries) {
    this.directory = directory;
    this.segmentEntries = segmentEntries;
    if (directory.filter(Files::exists).isPresent()) {
      try (Stream<Path> files = Files.list(directory.get())) {
        files
            .map(file -> String.valueOf(file.getFileName()))
            .filter(name -> name.matches("0|[1-9][0-9]{0,17}"))
            .forEach(name -> stored.put(Long.parseLong(name), Bytes.EMPTY));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    reopenBelow(Long.MAX_VALUE);
  }

  /** Returns the lowest height that has an entry, or the size if there is none. */
  public synchronized long first() {
    return stored.isEmpty() ? open.start() : stored.firstKey();
  }

  /** Returns the height of the next entry. */
  public synchronized long size() {
    return open.tree().size();
  }

  /** Appends an entry if the height is the next one, and otherwise does nothing. */
  public synchronized void append(long height, Hash entry) {
    if (height == size()) {
      if (height % segmentEntries == 0 && height > open.start()) {
        save();
        open = new SettlementTreeSegment(open.tree());
      }
      open.append(entry);
    }
  }

  /** Returns the entry at a height. */
  public synchronized Optional<Hash> entry(long height) {
    return read(height, () -> segment(height).entry(height));
  }

  /**
   * Returns the tree of the entries below a height, or empty unless that height is between {@link
   * #first} and {@link #size}.
   */
  public synchronized Optional<BlockTree> below(long height) {
    return height == size()
        ? Optional.of(open.tree())
        : read(height, () -> BlockTree.of(height, segment(height)));
  }

  /**
   * Returns the audit path of the entry at {@code height} in the tree of the entries below {@code
   * until}.
   */
  public synchronized Optional<List<Hash>> path(long height, long until) {
    BlockTree.Nodes nodes =
        (level, index) ->
            segment(Math.max(height, SettlementTreeSegment.lastUnder(level, index)))
                .at(level, index);
    return height < until && until <= size()
        ? read(height, () -> BlockTree.path(height, until, nodes))
        : Optional.empty();
  }

  /** Makes all entries durable. */
  public synchronized void save() {
    Bytes content = open.encoded();
    if (directory.isPresent()) {
      try {
        DurableFiles.createDirectories(directory.get());
        DurableFiles.rewrite(file(open.start()), out -> out.write(content.toByteArray()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    stored.put(open.start(), directory.isPresent() ? Bytes.EMPTY : content);
  }

  /** Deletes all stored entries. Later appends extend the Merkle tree {@code base}. */
  public synchronized void reset(BlockTree base) {
    reopenBelow(0);
    open = new SettlementTreeSegment(base);
  }

  /** Durably deletes the entries from a height on. If none remains, the size becomes 0. */
  public synchronized void truncate(long height) {
    if (height <= open.start()) {
      reopenBelow(height);
    }
    if (height < size()) {
      open = open.below(height);
      save();
    }
  }

  /** Deletes the oldest segments, for as long as the last height of each is obsolete. */
  public synchronized void prune(LongPredicate isObsolete) {
    while (stored.size() > 1 && isObsolete.test(endOf(first()) - 1)) {
      delete(first());
    }
  }

  private long endOf(long start) {
    return (start / segmentEntries + 1) * segmentEntries;
  }

  private <T> Optional<T> read(long height, Supplier<T> reading) {
    try {
      return first() <= height && height < size() ? Optional.of(reading.get()) : Optional.empty();
    } catch (Damaged e) {
      reopenBelow(e.start);
      return Optional.empty();
    }
  }

  /**
   * Reopens the last intact segment that starts below a height, and deletes all later segments.
   * Deletes from the top down, so that a crash leaves no gap.
   */
  private void reopenBelow(long height) {
    cached.clear();
    for (; !stored.isEmpty(); delete(stored.lastKey())) {
      Optional<SettlementTreeSegment> last =
          stored.lastKey() < height ? load(stored.lastKey(), false) : Optional.empty();
      if (last.isPresent()) {
        open = last.get();
        return;
      }
    }
    open = new SettlementTreeSegment(BlockTree.EMPTY);
  }

  private SettlementTreeSegment segment(long height) {
    if (height >= open.start()) {
      return open;
    }
    if (cached.size() > MAX_CACHED) {
      cached.pollFirstEntry();
    }
    return cached.computeIfAbsent(
        Math.max(first(), height - height % segmentEntries),
        start -> load(start, true).orElseThrow(() -> new Damaged(start)));
  }

  private Optional<SettlementTreeSegment> load(long start, boolean isFull) {
    try {
      SettlementTreeSegment segment =
          SettlementTreeSegment.decode(
              directory.isPresent()
                  ? Bytes.wrap(Files.readAllBytes(file(start)))
                  : stored.getOrDefault(start, Bytes.EMPTY));
      long missing = endOf(start) - segment.tree().size();
      if (segment.start() != start || missing < 0 || (isFull && missing > 0)) {
        throw new DecodeException("it has the wrong heights");
      }
      return Optional.of(segment);
    } catch (DecodeException | NoSuchFileException e) {
      LOG.get()
          .warn(
              "the settlement tree is damaged at height {}, and is rebuilt from the log:"
                  + " {}. The node signs no later state meanwhile; check the disk",
              start,
              FailureText.describe(e));
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void delete(long start) {
    try {
      if (directory.isPresent() && Files.deleteIfExists(file(start))) {
        DurableFiles.syncDirectory(directory.get());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    stored.remove(start);
  }

  private Path file(long start) {
    return directory.orElseThrow().resolve(Long.toString(start));
  }

  private static final class Damaged extends RuntimeException {
    private static final long serialVersionUID = 1;
    final long start;

    Damaged(long start) {
      this.start = start;
    }
  }
}
