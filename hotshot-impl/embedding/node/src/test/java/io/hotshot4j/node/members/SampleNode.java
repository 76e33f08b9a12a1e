package io.hotshot4j.node.members;

import static io.hotshot4j.node.members.SampleMembers.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A node's application, driven as the engine would drive it, on a chain that a test makes. */
final class SampleNode {
  final Genesis genesis;
  final ChainFormat format;
  final Epochs epochs;
  final List<Block> chain = new ArrayList<>();
  final ConsensusStorage storage = MemoryStorage.create();

  /** Blocks below this height cannot be read. */
  long prunedBelow;

  int reads;
  @Nullable Object reference;
  Bytes ownData = Bytes.EMPTY;
  Optional<L1Source> l1 = Optional.empty();
  List<Transaction> pending = List.of();
  int maxTransactions = 10;
  int maxPayloadBytes = 1000;

  /** The payload of the block that was built last, or that is validated next. */
  Payload payload = Payload.EMPTY;

  long time = NOW;
  Supplier<Optional<String>> staleReason = Optional::empty;
  Supplier<Optional<Committee>> named = Optional::empty;
  Optional<BlockLimits> namedLimits = Optional.empty();
  int requestedBlocks;
  boolean needsPayloads;
  UnaryOperator<Payload> effective = UnaryOperator.identity();
  Members members;
  SnapshotMembersApplication application;

  SampleNode(Genesis genesis) {
    this(genesis, ChainFormat.BLOCK_TREE);
  }

  SampleNode(Genesis genesis, ChainFormat format) {
    this.genesis = genesis;
    this.format = format;
    epochs = new Epochs(genesis, Ed25519.quorumScheme());
    chain.add(genesis.block());
    try {
      storage.recover();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    restart(0);
  }

  /** Starts a new application that has kept the blocks up to a height. */
  void restart(long archived) {
    HotShotNode engine =
        stub(
            HotShotNode.class,
            (name, _) ->
                switch (name) {
                  case "staleReason" -> staleReason.get();
                  case "requestBlock" -> requestedBlocks++;
                  default -> throw new AssertionError(name);
                });
    members = new Members(format, this::read, () -> Instant.ofEpochMilli(time));
    members.use(engine);
    l1.ifPresent(members::followL1);
    PublicKey self = genesis.committee().member(0).key();
    application =
        (SnapshotMembersApplication)
            members.wrap(new Tree(archived), genesis, self, storage, Optional.empty());
    application.setEpochHistory(epochs);
    application.onStart(tip().height());
  }

  /** An application whose state is the tree over the lower blocks, like a sequencer's. */
  private final class Tree implements DispersedApplication, SnapshotApplication {
    private final long kept;

    Tree(long kept) {
      this.kept = kept;
    }

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return new BlockHeight(kept);
    }

    @Override
    public Optional<Committee> committee(StateRef after) {
      return named.get();
    }

    @Override
    public Optional<BlockLimits> limits(StateRef after) {
      return namedLimits;
    }

    @Override
    public Optional<BlockHeight> oldestNeededBlock() {
      return Optional.of(new BlockHeight(kept));
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      Hash root = treeBelow(chain.size()).root();
      return CompletableFuture.completedStage(
          new BlockDraft(Payload.of(context.pending()), root, ownData));
    }

    @Override
    public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
      return CompletableFuture.completedStage(
          Verdict.accept(new StateRef(block.header().stateCommitment(), reference)));
    }

    @Override
    public boolean needsPayload(BlockHeader header) {
      return needsPayloads;
    }

    @Override
    public Payload effective(Payload whole) {
      return effective.apply(whole);
    }

