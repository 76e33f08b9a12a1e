package io.hotshot4j.query;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.VidScheme;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A chain as the engine would decide it. */
public final class SampleChain {
  /** The keys of the members. */
  public static final List<KeyPair> KEYS = keys(0, 4);

  /** Of four members. */
  public static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(KEYS)));

  /** The same, where two of them keep the payloads. */
  public static final Genesis DISPERSED = GENESIS.withAvailability(Availability.committee(2));

  private final Genesis genesis;
  private final Epochs epochs;
  private final List<List<KeyPair>> committees = new ArrayList<>(List.of(KEYS));
  private Leaf tip;
  private Hash state;
  private BlockTree tree = BlockTree.EMPTY;

  /** Where all keep all payloads. */
  public SampleChain() {
    this(GENESIS);
  }

  /** Of {@link #GENESIS} or {@link #DISPERSED}. */
  public SampleChain(Genesis genesis) {
    this.genesis = genesis;
    this.epochs = new Epochs(genesis, Ed25519.quorumScheme());
    this.tip = genesis.block().leaf();
    this.state = genesis.block().header().stateCommitment();
  }

  /** The network. */
  public Genesis genesis() {
    return genesis;
  }

  /** The keys with the numbers from one up to another, exclusive. */
  public static List<KeyPair> keys(int from, int until) {
    return IntStream.range(from, until).mapToObj(Ed25519::insecureKeyPair).toList();
  }

  /** The epochs so far. */
  public EpochHistory epochs() {
    return epochs;
  }

  private Hash vidCommitment(Payload payload) {
    return genesis.availability().isDispersed()
        ? VidScheme.of(epochs.latest().committee())
            .commitment(payload.encoded(), NamespaceRanges.NONE)
        : Hash.ZERO;
  }

  /** The next block, with these transactions. */
  public DecidedBlock next(Transaction... transactions) {
    return decide(epochs.latest(), Optional.empty(), Bytes.EMPTY, transactions);
  }

  /** The next block, with application data in its header. */
  public DecidedBlock next(Bytes application, Transaction... transactions) {
    return decide(epochs.latest(), Optional.empty(), application, transactions);
  }

  /** The next block, as the engine proposes it for a late leader: empty, on its parent's state. */
  public DecidedBlock fallback() {
    return decide(epochs.latest(), Optional.empty(), Bytes.EMPTY, false);
  }

  /** The next block, which hands over to members with these keys and equal stake. */
  public DecidedBlock ending(List<KeyPair> next, Transaction... transactions) {
    return ending(next, Bytes.EMPTY, transactions);
  }

  /** The same, with application data in its header. */
  public DecidedBlock ending(List<KeyPair> next, Bytes application, Transaction... transactions) {
    return end(epochs.latest().protocolVersion(), next, application, transactions);
  }

  /** The next block, after which the same members use protocol version 2. */
  public DecidedBlock upgrading() {
    return upgrading(2);
  }

  /** The same for any version. */
  public DecidedBlock upgrading(int version) {
    return end(version, committees.getLast(), Bytes.EMPTY);
  }

  /** The next block, which ends the epoch. */
  public DecidedBlock end(
      int version, List<KeyPair> next, Bytes application, Transaction... transactions) {
    NextEpoch declared = NextEpoch.of(version, Committee.ofEqualStake(Ed25519.publicKeys(next)));
    DecidedBlock last = decide(epochs.latest(), Optional.of(declared), application, transactions);
    epochs.addVerified(EpochEnd.of(last.block(), last.proof()).orElseThrow());
    committees.add(next);
    return last;
  }

  /** The next block, as the committee of an epoch that has ended could forge it. */
  public DecidedBlock forgedBy(Epoch former) {
    return decide(epochs.membership(former).orElseThrow(), Optional.empty(), Bytes.EMPTY);
  }

  private DecidedBlock decide(
      Membership by, Optional<NextEpoch> end, Bytes application, Transaction... transactions) {
    return decide(by, end, application, true, transactions);
  }

  private DecidedBlock decide(
      Membership by,
      Optional<NextEpoch> end,
      Bytes application,
      boolean changesState,
      Transaction... transactions) {
    Payload payload = Payload.of(List.of(transactions));
    tree = tree.append(tip.commitment());
    state = changesState ? tree.root() : state;
    BlockHeader plain =
        new BlockHeader(
            NamespaceTree.of(payload).commitment(),
            payload.encoded().length(),
            transactions.length,
            vidCommitment(payload),
            1_700_000_000_123L + tip.height().value(),
            state,
            application);
    Block block =
        Block.extending(tip, tip.view().next(), by.epoch(), end.map(plain::ending).orElse(plain));
    tip = block.leaf();
    BlockHeader above = end.isPresent() ? BlockHeader.closing() : plain;
    Leaf child = Block.extending(tip, tip.view().next(), by.epoch(), above).leaf();
    CommitProof proof = new CommitProof(List.of(tip), child, certify(child));
    return new DecidedBlock(block, payload, proof);
  }

  /** The same block, proven by the commit votes of a quorum even where they are not allowed. */
  public DecidedBlock committed(DecidedBlock block) {
    return new DecidedBlock(
        block.block(), block.payload(), committed(List.of(block.block().leaf())));
  }

  /** A proof with the commit votes of a quorum for the last leaf of a path. */
  public CommitProof committed(List<Leaf> path) {
    Leaf leaf = path.getLast();
    return new CommitProof(path, leaf, certify(StatementType.COMMIT, leaf));
  }

  /** A certificate of a leaf by a quorum of its epoch. */
  public QuorumCertificate certify(Leaf leaf) {
    return certify(StatementType.VOTE, leaf);
  }

  private QuorumCertificate certify(StatementType type, Leaf leaf) {
    List<KeyPair> keys = committees.get((int) (leaf.epoch().value() - Epoch.FIRST.value()));
    int[] signers =
        IntStream.range(0, keys.size()).filter(i -> i != 2 || keys.size() < 4).toArray();
    return certificate(type, epochs.membership(leaf.epoch()).orElseThrow(), keys, leaf, signers);
  }

  /** A certificate of a leaf by these members of {@link #GENESIS}. */
  public static QuorumCertificate certificate(Leaf leaf, int... signers) {
    return certificate(StatementType.VOTE, Membership.of(GENESIS), KEYS, leaf, signers);
  }

  private static QuorumCertificate certificate(
      StatementType type, Membership by, List<KeyPair> keys, Leaf leaf, int... signers) {
    Statement vote =
        type == StatementType.COMMIT
            ? Statement.commit(by.domain(), leaf.epoch(), leaf.view(), leaf.commitment())
            : Statement.vote(by.domain(), leaf.epoch(), leaf.view(), leaf.commitment());
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int signer : signers) {
      signatures.put(
          signer, Ed25519.signer(keys.get(signer)).sign(vote).toCompletableFuture().join());
    }
    return new QuorumCertificate(
        leaf.commitment(),
        leaf.view(),
        leaf.epoch(),
        SignerSet.of(signers),
        Ed25519.quorumScheme().assemble(by.committee(), vote, signatures));
  }

  /** A transaction of a namespace with a text as payload. */
  public static Transaction transaction(long namespace, String payload) {
    return new NamespacedTransaction(namespace, Bytes.ofUtf8(payload)).toTransaction();
  }
}
