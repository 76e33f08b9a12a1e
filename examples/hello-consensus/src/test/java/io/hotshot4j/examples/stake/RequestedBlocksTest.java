package io.hotshot4j.examples.stake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.runtimesim.node.SimProcess;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The example asks for blocks only while they can take something. Four nodes run in virtual time,
 * and their gossip is lost, so that only one member holds each transaction.
 */
class RequestedBlocksTest {
  private static final int MAX_BLOCK_BYTES = 1_024;
  private static final Transaction TOO_LARGE = Wallets.payment(0, "x".repeat(MAX_BLOCK_BYTES));
  private static final Transaction WITHHELD = Wallets.payment(1, "withheld by the engine");

  /** Enough for every member to lead, and well below the 30 s that an idle network waits. */
  private static final Duration PROMPTLY = Duration.ofSeconds(5);

  private final Dice dice = Dice.of(1);
  private final Universe universe = new Universe(dice.split(), null);
  private final List<SimProcess> processes = new ArrayList<>();
  private final List<ProofOfStake> members = new ArrayList<>();
  private final List<String> output = new ArrayList<>();

  /** The first member's next build sees these payloads as undecided, but they are never decided. */
  private List<Payload> abandoned = List.of();

  private int payments = 2;

  @BeforeEach
  void start() {
    universe.faults.only(List.of(), dice);
    var crypto = new FakeCrypto();
    List<PublicKey> keys = IntStream.range(0, 4).mapToObj(i -> crypto.createKey(i, dice)).toList();
    var genesis = Genesis.of(Committee.ofEqualStake(keys)).withMaxBlockBytes(MAX_BLOCK_BYTES);
    var net = new SimNet(universe, dice.split(), keys.stream().map(PublicKey::toPeerId).toList());
    for (int i = 0; i < keys.size(); i++) {
      var clock = new NodeClock(universe, dice.split());
      var process = new SimProcess(universe, dice.split(), net, i, clock, new Platter(), () -> {});
      var suite = new CryptoSuite(new FakeSigner(crypto, keys.get(i)), crypto, crypto);
      var member = new ProofOfStake(Wallets.verifier(crypto), output::add);
      member.ledger = Wallets.funded();
      processes.add(process);
      members.add(member);
      process.scheduling.onHostThread(
          "start-" + i,
          () -> {
            Application application = withholding(member);
            int version = genesis.protocolVersion();
            member.attach(
                withoutGossip(
                    process.start(genesis, suite, application, NodeOptions.defaults(), version)));
          });
    }
    run(Duration.ofSeconds(40));
  }

  @AfterEach
  void stop() {
    processes.forEach(SimProcess::kill);
  }

  @ParameterizedTest(name = "left out by the engine: {0}")
  @ValueSource(booleans = {false, true})
  void fallsIdleIfNoBlockTakesATransaction(boolean isWithheld) {
    members.getFirst().submit(isWithheld ? WITHHELD : TOO_LARGE);
    assertIdleSoon();

    decidePromptly(0, "at the same member");
    decidePromptly(1, "at another member");
    assertIdleSoon();
  }

  @Test
  void decidesPromptlyWhatOnlyOneMemberHolds() {
    for (int round = 0; round < 12; round++) {
      decidePromptly(round % members.size(), "note " + round);
    }
  }

  /** Each transaction fills a block, so the member often builds on its own undecided ones. */
  @Test
  void worksOffABacklog() {
    List<Transaction> backlog =
        IntStream.range(0, 10).mapToObj(i -> payment(i + "x".repeat(600))).toList();
    backlog.forEach(members.getFirst()::submit);
    run(PROMPTLY.multipliedBy(4));
    backlog.forEach(this::assertDecided);
  }

  @Test
  void keepsAskingForATransactionOfAnAbandonedBlock() {
    Transaction transaction = payment("abandoned");
    abandoned = List.of(Payload.of(List.of(transaction)));
    members.getFirst().submit(transaction);
    run(PROMPTLY);
    assertEquals(List.of(), abandoned);
    assertDecided(transaction);
  }

  /** Each has a sender of its own, so that none waits for another's nonce. */
  private Transaction payment(String memo) {
    return Wallets.payment(payments++, memo);
  }

  private void decidePromptly(int member, String text) {
    Transaction transaction = payment(text);
    members.get(member).submit(transaction);
    run(PROMPTLY);
    assertDecided(transaction);
  }

  private void assertDecided(Transaction transaction) {
    long count = output.stream().filter(("decided " + transaction.hash())::equals).count();
    assertEquals(members.size(), count, "members that have decided " + transaction);
  }

  private void assertIdleSoon() {
    run(PROMPTLY);
    long before = height();
    run(Duration.ofSeconds(5));
    assertTrue(height() - before <= 3, height() - before + " blocks in 5 s");
  }

  private long height() {
    return members.getFirst().ledger.height;
  }

  private void run(Duration duration) {
    long end = universe.time.nowNanos() + duration.toNanos();
    universe.time.at(end, () -> {});
    while (universe.time.nowNanos() < end) {
      assertTrue(universe.time.runNext());
    }
  }

  /** Returns the member with an engine that leaves out {@link #WITHHELD}. */
  private Application withholding(ProofOfStake member) {
    return proxy(
        Application.class,
        (_, method, arguments) -> {
          if (!method.getName().equals("build")) {
            return method.invoke(member, arguments);
          }
          BlockStamp stamp = (BlockStamp) arguments[1];
          List<Payload> undecided = new ArrayList<>(stamp.undecided().orElseThrow());
          if (member.equals(members.getFirst())) {
            undecided.addAll(abandoned);
            abandoned = List.of();
          }
          return member.build((BuildContext) arguments[0], withholding(stamp, undecided));
        });
  }

  private static BlockStamp withholding(BlockStamp stamp, List<Payload> undecided) {
    return proxy(
        BlockStamp.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "undecided" -> Optional.of(undecided);
              case "withoutUndecided" -> {
                List<Object> fresh = new ArrayList<>((List<?>) method.invoke(stamp, arguments));
                undecided.forEach(payload -> fresh.removeAll(payload.transactions()));
                fresh.remove(WITHHELD);
                yield fresh;
              }
              default -> method.invoke(stamp, arguments);
            });
  }

  private static HotShotNode withoutGossip(HotShotNode node) {
    return proxy(
        HotShotNode.class,
        (_, method, arguments) ->
            method.getName().equals("openChannel")
                ? node.openChannel((int) arguments[0], (int) arguments[1], (_, _) -> {})
                : method.invoke(node, arguments));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
