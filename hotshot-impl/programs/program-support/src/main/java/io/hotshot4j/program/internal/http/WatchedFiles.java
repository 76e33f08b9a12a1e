package io.hotshot4j.program.internal.http;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.file.SecretFiles;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads files when their content changes, and logs a version that cannot be used. It compares
 * content instead of times, because certificate renewal may replace links.
 *
 * <p>Threads: its own thread polls the files.
 */
public final class WatchedFiles implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WatchedFiles.class);
  private static final int MAX_BYTES = 1 << 20;
  private static final long SECONDS_BETWEEN_LOOKS = 5;

  /** The callback that receives the contents of the watched files, initially and after a change. */
  public interface Use {
    /**
     * Puts the watched files' contents into effect, either completely or not at all.
     *
     * @param contents the text of each file, in the order in which the files were given
     * @throws IllegalArgumentException that says what is wrong with which file
     */
    void take(List<String> contents);

    /** Returns those of the files that no other user may be able to read. */
    default List<Path> secrets() {
      return List.of();
    }

    /** Called if the files cannot be read or applied. Returns the consequence, for the log. */
    default String onUnusable() {
      return "the previous version stays in use";
    }

    /** Called after each poll of the files, whether or not they have changed. */
    default void afterLook() {}
  }

  private final List<Path> files;
  private final Use use;
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("watched-files"));

  // Guarded by this: the contents last read, valid or not, and the last error logged.
  private List<String> last;
  private String fault = "";

  /**
   * Loads the files now, and again whenever they change, until this is closed.
   *
   * @throws ProgramException if they cannot be used now
   */
  public WatchedFiles(List<Path> files, Use use) {
    this.files = List.copyOf(files);
    this.use = use;
    try {
      last = read();
      use.take(last);
      requirePrivate();
    } catch (IllegalArgumentException e) {
      clock.shutdownNow();
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    }
    clock.scheduleWithFixedDelay(
        this::look, SECONDS_BETWEEN_LOOKS, SECONDS_BETWEEN_LOOKS, TimeUnit.SECONDS);
  }

  /** Reloads the files if they have changed. */
  public synchronized void look() {
    List<String> now = List.of();
    try {
      requirePrivate();
      now = read();
      if (!now.equals(last)) {
        use.take(now);
        fault = "";
        LOG.info("reloaded {}", files);
      }
    } catch (IllegalArgumentException e) {
      String found = String.valueOf(e.getMessage());
      String consequence = use.onUnusable();
      if (!found.equals(fault)) {
        fault = found;
        LOG.warn(
            "cannot reload a file: {}; {}. Fix the file, which is then reloaded" + " automatically",
            found,
            consequence);
      }
    }
    last = now;
    use.afterLook();
  }

  private void requirePrivate() {
    for (Path file : use.secrets()) {
      try {
        SecretFiles.requirePrivate(file);
      } catch (IOException e) {
        throw new IllegalArgumentException("cannot use " + file + ": " + FailureText.text(e), e);
      }
    }
  }

  private List<String> read() {
    List<String> contents = new ArrayList<>();
    for (Path file : files) {
      try {
        contents.add(TextFileDecoder.read(file, MAX_BYTES));
      } catch (NoSuchFileException e) {
        throw new IllegalArgumentException(file + " does not exist", e);
      } catch (IOException e) {
        throw new IllegalArgumentException(
            "cannot read " + file + ": " + FailureText.describe(e), e);
      }
    }
    return contents;
  }

  @Override
  public void close() {
    clock.shutdownNow();
  }
}
