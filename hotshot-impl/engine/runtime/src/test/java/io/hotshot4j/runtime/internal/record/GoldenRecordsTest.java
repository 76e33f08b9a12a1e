package io.hotshot4j.runtime.internal.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.SafetyRecord.DaChoice;
import io.hotshot4j.runtime.internal.Golden;
import io.hotshot4j.runtime.internal.wire.Samples;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The stored forms. A change here is a new record version. */
class GoldenRecordsTest {
  private static final PublicKey KEY = new PublicKey(Bytes.ofUtf8("some key"));

  /** C-22: a record of version 1, which had no floor, is read too. */
  @Test
  void safetyRecordOfAMember() throws IOException, DecodeException {
    SafetyRecord record =
        SafetyRecord.initial(Samples.QC)
            .learning(Samples.TC)
            .withProposal(new View(7), Samples.hash(4))
            .withVote(new View(7), Samples.hash(5))
            .withTimeout(new View(8));
    StoredSafety stored = new StoredSafety(Samples.hash(6), KEY, Optional.of(record));
    assertEquals(stored, StoredSafety.decode(Golden.bytes("records/safety-member")));
    StoredSafety floored =
        new StoredSafety(Samples.hash(6), KEY, Optional.of(record.withFloor(new View(3))));
    Golden.assertGolden("records/safety-member-2", floored.encoded());
    assertEquals(floored, StoredSafety.decode(Golden.bytes("records/safety-member-2")));
    SafetyRecord vouched =
        record.withDaVote(new DaChoice(new View(7), Samples.hash(7), Samples.hash(8)));
    StoredSafety third = new StoredSafety(Samples.hash(6), KEY, Optional.of(vouched));
    Golden.assertGolden("records/safety-member-3", third.encoded());
    assertEquals(third, StoredSafety.decode(Golden.bytes("records/safety-member-3")));
  }

  @Test
  void safetyRecordOfAnObserver() throws IOException, DecodeException {
    StoredSafety stored = new StoredSafety(Samples.hash(6), KEY, Optional.empty());
    Golden.assertGolden("records/safety-observer", stored.encoded());
    assertEquals(stored, StoredSafety.decode(Golden.bytes("records/safety-observer")));
  }

  @Test
  void safetyRecordThatWasDiscarded() throws IOException, DecodeException {
    StoredSafety stored = new StoredSafety(Samples.hash(6), KEY, Optional.empty(), true);
    Golden.assertGolden("records/safety-lost", stored.encoded());
    assertEquals(stored, StoredSafety.decode(Golden.bytes("records/safety-lost")));
  }

  @Test
  void safetyRecordInDoubt() throws IOException, DecodeException {
    var database = new DurableState(new BlockHeight(9), Samples.hash(5));
    var doubt = new StoredSafety.Doubt(database, Optional.of(SafetyRecord.initial(Samples.QC)));
    StoredSafety stored = new StoredSafety(Samples.hash(6), KEY, doubt);
    Golden.assertGolden("records/safety-in-doubt", stored.encoded());
    assertEquals(stored, StoredSafety.decode(Golden.bytes("records/safety-in-doubt")));
    stored =
        new StoredSafety(Samples.hash(6), KEY, new StoredSafety.Doubt(database, Optional.empty()));
    assertEquals(stored, StoredSafety.decode(stored.encoded()));
  }

  @Test
  void instructionsForTheNextStart() throws IOException, DecodeException {
    StoredSafety marked =
        new StoredSafety(Hash.ZERO, KEY, Optional.empty()).with(StartInstructions.NEW_KEY);
    Golden.assertGolden("records/safety-new-key", marked.encoded());
    assertEquals(marked, StoredSafety.decode(Golden.bytes("records/safety-new-key")));
    StoredSafety forced =
        new StoredSafety(Samples.hash(6), KEY, Optional.empty(), true)
            .with(StartInstructions.FORCE);
    Golden.assertGolden("records/safety-forced", forced.encoded());
    assertEquals(forced, StoredSafety.decode(Golden.bytes("records/safety-forced")));
    var plan = new RecoveryPlan(new BlockHeight(8), Samples.hash(4), List.of(KEY), true);
    var database = new DurableState(new BlockHeight(9), Samples.hash(5));
    StoredSafety recovering =
        new StoredSafety(Samples.hash(6), KEY, Optional.of(SafetyRecord.initial(Samples.QC)))
            .with(new StartInstructions(false, false, Optional.of(plan), Optional.of(database)));
    Golden.assertGolden("records/safety-recovering", recovering.encoded());
    assertEquals(recovering, StoredSafety.decode(Golden.bytes("records/safety-recovering")));
  }

  @Test
  void emptyUnknownAndContradictoryInstructionsAreRefused() throws IOException {
    for (int flags : new int[] {0, 3, 8, 9, 32}) {
      byte[] bytes = Golden.bytes("records/safety-new-key").toByteArray();
      bytes[1] = (byte) flags;
      assertThrows(DecodeException.class, () -> StoredSafety.decode(Bytes.wrap(bytes)));
    }
  }

