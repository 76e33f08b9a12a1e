package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.MessageChannel;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.StepListener.Step;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.event.StepTimer;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.support.internal.warmup.WarmUpThreadDetector;
import io.hotshot4j.transport.SendResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Channels, signed data, timings and what a block says of its ancestors, on four whole nodes. */
class EmbedderServicesTest {
  private static final long SEED = 83;
  private static final long MILLI = VirtualTime.MILLI;
  private static final Bytes HELLO = Bytes.ofUtf8("hello");

  private final Dice dice = Dice.of(SEED);
  private final Universe universe = new Universe(dice.split(), null);
  private final FakeCrypto crypto = new FakeCrypto();
  private final List<PublicKey> keys =
      IntStream.range(0, 4).mapToObj(i -> crypto.createKey(i, dice)).toList();
  private final Genesis genesis = Genesis.of(Committee.ofEqualStake(keys));
  private final SimNet net =
      new SimNet(universe, dice.split(), keys.stream().map(PublicKey::toPeerId).toList());
  private final List<SimProcess> processes = new ArrayList<>();
  private final List<HotShotNode> nodes = new ArrayList<>();
  private final List<Recorder> applications = Stream.generate(Recorder::new).limit(4).toList();
  private final List<String> received = new ArrayList<>();
  private ToLongFunction<Statement> signingMillis = _ -> 0;
  private long applyingMillis;

  private final class Recorder implements Application {
    final Set<Transaction> pool = new LinkedHashSet<>();
    final List<Transaction> decided = new ArrayList<>();
    final List<Leaf> leaves = new ArrayList<>();
    final Map<View, BlockStamp> stamps = new HashMap<>();
    EpochHistory epochs = new Epochs(genesis, crypto);

    @Override
    public void setEpochHistory(EpochHistory history) {
      epochs = history;
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
      stamps.put(context.view(), stamp);
      List<Transaction> next =
          Stream.concat(context.pending().stream(), stamp.withoutUndecided(pool).stream().limit(1))
              .toList();
      return CompletableFuture.completedStage(
          BlockDraft.of(Payload.of(next), context.parentState()));
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return after(applyingMillis, block)
          .thenRun(() -> {
            leaves.add(block.block().leaf());
            decided.addAll(block.transactions());
            block.transactions().forEach(pool::remove);
          });
    }
  }

  private record SlowSigner(
      PublicKey publicKey, Function<Statement, CompletionStage<Signature>> action)
      implements Signer {
    @Override
    public CompletionStage<Signature> sign(Statement statement) {
      return action.apply(statement);
    }
  }

  private <T> CompletionStage<T> after(long millis, T value) {
    CompletableFuture<T> result = new CompletableFuture<>();
    universe.time.after(millis * MILLI, () -> result.complete(value));
    return result;
  }

  private void run(long millis) {
    CompletableFuture<Boolean> over = after(millis, true).toCompletableFuture();
    while (!over.isDone()) {
      universe.time.runNext();
    }
    assertEquals(Optional.empty(), universe.violation());
  }

  @BeforeEach
  void start(TestReporter reporter) {
    reporter.publishEntry("seed", "" + SEED);
    universe.faults.only(List.of(), dice);
    net.setMostLatencyNanos(MILLI);
    SortedMap<Integer, HotShotNode> started = new TreeMap<>();
    for (PublicKey key : keys) {
      int index = processes.size();
      var process =
          new SimProcess(
              universe,
              dice.split(),
              net,
              index,
              new NodeClock(universe, dice.split()),
              new Platter(),
              () -> {});
      processes.add(process);
      Signer signer =
          new SlowSigner(key, it -> after(signingMillis.applyAsLong(it), crypto.sign(key, it)));
      process.scheduling.onHostThread(
          "start",
          () ->
              started.put(
                  index,
                  process.start(
                      genesis,
                      new CryptoSuite(signer, crypto, crypto),
                      applications.get(index),
                      SimProcess.OPTIONS,
                      1)));
    }
    run(5_000);
    nodes.addAll(started.values());
  }

  @AfterEach
  void stop() {
    processes.forEach(SimProcess::kill);
  }

  private MessageChannel open(int node, int number, int rate) {
    return nodes
        .get(node)
        .openChannel(
            number,
            rate,
            (from, message) ->
                received.add(keys.indexOf(from) + ">" + node + " " + message.utf8()));
  }

  @Test
  void aMessageReachesOnlyItsChannel() {
    MessageChannel channel = open(0, 200, 1_024);
    open(1, 200, 1_024);
    open(2, 200, 1_024);
    open(3, 7, 1_024);
    channel.broadcast(HELLO);
    channel.send(keys.get(2), Bytes.EMPTY);
    run(100);

    assertEquals(List.of("0>1 hello", "0>2 ", "0>2 hello"), received.stream().sorted().toList());
    assertEquals(0, nodes.get(3).status().framesRejected());
    assertThrows(IllegalStateException.class, () -> open(0, 200, 1_024));
    assertThrows(IllegalArgumentException.class, () -> open(0, 256, 1_024));
    assertThrows(
        IllegalArgumentException.class,
        () -> channel.broadcast(Bytes.wrap(new byte[MessageChannel.MAX_MESSAGE_BYTES + 1])));
  }

