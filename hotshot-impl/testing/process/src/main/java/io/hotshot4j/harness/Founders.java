package io.hotshot4j.harness;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lets tests bootstrap networks with keys of their own. */
public final class Founders {
  private Founders() {}

  /**
   * Returns a data directory, in which the key counts as generated unless the directory has a
   * storage. So it must not be called after a test has deleted that storage.
   */
  public static Path home(Path directory, PublicKey key) {
    try {
      if (Files.notExists(directory.resolve("consensus"))) {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(HomeFileNames.NEW_KEY), key + "\n");
      }
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the storage of a founder that an earlier release has started, so that a test can run a
   * network with older versions, which this release does not bootstrap.
   */
  public static MemoryStorage ofOldNetwork(Genesis genesis, PublicKey key) {
    MemoryStorage storage = MemoryStorage.create();
    seed(() -> storage, genesis, key);
    return storage;
  }

  /** The same for a data directory. */
  public static void ofOldNetwork(Path home, Genesis genesis, PublicKey key) {
    seed(() -> FileStorage.open(home.resolve("consensus")), genesis, key);
    GenesisFile.write(home.resolve("genesis.json"), genesis);
  }

  private static void seed(NextStart.Opener opener, Genesis genesis, PublicKey key) {
    try (ConsensusStorage storage = opener.open()) {
      StoredSafety.initial(genesis, key).writeTo(storage);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
