package io.hotshot4j.node.internal;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Compares a key and a genesis with those named in the safety record, where the node stores what it
 * has signed. A key file has no checksum and a genesis file need not have one, so only this reveals
 * some damage to them.
 */
public record StorageOwnershipCheck(Path consensus, Path keyFile, Path genesisFile) {
  /** The end of a message about a stored genesis that cannot be used. */
  public static final String GENESIS_REMEDY =
      "replace it with a copy from another node of this network";

  /** The end of a message about a key file that cannot be used. */
  public static final String KEY_REMEDY = "restore it from your backup of the key";

  /** Throws if the record is of another network. */
  public void requireGenesis(StoredRecords.Signed signed, Genesis genesis) throws IOException {
    if (signed.genesis().filter(it -> !it.equals(genesis.hash())).isPresent()) {
      throw new IOException(
          ("%s belongs to the network with genesis %s, but this node has genesis %s. If %s is"
                  + " damaged or wrong, %s")
              .formatted(
                  consensus, signed.genesis().get(), genesis.hash(), genesisFile, GENESIS_REMEDY));
    }
  }

  /** Returns a message if the record names another key. */
  public Optional<String> otherKey(StoredRecords.Signed signed, PublicKey key) {
    String file = Files.exists(keyFile) ? keyFile.toString() : "the key file";
    return signed
        .key()
        .filter(owner -> !owner.equals(key))
        .map(owner ->
            "%s belongs to the key %s, but this node has the key %s. If %s is damaged or wrong, %s"
                .formatted(consensus, owner, key, file, KEY_REMEDY));
  }
}
