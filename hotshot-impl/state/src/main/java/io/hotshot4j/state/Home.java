package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.GenesisFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * The directory of one node. It holds the key in {@code key.pem}, the genesis in {@code
 * genesis.json}, and the consensus storage in {@code consensus}. It is created on first use.
 */
public final class Home {
  private final Path directory;
  private final Optional<char[]> password;

  private Home(Path directory, Optional<char[]> password) {
    this.directory = directory;
    this.password = password;
  }

  /** Returns the home in a directory, without accessing it. */
  public static Home of(Path directory) {
    return new Home(Objects.requireNonNull(directory, "directory"), Optional.empty());
  }

  /**
   * Returns a copy that encrypts a new key, and decrypts an existing one, with this password. The
   * array is not copied, so the caller can wipe it once the node has started.
   */
  public Home withPassword(char[] secret) {
    return new Home(directory, Optional.of(secret));
  }

  /**
   * Returns the node's Ed25519 public key, and generates the key if the home is new. This needs no
   * genesis, and also works while the node runs.
   *
   * @throws HotShotException if the key cannot be read or written
   */
  public PublicKey publicKey() {
    return key().publicKey();
  }

  KeyPair key() {
    Path file = directory.resolve("key.pem");
    try {
      if (Files.exists(file)) {
        return KeyFiles.read(file, password);
      }
      if (hasGenesis()) {
        throw new HotShotException(
            ("%s is missing, but the home has a genesis. Restore the key, or give a new node an"
                    + " empty home and keep the genesis file outside it")
                .formatted(file));
      }
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(directory);
      }
      KeyPair key = Ed25519.generate();
      KeyFiles.write(file, key, password);
      return key;
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  Path directory() {
    return directory;
  }

  /** Opens the consensus storage, whose lock protects the whole home. */
  FileStorage lock() {
    try {
      return FileStorage.open(directory.resolve("consensus"));
    } catch (IOException e) {
      throw unusable(e);
    }
  }

  boolean hasGenesis() {
    return Files.exists(genesisFile());
  }

  /**
   * Returns the stored genesis, which must equal the configured one, or else the configured one.
   */
  Genesis genesis(Optional<Genesis> configured) {
    if (configured.isPresent() && !hasGenesis()) {
      return configured.get();
    }
    Genesis stored = GenesisFile.read(genesisFile());
    if (configured.isPresent() && !configured.get().equals(stored)) {
      throw new HotShotException(
          ("The home %s belongs to the network with genesis %s, not %s. Use the original genesis,"
                  + " also after a change of members, or a new home for another network")
              .formatted(directory, stored.hash(), configured.get().hash()));
    }
    return stored;
  }

  void remember(Genesis genesis) {
    if (!hasGenesis()) {
      GenesisFile.write(genesisFile(), genesis);
    }
  }

  private Path genesisFile() {
    return directory.resolve("genesis.json");
  }

  private HotShotException unusable(IOException cause) {
    return new HotShotException("Cannot use the home " + directory + ": " + cause, cause);
  }
}
