package io.hotshot4j.node.chain;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads a chain file sequentially, one record at a time. Memory use depends on the actual data, not
 * on declared lengths. Verifies the records that prove each epoch's last block, but not the block
 * records.
 */
final class ChainFileReader {
  private static final int MAX_GENESIS_BYTES = 4 << 20;

  final String name;
  final ChainFileFormat.Kind kind;
  final Genesis genesis;

  /**
   * The epochs and their committees, as declared by the file's records of each epoch's last block.
   */
  final Epochs epochs;

  final long first;
  final long last;

  /** The records of the certified but undecided blocks above the file's last decided block. */
  final List<Bytes> certified = new ArrayList<>();

  private final DataInputStream in;
  private final ChainToolSettings settings;
  private final FileSink files;
  private final Map<Byte, Bytes> extras = new HashMap<>();
  private @Nullable Bytes tree;
  private @Nullable PublicKey member;
  private long next;
  private long read;

  // The record that was read last.
  private byte type;
  private Bytes data = Bytes.EMPTY;

  /**
   * Receives the files of the node's data directory that a backup contains. An implementation must
   * call each content's {@code writeTo} exactly once.
   */
  interface FileSink {
    void accept(String name, DurableFiles.Content content) throws IOException;
  }

  /** Creates a reader that verifies the data directory's files in a backup and discards them. */
  ChainFileReader(
      String name,
      InputStream in,
      ChainFileFormat.@Nullable Kind wanted,
      ChainToolSettings settings) {
    this(
        name,
        in,
        wanted,
        settings,
        (_, content) -> content.writeTo(OutputStream.nullOutputStream()));
  }

