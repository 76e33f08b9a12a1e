package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.node.Preparation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node continues from a database that is ahead of its log. The seed is 1. */
@Tag("slow")
class DatabaseAheadTest {
  private static final int SELF = 3;
  private static final int NEWCOMER = 4;

  private QuietNetwork network = new QuietNetwork(1, 8, 4, Availability.ALL, 3);

  private Optional<BlockHeight> oldestNeeded = Optional.empty();

  /** A ledger without snapshots, which fails if it gets a block twice. */
  private class Database extends QuietNetwork.Ledger implements DurableApplication {
    private Optional<DurableState> state;
    private final Optional<BlockHeight> needed = oldestNeeded;

    Database(Optional<DurableState> state) {
      network.super();
      this.state = state;
    }

    @Override
    public Optional<DurableState> durableState() {
      return state;
    }

    @Override
    public Optional<BlockHeight> oldestNeededBlock() {
      return needed;
    }

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return DurableApplication.super.onStart(lastDecided);
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      return super.build(context)
          .thenApply(
              it -> new BlockDraft(it.payload(), marked(it.stateCommitment(), 1), Bytes.EMPTY));
    }

    @Override
    public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
      assertEquals(onStart(BlockHeight.GENESIS).next(), block.height());
      state =
          Optional.of(
              new DurableState(block.height(), marked(block.header().stateCommitment(), 1)));
      return super.onDecideHeader(block, proof);
    }
  }

  /** Automatic retention keeps 10,000 blocks of an application without snapshots. */
  private final class SnapshotDatabase extends Database implements SnapshotApplication {
    SnapshotDatabase(Optional<DurableState> state) {
      super(state);
    }

    @Override
    public CompletionStage<Bytes> snapshot(DecidedBlock at) {
      return CompletableFuture.completedStage(Bytes.EMPTY);
    }

    @Override
    public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) {
      return Optional.of(at.header().stateCommitment());
    }

    @Override
    public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
      throw new AssertionError("it has restored a snapshot");
    }
  }

  private Database database(Optional<DurableState> state) {
    return network.options.snapshotEvery() > 0 ? new SnapshotDatabase(state) : new Database(state);
  }

  private static Hash marked(Hash state, int mark) {
    return Hash.of(ByteBuffer.wrap(state.toByteArray()).putInt(4, mark).array());
  }

  @AfterEach
  void close() {
    network.close();
  }

  private void begin(int nodes) {
    for (int i = 0; i < nodes; i++) {
      network.machine(i).ledger = database(Optional.empty());
      network.start(i);
    }
    decide(20);
  }

  private void decide(int transactions) {
    IntStream.range(0, transactions).forEach(_ -> network.decide(0));
    network.run(Duration.ofMillis(500));
  }

  private DurableState stateOf(int node) {
    return ((Database) network.machine(node).ledger).durableState().orElseThrow();
  }

  private void startOn(int node, Platter disk, DurableState state) {
    network.machine(node).mayBeRefused = true;
    network.machine(node).replaceDisk(disk);
    network.machine(node).ledger = database(Optional.of(state));
    network.machine(node).start();
  }

  private void assertContinuesFrom(DurableState state, int node) {
    network.require("the start", () -> network.machine(node).node != null);
    String text = network.decide(0);
    network.require(text, () -> network.machine(node).ledger.transactions.contains(text));
    assertEquals(state.height().value() + 1, network.machine(node).ledger.blocks.firstKey());
  }

  private void assertVotes(int node, int insteadOf) {
    network.require("the rejoin", () -> network.node(node).status().rejoining().isEmpty());
    network.kill(insteadOf);
    network.decide(node);
  }

  private void assertRefused(int node, String reason) {
    network.require("the refusal", () -> network.machine(node).failure != null);
    String message = String.valueOf(Objects.requireNonNull(network.machine(node).failure));
    assertTrue(message.contains(reason), message);
    assertTrue(network.machine(node).ledger.blocks.isEmpty());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FORCED_REJOIN")
  void aMemberRejoinsBeforeItSignsAfterAnyPreparation(Preparation preparation) {
    network.options = network.options.withRetainedBlocks(10);
    begin(4);
    decide(60);
    assertFalse(network.node(0).decided(new BlockHeight(1)).isPresent(), "it is not pruned");
    DurableState state = stateOf(SELF);
    network.preparation = preparation;
    network.kill(2);
    network.machine(SELF).onSigned =
        statement -> assertFalse(statement.type() == StatementType.VOTE, "it has voted");
    startOn(SELF, new Platter(), state);
    network.require("the start", () -> network.machine(SELF).node != null);
    network.submit(0);
    network.run(Duration.ofSeconds(20));
    assertTrue(network.node(SELF).status().rejoining().isPresent());
    network.machine(SELF).onSigned = _ -> {};
    network.preparation = Preparation.NONE;
    network.start(2);
    assertContinuesFrom(state, SELF);
    assertVotes(SELF, 1);
  }

  /** With one of four members down, the network needs a member that has never run. */
  @ParameterizedTest(name = "the database is opened with {0}")
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FORCED_REJOIN")
  void aMarkCountsOnlyIfItIsMadeAfterTheDatabaseWasOpened(Preparation first) {
    begin(3);
    DurableState state = stateOf(0);
    network.kill(2);
    network.preparation = first;
    startOn(SELF, new Platter(), state);
    network.require("the start", () -> network.machine(SELF).node != null);
    network.run(Duration.ofSeconds(5));
    assertTrue(network.node(SELF).status().rejoining().isPresent());

    network.kill(SELF);
    network.preparation = Preparation.MARK;
    network.start(SELF);
    if (first == Preparation.REJOIN) {
      network.run(Duration.ofSeconds(20));
      assertTrue(network.node(SELF).status().rejoining().isPresent());
    } else {
      assertContinuesFrom(state, SELF);
    }
  }

  @Test
  void anOldCopyOfTheLogLosesItsSafetyRecord() {
    begin(4);
    Platter old = network.machine(SELF).copyDisk();
    decide(5);
    DurableState state = stateOf(SELF);
    network.kill(2);
    startOn(SELF, old, state);
    network.require("the start", () -> network.machine(SELF).node != null);
    network.kill(SELF);
    network.preparation = Preparation.MARK;
    network.start(SELF);
    assertTrue(network.node(SELF).status().rejoining().isPresent());
    network.start(2);
    assertContinuesFrom(state, SELF);
  }

  @ParameterizedTest(name = "the copy is of the ended epoch: {0}")
  @ValueSource(booleans = {true, false})
  void aNewNodeStartsOnACopyAfterTheMembersHaveChanged(boolean isOld) {
    begin(7);
    DurableState old = stateOf(0);
    network.name(network.committee(0, 4, 5, 6));
    network.require("the change", () -> network.epoch(0) == 2 && network.epoch(6) == 2);
    decide(3);
    network.kill(1, 2, 3);
    DurableState state = isOld ? old : stateOf(0);
    startOn(7, new Platter(), state);
    assertContinuesFrom(state, 7);
  }

  @Test
  void aForgedDatabaseIsRefusedAndTheLogStays() {
    begin(4);
    network.kill(SELF);
    Platter old = network.machine(SELF).copyDisk();
    DurableState own = stateOf(SELF);
    decide(5);
    DurableState real = stateOf(0);
    startOn(SELF, old, new DurableState(real.height(), marked(real.commitment(), 2)));
    assertRefused(SELF, "database does not belong to this chain");
    network.machine(SELF).intactStorage =
        Optional.of(new DurableState(real.height(), marked(real.commitment(), 2)));
    startOn(SELF, old, own);
    network.require("the start", () -> network.machine(SELF).node != null);
    assertTrue(network.node(SELF).status().rejoining().isEmpty());
    assertContinuesFrom(own, SELF);
  }

  @ParameterizedTest(name = "height {0}")
  @ValueSource(longs = {2, 1_000})
  void aHeightThatNoMemberHasIsRefused(long height) {
    network.options = network.options.withRetainedBlocks(10);
    begin(4);
    decide(60);
    var state = new DurableState(new BlockHeight(height), stateOf(0).commitment());
    startOn(NEWCOMER, new Platter(), state);
    assertRefused(NEWCOMER, "no member has supplied that block");
    assertRefused(
        NEWCOMER, "4 of 4 connected peers have " + (height == 2 ? "pruned" : "not reached"));
  }

  @Test
  void membersThatHaveAllLostTheirLogsStartNoSecondChain() {
    begin(4);
    IntStream.range(0, 4).forEach(i -> startOn(i, new Platter(), stateOf(i)));
    IntStream.range(0, 4).forEach(i -> assertRefused(i, "no member has supplied that block"));
    assertRefused(0, "connected peers gave no usable answer");
    assertRefused(0, "a new genesis");
  }

  @Test
  void aNodeWithoutPeersSaysSo() {
    startOn(0, new Platter(), new DurableState(new BlockHeight(5), marked(Hash.ZERO, 1)));
    assertRefused(0, "no peer is connected");
  }

  private void retain(long blocks) {
    network.options = network.options.withRetainedBlocks(blocks);
  }

  /** Stops a node, and returns its disk. */
  private Platter stop(int node) {
    network.kill(node);
    return network.machine(node).copyDisk();
  }

  private void assertHasAllBlocks(int node, DurableState upTo) {
    for (long height = 1; height <= upTo.height().value(); height++) {
      var block = network.node(node).decided(new BlockHeight(height)).orElseThrow();
      assertEquals(network.machine(0).ledger.blocks.get(height), block.block());
      assertEquals(network.machine(0).ledger.payloads.get(height), block.payload());
      assertTrue(block.proof().fits(block.block()));
    }
  }

  /** A faulty peer may strip the proofs, and an honest one may have none for some blocks. */
  @Test
  void shortRangesWithoutProofsAreCheckedAgainstTheBlockOfTheDatabase() {
    begin(4);
    Platter disk = stop(SELF);
    long last = stateOf(SELF).height().value();
    decide(80);
    DurableState state = stateOf(0);
    alterRanges(
        SELF,
        (_, range) ->
            Optional.of(
                first(range) > last + 20
                    ? range
                    : new RangeResponse(
                        range.decided(),
                        range.blocks().stream().limit(7).toList(),
                        Optional.empty())));
    startOn(SELF, disk, state);
    assertContinuesFrom(state, SELF);
    for (long height = 1; height <= state.height().value(); height++) {
      assertEquals(
          network.machine(0).ledger.blocks.get(height),
          network.node(SELF).decided(new BlockHeight(height)).orElseThrow().block());
    }
  }

  /** The last block of an idle chain is empty, and says nothing about the size of the others. */
  @Test
  void aMemberWithTheAutomaticRetentionOfTheOthersSkipsWhatTheyHavePruned() {
    network.options = network.options.withSnapshotEvery(8);
    retain(NodeOptions.AUTOMATIC);
    begin(4);
    Platter disk = stop(SELF);
    BlockHeight next = stateOf(SELF).height().next();
    decide(1);
    for (int i = 0; network.node(0).decided(next).isPresent(); i++) {
      assertTrue(i < 100, "nothing is pruned");
      var _ = network.node(0).submit(Transaction.ofUtf8(i + "x".repeat(1_000_000)));
      network.decide(0);
    }
    decide(3);
    DurableState state = stateOf(0);
    startOn(SELF, disk, state);
    assertContinuesFrom(state, SELF);
  }

  /** Replaces the ranges with blocks that a node receives, given their senders. */
  private void alterRanges(
      int node, BiFunction<Integer, RangeResponse, Optional<RangeResponse>> change) {
    var codec = new WireCodec(WireLimits.of(network.genesis, network.crypto));
    network.net.tap =
        (from, to, frame) ->
            to == node
                    && WireCodec.isRangeResponse(Bytes.wrap(frame))
                    && assertDoesNotThrow(() -> codec.decode(Bytes.wrap(frame)))
                        instanceof RangeResponse range
                    && !range.blocks().isEmpty()
                ? change.apply(from, range).map(codec::frame)
                : Optional.of(frame);
  }

  private static long first(RangeResponse range) {
    return range.blocks().getFirst().block().height().value();
  }

  @ParameterizedTest(name = "node {0} retains {1}")
  @CsvSource({
    "3, 9223372036854775807",
    "4, 9223372036854775807",
    "4, 3074457345618258602",
    "4, 1000"
  })
  void aRetainedLogIsKeptAndExtendedAlsoAfterAPowerLoss(int node, long retained) {
    retain(retained);
    begin(5);
    Platter disk = stop(node);
    long last = stateOf(node).height().value();
    decide(100);
    DurableState state = stateOf(0);
    var written = new ArrayList<BlockHeight>();
    network.machine(node).storageWrapper =
        storage ->
            new ForwardingStorage(storage) {
              @Override
              public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
                batch.decided().stream().limit(1).forEach(it -> written.add(it.height()));
                return written.size() == 2 && !batch.decided().isEmpty()
                    ? new CompletableFuture<>()
                    : super.append(batch, durability);
              }
            };
    startOn(node, disk, state);
    network.require("the second range", () -> written.size() == 2);
    network.machine(node).losePower();
    network.machine(node).start();
    assertContinuesFrom(state, node);
    assertEquals(last + 1, written.get(0).value());
    assertEquals(written.get(1), written.get(2), "it resumes at the second range");
    assertHasAllBlocks(node, state);
  }

  @ParameterizedTest
  @ValueSource(strings = {"retention", "oldestNeededBlock"})
  void aRetainedLogIsNotGivenUpForAGapThatNobodyHas(String cause) {
    retain(10);
    begin(4);
    Platter disk = stop(SELF);
    DurableState own = stateOf(SELF);
    decide(100);
    DurableState state = stateOf(0);
    if (cause.equals("retention")) {
      retain(state.height().value() - own.height().value());
    } else {
      oldestNeeded = Optional.of(own.height());
    }
    startOn(SELF, disk, state);
    assertRefused(SELF, cause);
    assertRefused(SELF, "3 of 3 connected peers have pruned height " + own.height().next());
    startOn(SELF, stop(SELF), own);
    network.require("the start", () -> network.machine(SELF).node != null);
    assertTrue(network.node(SELF).decided(own.height()).isPresent());

    retain(state.height().value() - own.height().value() - 1);
    oldestNeeded = Optional.empty();
    startOn(SELF, stop(SELF), state);
    assertContinuesFrom(state, SELF);
  }

  /**
   * The members prune and change twice, and only observer 7 has the old blocks. Node 1, a former
   * member, answers with the blocks of another chain that the first committee has certified.
   */
  @ParameterizedTest(name = "with a log: {0}, with the archive: {1}")
  @CsvSource({"true, true", "false, true", "true, false", "false, false"})
  void anObserverSuppliesEndedEpochsAndAFormerCommitteeCannotForgeThem(
      boolean hasLog, boolean hasArchive) {
    begin(4);
    network.submit(1);
    decide(100);
    QuietNetwork.Ledger forged = network.machine(0).ledger;
    network.close();

    network = new QuietNetwork(1, 8, 4, Availability.ALL, 3);
    network.machine(7).ledger = new Database(Optional.empty());
    network.start(7);
    retain(10);
    begin(4);
    retain(NodeOptions.RETAIN_ALL);
    startOn(6, network.machine(7).copyDisk(), stateOf(7));
    network.require("the start", () -> network.machine(6).node != null);
    Platter disk = stop(6);
    decide(5);
    DurableState old = stateOf(0);
    decide(100);
    for (int epoch = 2; epoch <= 3; epoch++) {
      int next = epoch;
      network.name(epoch == 2 ? network.committee(0, 2, 3) : network.committee(0, 2));
      network.require("the change", () -> network.epoch(0) == next);
      decide(30);
    }
    DurableState state = hasLog ? stateOf(0) : old;
    AtomicInteger lies = forgeRanges(1, 6, forged);
    if (!hasArchive) {
      network.kill(7);
    }
    startOn(6, hasLog ? disk : new Platter(), state);
    if (hasArchive) {
      network.require("the start", () -> network.machine(6).node != null);
      assertEquals(
          network.machine(0).ledger.blocks.get(state.height().value()),
          network.node(6).decided(state.height()).orElseThrow().block());
      if (hasLog) {
        assertContinuesFrom(state, 6);
        assertHasAllBlocks(6, state);
      }
    } else {
      assertRefused(
          6,
          hasLog
              ? "no peer has supplied the blocks above"
              : "the peer that has supplied that block is not enough");
    }
    assertTrue(lies.get() > 0);
  }

  /** A peer may be on a branch that a recovery has abandoned, and have valid proofs. */
  @ParameterizedTest(name = "node {0}")
  @ValueSource(ints = {1, NEWCOMER})
  void aPeersOtherBranchDoesNotGetIntoTheLog(int peer) {
    begin(5);
    network.submit(1);
    decide(100);
    QuietNetwork.Ledger abandoned = network.machine(0).ledger;
    network.close();
    network = new QuietNetwork(1, 8, 4, Availability.ALL, 3);
    begin(5);
    Platter disk = stop(SELF);
    decide(90);
    DurableState state = stateOf(0);
    AtomicInteger lies = forgeRanges(peer, SELF, abandoned);
    var forging = network.net.tap;
    network.net.tap =
        (from, to, frame) ->
            lies.get() < 2
                    && to == SELF
                    && from != peer
                    && WireCodec.isRangeResponse(Bytes.wrap(frame))
                ? Optional.empty()
                : forging.pass(from, to, frame);
    startOn(SELF, disk, state);
    assertContinuesFrom(state, SELF);
    assertHasAllBlocks(SELF, state);
    assertTrue(lies.get() > 0);
  }

  @Test
  void anObserverSuppliesTheBlocksAboveTheDatabaseThatTheMembersHavePruned() {
    network.machine(NEWCOMER).ledger = new Database(Optional.empty());
    network.start(NEWCOMER);
    retain(10);
    begin(4);
    DurableState state = stateOf(0);
    decide(100);
    startOn(5, new Platter(), state);
    assertContinuesFrom(state, 5);
  }

  @Test
  void aGapIsFetchedOnce() {
    begin(4);
    Platter disk = stop(SELF);
    long last = stateOf(SELF).height().value();
    decide(200);
    DurableState state = stateOf(0);
    var received = new AtomicInteger();
    alterRanges(
        SELF,
        (_, range) -> {
          received.addAndGet(range.blocks().size());
          return Optional.of(range);
        });
    startOn(SELF, disk, state);
    assertContinuesFrom(state, SELF);
    // The ranges at the two ends overlap with others.
    long most = state.height().value() - last + 2 * RangeResponse.MAX_BLOCKS;
    assertTrue(received.get() <= most, received + " blocks, but at most " + most + " are needed");
  }

  /** Answers a node's requests to a peer with ranges of another chain, and counts those. */
  private AtomicInteger forgeRanges(int peer, int node, QuietNetwork.Ledger chain) {
    var codec = new WireCodec(WireLimits.of(network.genesis, network.crypto));
    var lies = new AtomicInteger();
    network.net.tap =
        (from, to, frame) -> {
          if (from == node
              && to == peer
              && !EpochChangeMessageCodec.holdsOne(Bytes.wrap(frame))
              && assertDoesNotThrow(() -> codec.decode(Bytes.wrap(frame)))
                  instanceof RangeRequest request
              && chain.blocks.containsKey(request.from().value())) {
            long height = request.from().value();
            var entry =
                new RangeResponse.Entry(
                    Objects.requireNonNull(chain.blocks.get(height)),
                    Objects.requireNonNull(chain.payloads.get(height)).encoded());
            var range =
                new RangeResponse(
                    request.from(), List.of(entry), Optional.ofNullable(chain.proofs.get(height)));
            lies.incrementAndGet();
            network.net.carry(peer, node, codec.frame(range));
            return Optional.empty();
          }
          return Optional.of(frame);
        };
    return lies;
  }

  @Test
  void aLogOfAnotherChainIsNotExtended() {
    begin(4);
    network.submit(1);
    decide(3);
    Platter disk = stop(SELF);
    network.close();
    network = new QuietNetwork(1, 8, 4, Availability.ALL, 3);
    begin(4);
    decide(30);
    startOn(SELF, disk, stateOf(0));
    assertRefused(SELF, "does not extend");
  }

  @Test
  void aDaCommitteeRulesItOut() {
    network = new QuietNetwork(1, 8, 4, new Availability(4), 3);
    begin(4);
    startOn(SELF, new Platter(), stateOf(SELF));
    assertRefused(SELF, "a network with a DA committee");
  }

  @Test
  void aMemberThatStartsFromAnotherOldBlockIsRefused() {
    network.genesis = network.genesis.withInitialState(marked(Hash.ZERO, 1));
    startOn(0, new Platter(), new DurableState(BlockHeight.GENESIS, marked(Hash.ZERO, 2)));
    assertRefused(0, "the state after the last old block");
  }
}
