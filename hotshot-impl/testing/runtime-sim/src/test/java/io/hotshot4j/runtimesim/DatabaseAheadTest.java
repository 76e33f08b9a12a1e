package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.runtimesim.disk.Platter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node continues from a database that is ahead of its log. The seed is 1. */
@Tag("slow")
class DatabaseAheadTest {
  private static final int SELF = 3;
  private static final int NEWCOMER = 4;

  private QuietNetwork network = new QuietNetwork(1, 8, 4, Availability.ALL, 3);

  /** A ledger without snapshots, which fails if it gets a block twice. */
  private final class Database extends QuietNetwork.Ledger implements DurableApplication {
    private Optional<DurableState> state;

    Database(Optional<DurableState> state) {
      network.super();
      this.state = state;
    }

    @Override
    public Optional<DurableState> durableState() {
      return state;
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

  private static Hash marked(Hash state, int mark) {
    return Hash.of(ByteBuffer.wrap(state.toByteArray()).putInt(4, mark).array());
  }

  @AfterEach
  void close() {
    network.close();
  }

  private void begin(int nodes) {
    for (int i = 0; i < nodes; i++) {
      network.machine(i).ledger = new Database(Optional.empty());
      network.start(i);
    }
    decide(20);
  }

  private void decide(int transactions) {
    IntStream.range(0, transactions).forEach(any -> network.decide(0));
    network.run(Duration.ofMillis(500));
  }

  private DurableState stateOf(int node) {
    return ((Database) network.machine(node).ledger).durableState().orElseThrow();
  }

  private void startOn(int node, Platter disk, DurableState state) {
    network.machine(node).mayBeRefused = true;
    network.machine(node).replaceDisk(disk);
    network.machine(node).ledger = new Database(Optional.of(state));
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
  @EnumSource(StartMode.class)
  void aMemberRejoinsBeforeItSignsInEveryStartMode(StartMode mode) {
    network.options = network.options.withRetainedBlocks(10);
    begin(4);
    decide(60);
    assertFalse(network.node(0).decided(new BlockHeight(1)).isPresent(), "it is not pruned");
    DurableState state = stateOf(SELF);
    network.options = network.options.withStartMode(mode);
    network.kill(2);
    network.machine(SELF).onSigned =
        statement -> assertFalse(statement.type() == StatementType.VOTE, "it has voted");
    startOn(SELF, new Platter(), state);
    network.require("the start", () -> network.machine(SELF).node != null);
    network.submit(0);
    network.run(Duration.ofSeconds(20));
    assertTrue(network.node(SELF).status().rejoining().isPresent());
    network.machine(SELF).onSigned = statement -> {};
    network.options = network.options.withStartMode(StartMode.EXISTING);
    network.start(2);
    assertContinuesFrom(state, SELF);
    assertVotes(SELF, 1);
  }

  /** With one of four members down, the network needs a member that has never run. */
  @ParameterizedTest(name = "the database is opened with {0}")
  @EnumSource(StartMode.class)
  void aLateFirstStartCountsOnlyIfItIsDeclaredAfterTheDatabaseWasOpened(StartMode first) {
    begin(3);
    DurableState state = stateOf(0);
    network.kill(2);
    network.options = network.options.withStartMode(first);
    startOn(SELF, new Platter(), state);
    network.require("the start", () -> network.machine(SELF).node != null);
    network.run(Duration.ofSeconds(5));
    assertTrue(network.node(SELF).status().rejoining().isPresent());

    network.kill(SELF);
    network.options = network.options.withStartMode(StartMode.FOUNDING);
    network.start(SELF);
    if (first == StartMode.FOUNDING || first == StartMode.REJOINING) {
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
    network.options = network.options.withStartMode(StartMode.FOUNDING);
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
  }

  @Test
  void membersThatHaveAllLostTheirLogsStartNoSecondChain() {
    begin(4);
    IntStream.range(0, 4).forEach(i -> startOn(i, new Platter(), stateOf(i)));
    IntStream.range(0, 4).forEach(i -> assertRefused(i, "no member has supplied that block"));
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
