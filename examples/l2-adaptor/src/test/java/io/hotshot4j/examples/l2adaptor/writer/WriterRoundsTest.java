package io.hotshot4j.examples.l2adaptor.writer;

import static io.hotshot4j.examples.l2adaptor.writer.ScriptedL1.GAS_USED;
import static io.hotshot4j.examples.l2adaptor.writer.ScriptedL1.GWEI;
import static io.hotshot4j.examples.l2adaptor.writer.ScriptedL1.ROLLUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.adaptor.internal.Phases;
import io.hotshot4j.adaptor.internal.RollupTransactionScan;
import io.hotshot4j.adaptor.internal.StateBatches;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.ConfirmCalls;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.Activation;
import io.hotshot4j.examples.l2adaptor.chain.Message;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the writer round by round, against a scripted provider and with a virtual clock. */
class WriterRoundsTest {
  private static final EthereumKey KEY = Mnemonic.account(Wallet.MNEMONIC, 0);
  private static final Wallet WALLET = new Wallet(3);
  private static final Bytes TRANSFER = WALLET.transfer(0).encoded();
  private static final Terms TERMS = new Terms(KEY.address(), 2);
  private static final Hash HASH = Hash.of(new byte[Hash.LENGTH]);

  private static final EthereumAddress LIGHT_CLIENT = EthereumAddress.parse("0x" + "22".repeat(20));
  private static final Duration INTERVAL = Duration.ofSeconds(4);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long GAS_LIMIT = 120_000;

  private final List<OrderedTransaction> namespace = new ArrayList<>();
  private ScriptedL1 l1;
  private BatchWriter writer;
  private Optional<Stage> stage = Optional.of(Stage.NEW);
  private Runnable whileWaiting = () -> {};
  private long height = 1;
  private long newest;
  private long signedUntil = Long.MAX_VALUE;
  private long nanos;
  private int blocksRead;

  @BeforeEach
  void begin() throws IOException {
    l1 = new ScriptedL1();
    written(1);
    l1.view("latest", "lightClient()", new AbiWriter(), new AbiWriter().address(LIGHT_CLIENT));
    l1.view("latest", "newest()", 1, 0, 0, 0);
    l1.view("latest", "committee()", 0);
    writer = writer(Duration.ZERO);
  }

  @AfterEach
  void end() {
    l1.close();
  }

  /** Its daily gas is enough for two batches. Each wait lasts half of its timeout. */
  private BatchWriter writer(Duration maxStateAge) {
    var client =
        new io.hotshot4j.ethereum.internal.l1.L1Client(
            List.of(new JsonRpc(l1.url(), TIMEOUT)), time());
    Sender sender = Sender.writer(client, Payer.of(KEY), TIMEOUT, 50 * GWEI, 2 * GAS_LIMIT);
    RollupId id = new RollupId(HASH, Wallet.CHAIN, Wallet.CHAIN, 1, Optional.of(ROLLUP));
    RollupTransactionScan backlog =
        new RollupTransactionScan(this::read, new ValidTransactions(id, () -> stage));
    return new BatchWriter(
        client,
        ROLLUP,
        INTERVAL,
        sender,
        new Phases(
            Payer.of(KEY),
            _ -> Optional.of(new Batches.Batch(TRANSFER, false)),
            new StateBatches(() -> height, backlog, this::update, maxStateAge)));
  }

  private Optional<Bytes> update(String lightClient, long to) {
    AbiWriter state = new AbiWriter();
    new FinalizedState(1, Math.min(to, signedUntil), HASH, HASH, 0, 1, HASH)
        .words()
        .forEach(state::word);
    return Optional.of(state.call("update()")).filter(_ -> to > newest);
  }

