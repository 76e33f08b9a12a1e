package io.hotshot4j.examples.credits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.harness.FakeL1Provider;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.runtimesim.app.ApplicationSimulation;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.receipt.MessageReceipt;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** The guide's machine: without L1, and on four nodes that read one. */
@Timeout(120)
class CreditsTest {
  private static final Bytes CONTRACT = Bytes.ofHex(FakeL1.SENDER.substring(2));
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Genesis FIRST_RULES =
      Genesis.of(
          Committee.ofEqualStake(
              Ed25519.publicKeys(
                  IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList())));
  private static final Genesis GENESIS =
      new GenesisRulesAndMachineVersion(2, 1).applyTo(FIRST_RULES);

  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<ReplicatedState<Long>> nodes = new ArrayList<>();
  private final FakeL1 l1 = new FakeL1();

  @AfterEach
  void close() {
    nodes.forEach(ReplicatedState::close);
    l1.close();
  }

  @Test
  void aLocalClusterDeliversMessages() {
    try (var cluster = LocalCluster.start(4, new Credits(CONTRACT))) {
      MessageReceipt bad = cluster.deliverL1Message(CONTRACT, 0, Bytes.ofUtf8("alice five"));
      assertTrue(bad.failure().orElseThrow().contains("NumberFormatException"));

      cluster.deliverL1Message(CONTRACT, 0, Bytes.ofUtf8("alice 5"));
      assertEquals(4, cluster.node(1).execute(Transaction.ofUtf8("alice")).join().result());
    }
  }

  @Test
  @Tag("slow")
  void theSimulationDeliversMessages() {
    // snippet:simulation
    ApplicationSimulation.ofStateMachine(() -> new Credits(CONTRACT))
        .l1Messages(index -> new L1Message(index, CONTRACT, 0, 0, Bytes.ofUtf8("alice 5")))
        .transactions(_ -> Transaction.ofUtf8("alice"))
        .seed(1)
        .run();
    // end:simulation
  }

  private StateBuilder<Long> builder(int member, Genesis genesis) {
    return builder(member, genesis, new Credits(CONTRACT));
  }

  private StateBuilder<Long> builder(int member, Genesis genesis, StateMachine<Long> machine) {
    return ReplicatedState.builder(machine, Backend.memory())
        .genesis(genesis)
        .crypto(Ed25519.suite(Ed25519.insecureKeyPair(member)))
        .storage(
            member < 4
                ? Founders.ofOldNetwork(genesis, Ed25519.insecureKeyPair(member).publicKey())
                : MemoryStorage.create())
        .transport(node -> network.endpoint(node.id()));
  }

  @Test
  @Tag("slow")
  void fourFollowersDeliverMessagesBesideADeadProviderAndAnObserverNeedsNone() throws Exception {
    l1.deploy(GENESIS.hash().toString(), 1);
    for (int i = 0; i < 4; i++) {
      FakeL1Provider provider = l1.provider();
      provider.behave(i == 3 ? FakeL1Provider.Behavior.DEAD : FakeL1Provider.Behavior.CORRECT);
      nodes.add(builder(i, GENESIS).followL1(FakeL1.INBOX, provider.url(), POLL).start());
    }
    nodes.add(builder(4, GENESIS).start());
    ReplicatedState<Long> node = nodes.get(4);
    BlockingQueue<MessageReceipt> arrived = new LinkedBlockingQueue<>();
    node.subscribe(BlockHeight.GENESIS, block -> arrived.addAll(block.l1Messages()));

    long index = l1.send("0x" + "77".repeat(20), 0, Bytes.ofUtf8("mallory 9").toByteArray());
    IntStream.range(0, 20).forEach(_ -> l1.send(0, Bytes.ofUtf8("alice 5").toByteArray()));
    long finalized = l1.finalizeAll();
    for (int i = 0; i <= 20; i++) {
      MessageReceipt receipt = arrived.take();
      assertEquals(i, receipt.message().index());
      assertEquals(i == 0, receipt.failure().isPresent());
    }

    String outcome =
        node.read(
                Consistency.LINEARIZABLE,
                state ->
                    index >= state.l1Position().map(L1Position::next).orElse(0L)
                        ? "not delivered yet"
                        : state
                            .l1Failure(index)
                            .map(height -> "failed at " + height)
                            .orElse("done"))
            .join();
    assertTrue(outcome.startsWith("failed at"), outcome);
    for (ReplicatedState<Long> each : nodes) {
      assertEquals(
          100, each.read(Consistency.LINEARIZABLE, it -> it.getLong("credits/alice")).join());
      L1Position position = each.l1Status().position().orElseThrow();
      assertEquals(List.of(finalized, 21L), List.of(position.block().number(), position.next()));
    }
    Eventually.until(
        "the dead provider is reported", () -> nodes.get(3).l1Status().problem().isPresent());
    String problem = nodes.get(3).l1Status().problem().orElseThrow();
    assertFalse(problem.contains(FakeL1Provider.SECRET), problem);
  }

