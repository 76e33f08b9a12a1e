package io.hotshot4j.node.chain;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.Secp256k1Key;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.internal.CdnTimingCacheFile;
import io.hotshot4j.node.internal.StorageOwnershipCheck;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Reads and checks the files of a node's data directory other than its chain: the key, the cached
 * timing settings and the Merkle tree over the block hashes.
 */
final class AuxiliaryFileChecks {
  private AuxiliaryFileChecks() {}

  static StorageOwnershipCheck ownership(NodeHome home) {
    return new StorageOwnershipCheck(home.consensus(), home.keyFile(), home.genesisFile());
  }

  /** Returns the key in an existing {@code key.pem}, unless that needs another password. */
  static Optional<PublicKey> key(NodeHome home) throws IOException {
    try {
      return Optional.of(home.publicKey());
    } catch (NodeException e) {
      try (InputStream in = Files.newInputStream(home.keyFile())) {
        String text = new String(in.readNBytes(KeyFiles.MAX_FILE_BYTES), StandardCharsets.UTF_8);
        if (text.contains("BEGIN ENCRYPTED PRIVATE KEY")
            && text.contains("END ENCRYPTED PRIVATE KEY-----")) {
          return Optional.empty();
        }
      }
      try {
        return Optional.of(Secp256k1Key.read(home.keyFile(), Optional.empty()).publicKey());
      } catch (KeyFileException other) {
        e.addSuppressed(other);
        throw e;
      }
    }
  }

  /**
   * Returns the stored Merkle tree over the block hashes up to the start of a pruned chain, if the
   * data directory has one.
   */
  static Optional<BlockTree> blockTree(NodeHome home) throws IOException, DecodeException {
    try (InputStream in =
        Files.newInputStream(home.path().resolve(ChainFileFormat.BLOCK_TREE_FILE))) {
      return Optional.of(BlockTree.decode(Bytes.wrap(in.readNBytes(1 << 12))));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /**
   * Checks the files with the key, the cached timing settings and the Merkle tree over the block
   * hashes, and throws at the first damaged one. The blocks must have been verified.
   */
  static void check(
      Optional<StoredRecords.Signed> signed, NodeHome home, LongFunction<Optional<Block>> blocks)
      throws IOException {
    Optional<PublicKey> key = Files.exists(home.keyFile()) ? key(home) : Optional.empty();
    // Compares the key file with the key in the safety record (what the node has signed), unless a
    // restore has marked that record as lost: a node with another key may take over a restored
    // backup.
    Optional<String> other =
        signed
            .filter(it -> !it.lost())
            .flatMap(it -> key.flatMap(own -> ownership(home).otherKey(it, own)));
    if (other.isPresent()) {
      throw new IOException(
          other.get()
              + ". If the node runs with another key file, move this one out of the directory");
    }
    Path timing = home.path().resolve(CdnTimingCacheFile.NAME);
    try {
      CdnTimingCacheFile.parse(timing);
    } catch (IOException e) {
      throw derived(timing, e);
    }
    try {
      Optional<BlockTree> tree = blockTree(home);
      if (tree.isPresent()) {
        verify(tree.get(), blocks);
      }
    } catch (DecodeException e) {
      throw derived(home.path().resolve(ChainFileFormat.BLOCK_TREE_FILE), e);
    }
  }

  /**
   * Checks the root of the stored Merkle tree over the block hashes against the state commitment of
   * the first block that is not in the tree. An empty block may repeat its parent's root, so the
   * tree is extended block by block until a header matches. Throws if a non-empty block does not
   * match.
   */
  private static void verify(BlockTree stored, LongFunction<Optional<Block>> blocks)
      throws DecodeException {
    BlockTree tree = stored;
    Optional<Block> next = blocks.apply(tree.size());
    while (next.isPresent() && !next.get().header().stateCommitment().equals(tree.root())) {
      if (next.get().header().payloadLength() > 0) {
        throw new DecodeException("it does not match the root in block " + tree.size());
      }
      tree = tree.append(next.get().commitment());
      next = blocks.apply(tree.size());
    }
  }

  private static IOException derived(Path file, Exception cause) {
    return new IOException(
        "%s is damaged: %s; delete it, and the node writes a new one"
            .formatted(file, cause.getMessage()),
        cause);
  }
}