  @Test
  void block() throws IOException, DecodeException {
    check(
        "records/block",
        new BlockRecord(Samples.BLOCK, Optional.of(Samples.QC), Samples.PAYLOAD.encoded()));
  }

  @Test
  void blockOfARange() throws IOException, DecodeException {
    check(
        "records/block-of-range",
        new BlockRecord(Samples.BLOCK, Optional.empty(), Samples.PAYLOAD.encoded()));
  }

  @Test
  void blockWithAShare() throws IOException, DecodeException {
    check(
        "records/block-with-share",
        new BlockRecord(
            Samples.BLOCK,
            Optional.of(Samples.QC),
            Bytes.EMPTY,
            Optional.of(
                new BlockRecord.StoredShare(Bytes.ofUtf8("common"), Bytes.ofUtf8("share")))));
  }

  @Test
  void blockWithEvidence() throws IOException, DecodeException {
    var share = new BlockRecord.StoredShare(Bytes.ofUtf8("common"), Bytes.ofUtf8("share"));
    check(
        "records/block-with-evidence",
        new BlockRecord(
            Samples.BLOCK, Optional.empty(), Bytes.EMPTY, Optional.empty(), List.of(share, share)));
  }

  /** A leader may lie in a header; the block is stored all the same, and a restart reads it. */
  @Test
  void aPayloadIsReadWhateverItsHeaderSays() throws DecodeException {
    Payload three =
        Payload.of(
            List.of(Transaction.ofUtf8("a"), Transaction.ofUtf8("b"), Transaction.ofUtf8("c")));
    BlockHeader lie =
        new BlockHeader(three.merkleRoot(), 1, 1, Samples.hash(0), 0, Samples.hash(0), Bytes.EMPTY);
    Block block = Block.extending(Samples.BLOCK.leaf(), new View(9), Epoch.FIRST, lie);
    BlockRecord record = new BlockRecord(block, Optional.of(Samples.QC), three.encoded());
    BlockRecord stored = BlockRecord.decode(joined(record.parts()));
    assertEquals(three, BlockLogReader.payload(stored));
  }

  private static void check(String name, BlockRecord record) throws IOException, DecodeException {
    Golden.assertGolden(name, joined(record.parts()));
    assertEquals(record, BlockRecord.decode(Golden.bytes(name)));
  }

  @Test
  void proof() throws IOException, DecodeException {
    Golden.assertGolden("records/proof", ProofRecord.encode(Samples.PROOF));
    assertEquals(Samples.PROOF, ProofRecord.decode(Golden.bytes("records/proof")));
  }

  @Test
  void streamedSnapshot() throws IOException, DecodeException {
    var chunks =
        new SnapshotWithBlockRecord.Chunks(SnapshotFileName.of(true, Samples.BLOCK), 5L << 30);
    SnapshotWithBlockRecord record =
        SnapshotWithBlockRecord.streamed(
            Samples.BLOCK, Samples.PROOF, Samples.PAYLOAD.encoded(), chunks);
    Golden.assertGolden("records/snapshot-streamed", record.encoded());
    assertEquals(record, SnapshotWithBlockRecord.decode(Golden.bytes("records/snapshot-streamed")));
    assertThrows(DecodeException.class, record::state);
  }

  @Test
  void snapshot() throws IOException, DecodeException {
    SnapshotWithBlockRecord record =
        SnapshotWithBlockRecord.of(
            Samples.BLOCK, Samples.PROOF, Samples.PAYLOAD.encoded(), Bytes.ofUtf8("state"));
    Golden.assertGolden("records/snapshot", record.encoded());
    SnapshotWithBlockRecord read = SnapshotWithBlockRecord.decode(Golden.bytes("records/snapshot"));
    assertEquals(record, read);
    assertEquals(Samples.PAYLOAD.encoded(), read.payload());
    assertEquals(Bytes.ofUtf8("state"), read.state());
  }

  @Test
  void anotherVersionIsNamed() {
    Bytes future = Bytes.ofHex("09");
    for (var decoder :
        List.<Decoder>of(
            StoredSafety::decode,
            BlockRecord::decode,
            ProofRecord::decode,
            SnapshotWithBlockRecord::decode)) {
      DecodeException refusal = assertThrows(DecodeException.class, () -> decoder.decode(future));
      assertEquals(
          "version 9; expected 1",
          String.valueOf(refusal.getMessage())
              .replaceFirst("^.* (?=version)", "")
              .replaceFirst(" to .*", ""));
    }
  }

  private interface Decoder {
    Object decode(Bytes bytes) throws DecodeException;
  }

  private static Bytes joined(List<Bytes> parts) {
    CanonicalWriter writer = new CanonicalWriter(1024);
    parts.forEach(writer::raw);
    return writer.toBytes();
  }
}