  /**
   * Reads the records before the blocks, and that of the first block.
   *
   * @param name the file name, for messages
   * @param wanted the kind that the file must have; null for any
   * @throws NodeException if the file is of another kind, or damaged
   */
  ChainFileReader(
      String name,
      InputStream in,
      ChainFileFormat.@Nullable Kind wanted,
      ChainToolSettings settings,
      FileSink files) {
    this.files = files;
    this.name = name;
    this.settings = settings;
    this.in = new DataInputStream(new BufferedInputStream(in, 1 << 20));
    kind = readKind(wanted);
    record(null);
    try {
      if (type != ChainFileFormat.CHAIN) {
        throw new DecodeException("it begins with a record of type " + type);
      }
      CanonicalReader head = new CanonicalReader(data);
      first = head.counter("the first height");
      last = head.counter("the last height");
      genesis = GenesisFile.parse(head.raw(head.remaining()).utf8());
      if (first < 1 || last < first) {
        throw new DecodeException(
            "it declares an invalid range of blocks, " + first + " to " + last);
      }
    } catch (DecodeException | IllegalArgumentException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
    next = first;
    epochs = settings.firstEpoch(genesis);
    for (record(epochs); type != ChainFileFormat.BLOCK; record(epochs)) {
      keepExtra();
    }
  }

  private ChainFileFormat.Kind readKind(ChainFileFormat.@Nullable Kind wanted) {
    String what = wanted == null ? "a backup or an exported chain" : wanted.what;
    byte[] magic = new byte[ChainFileFormat.Kind.BACKUP.magic().length];
    try {
      in.readFully(magic);
    } catch (EOFException e) {
      throw new NodeException(name + " is not " + what + ": it is too short", e);
    } catch (IOException e) {
      throw unreadable(e);
    }
    for (ChainFileFormat.Kind found : ChainFileFormat.Kind.values()) {
      if (Arrays.equals(magic, found.magic())) {
        if (wanted != null && found != wanted) {
          throw new NodeException(name + " is " + found.what + "; use '" + found.reader + "'");
        }
        return found;
      }
    }
    throw new NodeException(name + " is not " + what + " in a format that this version supports");
  }

  private void keepExtra() {
    switch (type) {
      case ChainFileFormat.MEMBER -> member = publicKey();
      case ChainFileFormat.KEY -> extras.put(type, data);
      case ChainFileFormat.END_SIGNATURES ->
          file(ChainFileFormat.END_SIGNATURES_FILE, out -> out.write(data.toByteArray()));
      case ChainFileFormat.FILE -> file();
      case ChainFileFormat.SNAPSHOT -> tree = extras.put(type, data);
      case ChainFileFormat.CERTIFIED -> {
        if (certified.size() == CommitProof.MAX_PATH) {
          throw damaged("it has more than " + CommitProof.MAX_PATH + " certified blocks");
        }
        certified.add(data);
      }
      case ChainFileFormat.END -> {
        Optional<String> objection = EpochEndReader.append(epochs, data);
        if (objection.isPresent()) {
          throw new NodeException(name + " cannot be used: " + objection.get());
        }
      }
      default -> throw misplaced("a block");
    }
  }

  private void file() {
    try {
      CanonicalReader head = new CanonicalReader(data);
      long length = head.counter("the length of a file");
      file(head.raw(head.remaining()).utf8(), out -> copyPieces(length, out));
    } catch (DecodeException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
  }

  private void file(String file, DurableFiles.Content content) {
    if (!HomeFileBackupPolicy.mayCopy(file)) {
      throw new NodeException(
          "%s has the file '%s', but this version restores only %s"
              .formatted(
                  name,
                  file.replaceAll("[^ -~]", "?"),
                  HomeFileBackupPolicy.Origin.COPIED.names()));
    }
    try {
      files.accept(file, content);
    } catch (IOException e) {
      throw new NodeException("cannot restore " + file + ": " + FailureText.describe(e), e);
    }
  }

  private void copyPieces(long length, OutputStream out) throws IOException {
    for (long left = length; left > 0; left -= data.length()) {
      record(epochs);
      if (type != ChainFileFormat.PIECE || data.length() > left) {
        throw misplaced("the last " + left + " bytes of a file");
      }
      out.write(data.toByteArray());
    }
  }

  private PublicKey publicKey() {
    try {
      return new PublicKey(data);
    } catch (IllegalArgumentException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
  }

  /** Returns the node whose backup this is. */
  Optional<PublicKey> member() {
    return Optional.ofNullable(member);
  }

  /**
   * Returns the unverified data of the {@code KEY} or {@code SNAPSHOT} record, if the file has one.
   */
  Optional<Bytes> extra(byte wanted) {
    return Optional.ofNullable(extras.get(wanted));
  }

  /**
   * Returns the file's Merkle tree over the block hashes up to about its first block, if it has
   * one. The tree is not verified.
   */
  Optional<BlockTree> tree() {
    try {
      return tree == null ? Optional.empty() : Optional.of(BlockTree.decode(tree));
    } catch (DecodeException e) {
      throw damaged("cannot decode the block tree: " + e.getMessage());
    }
  }

  /** Returns the size of the records so far. */
  long read() {
    return read;
  }

  /**
   * Returns the block at the next height, or empty after the last one.
   *
   * @throws NodeException naming the height, if the file is truncated or damaged there
   */
  Optional<StoredBlock> next() {
    if (next > last) {
      return Optional.empty();
    }
    if (next > first) {
      record(epochs);
    }
    if (type != ChainFileFormat.BLOCK) {
      throw misplaced("a block");
    }
    try {
      CanonicalReader reader = new CanonicalReader(data);
      Bytes record = reader.bytes(reader.remaining(), "length of a block record");
      StoredBlock block = new StoredBlock(record, reader.raw(reader.remaining()));
      next++;
      return Optional.of(block);
    } catch (DecodeException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
  }

  /** Discards the blocks below a height, which is at most one above the last. */
  void skipTo(long height) {
    while (next < height) {
      next().orElseThrow();
    }
  }

  /** Reads the rest of the file after the blocks: the chunks of a streamed snapshot, if any. */
  void finish(StoredSnapshot.Sink chunks) throws IOException {
    Bytes snapshot = extras.get(ChainFileFormat.SNAPSHOT);
    if (snapshot != null) {
      StoredSnapshot.of(snapshot).copyChunks(settings, this::nextChunk, chunks);
    }
    if (in.read() >= 0) {
      throw damaged("there is data after the last block");
    }
  }

  Bytes nextChunk() {
    record(epochs);
    if (type != ChainFileFormat.CHUNK) {
      throw misplaced("a chunk of the snapshot");
    }
    return data;
  }

  private void record(@Nullable Epochs known) {
    try {
      type = in.readByte();
      int length = in.readInt();
      long limit =
          known == null
              ? MAX_GENESIS_BYTES
              : ChainFileFormat.limit(kind, type, known.latest().limits(), settings);
      if (limit == 0) {
        throw damaged("a record of type " + type + " is unknown to this version");
      }
      if (length < 0 || length > limit) {
        throw damaged(ChainFileFormat.tooLong(type, length, limit));
      }
      byte[] bytes = in.readNBytes(length);
      CRC32C crc = ChainFileFormat.checksum(type, length);
      crc.update(bytes);
      if (bytes.length < length) {
        throw new EOFException();
      }
      if (in.readInt() != (int) crc.getValue()) {
        throw damaged("checksum mismatch");
      }
      data = Bytes.wrap(bytes);
      read += length;
    } catch (EOFException e) {
      throw new NodeException(name + " is truncated " + place(), e);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private NodeException misplaced(String expected) {
    return damaged("it has a record of type " + type + " in place of " + expected);
  }

  private NodeException damaged(String why) {
    return new NodeException(name + " is damaged " + place() + ": " + why);
  }

  private NodeException unreadable(IOException cause) {
    return new NodeException("cannot read " + name + ": " + FailureText.describe(cause), cause);
  }

  private String place() {
    return next == 0 ? "at its beginning" : next > last ? "after its blocks" : "at block " + next;
  }
}
