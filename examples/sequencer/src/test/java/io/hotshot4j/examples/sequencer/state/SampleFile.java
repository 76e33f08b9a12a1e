package io.hotshot4j.examples.sequencer.state;

import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.storage.internal.shared.StorageView;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Files of chains as {@code doc/spec/storage-format.md#chain-files} says, byte by byte. */
final class SampleFile {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  SampleFile(String magic, Genesis genesis, long first, long last) {
    out.writeBytes(Bytes.ofUtf8(magic).toByteArray());
    record(
        1,
        new CanonicalWriter(16)
            .i64(first)
            .i64(last)
            .raw(Bytes.ofUtf8(GenesisFile.format(genesis)))
            .toBytes());
  }

  /** The first blocks of a chain, each with a transaction. */
  static List<DecidedBlock> blocks(int count) {
    SampleChain chain = new SampleChain();
    List<DecidedBlock> blocks = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      blocks.add(chain.next(SampleChain.transaction(i, "payload " + i)));
    }
    return blocks;
  }

  /** Of blocks in a row. */
  static byte[] of(List<DecidedBlock> blocks) {
    long first = blocks.getFirst().height().value();
    SampleFile file =
        new SampleFile("HS4JCHN1", SampleChain.GENESIS, first, first + blocks.size() - 1);
    blocks.forEach(file::block);
    return file.bytes();
  }

  /** The same, with a snapshot of one of them, for who begins there. */
  static byte[] of(List<DecidedBlock> blocks, DecidedBlock snapshot, BlockTree below) {
    long first = blocks.getFirst().height().value();
    SampleFile file =
        new SampleFile("HS4JCHN1", SampleChain.GENESIS, first, first + blocks.size() - 1);
    return file.snapshot(snapshot, below).all(blocks).bytes();
  }

  SampleFile snapshot(DecidedBlock snapshot, BlockTree below) {
    CanonicalWriter record = snapshot.block().write(new CanonicalWriter(1024).u8(1));
    snapshot.proof().write(record).bytes(snapshot.payload().encoded()).i64(below.size());
    below.peaks().forEach(record::hash);
    return record(4, record.toBytes());
  }

  SampleFile ends(List<EpochEnd> ends) {
    ends.forEach(end -> record(7, end.encoded()));
    return this;
  }

  SampleFile all(List<DecidedBlock> blocks) {
    blocks.forEach(this::block);
    return this;
  }

  SampleFile block(DecidedBlock block) {
    Bytes record =
        block
            .block()
            .write(new CanonicalWriter(1024).u8(1))
            .u8(0)
            .raw(block.payload().encoded())
            .toBytes();
    Bytes proof = block.proof().write(new CanonicalWriter(1024).u8(1)).toBytes();
    record(5, new CanonicalWriter(1024).bytes(record).raw(proof).toBytes());
    return this;
  }

  SampleFile record(int type, Bytes data) {
    ByteBuffer whole = ByteBuffer.allocate(5 + data.length());
    whole.put((byte) type).putInt(data.length()).put(data.toByteArray());
    CRC32C crc = new CRC32C();
    crc.update(whole.array());
    out.writeBytes(whole.array());
    out.writeBytes(ByteBuffer.allocate(4).putInt((int) crc.getValue()).array());
    return this;
  }

  byte[] bytes() {
    return out.toByteArray();
  }

  static ChainReport load(byte[] file, Path directory) {
    return tools(directory).importChain(new ByteArrayInputStream(file), "file");
  }

  static ChainReport check(Path directory) {
    return tools(directory).check(_ -> {});
  }

  static List<Bytes> undecided(Path directory) throws IOException {
    try (StorageView view = StorageView.open(directory.resolve("consensus"))) {
      return view.state().undecided();
    }
  }

  /** A block that only a later one proves. */
  static DecidedBlock provenBy(DecidedBlock later, DecidedBlock block) {
    return new DecidedBlock(block.block(), block.payload(), later.proof());
  }

  /** A block with a certificate that too few have signed. */
  static DecidedBlock badlySigned(DecidedBlock block) {
    Leaf child = block.proof().child();
    return new DecidedBlock(
        block.block(),
        block.payload(),
        new CommitProof(block.proof().path(), child, SampleChain.certificate(child, 0, 1)));
  }
}
