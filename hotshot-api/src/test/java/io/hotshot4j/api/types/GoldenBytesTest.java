package io.hotshot4j.api.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * The bytes that are hashed, signed and stored. If this fails, nodes of this version and of the one
 * before no longer agree: either the change is wrong, or it is a new protocol version.
 */
class GoldenBytesTest {
  @Test
  void encodings() throws IOException {
    // S-30.
    Map<String, String> actual = new TreeMap<>();
    actual.put("genesis", Fixed.GENESIS.encoded().toHex());
    actual.put("payload", Fixed.PAYLOAD.encoded().toHex());
    actual.put("header", written(Fixed.HEADER::write));
    actual.put("leaf", written(Fixed.LEAF::write));
    actual.put("block", written(new Block(Fixed.LEAF, Fixed.HEADER)::write));
    actual.put("qc", written(Fixed.QC::write));
    actual.put("tc", written(Fixed.TC::write));
    actual.put("da-certificate", written(Fixed.DA_CERTIFICATE::write));
    actual.put(
        "genesis-committee",
        Fixed.GENESIS.withAvailability(Availability.committee(3)).encoded().toHex());
    actual.put("commit-proof", written(Fixed.PROOF::write));
    actual.put("genesis-qc", written(Fixed.GENESIS.quorumCertificate()::write));
    actual.put("genesis-block", written(Fixed.GENESIS.block()::write));
    compare("encodings", actual);
  }

  @Test
  void hashes() throws IOException {
    Map<String, String> actual = new TreeMap<>();
    actual.put("genesis", Fixed.GENESIS.hash().toString());
    actual.put("genesis-leaf", Fixed.GENESIS.block().commitment().toString());
    actual.put("transaction", Transaction.ofUtf8("one").hash().toString());
    actual.put("payload", Fixed.PAYLOAD.merkleRoot().toString());
    actual.put("empty-payload", Payload.EMPTY.merkleRoot().toString());
    actual.put("header", Fixed.HEADER.commitment().toString());
    actual.put("leaf", Fixed.LEAF.commitment().toString());
    compare("hashes", actual);
  }

  /** A genesis that names a state; without one its bytes are those of {@link #encodings}. */
  @Test
  void initialState() throws IOException {
    Genesis genesis = Fixed.GENESIS.withInitialState(Fixed.hash(0x99));
    Map<String, String> actual = new TreeMap<>();
    actual.put("encoding", genesis.encoded().toHex());
    actual.put("hash", genesis.hash().toString());
    actual.put("block", written(genesis.block()::write));
    actual.put("leaf", genesis.block().commitment().toString());
    compare("initial-state", actual);
  }

  @Test
  void version2() throws IOException, DecodeException {
    Genesis genesis = Fixed.GENESIS.withProtocolVersion(2);
    CommitProof proof =
        CommitProof.of(
            List.of(Fixed.LEAF),
            new CommitCertificate(
                Fixed.LEAF.commitment(),
                Fixed.LEAF.view(),
                Epoch.FIRST,
                Fixed.QC.signers(),
                Fixed.QC.proof()));
    Map<String, String> actual = new TreeMap<>();
    actual.put("genesis", genesis.encoded().toHex());
    actual.put("hash", genesis.hash().toString());
    actual.put("commit-proof", written(proof::write));
    compare("version-2", actual);

    CommitProof read = CommitProof.read(new CanonicalReader(Bytes.ofHex(written(proof::write))));
    assertEquals(proof.commitCertificate().orElseThrow(), read.commitCertificate().orElseThrow());
    for (Genesis each : List.of(genesis, genesis.withInitialState(Fixed.hash(0x99)))) {
      assertEquals(2, each.protocolVersion());
      assertEquals(each, Genesis.decode(each.encoded()));
    }
    assertEquals(Fixed.GENESIS.hash(), genesis.withProtocolVersion(1).hash());
  }

  @Test
  void endOfAnEpoch() throws IOException {
    NextEpoch next = NextEpoch.of(2, Fixed.GENESIS.committee());
    Block ending =
        Block.extending(Fixed.LEAF, new View(11), Epoch.FIRST, Fixed.GENESIS.header().ending(next));
    Leaf closing =
        Block.extending(ending.leaf(), new View(12), Epoch.FIRST, BlockHeader.closing()).leaf();
    var certificate =
        new QuorumCertificate(
            closing.commitment(), closing.view(), Epoch.FIRST, SignerSet.of(0), Bytes.ofHex("aa"));
    Map<String, String> actual = new TreeMap<>();
    actual.put("header", written(ending.header()::write));
    actual.put("committee", next.committeeHash().toString());
    actual.put("end", new EpochEnd(ending, List.of(closing), certificate).encoded().toHex());
    compare("epoch-end", actual);
  }

  @Test
  void statements() throws IOException {
    SigningDomain domain = Fixed.GENESIS.domain();
    Map<String, String> actual = new TreeMap<>();
    for (StatementType type : StatementType.values()) {
      actual.put(type.name(), statement(domain, type).encoded().toHex());
    }
    compare("statements", actual);
  }

  private static Statement statement(SigningDomain domain, StatementType type) {
    View view = new View(9);
    return switch (type) {
      case PROPOSAL -> Statement.proposal(domain, Epoch.FIRST, view, Fixed.LEAF.commitment());
      case VOTE -> Statement.vote(domain, Epoch.FIRST, view, Fixed.LEAF.commitment());
      case COMMIT ->
          Statement.commit(
              Fixed.GENESIS.withProtocolVersion(2).domain(),
              Epoch.FIRST,
              view,
              Fixed.LEAF.commitment());
      case TIMEOUT -> Statement.timeout(domain, Epoch.FIRST, view, new View(8));
      case REPORT ->
          Statement.report(
              domain,
              Epoch.FIRST,
              Fixed.hash(0x66),
              3,
              new View(7),
              new View(8),
              new View(6),
              new View(5));
      case DA_VOTE ->
          Statement.daVote(domain, Epoch.FIRST, view, Fixed.PAYLOAD.merkleRoot(), Fixed.hash(0x88));
      case BLANK_REPORT ->
          Statement.blankReport(domain, Epoch.FIRST, Fixed.hash(0x66), 3, new View(1));
      case TRANSPORT_CHALLENGE -> Statement.transportChallenge(7, Fixed.hash(0x77));
      case READY -> Statement.ready(domain, new Epoch(2), Fixed.hash(0x55), 3);
      case APPROVAL -> Statement.approval(domain, Epoch.FIRST, Fixed.hash(0x55));
      case REQUEST -> Statement.request(domain, Fixed.hash(0x55));
      case TRANSPORT_BINDING -> Statement.transportBinding(domain, Fixed.hash(0x55));
    };
  }

  private static String written(Function<CanonicalWriter, CanonicalWriter> write) {
    return write.apply(new CanonicalWriter(16)).toBytes().toHex();
  }

  private static void compare(String file, Map<String, String> actual) throws IOException {
    Map<String, String> expected = new TreeMap<>();
    try (InputStream in = GoldenBytesTest.class.getResourceAsStream("/golden/" + file + ".txt")) {
      assertNotNull(in, "no golden file for " + actual);
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      text.lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> line.split(" ", 2))
          .forEach(line -> expected.put(line[0], line[1]));
    }
    assertTrue(!expected.isEmpty(), file);
    assertEquals(expected, actual);
  }
}
