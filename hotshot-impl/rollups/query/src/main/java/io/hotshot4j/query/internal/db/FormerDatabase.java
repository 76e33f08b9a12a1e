package io.hotshot4j.query.internal.db;

import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the H2 database of earlier releases once the current database holds all that it held.
 * Until then nothing is lost, and an earlier release could still continue from it.
 */
final class FormerDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(FormerDatabase.class);
  private static final List<String> FILES = List.of("chain.mv.db", "chain.trace.db");

  private final Path directory;

  /**
   * The height of the consensus log, which the current database must reach before the H2 database
   * of an earlier release is deleted. Nothing is deleted while it is unknown. Only the writer
   * thread changes it.
   */
  private long target = Long.MAX_VALUE;

  private boolean there;

  FormerDatabase(Path directory) {
    this.directory = directory;
    this.there = Files.exists(directory.resolve(FILES.getFirst()));
  }

  /**
   * Sets the height of the consensus log, which the current database must reach before the old one
   * is deleted.
   */
  void expect(long height) {
    target = height;
    if (there) {
      LOG.info(
          "rebuilding the query database in {} from the chain, up to block {}: its format has"
              + " changed; the old database will be deleted afterwards",
          directory,
          height);
    }
  }

  /**
   * Deletes the old database if the current one has reached the consensus log's height and lacks no
   * payload.
   */
  void replacedBy(long height, SqlChainReader reader) {
    if (there && height >= target && reader.firstMissing(0, target + 1).isEmpty()) {
      there = false;
      for (String name : FILES) {
        try {
          Files.deleteIfExists(directory.resolve(name));
        } catch (IOException e) {
          LOG.warn(
              "cannot delete the obsolete file {}: {}. Delete it by hand",
              name,
              FailureText.describe(e));
        }
      }
      LOG.info("rebuilt the query database in {} and deleted the old one", directory);
    }
  }
}
