package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Keys, committees and signed ends for tests. */
final class Chains {
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 8).mapToObj(Ed25519::insecureKeyPair).toList();
  static final CryptoSuite CRYPTO = Ed25519.suite(KEYS.getFirst());
  static final Genesis GENESIS = Genesis.of(committee(0, 1, 2, 3)).withProtocolVersion(1);
  static final Membership FIRST = Membership.of(GENESIS);

  private Chains() {}

  static PublicKey key(int index) {
    return KEYS.get(index).publicKey();
  }

  static PeerId peer(int index) {
    return key(index).toPeerId();
  }

  static Committee committee(int... members) {
    return Committee.ofEqualStake(Arrays.stream(members).mapToObj(Chains::key).toList());
  }

  static Signature sign(PublicKey key, Statement statement) {
    KeyPair pair =
        KEYS.stream().filter(each -> each.publicKey().equals(key)).findFirst().orElseThrow();
    return Ed25519.signer(pair).sign(statement).toCompletableFuture().join();
  }

  static EpochTable table(EpochSettings settings) throws IOException {
    MemoryStorage storage = MemoryStorage.create();
    storage.recover();
    return new EpochTable(
        GENESIS, CRYPTO.quorums(), storage, PayloadAssignment.of(GENESIS, key(0)), settings);
  }

  static Block child(Membership in, Block parent, int views, BlockHeader header) {
    return Block.extending(parent.leaf(), parent.view().plus(views), in.epoch(), header);
  }

  /** Only the last closing block directly follows its parent. */
  static EpochEnd end(Membership in, Committee next, int closingBlocks) {
    Block ending = child(in, in.root(), 1, GENESIS.header().ending(NextEpoch.of(1, next)));
    List<Leaf> closing = new ArrayList<>();
    Block last = ending;
    for (int i = 1; i <= closingBlocks; i++) {
      last = child(in, last, i == closingBlocks ? 1 : 2, BlockHeader.closing());
      closing.add(last.leaf());
    }
    return new EpochEnd(ending, closing, certify(in, last.leaf()));
  }

  static CommitProof proof(Membership in, Block block) {
    Leaf child = child(in, block, 1, GENESIS.header()).leaf();
    return new CommitProof(List.of(block.leaf()), child, certify(in, child));
  }

  private static QuorumCertificate certify(Membership in, Leaf leaf) {
    Statement vote = Statement.vote(in.domain(), in.epoch(), leaf.view(), leaf.commitment());
    int[] signers = IntStream.range(0, (int) in.committee().quorum()).toArray();
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    Arrays.stream(signers)
        .forEach(i -> signatures.put(i, sign(in.committee().member(i).key(), vote)));
    return new QuorumCertificate(
        leaf.commitment(),
        leaf.view(),
        in.epoch(),
        SignerSet.of(signers),
        CRYPTO.quorums().assemble(in.committee(), vote, signatures));
  }
}