  private String refusal(Genesis genesis) {
    return refusal(builder(0, genesis));
  }

  private String refusal(StateBuilder<Long> builder) {
    String inbox = FakeL1.INBOX;
    URI provider = l1.provider().url();
    Executable start =
        () -> {
          ReplicatedState<Long> node = builder.followL1(inbox, provider).start();
          nodes.add(node);
        };
    return String.valueOf(assertThrows(HotShotException.class, start).getMessage());
  }

  @Test
  void smallBlocksAndAnotherChainsInboxAreRefused() {
    l1.deploy(FIRST_RULES.hash().toString(), 1);
    String small = refusal(GENESIS.withMaxBlockBytes(66_000));
    assertTrue(small.contains("the largest batch from L1 needs"), small);
    String other = refusal(GENESIS);
    assertTrue(other.contains("genesis"), other);
  }

  @Test
  void aBridgeIsRefused() {
    l1.deployBridge(
        FakeL1.INBOX, FakeL1.SENDER, GENESIS.hash().toString(), 1, "0x" + "ee".repeat(20));
    String why = refusal(GENESIS);
    assertTrue(why.toLowerCase(Locale.ROOT).contains("bridge"), why);
  }

  @Test
  void underTheFirstRulesTheStatusSaysWhatToDo() {
    l1.deploy(FIRST_RULES.hash().toString(), 1);
    nodes.add(builder(0, FIRST_RULES).followL1(FakeL1.INBOX, l1.provider().url()).start());
    assertTrue(nodes.get(0).l1Status().problem().orElseThrow().contains("approveRules(3)"));
  }

  @Test
  void theViewTimeoutMustCoverABatch() {
    l1.deploy(GENESIS.hash().toString(), 1);
    Duration least = Duration.ofSeconds(32);
    String why =
        refusal(builder(0, GENESIS).options(it -> it.withViewTimeout(least.minusMillis(1))));
    assertTrue(why.contains("viewTimeout to at least 32000 ms"), why);
    assertTrue(why.contains("perCall to at most 249992"), why);

    builder(0, GENESIS).options(it -> it.withViewTimeout(Duration.ofSeconds(1))).start().close();
    StateBuilder<Long> enough = builder(1, GENESIS).options(it -> it.withViewTimeout(least));
    nodes.add(enough.followL1(FakeL1.INBOX, l1.provider().url()).start());
  }

  @Test
  void theLimitsOfComingVersionsCountButNotThoseOfPastOnes() {
    for (Genesis genesis : List.of(FIRST_RULES, GENESIS)) {
      String why = refusal(builder(0, genesis, new CostlySecondVersion()));
      assertTrue(why.contains("version 2 of the machine"), why);
    }
    Genesis latest = new GenesisRulesAndMachineVersion(2, 3).applyTo(FIRST_RULES);
    l1.deploy(latest.hash().toString(), 1);
    StateBuilder<Long> past = builder(0, latest, new CostlySecondVersion());
    nodes.add(past.followL1(FakeL1.INBOX, l1.provider().url()).start());
  }

  @Test
  void underTheThirdRulesOnlyTheLimitOfAMessageCounts() {
    StateMachine<Long> machine =
        new StateMachine<>() {
          @Override
          public WorkLimits workLimits(int version) {
            return WorkLimits.of(1_000_000, 1_000_000).withPerMessage(1_000);
          }

          @Override
          public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
            return Outcome.done(0L);
          }
        };
    assertTrue(refusal(builder(0, GENESIS, machine)).contains("perCall"));
    Genesis third = GenesisRulesAndMachineVersion.newest(1).applyTo(FIRST_RULES);
    l1.deploy(third.hash().toString(), 1);
    nodes.add(builder(0, third, machine).followL1(FakeL1.INBOX, l1.provider().url()).start());
  }

  private record CostlySecondVersion() implements StateMachine<Long> {
    @Override
    public int machineVersion() {
      return 3;
    }

    @Override
    public WorkLimits workLimits(int version) {
      return version == 2 ? WorkLimits.of(Long.MAX_VALUE, 1) : WorkLimits.DEFAULT;
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      return Outcome.done(0L);
    }
  }
}
