package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.examples.sequencer.node.GenesisFile;
import io.hotshot4j.light.BlockTree;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Writes a chain file sequentially. The caller closes the stream. */
final class ChainFileWriter {
  private final DataOutputStream out;
  private long written;

  /** Of the blocks from one height to another. */
  ChainFileWriter(OutputStream out, ChainFile.Kind kind, Genesis genesis, long first, long last)
      throws IOException {
    this.out = new DataOutputStream(out);
    this.out.write(kind.magic());
    Bytes text = Bytes.ofUtf8(GenesisFile.format(genesis));
    record(ChainFile.CHAIN, List.of(new CanonicalWriter(16).i64(first).i64(last).toBytes(), text));
  }

  void member(PublicKey key) throws IOException {
    record(ChainFile.MEMBER, List.of(key.encoded()));
  }

  void key(Bytes file) throws IOException {
    record(ChainFile.KEY, List.of(file));
  }

  /** Earlier releases use only the last snapshot record, so they skip the tree. */
  void snapshot(Bytes snapshot, Optional<BlockTree> earlier) throws IOException {
    if (earlier.isPresent()) {
      record(ChainFile.SNAPSHOT, List.of(earlier.get().encoded()));
    }
    record(ChainFile.SNAPSHOT, List.of(snapshot));
  }

  /** Writes the ends of all epochs that end at or below a height. */
  void ends(EpochHistory epochs, long last) throws IOException {
    for (EpochEnd end : epochs.ends(Epoch.FIRST, Integer.MAX_VALUE)) {
      if (end.block().height().value() <= last) {
        record(ChainFile.END, List.of(end.encoded()));
      }
    }
  }

  void endSignatures(Bytes file) throws IOException {
    record(ChainFile.END_SIGNATURES, List.of(file));
  }

  /** Writes the record of a block above the last one. */
  void certified(Bytes block) throws IOException {
    record(ChainFile.CERTIFIED, List.of(block));
  }

  /** The next block, in the pieces of its record. */
  void block(List<Bytes> parts, Bytes proof) throws IOException {
    int length = parts.stream().mapToInt(Bytes::length).sum();
    List<Bytes> all = new ArrayList<>();
    all.add(new CanonicalWriter(4).i32(length).toBytes());
    all.addAll(parts);
    all.add(proof);
    record(ChainFile.BLOCK, all);
  }

  /** Bytes so far. */
  long written() {
    return written;
  }

  private void record(byte type, List<Bytes> parts) throws IOException {
    int length = parts.stream().mapToInt(Bytes::length).sum();
    CRC32C crc = ChainFile.checksum(type, length);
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
}