  @Test
  void aFloodTakesOnlyItsSendersAllowance() {
    open(0, 0, 1_024);
    MessageChannel flooding = open(1, 0, 1 << 30);
    MessageChannel honest = open(2, 0, 1_024);
    IntStream.range(0, 1_000).forEach(_ -> flooding.send(keys.get(0), HELLO));
    run(20);
    long sent =
        IntStream.range(0, 1_000)
            .filter(_ -> honest.send(keys.get(0), HELLO) == SendResult.SENT)
            .count();
    run(100);

    assertEquals(8, Collections.frequency(received, "1>0 hello"));
    assertEquals(4, sent);
    assertEquals(4, Collections.frequency(received, "2>0 hello"));
  }

  @Test
  void aBroadcastIsRepeatedWithGrowingPausesWhileItsConditionHolds() {
    open(0, 0, 1_024);
    MessageChannel channel = open(1, 0, 1_024);
    channel.broadcastWhile(Bytes.EMPTY, () -> received.get(-1).isEmpty());
    channel.broadcastWhile(HELLO, () -> received.size() < 7);
    List<Integer> seconds = new ArrayList<>();
    for (int second = 0; second < 100; second++) {
      run(second == 0 ? 500 : 1_000);
      if (Collections.frequency(received, "1>0 hello") > seconds.size()) {
        seconds.add(second);
      }
    }

    List<Integer> expected = List.of(0, 2, 6, 14, 30, 60);
    assertEquals(expected.size(), seconds.size(), seconds::toString);
    for (int i = 0; i < expected.size(); i++) {
      assertEquals(expected.get(i), seconds.get(i), 1.0, "the node's clock drifts: " + seconds);
    }
    assertEquals(1, Collections.frequency(received, "1>0 "), "its condition throws");
  }

  @Test
  void repeatsTakeTurnsWithinHalfOfTheRateEvenBesideAFlood() {
    open(0, 0, 2_048);
    MessageChannel channel = open(1, 0, 2_048);
    IntStream.range(0, 50).forEach(i -> channel.broadcastWhile(Bytes.ofUtf8("" + i), () -> true));
    for (int i = 0; i < 200; i++) {
      channel.broadcast(HELLO);
      run(100);
    }

    assertEquals(51, Set.copyOf(received).size());
    assertTrue(Collections.frequency(received, "1>0 hello") >= 70, received::toString);
    assertTrue(received.size() <= 22 * 8, received::toString);
  }

  @Test
  void aReceiverThatThrowsGetsTheNextMessage() {
    nodes.get(0).openChannel(0, 1_024, (_, message) -> received.add("" + message.get(0)));
    MessageChannel channel = open(1, 0, 1_024);
    channel.broadcast(Bytes.EMPTY);
    run(100);
    channel.broadcast(HELLO);
    run(100);

    assertEquals(List.of("104"), received);
  }

  @Test
  void votesDoNotWaitForSignedData() {
    signingMillis = statement -> statement.type() == StatementType.APPROVAL ? 3_000 : 0;
    processes.get(3).kill();
    var requests =
        Stream.generate(() -> nodes.get(0).sign("price", HELLO).toCompletableFuture())
            .limit(1_025)
            .toList();
    var receipt = nodes.get(0).submitForReceipt(Transaction.of(HELLO)).toCompletableFuture();
    run(2_900);
    assertTrue(receipt.isDone());
    assertTrue(requests.get(1_024).isCompletedExceptionally());

    run(200);
    assertTrue(requests.get(0).isDone() && !requests.get(1).isDone());
    Signature signature = requests.get(0).join();
    Statement signed = Statement.application(genesis.domain(), "price", HELLO);
    assertTrue(crypto.verify(keys.get(0), signed, signature));
    assertFalse(
        crypto.verify(
            keys.get(0),
            Statement.application(genesis.domain(), "priceh", HELLO.slice(1, 4)),
            signature));
    assertFalse(
        crypto.verify(
            keys.get(0),
            Statement.approval(genesis.domain(), Epoch.FIRST, Hash.of(signed.body().toByteArray())),
            signature));

    processes.get(0).scheduling.onHostThread("close", nodes.get(0)::close);
    run(1_000);
    assertTrue(requests.get(1).isCompletedExceptionally());
  }

