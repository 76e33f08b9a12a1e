package io.hotshot4j.node.chain;

import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A chain in a data directory or a chain file, opened for reading.
 *
 * @param snapshot the snapshot, if the chain is pruned
 * @param blocks returns the block at a height, which must be above that of the call before
 */
record ReplaySource(
    Genesis genesis,
    Epochs epochs,
    long first,
    long last,
    Optional<StoredSnapshot> snapshot,
    LongFunction<ChainBlock> blocks,
    Chunks chunks,
    Closeable files)
    implements Closeable {

  /** Passes the chunks of the streamed snapshot to a reader. */
  interface Chunks {
    void read(StoredSnapshot snapshot, Consumer<SnapshotChunks> reader) throws IOException;
  }

  static ReplaySource open(Path path, ChainToolSettings settings) throws IOException {
    if (Files.isDirectory(path)) {
      StoredChainView home = StoredChainView.open(NodeHome.of(path), settings);
      return new ReplaySource(
          home.genesis,
          home.epochs,
          home.first(),
          home.last(),
          home.snapshot,
          home::block,
          (snapshot, reader) -> reader.accept(snapshot.chunks(settings, home::nextChunk)),
          home);
    }
    InputStream in = Files.newInputStream(path);
    try {
      ChainFileReader file = reader(path, in, settings);
      return new ReplaySource(
          file.genesis,
          file.epochs,
          file.first,
          file.last,
          file.extra(ChainFileFormat.SNAPSHOT).map(StoredSnapshot::of),
          height -> block(file, height),
          (snapshot, reader) -> {
            // The chunks follow the blocks, so they need a pass of their own.
            try (InputStream again = Files.newInputStream(path)) {
              ChainFileReader rest = reader(path, again, settings);
              rest.skipTo(rest.last + 1);
              reader.accept(snapshot.chunks(settings, rest::nextChunk));
            }
          },
          in);
    } catch (IOException | RuntimeException e) {
      in.close();
      throw e;
    }
  }

  private static ChainFileReader reader(Path path, InputStream in, ChainToolSettings settings)
      throws IOException {
    byte[] export = ChainFileFormat.Kind.EXPORT.magic();
    PushbackInputStream whole = new PushbackInputStream(in, export.length);
    byte[] magic = whole.readNBytes(export.length);
    whole.unread(magic);
    var kind =
        Arrays.equals(magic, export) ? ChainFileFormat.Kind.EXPORT : ChainFileFormat.Kind.BACKUP;
    return new ChainFileReader(path.toString(), whole, kind, settings);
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

  @Override
  public void close() throws IOException {
    files.close();
  }
}
