package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** What the engines of one test know together: the members, and the leaves of all blocks. */
final class KitChain {
  private static final Bytes SIGNATURE = Bytes.ofUtf8("s");

  private final Map<Hash, Leaf> leaves = new ConcurrentHashMap<>();
  private final List<CryptoSuite> members;
  private final Waiting waiting;
  private final Genesis genesis;
  private final EpochHistory epochs;

  /** A key of no scheme, with one signature for all statements. */
  private record Placeholder(PublicKey publicKey) implements Signer, Verifier {
    @Override
    public CompletionStage<Signature> sign(Statement statement) {
      return CompletableFuture.completedStage(new Signature(SIGNATURE));
    }

    @Override
    public boolean verify(PublicKey key, Statement statement, Signature signature) {
      return signature.encoded().equals(SIGNATURE);
    }

    @Override
    public boolean isValidKey(PublicKey key) {
      return true;
    }
  }

  private record Stamp(
      long timestampMillis,
      Proposer proposer,
      Optional<NextEpoch> end,
      List<Proposer> missedLeaders,
      Optional<QuorumCertificate> certificate,
      Optional<List<Payload>> undecided)
      implements BlockStamp {}

  KitChain(IntFunction<CryptoSuite> byMember, Waiting waiting) {
    this.waiting = waiting;
    members = IntStream.range(0, 4).mapToObj(byMember).toList();
    genesis = Genesis.of(committee(members::get));
    epochs =
        new Epochs(genesis, members.getFirst().quorums())
            .withParents(child -> Optional.ofNullable(leaves.get(child.parent())));
  }

  /** Returns the suite of a member in a kit that names no scheme. */
  static CryptoSuite placeholder(int member) {
    Bytes key = new CanonicalWriter(Hash.LENGTH).hash(Statements.hash(member + 1)).toBytes();
    var it = new Placeholder(new PublicKey(key));
    return new CryptoSuite(
        it, it, new SignatureList(1, (_, _, signature) -> signature.equals(SIGNATURE)));
  }

  static Committee committee(IntFunction<CryptoSuite> byMember) {
    return Committee.ofEqualStake(
        IntStream.range(0, 4).mapToObj(i -> byMember.apply(i).signer().publicKey()).toList());
  }

  Genesis genesis() {
    return genesis;
  }

  /** Gives an application the proposers and epochs, as a node does before any other call. */
  <A extends Application> A scheduled(A application) {
    application.setProposerSchedule(epochs);
    application.setEpochHistory(epochs);
    return application;
  }

  void add(Leaf leaf) {
    leaves.put(leaf.commitment(), leaf);
  }

  BlockStamp stamp(
      BuildContext block, long timestampMillis, Optional<NextEpoch> end, List<Payload> undecided) {
    Leaf parent = block.parent().leaf();
    add(parent);
    return new Stamp(
        timestampMillis,
        epochs.latest().leader(block.view()),
        end,
        epochs.latest().missedLeaders(parent.view(), block.view()),
        Optional.of(parent).filter(leaf -> leaf.view().isAfter(View.GENESIS)).map(this::certify),
        Optional.of(undecided));
  }

  /** Returns the certificate of the first three members. */
  private QuorumCertificate certify(Leaf leaf) {
    var vote = Statement.vote(genesis.domain(), Epoch.FIRST, leaf.view(), leaf.commitment());
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int i = 0; i < 3; i++) {
      signatures.put(i, waiting.result("sign", members.get(i).signer().sign(vote)));
    }
    Bytes proof = members.getFirst().quorums().assemble(genesis.committee(), vote, signatures);
    return new QuorumCertificate(
        leaf.commitment(), leaf.view(), Epoch.FIRST, SignerSet.of(0, 1, 2), proof);
  }
}
