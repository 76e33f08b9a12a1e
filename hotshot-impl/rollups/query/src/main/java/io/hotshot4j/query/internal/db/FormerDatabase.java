package io.hotshot4j.query.internal.db;

import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The H2 database of earlier versions. It stays until the present one holds all that it held, so
 * that nothing is lost and an earlier version could still go on from it.
 */
final class FormerDatabase {
  private static final Logger LOG = LoggerFactory.getLogger(FormerDatabase.class);
  private static final List<String> FILES = List.of("chain.mv.db", "chain.trace.db");

  private final Path directory;

  /** Height of the log; until it is known nothing is deleted. Changed by the writer only. */
  private long target = Long.MAX_VALUE;

  private boolean there;

  FormerDatabase(Path directory) {
    this.directory = directory;
    this.there = Files.exists(directory.resolve(FILES.get(0)));
  }

  /** The engine's log ends at a height. */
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

  /** Deletes it if the present database goes as far as the log did and lacks no payload. */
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