  /** Time passes only while the writer waits. */
  private Scheduler time() {
    return (Scheduler)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Scheduler.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "sleep" -> {
                    nanos += Math.max(((Duration) arguments[0]).toNanos(), TIMEOUT.toNanos() / 2);
                    whileWaiting.run();
                    yield 0;
                  }
                  case "nanoTime" -> nanos;
                  case "currentTimeMillis" -> nanos / 1_000_000;
                  case "random" -> new Random(1);
                  default -> throw new AssertionError(method);
                });
  }

  /** Gives all blocks at once, including the newest, as a node does. */
  private void read(long from, Predicate<NamespaceBlocks> more) {
    blocksRead += (int) (height + 1 - from);
    assertFalse(
        more.test(
            new NamespaceBlocks(
                from, height + 1, namespace.stream().filter(it -> it.height() >= from).toList())));
  }

  private void decide(Bytes... envelopes) {
    height++;
    for (int i = 0; i < envelopes.length; i++) {
      namespace.add(new OrderedTransaction(height, i, 1000 * height, envelopes[i], HASH));
    }
  }

  /** Leaves the transfer below the newest block, where a state covers it. */
  private void decideTransfer() {
    decide(new Envelope(0, TRANSFER).encoded());
    decide();
  }

  private void written(long until) {
    l1.view("latest", "sequencedUntil()", until);
  }

  private void assertBatchesAfterRound(long batches) throws InterruptedException {
    assertEquals(INTERVAL, writer.round(), writer::problem);
    assertEquals("", writer.problem());
    assertEquals(batches, writer.batches());
  }

  private void assertProblemAfterRound(String part) throws InterruptedException {
    writer.round();
    assertTrue(writer.problem().contains(part), writer.problem());
  }

  /** Leaves a transaction in the pool and starts another writer, as after a crash. */
  private void crashAfterSending() throws InterruptedException {
    decideTransfer();
    l1.minesAtOnce = false;
    whileWaiting =
        () -> {
          throw new IllegalStateException("killed");
        };
    assertThrows(IllegalStateException.class, writer::round);
    assertEquals(GAS_LIMIT, writer.gasUsedToday());
    whileWaiting = () -> {};
    nanos = 0;
    writer = writer(Duration.ZERO);
  }

  @Test
  void aStateThatTheRollupHasPassedGoesOnlyToTheLightClient() throws Exception {
    decideTransfer();
    signedUntil = 1;
    assertBatchesAfterRound(0);
    assertEquals(1, writer.stateUpdates());
  }

  @Test
  void aBatchLostInAReorganisationIsWrittenAgainWithoutANewTransaction() throws Exception {
    decideTransfer();
    assertBatchesAfterRound(1);
    written(height);
    decide();
    assertBatchesAfterRound(1);
    assertEquals(3, writer.writtenUntil());

    l1.mined.clear();
    written(1);
    assertBatchesAfterRound(2);
    assertEquals(GAS_USED, writer.gasUsedToday(), "the lost transaction cost nothing");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aTransactionWhosePredecessorWasRemovedIsGivenUp(int returned) throws Exception {
    decideTransfer();
    assertBatchesAfterRound(1);
    l1.minesAtOnce = false;
    l1.returned = returned;
    l1.before.put("eth_sendRawTransaction", l1.mined::clear);
    assertProblemAfterRound("reorganization");
    assertEquals(returned * TIMEOUT.toNanos(), nanos, "it waits only for one in the pool");

    l1.pooled = null;
    l1.minesAtOnce = true;
    assertBatchesAfterRound(2);
    assertEquals(0, l1.mined.getFirst().transaction().nonce());
  }

  @Test
  void onlyARollupTransactionBelowTheSignedHeightCausesABatch() throws Exception {
    Bytes bundle = new Message.Bundle(0, List.of(TRANSFER)).encoded();
    decide(
        bundle, Bytes.ofUtf8("junk"), new Message.Activate(0, TERMS, Optional.empty()).encoded());
    assertBatchesAfterRound(0);
    decide(new Message.Heartbeat(1).encoded(), new Message.Bundle(0, List.of(bundle)).encoded());
    decide(bundle);
    assertBatchesAfterRound(0);
    assertEquals(height, blocksRead, "no block is read twice");
    decide();
    assertBatchesAfterRound(1);
  }

  @Test
  void bundlesCountOnceTheFeedKnowsAnEarlierActivation() throws Exception {
    stage = Optional.empty();
    decide();
    written(2);
    decide(new Message.Bundle(0, List.of(TRANSFER)).encoded());
    decide();
    assertBatchesAfterRound(0);
    stage = Optional.of(Stage.active(new Activation(1, 1, TERMS)));
    assertBatchesAfterRound(1);
  }

  @Test
  void anOldStateIsReplacedInTheLightClientAlone() throws Exception {
    String lag = "lagOverEscapeHatchThreshold(uint256)";
    writer = writer(Duration.ofSeconds(20));
    newest = 2;
    l1.view("latest", lag, new AbiWriter().number(20), new AbiWriter().number(1));
    decide();
    assertBatchesAfterRound(0);
    assertEquals(List.of(), l1.mined, "HotShot has stopped, so the hatch must open");

    decide();
    assertBatchesAfterRound(0);
    assertEquals(1, writer.stateUpdates());
    assertEquals(Optional.of(LIGHT_CLIENT), l1.mined.getFirst().transaction().to());

    l1.view("latest", lag, new AbiWriter().number(20), new AbiWriter().number(0));
    assertBatchesAfterRound(0);
    assertEquals(1, l1.mined.size());
  }

  @Test
  void attemptsThatSendNothingCostNothing() throws Exception {
    decideTransfer();
    l1.baseFee = 100 * GWEI;
    assertProblemAfterRound(L1AdviceNames.MAX_GAS_PRICE.toString());
    l1.baseFee = GWEI;
    l1.balance = 1;
    assertProblemAfterRound("fund it");
    l1.balance = Long.MAX_VALUE;
    l1.errors.put("eth_sendRawTransaction", "-32000 address already reserved");
    assertProblemAfterRound("rejected the transaction: address already reserved");
    assertEquals(0, writer.gasUsedToday());
    l1.errors.clear();
    assertBatchesAfterRound(1);
    assertEquals(GAS_USED, writer.gasUsedToday());
  }

  @Test
  void theDailyLimitCountsEachNonceOnceAndRecovers() throws Exception {
    crashAfterSending();
    l1.losesSendResponse = true;
    for (int i = 0; i < 3; i++) {
      assertProblemAfterRound("504");
    }
    assertEquals(GAS_LIMIT, writer.gasUsedToday());
    l1.losesSendResponse = false;
    l1.mine();
    l1.minesAtOnce = true;
    l1.reverts = true;
    writer.round();
    assertEquals(GAS_LIMIT + GAS_USED, writer.gasUsedToday());
    l1.reverts = false;
    assertProblemAfterRound(L1AdviceNames.GAS_PER_DAY.toString());
    assertEquals(2, l1.mined.size());
    nanos += Duration.ofDays(1).toNanos();
    assertBatchesAfterRound(1);
  }

  @ParameterizedTest
  @EnumSource
  void aKnownTransactionIsAwaited(L1Client client) throws Exception {
    l1.client = client;
    crashAfterSending();
    var first = l1.pooled;
    whileWaiting = l1::mine;
    assertBatchesAfterRound(1);
    assertEquals(first, l1.mined.getFirst());
  }

  @ParameterizedTest
  @EnumSource
  void aStuckTransactionWithAHigherFeeIsReplaced(L1Client client) throws Exception {
    l1.client = client;
    l1.tip = GWEI / 2 + GWEI / 20;
    crashAfterSending();
    l1.tip = GWEI / 2;
    l1.minesAtOnce = true;
    assertBatchesAfterRound(1);
    assertEquals(0, nanos, "it does not wait for a refused transaction");
  }

  @ParameterizedTest
  @EnumSource
  void aTransactionMinedJustBeforeItsReplacementIsRecognised(L1Client client) throws Exception {
    l1.client = client;
    l1.minesAtOnce = false;
    whileWaiting = () -> l1.before.put("eth_sendRawTransaction", l1::mine);
    decideTransfer();
    assertBatchesAfterRound(1);
    assertEquals(GAS_USED, writer.gasUsedToday());
  }

  @ParameterizedTest
  @EnumSource
  void aRevertIsAProblemOnlyIfTheContractStillLacksTheBatch(L1Client client) throws Exception {
    decideTransfer();
    l1.errors.put("eth_estimateGas", client.reverted);
    l1.before.put("eth_estimateGas", () -> written(height));
    assertEquals(Duration.ZERO, writer.round());
    assertEquals("", writer.problem());
    assertBatchesAfterRound(0);
    written(1);
    writer.round();
    assertProblemAfterRound("cannot simulate the call");
  }

  @Test
  void receiptsMayFailWhileTheProviderIsIndexingAndTheTipMethodMayBeMissing() throws Exception {
    l1.errors.put("eth_getTransactionReceipt", "-32000 transaction indexing is in progress");
    l1.errors.put("eth_maxPriorityFeePerGas", "-32601 Method not found");
    whileWaiting = l1.errors::clear;
    decideTransfer();
    assertBatchesAfterRound(1);
    assertEquals(GWEI, l1.mined.getFirst().transaction().maxPriorityFee().longValueExact());
  }

  @Test
  void aReplacedOperatorStopsWriting() throws Exception {
    l1.view("latest", "operator()", new AbiWriter(), new AbiWriter().address(KEY.address()));
    assertBatchesAfterRound(1);
    l1.view("latest", "operator()", 7);
    assertProblemAfterRound("the contract's operator is");
  }

  @Test
  void failuresBackOffAndHideTheApiKey() throws Exception {
    l1.errors.put("eth_call", "-32005 " + l1.url() + " is over its limit");
    for (int seconds : new int[] {1, 2, 4, 4}) {
      assertEquals(Duration.ofSeconds(seconds), writer.round());
    }
    assertTrue(writer.problem().contains("over its limit"), writer.problem());
    assertFalse(writer.problem().contains(ScriptedL1.API_KEY), writer.problem());
  }

  @Test
  void theDailyGasSurvivesARestart(@TempDir Path directory) throws Exception {
    Optional<Path> file = Optional.of(directory.resolve("gas"));
    writer.countingGasIn(file);
    decideTransfer();
    assertBatchesAfterRound(1);
    assertTrue(writer.gasUsedToday() > 0);
    assertEquals(writer.gasUsedToday(), writer(Duration.ZERO).countingGasIn(file).gasUsedToday());
  }

  @Test
  void routineCallsLeaveGasForAConfirm() throws Exception {
    List<Bytes> due = new ArrayList<>();
    writer.confirming(
        new ConfirmCalls() {
          @Override
          public EthereumAddress inbox() {
            return LIGHT_CLIENT;
          }

          @Override
          public Optional<Bytes> next(Rpc provider) {
            return due.stream().findFirst();
          }
        });
    decideTransfer();
    assertBatchesAfterRound(1);
    assertProblemAfterRound("daily limit");
    due.add(TRANSFER);
    writer.round();
    assertEquals(
        List.of(ROLLUP, LIGHT_CLIENT),
        l1.mined.stream().map(it -> it.transaction().to().orElseThrow()).toList());
  }
}
