package io.hotshot4j.node.chain;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.StoredChainView.WithSnapshot;
import io.hotshot4j.node.members.ChainFormat;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A chain in a data directory, a chain file or a storage, opened for reading.
 *
 * @param snapshot the snapshot of one of the blocks, if there is one and it was asked for
 * @param blocks returns the block at a height, which must be above that of the call before
 */
record ReplaySource(
    Genesis genesis,
    Epochs epochs,
    long first,
    long last,
    Optional<StoredSnapshot> snapshot,
    LongFunction<ChainBlock> blocks,
    Chunks chunks) {

  /** Opens the chunks of the streamed snapshot. */
  interface Chunks {
    StoredSnapshot.Source open() throws IOException;
  }

  /** Opens a chain, which can be read until the caller closes {@code files}. */
  interface Opener {
    ReplaySource open(ChainToolSettings settings, WithSnapshot wanted, CloseableStack files)
        throws IOException;
  }

  static ReplaySource open(
      Path path, ChainToolSettings settings, WithSnapshot wanted, CloseableStack files)
      throws IOException {
    if (Files.isDirectory(path)) {
      StoredChainView home = files.add(StoredChainView.open(NodeHome.of(path), settings, wanted));
      return new ReplaySource(
          home.genesis,
          home.epochs,
          home.first(),
          home.last(),
          home.snapshot,
          home::block,
          () -> home::nextChunk);
    }
    ChainFileReader file = reader(path, settings, files);
    return new ReplaySource(
        file.genesis,
        file.epochs,
        file.first,
        file.last,
        file.extra(ChainFileFormat.SNAPSHOT)
            .filter(_ -> file.first > 1 || wanted == WithSnapshot.ALWAYS)
            .map(StoredSnapshot::of),
        height -> block(file, height),
        () -> {
          // The chunks follow the blocks, so they need a pass of their own.
          ChainFileReader rest = reader(path, settings, files);
          rest.skipTo(rest.last + 1);
          return rest::nextChunk;
        });
  }

  /**
   * Returns this chain with only a snapshot from which the state at a height can be rebuilt.
   *
   * @throws NodeException if the chain ends below that height, or begins above it
   */
  ReplaySource reaching(long height, String name) {
    if (height > last) {
      throw new NodeException(
          "%s ends at height %s, but height %s is needed: use a newer backup, or another node's data"
              .formatted(name, last, height));
    }
    long begin = snapshot.map(it -> it.block().height().value()).orElse(0L);
    if (begin <= height) {
      return this;
    }
    if (first > 1) {
      throw new NodeException(
          ("%s has only the states from its snapshot at height %s on, but height %s is needed: use"
                  + " an older backup that reaches that height, or another node's data")
              .formatted(name, begin, height));
    }
    return new ReplaySource(genesis, epochs, first, last, Optional.empty(), blocks, chunks);
  }

  /** Returns whether the first block that an application has built has the data of members. */
  boolean hasMembers() {
    for (long height = first; height <= last; height++) {
      Block block = blocks.apply(height).block();
      if (!block.header().application().isEmpty() || block.header().payloadLength() > 0) {
        int size = epochs.at(block.height()).committee().size();
        return ChainFormat.GENERAL.hasMembersData(block, size);
      }
    }
    return false;
  }

  private static ChainFileReader reader(Path path, ChainToolSettings settings, CloseableStack files)
      throws IOException {
    InputStream in = files.add(Files.newInputStream(path));
    return new ChainFileReader(path.toString(), in, /* wanted= */ null, settings);
  }

  private static ChainBlock block(ChainFileReader file, long height) {
    file.skipTo(height);
    try {
      return ChainBlock.of(file.next().orElseThrow());
    } catch (DecodeException e) {
      throw new NodeException(
          file.name + " is damaged at block " + height + ": " + e.getMessage(), e);
    }
  }
}
