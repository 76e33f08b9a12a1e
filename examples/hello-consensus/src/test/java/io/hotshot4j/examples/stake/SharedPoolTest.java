package io.hotshot4j.examples.stake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A payment that an observer accepts is decided. Four members run beside it in virtual time. */
class SharedPoolTest {
  private static final long SEED = 1;
  private static final int OBSERVER = 4;

  private final Dice dice = Dice.of(SEED);
  private final Universe universe = new Universe(dice.split(), null);
  private final FakeCrypto crypto = new FakeCrypto();
  private final List<PublicKey> keys =
      IntStream.range(0, 5).mapToObj(i -> crypto.createKey(i, dice)).toList();
  private final SimNet net =
      new SimNet(universe, dice.split(), keys.stream().map(PublicKey::toPeerId).toList());
  private final List<Platter> disks = Stream.generate(Platter::new).limit(5).toList();
  private final Map<Integer, SimProcess> processes = new TreeMap<>();
  private final Map<Integer, ProofOfStake> applications = new TreeMap<>();
  private final Map<Integer, HotShotNode> engines = new TreeMap<>();
  private Genesis genesis = Genesis.of(Committee.ofEqualStake(keys.subList(0, OBSERVER)));

  @AfterEach
  void stop() {
    processes.values().forEach(SimProcess::kill);
  }

  @Test
  @Tag("slow")
  void decidesABurstAboveTheChannelsRate() {
    startAll();
    IntStream.range(0, 200).forEach(number -> submit(number, "x".repeat(1_000)));
    assertDecided(200);
  }

  @Test
  void decidesWhatWasLostAndThenSendsNothing() {
    startAll();
    net.tap = (from, _, frame) -> Optional.of(frame).filter(_ -> from != OBSERVER);
    submit(0, "x".repeat(1_000));
    run(5, () -> false);
    assertEquals(0, decided());

    net.tap = (_, _, frame) -> Optional.of(frame);
    assertDecided(1);
    run(2, () -> false);
    net.tap =
        (from, _, frame) -> {
          assertTrue(from != OBSERVER || frame.remaining() < 1_000, "sent after its decision");
          return Optional.of(frame);
        };
    run(40, () -> false);
    assertEquals(Optional.empty(), universe.violation());
  }

  /** The members hold a payment that waits for an earlier nonce, and lose their pools. */
  @Test
  void decidesWhatRestartedMembersHadReceived() {
    startAll();
    submit(Wallets.KEYS.size(), "second nonce");
    run(1, () -> false);
    IntStream.range(0, OBSERVER).forEach(member -> start(member, true));
    run(5, () -> false);
    submit(0, "first nonce");
    assertDecided(2);
  }

  /** A block has room for one payment, and the one that can run arrives last. */
  @Test
  void laterNoncesDoNotCrowdOutTheNextOne() {
    genesis = genesis.withMaxBlockBytes(1_024);
    startAll();
    submit(Wallets.KEYS.size(), "x".repeat(600));
    run(1, () -> false);
    submit(0, "x".repeat(600));
    assertDecided(2);
  }

  @Test
  void decidesWhatArrivedBeforeTheEngineWasAttached() {
    IntStream.range(0, 5).forEach(node -> start(node, node != OBSERVER));
    run(5, () -> false);
    submit(0, "early");
    application(OBSERVER).attach(Objects.requireNonNull(engines.get(OBSERVER)));
    assertDecided(1);
  }

  private void startAll() {
    IntStream.range(0, 5).forEach(node -> start(node, true));
    run(5, () -> false);
  }

  /** Starts or restarts a node, which keeps its disk and its ledger. */
  private void start(int node, boolean attaches) {
    universe.faults.only(List.of(), dice);
    Optional.ofNullable(processes.get(node)).ifPresent(SimProcess::kill);
    var next = new ProofOfStake(Wallets.verifier(crypto), _ -> {});
    next.ledger = applications.containsKey(node) ? application(node).ledger : Wallets.funded();
    applications.put(node, next);
    var clock = new NodeClock(universe, dice.split());
    var process =
        new SimProcess(universe, dice.split(), net, node, clock, disks.get(node), () -> {});
    processes.put(node, process);
    var suite = new CryptoSuite(new FakeSigner(crypto, keys.get(node)), crypto, crypto);
    Genesis funded = genesis.withInitialState(Wallets.funded().commitment());
    process.scheduling.onHostThread(
        "start-" + node,
        () -> {
          HotShotNode engine = process.start(funded, suite, next, NodeOptions.defaults(), 1);
          engines.put(node, engine);
          if (attaches) {
            next.attach(engine);
          }
        });
  }

  private ProofOfStake application(int node) {
    return Objects.requireNonNull(applications.get(node));
  }

  private void submit(int number, String memo) {
    application(OBSERVER).submit(Wallets.payment(number, memo));
  }

  private long decided() {
    return application(OBSERVER).ledger.accounts.values().stream()
        .mapToLong(Ledger.Account::nonce)
        .sum();
  }

  /** The limit is below the 30 s after which an idle network decides a block anyway. */
  private void assertDecided(int count) {
    run(20, () -> decided() == count);
    assertEquals(count, decided(), "decided payments with seed " + SEED);
  }

  private void run(int seconds, BooleanSupplier done) {
    long end = universe.time.nowNanos() + seconds * 1_000_000_000L;
    universe.time.at(end, () -> {});
    while (universe.time.nowNanos() < end && !done.getAsBoolean()) {
      assertTrue(universe.time.runNext());
    }
  }
}
