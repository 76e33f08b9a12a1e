package io.hotshot4j.query.internal.index;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens, writes, merges and deletes the sorted files ({@link Run}) of one {@link HashIndex}. One
 * thread calls it.
 */
final class RunFiles {
  private static final Logger LOG = LoggerFactory.getLogger(RunFiles.class);

  /**
   * The size ratio that triggers a merge: an index file is merged with all newer ones once they
   * together have this many times its entries.
   */
  private static final int RATIO = 3;

  private final Path directory;
  private final String name;
  private final Bytes key;
  private final Executor background;
  private CompletableFuture<Void> deletions = CompletableFuture.completedFuture(null);

  RunFiles(Path directory, String name, Bytes key, Executor background) {
    this.directory = directory;
    this.name = name;
    this.key = key;
    this.background = background;
  }

  /**
   * Opens the index files that a manifest lists, and deletes the index's other files, which a crash
   * has left behind.
   */
  List<Run> open(Manifest manifest) throws IOException {
    List<Long> ids = manifest.runs();
    List<Path> listed = ids.stream().map(this::path).toList();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, name + "-*.run")) {
      for (Path file : files) {
        if (!listed.contains(file)) {
          Files.delete(file);
        }
      }
    }
    List<Run> runs = new ArrayList<>();
    try {
      for (long id : ids) {
        Run run = Run.open(path(id), id, key);
        runs.add(run);
        if (!manifest.accepts(runs.size() - 1, run.seal())) {
          throw new DamagedIndexException(path(id).toString());
        }
      }
      return runs;
    } catch (IOException e) {
      close(runs);
      throw e;
    }
  }

  private Path path(long id) {
    return path(directory, name, id);
  }

  static Path path(Path directory, String name, long id) {
    return directory.resolve(name + "-" + id + ".run");
  }

  /**
   * Returns the newest index files if they are due to be merged and the disk has ample space, and
   * otherwise an empty list.
   */
  List<Run> toMerge(List<Run> runs) {
    int first = runs.size();
    long newer = 0;
    for (int i = runs.size() - 1; i >= 0; i--) {
      long size = runs.get(i).size();
      if (size + newer > Run.MAX_ENTRIES) {
        break;
      }
      if (i < runs.size() - 1
          && RATIO * size <= newer
          && directory.toFile().getUsableSpace() > 2 * (size + newer) * Cursor.ENTRY_BYTES) {
        first = i;
      }
      newer += size;
    }
    return List.copyOf(runs.subList(first, runs.size()));
  }

  Job flush(long id, MemTable table) {
    return new Job(id, List.of(), table::sorted, table.size(), 0);
  }

  /**
   * Starts a background job that merges index files into one, omitting the entries below height
   * {@code floor}.
   */
  Job merge(long id, List<Run> runs, long floor) {
    return new Job(
        id,
        runs,
        () -> Cursor.merge(runs.stream().map(Run::cursor).toList()),
        runs.stream().mapToLong(Run::size).sum(),
        floor);
  }

  private interface Source {
    Cursor open() throws IOException;
  }

  /**
   * A background task that writes one index file, from an in-memory table or by merging other
   * files.
   */
  final class Job {
    /**
     * The index files that this job merges and its result replaces; empty if it writes an in-memory
     * table.
     */
    final List<Run> inputs;

    private final CompletableFuture<Run> result = new CompletableFuture<>();
    private volatile boolean isAbandoned;

    private Job(long id, List<Run> inputs, Source source, long limit, long floor) {
      this.inputs = inputs;
      background.execute(() -> {
        try {
          RunWriter.write(path(id), key, source.open(), limit, floor, () -> isAbandoned);
          result.complete(Run.open(path(id), id, key));
        } catch (IOException | RuntimeException | Error e) {
          result.completeExceptionally(e);
        }
      });
    }

    boolean isDone() {
      return result.isDone();
    }

    /** Waits until this job has written its index file, and returns the open file. */
    Run join() throws IOException {
      try {
        return result.join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
      }
    }

    /** Cancels this job, waits for it to stop, and deletes the file that it wrote, if any. */
    void abandon() {
      isAbandoned = true;
      delete(result.thenApply(List::of).exceptionally(_ -> List.of()).join());
    }
  }

  /** Deletes index files in the background, since that takes long for a large file. */
  void delete(List<Run> runs) {
    for (Run run : runs) {
      deletions = deletions.thenRunAsync(() -> delete(run), background);
    }
  }

  private void delete(Run run) {
    try {
      run.delete();
    } catch (IOException e) {
      LOG.debug("the next start deletes {}: {}", path(run.id()), e.toString());
    }
  }

  /** Closes these index files, and waits for all background deletions to finish. */
  void close(List<Run> runs) {
    for (Run run : runs) {
      try {
        run.close();
      } catch (IOException e) {
        LOG.debug("cannot close {}: {}", path(run.id()), e.toString());
      }
    }
    deletions.join();
  }
}
