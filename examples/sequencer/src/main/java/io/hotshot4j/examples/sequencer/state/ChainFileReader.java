package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.node.GenesisFile;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.light.BlockTree;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads a chain file sequentially, one record at a time. Memory use depends on the actual data, not
 * on declared lengths. Verifies the ends of epochs, but not the blocks.
 */
final class ChainFileReader {
  private static final int MAX_GENESIS_BYTES = 4 << 20;

  private final String name;
  private final DataInputStream in;
  private final Genesis genesis;
  private final Epochs epochs;
  private final long first;
  private final long last;
  private @Nullable PublicKey member;
  private @Nullable Bytes key;
  private @Nullable Bytes endSignatures;
  private @Nullable Bytes snapshot;
  private final List<Bytes> certified = new ArrayList<>();
  private @Nullable Bytes tree;
  private long next;
  private long read;

  /** The record read last. */
  private byte type;

  private Bytes data = Bytes.EMPTY;

  /** Whether it is the next block: what stands before the blocks ends there. */
  private boolean ahead;

  /**
   * Reads what stands before the blocks.
   *
   * @param name of the file, for messages
   * @throws SequencerException if it is no such file, or damaged
   */
  ChainFileReader(String name, InputStream in, ChainFile.Kind kind) {
    this.name = name;
    this.in = new DataInputStream(in);
    requireKind(kind);
    record(null);
    try {
      if (type != ChainFile.CHAIN) {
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
    } catch (DecodeException | IllegalArgumentException | SequencerException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
    next = first;
    epochs = new Epochs(genesis, Ed25519.quorumScheme());
    while (readExtra()) {
      // One after the other.
    }
  }

  private void requireKind(ChainFile.Kind kind) {
    byte[] magic = new byte[kind.magic().length];
    try {
      in.readFully(magic);
    } catch (EOFException e) {
      throw new SequencerException(name + " is not " + kind.what + ": it is too short", e);
    } catch (IOException e) {
      throw unreadable(e);
    }
    if (!Arrays.equals(magic, kind.magic())) {
      for (ChainFile.Kind other : ChainFile.Kind.values()) {
        if (Arrays.equals(magic, other.magic())) {
          throw new SequencerException(name + " is " + other.what + "; use '" + other.reader + "'");
        }
      }
      throw new SequencerException(
          name + " is not " + kind.what + " in a format that this version supports");
    }
  }

  /** Reads a record; false if that is a block. */
  private boolean readExtra() {
    record(genesis);
    switch (type) {
      case ChainFile.MEMBER -> member = publicKey();
      case ChainFile.KEY -> key = data;
      case ChainFile.SNAPSHOT -> {
        tree = snapshot;
        snapshot = data;
      }
      case ChainFile.CERTIFIED -> {
        if (certified.size() == CommitProof.MAX_PATH) {
          throw damaged("it has more than " + CommitProof.MAX_PATH + " certified blocks");
        }
        certified.add(data);
      }
      case ChainFile.END -> {
        Optional<String> objection = StoredEnds.append(epochs, data);
        if (objection.isPresent()) {
          throw new SequencerException(name + " cannot be used: " + objection.get());
        }
      }
      case ChainFile.END_SIGNATURES -> endSignatures = data;
      default -> {
        ahead = true;
        return false;
      }
    }
    return true;
  }

  private PublicKey publicKey() {
    try {
      return new PublicKey(data);
    } catch (IllegalArgumentException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
  }

  Genesis genesis() {
    return genesis;
  }

  /** The epochs that the file's ends declare. */
  EpochHistory epochs() {
    return epochs;
  }

  /** The node's file of signatures on those ends; unverified. */
  Optional<Bytes> endSignatures() {
    return Optional.ofNullable(endSignatures);
  }

  /** Height of the first block. */
  long first() {
    return first;
  }

  /** Height of the last one. */
  long last() {
    return last;
  }

  /** The node whose backup this is. */
  Optional<PublicKey> member() {
    return Optional.ofNullable(member);
  }

  /** The key file of that node. */
  Optional<Bytes> key() {
    return Optional.ofNullable(key);
  }

  Optional<Bytes> snapshot() {
    return Optional.ofNullable(snapshot);
  }

  /** Returns the records of the certified blocks above the last one. */
  List<Bytes> certified() {
    return List.copyOf(certified);
  }

  /** The block tree near the first block; unverified. */
  Optional<BlockTree> tree() {
    try {
      return tree == null ? Optional.empty() : Optional.of(BlockTree.decode(tree));
    } catch (DecodeException e) {
      throw damaged("cannot decode the block tree: " + e.getMessage());
    }
  }

  /** Bytes of records so far. */
  long read() {
    return read;
  }

  /**
   * The block at the next height; absent behind the last one.
   *
   * @throws SequencerException naming the height, if the file is cut off or damaged there
   */
  Optional<StoredBlock> next() {
    if (next > last) {
      requireEnd();
      return Optional.empty();
    }
    if (!ahead) {
      record(genesis);
    }
    ahead = false;
    StoredBlock block = block();
    next++;
    return Optional.of(block);
  }

  private StoredBlock block() {
    try {
      if (type != ChainFile.BLOCK) {
        throw new DecodeException("it has a record of type " + type + " in place of a block");
      }
      CanonicalReader reader = new CanonicalReader(data);
      Bytes record = reader.bytes(reader.remaining(), "length of a block record");
      return new StoredBlock(record, reader.raw(reader.remaining()));
    } catch (DecodeException e) {
      throw damaged(String.valueOf(e.getMessage()));
    }
  }

  private void requireEnd() {
    try {
      if (in.read() >= 0) {
        throw damaged("there is data after the last block");
      }
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private void record(@Nullable Genesis known) {
    try {
      type = in.readByte();
      int length = in.readInt();
      long limit = known == null ? MAX_GENESIS_BYTES : ChainFile.limit(type, known);
      if (limit == 0) {
        throw damaged("a record of type " + type + " is unknown to this version");
      }
      if (length < 0 || length > limit) {
        throw damaged(
            "a record of type %s has %s bytes; the limit is %s".formatted(type, length, limit));
      }
      byte[] bytes = in.readNBytes(length);
      CRC32C crc = ChainFile.checksum(type, length);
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
      throw new SequencerException(name + " is truncated " + place(), e);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private SequencerException damaged(String why) {
    return new SequencerException(name + " is damaged " + place() + ": " + why);
  }

  private SequencerException unreadable(IOException cause) {
    return new SequencerException("cannot read " + name + ": " + cause, cause);
  }

  /** While the first record is read there are no heights yet. */
  private String place() {
    return next == 0 ? "at its beginning" : "at block " + next;
  }
}
