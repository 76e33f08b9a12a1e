package io.hotshot4j.fuzz;

import static io.hotshot4j.fuzz.Laws.require;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.ethereum.internal.types.StateHashes;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.SettlementProof;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Certificates and paths of the settlement tree: canonical, and valid only for what was signed. */
public final class SettlementFuzz {
  private static final KeyPair KEY = Ed25519.insecureKeyPair(0);
  private static final Genesis GENESIS = genesis();
  private static final EpochHistory EPOCHS = new Epochs(GENESIS, Ed25519.quorumScheme());
  private static final Block BLOCK = Samples.block(2, Samples.hash(1), Payload.EMPTY);
  private static final BlockTree BELOW =
      BlockTree.of(BLOCK.height().value(), (level, _) -> Samples.hash(level));
  private static final CertifiedSettlementTree SIGNED =
      new CertifiedSettlementTree(BELOW, certificate());
  private static final SettlementProof.Tree ABOVE =
      new SettlementProof.Tree(
          BELOW.size() + 1, Hash.ZERO, BELOW.append(BLOCK.commitment()).root());

  private SettlementFuzz() {}

  private static Genesis genesis() {
    Committee committee = Committee.ofEqualStake(List.of(KEY.publicKey()));
    try {
      return Genesis.of(committee)
          .withAvailability(Availability.committee(1))
          .withProtocolVersion(3)
          .withApplication(
              EthereumCommittee.genesisOf(
                  committee,
                  List.of(Optional.of(MemberAddress.of(KEY.publicKey(), KEY::deriveSecret)))));
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  private static TreeCertificate certificate() {
    EthereumKey key = EthereumKey.ofMember(KEY::deriveSecret);
    EthereumCommittee committee =
        EthereumCommittee.ofAddresses(GENESIS.committee(), List.of(key.address().bytes()));
    List<Hash> state =
        List.of(
            word(1),
            word(BELOW.size()),
            BLOCK.commitment(),
            BELOW.root(),
            word(0),
            word(1),
            committee.hash());
    return new TreeCertificate(
        state,
        Epoch.FIRST,
        committee,
        List.of(key.sign(StateHashes.signingHash(GENESIS.hash(), state))));
  }

  private static Hash word(long number) {
    return Hash.of(new AbiWriter().number(number).toBytes().toByteArray());
  }

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    if (data.length == 0) {
      return;
    }
    byte[] body = Samples.behindSelector(data);
    switch (data[0] & 0xff) {
      case 0 ->
          Laws.canonical(body, 64, TreeCertificate::decode, TreeCertificate::encoded)
              .ifPresent(it ->
                  require(
                      it.objectionOfClient(EPOCHS.latest()).isEmpty()
                          == it.equals(SIGNED.certificate()),
                      "exactly the signed certificate is valid"));
      case 1 ->
          Laws.canonical(
              body, 64, CertifiedSettlementTree::decode, CertifiedSettlementTree::encoded);
      case 2 -> snapshot(Bytes.wrap(body));
      case 3 ->
          Laws.canonical(
                  body,
                  64,
                  Laws.whole(reader -> SettlementProof.read(reader, 10_000)),
                  SettlementFuzz::encoded)
              .ifPresent(proof ->
                  proof
                      .paths()
                      .forEach(path ->
                          require(
                              ABOVE
                                  .rootBelow(BLOCK, path)
                                  .orElse(BELOW.root())
                                  .equals(BELOW.root()),
                              "a path proves a false root")));
      default -> {}
    }
  }

  private static void snapshot(Bytes snapshot) {
    try {
      require(
          SIGNED
              .appendedTo(CertifiedSettlementTree.split(BLOCK, snapshot, EPOCHS).own())
              .equals(snapshot),
          "a tree that nobody signed");
    } catch (DecodeException e) {
      Laws.requireReason(e);
      require(
          !snapshot.equals(SIGNED.appendedTo(Bytes.ofUtf8("state"))),
          "the signed tree is refused: " + e);
    }
  }

  private static Bytes encoded(SettlementProof proof) {
    return proof.write(new CanonicalWriter(64)).toBytes();
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    Bytes certificate = SIGNED.certificate().encoded();
    Map<String, byte[]> seeds = new LinkedHashMap<>();
    seeds.put("certificate", Samples.selected(0, certificate));
    seeds.put("tree", Samples.selected(1, SIGNED.encoded()));
    seeds.put("snapshot", Samples.selected(2, SIGNED.appendedTo(Bytes.ofUtf8("state"))));
    seeds.put(
        "proof",
        Samples.selected(
            3, encoded(new SettlementProof(certificate, List.of(new BlockProof(BELOW.peaks()))))));
    return seeds;
  }
}
