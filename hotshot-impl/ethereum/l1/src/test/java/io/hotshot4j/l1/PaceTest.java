package io.hotshot4j.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.FinalityPoller;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Three members, who are all needed for a quorum, with Ethereum's timing. The first has two
 * providers.
 */
class PaceTest {
  private static final int POLLS_IN_EPOCH = 96;

  private final VirtualTime time = new VirtualTime(TimedProvider.SEED);
  private final List<TimedProvider> providers =
      Stream.generate(() -> new TimedProvider(time)).limit(4).toList();
  private final TimedProvider spare = providers.get(3);
  private final List<L1Client> clients =
      List.of(
          new L1Client(List.of(providers.get(0).rpc, spare.rpc), time),
          new L1Client(List.of(providers.get(1).rpc), time),
          new L1Client(List.of(providers.get(2).rpc), time));
  private Followers network = network(true);

  @BeforeAll
  static void printSeed() {
    System.out.println("-Dl1.seed=" + TimedProvider.SEED);
  }

  private Followers network(boolean isPaced) {
    return new Followers(
        Samples.committee(1, 1, 1, 1),
        3,
        TimedProvider.SEED,
        clients.stream()
            .<Provider>map(l1 -> new PacedProvider(l1, new EthereumAddress(Samples.INBOX), isPaced))
            .toList());
  }

  private void run(int polls) throws InterruptedException {
    for (int i = 0; i < polls; i++) {
      network.run(1);
      time.sleep(Duration.ofSeconds(4));
    }
  }

  private String problem() {
    return network.members.getFirst().status(Optional.empty()).problem().orElse("");
  }

  @Test
  void anIdleMemberMakesFewRequests() throws InterruptedException {
    FinalityPoller.Reader reader =
        (provider, _, found) -> {
          Contract contract = new Contract(provider, EthereumAddress.ZERO);
          contract.hash("genesis()");
          found.accept(
              Contract.number(contract.read("finalized", "block()", new AbiWriter(), 1), 0));
        };
    try (FinalityPoller finality =
        new FinalityPoller(clients.get(1), Optional.empty(), reader).start()) {
      run(40);
      providers.get(1).requests = 0;
      run(5 * POLLS_IN_EPOCH);
      int perDay = providers.get(1).requests * 45;
      System.out.println(perDay + " requests a day");
      assertTrue(perDay < 9_500);
      assertEquals(TimedProvider.FIRST + 3 * 32, finality.finalizedUntil());
      assertEquals(finality.finalizedUntil(), network.position.orElseThrow().block().number());
      assertEquals(1, network.status(1).missingSigners().size());
    }
  }

  @Test
  void aMessageArrivesSoonAfterItIsFinalAlthoughBackEndsLag() throws InterruptedException {
    for (TimedProvider each : providers) {
      each.messageIn = TimedProvider.FIRST - 40;
      each.lag = () -> time.random().nextInt(10) < 3 ? 1 : 0;
    }
    run(POLLS_IN_EPOCH);
    assertEquals(0, network.delivered.size());
    run(10);
    assertEquals(1, network.delivered.size());
  }

  @Test
  void withAnExplicitIntervalEveryPollAsks() throws InterruptedException {
    network = network(false);
    run(5);
    providers.get(0).fork = 1;
    spare.fork = 1;
    run(1);
    assertTrue(problem().contains("L1 has reverted a finalized block"), problem());
  }

  @Test
  void theSecondProviderPassesTheSameChecksAndEndsTheFault() throws InterruptedException {
    run(3);
    providers.get(0).otherwise = TimedProvider.error(402, 402, "daily quota used up", "");
    spare.genesis = Hash.ZERO;
    run(7);
    assertTrue(problem().contains("belongs to the genesis"), problem());
    spare.genesis = Samples.GENESIS.hash();
    spare.fork = 1;
    run(1);
    assertTrue(problem().contains("L1 has reverted a finalized block"), problem());
    spare.fork = 0;
    run(1);
    assertEquals("", problem());
  }

  @Test
  void aStaleSpareCannotHideThatL1IsAheadOfTheNode() {
    List<Rpc> asked = new ArrayList<>();
    Rpc.Read<Void> read =
        provider -> {
          asked.add(provider);
          throw new L1Fault(L1Fault.Kind.NODE_BEHIND, "the messages were delivered before");
        };
    assertThrows(L1Fault.class, () -> clients.get(0).fromOne(read));
    assertEquals(1, asked.size());
  }

  @Test
  void anAnswerThatLeftOutAMessageIsNotKept() throws InterruptedException {
    run(5);
    providers.forEach(each -> each.messageIn = 1);
    run(20);
    assertEquals(1, network.delivered.size());
  }
}
