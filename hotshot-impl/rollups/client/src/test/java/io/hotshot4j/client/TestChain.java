package io.hotshot4j.client;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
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
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.RangeProof;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A decided chain of four members, which grows. Any thread. */
final class TestChain {
  private static final List<KeyPair> ALL_KEYS =
      IntStream.range(0, 12).mapToObj(Ed25519::insecureKeyPair).toList();
  static final List<KeyPair> KEYS =
      IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();

  private final Genesis genesis;
  private final IntPredicate hasProof;
  private final List<Block> blocks = new ArrayList<>();
  private final List<NamespaceTree> payloads = new ArrayList<>();
  private final Epochs epochs;
  private BlockTree tree = BlockTree.EMPTY;

  TestChain() {
    this(0, _ -> true);
  }

  /**
   * Of a chain id.
   *
   * @param hasProof which heights have a commit proof of their own; the last one has one always
   */
  TestChain(long chainId, IntPredicate hasProof) {
    this(
        Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(KEYS))).withChainId(chainId),
        hasProof);
  }

  TestChain(Genesis genesis, IntPredicate hasProof) {
    this.genesis = genesis;
    this.hasProof = hasProof;
    this.epochs = new Epochs(genesis, Ed25519.quorumScheme());
    blocks.add(genesis.block());
    payloads.add(NamespaceTree.of(Payload.EMPTY));
  }

  Genesis genesis() {
    return genesis;
  }

  /** Of the last block. */
  synchronized long height() {
    return blocks.size() - 1;
  }

  /** Decides a block with these transactions. */
  synchronized TestChain add(NamespacedTransaction... transactions) {
    return add(UnaryOperator.identity(), transactions);
  }

  /** Decides a block whose header has this application data. */
  synchronized TestChain add(Bytes application, NamespacedTransaction... transactions) {
    return add(plain -> with(application, plain), transactions);
  }

  private static BlockHeader with(Bytes application, BlockHeader plain) {
    return new BlockHeader(
        plain.payloadCommitment(),
        plain.payloadLength(),
        plain.transactionCount(),
        plain.vidCommitment(),
        plain.timestampMillis(),
        plain.stateCommitment(),
        application);
  }

  synchronized Block block(long height) {
    return blocks.get((int) height);
  }

  /** Ends the epoch. The next one has the four members from key {@code first} (at most 8) on. */
  synchronized TestChain end(int first) {
    return end(first, SigningDomain.NEWEST_VERSION);
  }

  synchronized TestChain end(int first, int version) {
    return end(first, version, Bytes.EMPTY);
  }

  synchronized TestChain end(int first, int version, Bytes application) {
    Committee next = Committee.ofEqualStake(Ed25519.publicKeys(ALL_KEYS.subList(first, first + 4)));
    return end(NextEpoch.of(version, next), application);
  }

  /** Ends the epoch with higher limits. */
  synchronized TestChain raise(BlockLimits limits) {
    Membership now = epochs.latest();
    return end(now.nextEpoch(now.protocolVersion(), now.committee(), limits), Bytes.EMPTY);
  }

  private TestChain end(NextEpoch next, Bytes application) {
    add(header -> with(application, header).ending(next));
    Block ending = blocks.getLast();
    epochs.addVerified(EpochEnd.of(ending, proof(ending.leaf(), 0, 1, 2)).orElseThrow());
    return this;
  }

  synchronized EpochHistory epochs() {
    return epochs;
  }

  /** The response that proves one block an ancestor of another. */
  synchronized Bytes ancestry(int older, int newer) {
    List<Hash> leaves =
        blocks.stream().limit(newer).map(each -> BlockTree.leafHash(each.commitment())).toList();
    CanonicalWriter writer = blocks.get(older).write(new CanonicalWriter(1024));
    blocks.get(newer).write(writer).bytes(Bytes.EMPTY);
    return new BlockProof(MerklePath.of(leaves, older)).write(writer).toBytes();
  }

  /** The response that proves a transaction decided, if it is. */
  synchronized Optional<Bytes> place(Hash transaction) {
    for (int height = 1; height < blocks.size(); height++) {
      List<Transaction> all = payloads.get(height).payload().transactions();
      int index = all.stream().map(Transaction::hash).toList().indexOf(transaction);
      if (index >= 0) {
        Block block = blocks.get(height);
        CanonicalWriter writer = block.write(new CanonicalWriter(1024));
        writer.bytes(proof(block.leaf(), 0, 1, 3).write(new CanonicalWriter(1024)).toBytes());
        writer.bytes(all.get(index).bytes());
        return Optional.of(payloads.get(height).proveTransaction(index).write(writer).toBytes());
      }
    }
    return Optional.empty();
  }

  private TestChain add(UnaryOperator<BlockHeader> finish, NamespacedTransaction... transactions) {
    List<Transaction> grouped =
        List.of(transactions).stream()
            .map(NamespacedTransaction::toTransaction)
            .sorted(Comparator.comparing(NamespacedTransaction::namespaceOf, Long::compareUnsigned))
            .toList();
    NamespaceTree payload = NamespaceTree.of(Payload.of(grouped));
    Leaf parent = blocks.getLast().leaf();
    tree = tree.append(parent.commitment());
    blocks.add(
        Block.extending(
            parent, parent.view().next(), epochs.latest().epoch(), finish.apply(header(payload))));
    payloads.add(payload);
    notifyAll();
    return this;
  }

  /** Decides so many blocks, each with a transaction of a namespace and one of another. */
  TestChain grow(int count, long namespace) {
    for (int i = 0; i < count; i++) {
      String text = "of block " + (height() + 1);
      add(transaction(namespace, text), transaction(namespace + 1, text));
    }
    return this;
  }

  static NamespacedTransaction transaction(long namespace, String text) {
    return new NamespacedTransaction(namespace, Bytes.ofUtf8(text));
  }

  private BlockHeader header(NamespaceTree payload) {
    return new BlockHeader(
        payload.commitment(),
        payload.payload().encoded().length(),
        payload.payload().transactions().size(),
        Hash.ZERO,
        1_000L + blocks.size(),
        tree.root(),
        Bytes.EMPTY);
  }

  /** Waits until there is a block at a height, but not for long. */
  synchronized boolean await(long height, long millis) throws InterruptedException {
    if (height() < height && millis > 0) {
      wait(millis);
    }
    return height() >= height;
  }

  /** What an honest node answers. */
  synchronized RangeProof range(long from, long until, long namespace) {
    List<RangeProof.Content> contents = new ArrayList<>();
    for (int height = (int) from; height < until; height++) {
      NamespaceTree payload = payloads.get(height);
      contents.add(
          new RangeProof.Content(
              blocks.get(height), payload.prove(namespace), payload.transactions(namespace)));
      if (blocks.get(height).header().end().isPresent()) {
        break;
      }
    }
    List<Leaf> above = new ArrayList<>();
    int last = (int) from + contents.size() - 1;
    while (last > 0 && last < height() && !hasProof.test(last)) {
      above.add(blocks.get(++last).leaf());
    }
    return new RangeProof(
        contents,
        above,
        last == 0 ? Optional.empty() : Optional.of(proof(blocks.get(last).leaf(), 0, 1, 3)));
  }

  /** That a leaf is final, as far as these members say. */
  synchronized CommitProof proof(Leaf leaf, int... signers) {
    Membership in = epochs.membership(leaf.epoch()).orElseThrow();
    Leaf child =
        Block.extending(leaf, leaf.view().next(), leaf.epoch(), BlockHeader.closing()).leaf();
    Statement vote = Statement.vote(in.domain(), in.epoch(), child.view(), child.commitment());
    int first = Ed25519.publicKeys(ALL_KEYS).indexOf(in.committee().member(0).key());
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int signer : signers) {
      signatures.put(
          signer,
          Ed25519.signer(ALL_KEYS.get(first + signer)).sign(vote).toCompletableFuture().join());
    }
    return new CommitProof(
        List.of(leaf),
        child,
        new QuorumCertificate(
            child.commitment(),
            child.view(),
            in.epoch(),
            SignerSet.of(signers),
            Ed25519.quorumScheme().assemble(in.committee(), vote, signatures)));
  }

  /** What a consumer of a namespace has to get from a height on. */
  synchronized List<OrderedTransaction> expected(long from, long namespace) {
    List<OrderedTransaction> all = new ArrayList<>();
    for (int height = (int) from; height < blocks.size(); height++) {
      int index = 0;
      for (Transaction each : payloads.get(height).transactions(namespace)) {
        Bytes bytes = each.bytes();
        all.add(
            new OrderedTransaction(
                height,
                index++,
                blocks.get(height).header().timestampMillis(),
                bytes.slice(8, bytes.length() - 8),
                each.hash()));
      }
    }
    return all;
  }
}
