package io.hotshot4j.rollup;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.state.internal.exec.StateKeyProofFactory;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Blocks of two epochs, which all have the same state. The first epoch has ten members, so that a
 * bitmap has two bytes, and protocol version 1. The second has two other members, and version 2.
 */
final class SampleChain {
  static final long MILLIS = 1_800_000_000_000L;
  static final Genesis GENESIS =
      new GenesisRulesAndMachineVersion(3, 1)
          .applyTo(Genesis.of(committee(1, 10)).withProtocolVersion(1).withChainId(7));

  /** Member i has stake i + 1, so these have 37 of 55, which is just enough. */
  static final SignerSet QUORUM = SignerSet.of(2, 6, 7, 8, 9);

  static final SignerSet BOTH = SignerSet.of(0, 1);

  static final Trie STATE = state("500", false);
  static final Block FIRST = child(GENESIS.block(), 1, header(STATE));
  static final Block SECOND = child(FIRST, 1, header(STATE));
  static final Block ENDING =
      child(SECOND, 1, header(STATE).ending(NextEpoch.of(2, committee(2, 2))));
  static final Block LATER = child(ENDING, 2, header(STATE));

  private SampleChain() {}

  private static Signer signer(long epoch, int member) {
    return Ed25519.signer(Ed25519.insecureKeyPair(100 * (int) epoch + member));
  }

  private static Committee committee(int epoch, int size) {
    return Committee.of(
        IntStream.range(0, size)
            .mapToObj(i -> new Member(signer(epoch, i).publicKey(), i + 1))
            .toList());
  }

  static Trie state(String ofAlice, boolean isMigrating) {
    SortedMap<Bytes, Optional<Bytes>> entries = new TreeMap<>();
    Map.of("alice", ofAlice, "al", "1", "bob", "2")
        .forEach((key, value) ->
            entries.put(Bytes.ofUtf8("\0" + key), Optional.of(Bytes.ofUtf8(value))));
    entries.put(
        Bytes.ofHex("04"),
        Optional.of(new CanonicalWriter(10).u8(3).u8(isMigrating ? 1 : 0).i64(1).toBytes()));
    return new Trie(ref -> Objects.requireNonNull(ref.unsaved()), null).with(entries, _ -> {});
  }

  static BlockHeader header(Trie state) {
    return new BlockHeader(
        Payload.EMPTY.merkleRoot(),
        0,
        0,
        Hash.ZERO,
        MILLIS,
        state.commitment(),
        Bytes.ofHex("0102"));
  }

  /** Leaves a gap between the views, so that they differ from the heights. */
  static Block child(Block parent, long epoch, BlockHeader header) {
    return Block.extending(parent.leaf(), parent.view().next().next(), new Epoch(epoch), header);
  }

  static CommitProof votes(Block block, SignerSet signers) {
    BlockHeader header = block.header().end().isPresent() ? BlockHeader.closing() : block.header();
    Block child = Block.extending(block.leaf(), block.view().next(), block.leaf().epoch(), header);
    return certify(block, child, StatementType.VOTE, signers);
  }

  static CommitProof certify(Block block, Block certified, StatementType type, SignerSet signers) {
    Epoch epoch = block.leaf().epoch();
    View view = certified.view();
    Hash leaf = certified.commitment();
    var domain = new SigningDomain((int) epoch.value(), GENESIS.chainId(), GENESIS.hash());
    var statement = new Statement(domain, type, epoch, view, Bytes.wrap(leaf.toByteArray()));
    var signatures = new CanonicalWriter(0);
    for (int member : signers.indices()) {
      signatures.raw(
          signer(epoch.value(), member).sign(statement).toCompletableFuture().join().encoded());
    }
    return new CommitProof(
        List.of(block.leaf()),
        certified.leaf(),
        new QuorumCertificate(leaf, view, epoch, signers, signatures.toBytes()));
  }

  static EpochEnd end(SignerSet signers) {
    return EpochEnd.of(ENDING, votes(ENDING, signers)).orElseThrow();
  }

  /** Proves a key in a block of the first epoch. */
  static CertifiedStateProof proof(Block block, Trie state, String key) {
    return new CertifiedStateProof(
        List.of(),
        block,
        Optional.of(votes(block, QUORUM)),
        List.of(),
        StateKeyProofFactory.of(state, Bytes.ofUtf8(key)));
  }

  /** Proves the key "alice". */
  static CertifiedStateProof proof(Block block, CommitProof finality, EpochEnd... ends) {
    return new CertifiedStateProof(
        List.of(ends), block, Optional.of(finality), List.of(), ofAlice());
  }

  static CertifiedStateProof linked(Block block, Leaf... links) {
    return new CertifiedStateProof(
        List.of(end(QUORUM)), block, Optional.empty(), List.of(links), ofAlice());
  }

  private static StateProof ofAlice() {
    return StateKeyProofFactory.of(STATE, Bytes.ofUtf8("alice"));
  }
}
