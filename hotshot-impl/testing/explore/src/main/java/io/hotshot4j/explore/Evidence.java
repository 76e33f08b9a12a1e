package io.hotshot4j.explore;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned.UnsignedCommitVote;
import io.hotshot4j.core.verify.CertificateCheck;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.CommitProofVerifier;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.core.verify.Verified;
import io.hotshot4j.core.votes.TimeoutCollector;
import io.hotshot4j.core.votes.VoteCollector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Real messages and certificates of one epoch with four members, put together by the real
 * collectors and checked by the real verifier. Member {@link #BYZANTINE} signs whatever is asked of
 * it and leads every view: whatever an honest leader may propose, it may propose as well.
 */
final class Evidence {
  static final int HONEST = 3;
  static final int BYZANTINE = 3;

  /** The honest member that signs none of these certificates. */
  static final int BYSTANDER = 2;

  /**
   * The first committee. If only node 0 is replaced or only the limits rise, the signers of every
   * certificate keep their seats, so that nothing but its epoch makes an old certificate invalid.
   * In the other changes, seats move.
   */
  static final Committee FOUNDERS = committee(IntStream.of(1, 2, 0));

  final Mutant mutant;
  final Genesis genesis;
  final Membership membership;

  /** The leaf that the epoch builds on. */
  final int root;

  final Leaves leaves;
  final Ruleset rules;
  final KeyedHashes crypto = new KeyedHashes();
  private final Optional<Evidence> previous;
  private final Map<Integer, QuorumCertificate> qcs = new HashMap<>();
  private final Map<List<Integer>, TimeoutCertificate> tcs = new HashMap<>();
  private final CertificateCheck certificates;
  private final MessageVerifier verifier;
  private final CommitProofVerifier proofs;

  private Evidence(
      Mutant mutant, Membership membership, int root, Leaves leaves, Optional<Evidence> previous) {
    this.mutant = mutant;
    this.membership = membership;
    this.root = root;
    this.leaves = leaves;
    this.previous = previous;
    genesis = membership.genesis();
    rules = mutant.rules(membership);
    CertificateCheck real = new CertificateVerifier(membership, rules.thresholds(), crypto.quorums);
    certificates = previous.map(old -> mutant.certificates(real, old.certificates)).orElse(real);
    verifier =
        new MessageVerifier(membership, _ -> BYZANTINE, crypto, certificates, (_, _) -> true);
    proofs = new CommitProofVerifier(certificates);
  }

  /** Returns the first epoch of the network that these bounds describe. */
  static Evidence first(Bounds bounds) {
    Mutant mutant = bounds.mutant();
    Optional<NextEpoch> next = bounds.change().map(change -> change.next(bounds.version()));
    Genesis genesis = Genesis.of(FOUNDERS).withProtocolVersion(bounds.version());
    boolean raises = bounds.change().filter(Change::raises).isPresent();
    if (raises) {
      genesis =
          genesis
              .withMaxBlockBytes(LimitCase.FIRST.maxBlockBytes())
              .withMaxTransactions(LimitCase.FIRST.maxTransactions());
    }
    Leaves leaves = new Leaves(genesis, mutant, next, raises);
    return new Evidence(mutant, Membership.of(genesis), Leaves.GENESIS, leaves, Optional.empty());
  }

  /** Returns the epoch that follows this one and begins on a leaf. */
  Evidence next(int end) {
    return new Evidence(
        mutant, membership.next(leaves.asRoot(end)), end, leaves, Optional.of(this));
  }

  /** Returns the committee of three honest nodes, in this order, and the Byzantine member. */
  static Committee committee(IntStream nodes) {
    return Committee.ofEqualStake(
        Stream.concat(
                nodes.mapToObj(Evidence::nodeKey),
                Stream.of(new PublicKey(Bytes.ofUtf8("byzantine"))))
            .toList());
  }

  /**
   * Returns whether the model itself may have invented the signature over which a node halts. A
   * state does not say who has signed a certificate, so each one bears the signatures of the first
   * two seats, whatever their records say.
   */
  static boolean mayHaveInvented(Effect.Halt halt, Committee committee, PublicKey node) {
    return committee.indexOf(node).orElse(BYSTANDER) < BYSTANDER
        && List.of("vote", "timeout").contains(halt.statement())
        && halt.view().isAfter(halt.recorded());
  }

  /** Returns the key of an honest node, whichever committees it is in. */
  static PublicKey nodeKey(int node) {
    return new PublicKey(Bytes.ofUtf8("member-" + node));
  }

  /** Returns the epoch before this one, which must exist. */
  Evidence previous() {
    return previous.orElseThrow();
  }

  PublicKey key(int member) {
    return membership.committee().member(member).key();
  }

  /** Returns the record of a member that has signed nothing in this epoch. */
  SafetyRecord initial() {
    return SafetyRecord.initial(membership.rootCertificate());
  }

  /** The message as a replica gets it, if the real verifier lets it pass. */
  Optional<Verified> verified(PublicKey from, Message message) {
    return verifier.check(from.toPeerId(), message) instanceof Verification.Passed passed
        ? Optional.of(passed.message())
        : Optional.empty();
  }

  /** Returns whether the verifier accepts these certificates. */
  boolean accepts(QuorumCertificate qc, Optional<TimeoutCertificate> tc) {
    return verified(key(BYZANTINE), new Certificates(qc, tc)).isPresent();
  }

  /** Returns the leaf and its ancestors as a node stores them, oldest first. */
  List<Recovered.Undecided> stored(int leaf) {
    List<Recovered.Undecided> blocks = new ArrayList<>();
    for (int each : leaves.pathTo(leaf)) {
      int parent = leaves.parent(each);
      Evidence epoch = leaves.epoch(each) < membership.epoch().value() ? previous() : this;
      blocks.add(new Recovered.Undecided(leaves.block(each), epoch.qc(parent), true));
    }
    return blocks;
  }

  /** Whether the votes of these honest members and the Byzantine one make a certificate. */
  boolean certifies(int honest) {
    VoteCollector votes =
        new VoteCollector(membership, crypto.quorums, rules.thresholds().quorum());
    Hash leaf = genesis.hash();
    signers(honest).forEach(i -> votes.add(vote(i, 1, leaf)));
    Optional<QuorumCertificate> qc = votes.certificate(new View(1), leaf);
    return qc.isPresent() && accepts(qc.get(), Optional.empty());
  }

  /** Whether the timeouts of these honest members and the Byzantine one make a certificate. */
  boolean givesUp(int honest) {
    TimeoutCollector timeouts =
        new TimeoutCollector(membership, crypto.quorums, rules.thresholds());
    signers(honest).forEach(i -> timeouts.add(timeout(i, 1, Leaves.GENESIS)));
    Optional<TimeoutCertificate> tc = timeouts.certificate(new View(1));
    return tc.isPresent() && accepts(qc(root), tc);
  }

  private static IntStream signers(int honest) {
    return IntStream.rangeClosed(0, HONEST).filter(i -> i == BYZANTINE || (honest >> i & 1) != 0);
  }

  QuorumCertificate qc(int leaf) {
    return qcs.computeIfAbsent(leaf, this::assembledQc);
  }

  private QuorumCertificate assembledQc(int leaf) {
    if (leaf == root) {
      return membership.rootCertificate();
    }
    if (leaves.epoch(leaf) < membership.epoch().value()) {
      return previous().qc(leaf);
    }
    VoteCollector votes =
        new VoteCollector(membership, crypto.quorums, rules.thresholds().quorum());
    Hash hash = leaves.block(leaf).commitment();
    signers(3).forEach(i -> votes.add(vote(i, leaves.view(leaf), hash)));
    return votes.certificate(new View(leaves.view(leaf)), hash).orElseThrow();
  }

  /** Of a view, by two honest members that sign the view of this leaf and the Byzantine one. */
  TimeoutCertificate tc(int view, int leaf) {
    return tcs.computeIfAbsent(List.of(view, leaf), _ -> assembledTc(view, leaf));
  }

  private TimeoutCertificate assembledTc(int view, int leaf) {
    TimeoutCollector timeouts =
        new TimeoutCollector(membership, crypto.quorums, rules.thresholds());
    timeouts.add(timeout(0, view, leaf));
    timeouts.add(timeout(1, view, leaf));
    timeouts.add(timeout(BYZANTINE, view, root));
    return timeouts.certificate(new View(view)).orElseThrow();
  }

  private Vote vote(int signer, int view, Hash leaf) {
    Statement statement =
        Statement.vote(membership.domain(), membership.epoch(), new View(view), leaf);
    return new Vote(
        new View(view), membership.epoch(), leaf, signer, KeyedHashes.sign(key(signer), statement));
  }

  /** Returns what a commit vote for a leaf signs. */
  Statement commit(int leaf) {
    return Statement.commit(
        membership.domain(),
        membership.epoch(),
        new View(leaves.view(leaf)),
        leaves.block(leaf).commitment());
  }

  Message commitVote(int signer, int leaf) {
    Statement statement = commit(leaf);
    return new UnsignedCommitVote(
            statement.view(), membership.epoch(), leaves.block(leaf).commitment(), signer)
        .signed(KeyedHashes.sign(key(signer), statement));
  }

  /** Whether commit votes of so many honest members and the Byzantine one make a valid proof. */
  boolean provesByCommitVotes(int leaf, int honest) {
    Statement statement = commit(leaf);
    int[] signers = signers((1 << honest) - 1).toArray();
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int signer : signers) {
      signatures.put(signer, KeyedHashes.sign(key(signer), statement));
    }
    Leaf subject = leaves.block(leaf).leaf();
    CommitCertificate certificate =
        new CommitCertificate(
            subject.commitment(),
            statement.view(),
            membership.epoch(),
            SignerSet.of(signers),
            crypto.quorums.assemble(membership.committee(), statement, signatures));
    return proofs.isValid(CommitProof.of(List.of(subject), certificate));
  }

  Timeout timeout(int signer, int view, int highLeaf) {
    QuorumCertificate high = qc(highLeaf);
    Statement statement =
        Statement.timeout(membership.domain(), membership.epoch(), new View(view), high.view());
    return new Timeout(
        new View(view),
        membership.epoch(),
        signer,
        high,
        Optional.empty(),
        Optional.empty(),
        KeyedHashes.sign(key(signer), statement));
  }

  Proposal proposal(int leaf, Optional<TimeoutCertificate> tc) {
    View view = new View(leaves.view(leaf));
    Statement statement =
        Statement.proposal(
            membership.domain(), membership.epoch(), view, leaves.block(leaf).commitment());
    return new Proposal(
        view,
        leaves.block(leaf),
        qc(leaves.parent(leaf)),
        tc,
        KeyedHashes.sign(key(BYZANTINE), statement));
  }

  /** Whether a replica or a light client that is shown this certified leaf decides its parent. */
  boolean decidesParent(int child) {
    int parent = leaves.parent(child);
    if (parent == root) {
      return false;
    }
    return leaves.decides(rules.commit(), parent, child) || provesParent(child);
  }

  /**
   * Returns whether a light client accepts this certified leaf as proof that its parent is final.
   */
  boolean provesParent(int child) {
    Leaf parent = leaves.block(leaves.parent(child)).leaf();
    return proofs.isValid(new CommitProof(List.of(parent), leaves.block(child).leaf(), qc(child)));
  }
}