    @Override
    public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
      return CompletableFuture.allOf();
    }

    @Override
    public CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
      return CompletableFuture.allOf();
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      Bytes tree = treeBelow(at.height().value()).encoded();
      return restore(at.block(), tree).thenApply(_ -> tree);
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
      return Optional.of(BlockTree.decode(snapshot).root());
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      BlockTree tree = treeBelow(at.height().value());
      return snapshot.equals(tree.encoded()) && tree.root().equals(at.header().stateCommitment())
          ? CompletableFuture.completedStage(tree.root())
          : CompletableFuture.failedStage(new DecodeException("not the block's tree"));
    }
  }

  static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> answer.apply(method.getName(), arguments)));
  }

  private Optional<Block> read(long height) {
    reads++;
    return height < prunedBelow ? Optional.empty() : Optional.of(chain.get((int) height));
  }

  BlockTree treeBelow(long height) {
    BlockTree tree = BlockTree.EMPTY;
    for (Block block : chain.subList(0, (int) height)) {
      tree = tree.append(block.commitment());
    }
    return tree;
  }

  Block tip() {
    return chain.getLast();
  }

  StateRef state() {
    return StateRef.of(tip().header().stateCommitment());
  }

  Membership membership() {
    return epochs.latest();
  }

  Optional<Committee> due() {
    return application.committee(state());
  }

  Optional<BlockLimits> dueLimits() {
    return application.limits(state());
  }

  /** Returns the next view that the member with an index leads. */
  View turnOf(int member) {
    View view = tip().view().next();
    while (membership().leader(view).index() != member) {
      view = view.next();
    }
    return view;
  }

  /** Returns the block that the application builds as member 0. */
  Block build(Optional<NextEpoch> end) {
    View view = turnOf(0);
    BlockDraft draft =
        application
            .build(
                new BuildContext(
                    view,
                    tip(),
                    state(),
                    pending,
                    maxTransactions,
                    maxPayloadBytes,
                    Duration.ofSeconds(1)),
                BlockStamp.of(time, membership().leader(view), end))
            .toCompletableFuture()
            .join();
    payload = draft.payload();
    return block(0, draft.stateCommitment(), draft.header(), end);
  }

  Block block(int leader, Hash state, Bytes part, Optional<NextEpoch> end) {
    BlockHeader header = new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, time, state, part);
    return Block.extending(
        tip().leaf(), turnOf(leader), membership().epoch(), end.map(header::ending).orElse(header));
  }

  /** Returns a block with the right tree and any application data. */
  Block block(int leader, Bytes part) {
    return block(leader, treeBelow(chain.size()).root(), part, Optional.empty());
  }

  Block fallback() {
    return block(1, state().commitment(), Bytes.EMPTY, Optional.empty());
  }

  /** Returns why voters reject a block; empty if they accept it. */
  String objection(Block block) {
    return application
                .validate(new ProposedBlock(block, payload, state()))
                .toCompletableFuture()
                .join()
            instanceof Verdict.Rejected rejected
        ? rejected.reason()
        : "";
  }

  Block decide(Block block) {
    assertEquals("", objection(block));
    chain.add(block);
    EpochEnd.of(block, proof(block)).ifPresent(epochs::addVerified);
    apply(block);
    payload = Payload.EMPTY;
    return block;
  }

  void apply(Block block) {
    application.onDecideHeader(block, proof(block));
  }

  Block next() {
    return decide(build(Optional.empty()));
  }

  /** Ends the epoch with the committee or limits that are due, or else with a higher version. */
  Block end() {
    int version = membership().protocolVersion();
    return decide(
        build(
            Optional.of(
                due()
                    .map(named ->
                        membership()
                            .nextEpoch(version, named, dueLimits().orElse(membership().limits())))
                    .orElseGet(() -> NextEpoch.of(version + 1, membership().committee())))));
  }

  /** Submits a change and decides blocks until they have carried it. Returns their number. */
  int carry(Change change) {
    assertTrue(members.submit(change));
    int blocks = 0;
    do {
      next();
      assertTrue(++blocks < 50);
    } while (!due().orElse(change.current()).equals(change.next().committee()));
    return blocks;
  }

  Bytes snapshot() {
    return application
        .snapshot(new DecidedBlock(tip(), Payload.EMPTY, proof(tip())))
        .toCompletableFuture()
        .join();
  }

  /** Stores a snapshot of the latest block. */
  void keepSnapshot() throws IOException {
    storage.keepSnapshot(
        SnapshotWithBlockRecord.of(tip(), proof(tip()), Payload.EMPTY.encoded(), snapshot())
            .encoded());
  }

  /** Returns another node that has this one's ends, can read no block, and has applied none. */
  SampleNode newcomer() {
    SampleNode other = new SampleNode(genesis, format);
    epochs.ends(Epoch.FIRST, 100).forEach(other.epochs::addVerified);
    other.chain.addAll(chain.subList(1, chain.size()));
    other.prunedBelow = Long.MAX_VALUE;
    return other;
  }

  boolean restores(Bytes snapshot) {
    return !application.restore(tip(), snapshot).toCompletableFuture().isCompletedExceptionally();
  }

  private static CommitProof proof(Block block) {
    Leaf child =
        Block.extending(
                block.leaf(), block.view().next(), block.leaf().epoch(), BlockHeader.closing())
            .leaf();
    return new CommitProof(
        List.of(block.leaf()),
        child,
        new QuorumCertificate(
            child.commitment(), child.view(), child.epoch(), SignerSet.of(0), Bytes.EMPTY));
  }
}