  @Test
  void theStepsShowASlowSigner() {
    signingMillis = _ -> 50;
    Map<Step, Long> longest = new EnumMap<>(Step.class);
    Set<PublicKey> voters = new HashSet<>();
    nodes
        .get(0)
        .addStepListener((_, _) -> {
          throw new IllegalStateException("a broken listener");
        });
    nodes
        .get(0)
        .addStepListener(
            new StepListener() {
              @Override
              public void onStep(Step step, long nanos) {
                longest.merge(step, nanos / MILLI, Math::max);
              }

              @Override
              public void onVote(PublicKey member) {
                voters.add(member);
              }
            });
    nodes.get(0).submit(Transaction.of(HELLO));
    run(3_000);

    assertEquals(Set.of(Step.values()), longest.keySet());
    assertEquals(50, longest.getOrDefault(Step.SIGN, 0L), 1);
    longest.values().removeIf(millis -> millis < 40);
    assertEquals(Set.of(Step.SIGN, Step.VIEW, Step.TRANSACTION), longest.keySet());
    assertEquals(Set.copyOf(keys), voters);
  }

  @Test
  @Tag("slow")
  void aFlightRecordingHasStepsAndVotes(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("node.jfr");
    try (Recording recording = new Recording()) {
      recording.start();
      nodes.get(0).submit(Transaction.of(HELLO));
      run(2_000);
      recording.dump(file);
    }
    Set<String> found =
        RecordingFile.readAllEvents(file).stream()
            .filter(event -> event.getEventType().getName().startsWith("io.hotshot4j"))
            .map(event -> event.getString(event.hasField("step") ? "step" : "member"))
            .collect(Collectors.toSet());

    assertTrue(
        found.containsAll(
            Stream.concat(Stream.of(Step.values()), keys.stream()).map(Object::toString).toList()),
        found::toString);
  }

  @Test
  @Tag("slow")
  void aFlightRecordingHasNoThrowawayMember(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("node.jfr");
    StepTimer throwaway = WarmUpThreadDetector.call(() -> new StepTimer("throwaway", () -> 0));
    try (Recording recording = new Recording()) {
      recording.start();
      for (StepTimer timer : List.of(throwaway, new StepTimer("real", () -> 0))) {
        timer.begin(Step.SIGN).end();
        timer.onVote(keys.get(0), View.GENESIS);
      }
      recording.dump(file);
    }
    assertEquals(
        List.of("real", "real"),
        RecordingFile.readAllEvents(file).stream()
            .filter(event -> event.getEventType().getName().startsWith("io.hotshot4j"))
            .map(event -> event.getString("node"))
            .filter(Set.of("real", "throwaway")::contains)
            .toList());
  }

  /**
   * The slowest application falls more than 64 blocks behind, where the node stops keeping
   * payloads.
   */
  @ParameterizedTest
  @ValueSource(longs = {0, 600, 5_000})
  @Tag("slow")
  void anOwnPoolDecidesEachTransactionOnce(long millis) {
    List<Transaction> all =
        IntStream.range(0, 90).mapToObj(i -> Transaction.ofUtf8("" + i)).toList();
    applications.forEach(each -> each.pool.addAll(all));
    applyingMillis = millis;
    run(20_000);
    applyingMillis = 0;
    run(15_000);

    assertEquals(all, applications.get(0).decided);
  }

  @Test
  void aBlockNamesTheDeadLeaderAndCarriesOnlyARecentCertificate() {
    Recorder own = applications.get(0);
    int first = own.leaves.size() + 4;
    processes.get(3).kill();
    run(8_000);
    EpochHistory other = applications.get(1).epochs;
    int checked = 0;
    for (int i = first; i < own.leaves.size() - 3; i++) {
      Leaf leaf = own.leaves.get(i);
      BlockStamp stamp = own.stamps.get(leaf.view());
      assertEquals(
          stamp == null ? List.of() : List.of(new Proposer(3, keys.get(3))),
          other.missedLeaders(leaf));
      if (stamp != null) {
        checked++;
        assertEquals(other.missedLeaders(leaf), stamp.missedLeaders());
        QuorumCertificate qc = stamp.certificate().orElseThrow();
        assertEquals(Optional.empty(), other.objectionTo(qc, leaf));
        assertTrue(other.objectionTo(qc, own.leaves.get(i + 2)).isPresent());
        assertTrue(
            other
                .objectionTo(
                    new QuorumCertificate(
                        qc.leaf(), qc.view(), qc.epoch(), SignerSet.of(0, 1, 3), qc.proof()),
                    leaf)
                .isPresent());
      }
    }
    assertTrue(checked > 2);
    assertEquals(256, other.latest().missedLeaders(new View(1), new View(258)).size());
    assertEquals(List.of(), other.latest().missedLeaders(new View(1), new View(259)));
  }

  @Test
  void requestsForBlocksWaitForAnApplicationThatIsFarBehind() {
    applyingMillis = 60_000;
    for (int i = 0; i < 1_000; i++) {
      nodes.forEach(HotShotNode::requestBlock);
      run(10);
    }
    NodeStatus status = nodes.get(0).status();
    long lag = status.decidedHeight().value() - status.appliedHeight().value();

    // The first 32 blocks come at once, and then the idle network's five a second.
    assertTrue(lag > 55 && lag < 90, lag + " blocks");
  }
}
