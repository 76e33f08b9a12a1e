package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.program.internal.http.WatchedFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that an operator admits as observers. Their file has one key on each line, and may
 * change at any time. A key is admitted only while it is in a valid line of that file. Thread-safe.
 */
public final class ObserverList implements Predicate<PublicKey>, AutoCloseable {
  /** The text about the file in an option's help. */
  public static final String HELP =
      "File with the public keys of observers, one on each line, and # comments. Observers can read"
          + " the chain and submit transactions without a token. A changed file is reloaded within"
          + " seconds. The value 'any' admits every key.";

  private static final Logger LOG = LoggerFactory.getLogger(ObserverList.class);

  private final WatchedFiles files;
  private volatile Set<PublicKey> keys = Set.of();

  /**
   * Loads the keys from a file, and reloads them whenever it changes.
   *
   * @throws io.hotshot4j.program.internal.ProgramException if the file is unreadable or has an
   *     invalid line
   */
  public ObserverList(Path file) {
    files = new WatchedFiles(List.of(file), new Loader(file));
  }

  /**
   * Parses the file. An invalid line prevents startup, but is skipped on a reload, so that it
   * cannot block the removal of another key.
   */
  private final class Loader implements WatchedFiles.Use {
    private final Path file;
    private boolean started;

    Loader(Path file) {
      this.file = file;
    }

    @Override
    public void take(List<String> contents) {
      Set<PublicKey> read = new HashSet<>();
      List<String> faults = new ArrayList<>();
      List<String> lines = contents.getFirst().lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i).split("#", 2)[0].replace('\u00a0', ' ').strip();
        if (line.matches("(0[xX])?\\p{XDigit}{64}")
            && Ed25519.verifier().isValidKey(PublicKey.parse(line))) {
          read.add(PublicKey.parse(line));
        } else if (!line.isEmpty()) {
          // The message omits the line, in case it is a private key.
          faults.add(
              "%s line %s is not a node's public key: write its 64 hex digits, and any note after #"
                  .formatted(file, i + 1));
        }
      }
      if (!faults.isEmpty() && !started) {
        throw new IllegalArgumentException(faults.getFirst());
      }
      started = true;
      keys = Set.copyOf(read);
      if (!faults.isEmpty()) {
        LOG.warn(
            "ignoring {} invalid lines until you fix them: {}", faults.size(), faults.getFirst());
      }
    }

    @Override
    public String onUnusable() {
      keys = Set.of();
      return "no observer is admitted until it is readable";
    }
  }

  @Override
  public boolean test(PublicKey key) {
    return keys.contains(key);
  }

  /** Reloads the file now if it has changed. */
  void look() {
    files.look();
  }

  @Override
  public void close() {
    files.close();
  }
}
