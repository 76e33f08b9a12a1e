package io.hotshot4j.node.chain;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.storage.GenesisFile;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Writes a chain file sequentially. The caller closes the stream. */
final class ChainFileWriter {
  private final DataOutputStream out;
  private final Genesis genesis;
  private final ChainToolSettings settings;
  private ChainFileFormat.Kind kind = ChainFileFormat.Kind.EXPORT;
  private BlockLimits limits;
  private long written;

  ChainFileWriter(OutputStream out, Genesis genesis, ChainToolSettings settings) {
    this.out = new DataOutputStream(out);
    this.genesis = genesis;
    this.limits = genesis.limits();
    this.settings = settings;
  }

  void begin(ChainFileFormat.Kind kind, long first, long last) throws IOException {
    this.kind = kind;
    out.write(kind.magic());
    Bytes text = Bytes.ofUtf8(GenesisFile.format(genesis));
    record(
        ChainFileFormat.CHAIN,
        List.of(new CanonicalWriter(16).i64(first).i64(last).toBytes(), text));
  }

  /** Writes the end of the next epoch. If it raises the limits, later records may be larger. */
  void end(EpochEnd end) throws IOException {
    record(ChainFileFormat.END, end.encoded());
    limits = end.next().raisedLimits().orElse(limits);
  }

  /** Writes the next block, given the parts of its record. */
  void block(List<Bytes> parts, Bytes proof) throws IOException {
    List<Bytes> all = new ArrayList<>(parts);
    all.add(0, new CanonicalWriter(4).i32(parts.stream().mapToInt(Bytes::length).sum()).toBytes());
    all.add(proof);
    record(ChainFileFormat.BLOCK, all);
  }

  /**
   * Copies a file of the node's data directory into the backup, up to its current length. Does
   * nothing if the file has just been deleted.
   */
  void file(String name, Path source) throws IOException {
    if (!HomeFileBackupPolicy.mayCopy(name)) {
      throw new NodeException(
          source
              + " cannot be backed up: a name may have up to 200 ASCII letters, digits and . _ + = @ -");
    }
    try (SeekableByteChannel channel = Files.newByteChannel(source)) {
      long length = channel.size();
      record(
          ChainFileFormat.FILE,
          new CanonicalWriter(64).i64(length).raw(Bytes.ofUtf8(name)).toBytes());
      InputStream in = Channels.newInputStream(channel);
      for (long left = length; left > 0; ) {
        byte[] piece = in.readNBytes((int) Math.min(left, ChainFileFormat.PIECE_BYTES));
        if (piece.length == 0) {
          throw new IOException(source + " has shrunk during the backup: try again");
        }
        record(ChainFileFormat.PIECE, Bytes.wrap(piece));
        left -= piece.length;
      }
    } catch (NoSuchFileException _) {
      // The running node has deleted the file, so the backup does not need it.
    }
  }

  /** Writes a record. Throws if it exceeds the size that a reader accepts. */
  void record(byte type, Bytes data) throws IOException {
    long limit = ChainFileFormat.limit(kind, type, limits, settings);
    if (data.length() > limit) {
      throw new NodeException(ChainFileFormat.tooLong(type, data.length(), limit));
    }
    record(type, List.of(data));
  }

  private void record(byte type, List<Bytes> parts) throws IOException {
    int length = parts.stream().mapToInt(Bytes::length).sum();
    CRC32C crc = ChainFileFormat.checksum(type, length);
    out.writeByte(type);
    out.writeInt(length);
    for (Bytes part : parts) {
      byte[] bytes = part.toByteArray();
      crc.update(bytes);
      out.write(bytes);
    }
    out.writeInt((int) crc.getValue());
    written += length;
  }

  /** Returns the size of the records so far. */
  long written() {
    return written;
  }
}
