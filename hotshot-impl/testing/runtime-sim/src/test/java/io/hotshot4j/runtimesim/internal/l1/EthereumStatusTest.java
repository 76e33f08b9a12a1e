package io.hotshot4j.runtimesim.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.runtimesim.internal.l1.ScriptedNode.Trait;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.settlement.EthereumStatus;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.settlement.internal.l1.StateKind;
import io.hotshot4j.settlement.types.FinalizedState;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cost and the status of {@link Ethereum} with its defaults, in virtual time. */
class EthereumStatusTest {
  private static final String PAYER = "%064x".formatted(1);
  private static final long SEED = Objects.hashCode(System.getenv("HOTSHOT4J_SEED"));

  private final Deque<AutoCloseable> open = new ArrayDeque<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable part : open) {
      part.close();
    }
  }

  private ScriptedChain chain(Duration window) throws IOException {
    return chain(ScriptedChain.Kind.STATE_MACHINE, window);
  }

  private ScriptedChain chain(ScriptedChain.Kind kind, Duration window) throws IOException {
    System.out.println("seed " + SEED);
    ScriptedChain chain = new ScriptedChain(kind, SEED, window);
    open.push(chain);
    return chain;
  }

  private ScriptedNode node(
      ScriptedChain chain, UnaryOperator<Ethereum.Builder> settings, Trait... traits)
      throws IOException {
    ScriptedNode node = new ScriptedNode(chain, settings, Set.of(traits));
    open.push(node);
    return node;
  }

  private static void assertAfter(
      ScriptedChain chain, long minutes, ScriptedNode node, Cause... causes)
      throws InterruptedException {
    chain.time.sleep(Duration.ofMinutes(minutes));
    assertEquals(Set.of(causes), node.causes(), () -> node.ethereum.status().toString());
  }

  @Test
  @Tag("slow")
  void anIdleDayIsCheap() throws Exception {
    ScriptedChain chain = chain(MessageQueue.WINDOW);
    // The payer does all that the other members do.
    ScriptedNode payer = node(chain, it -> it.payer(PAYER), Trait.STAKED);
    for (int minute = 0; minute < 24 * 60; minute++) {
      assertAfter(chain, 1, payer);
    }
    System.out.printf("an idle day: %d requests, %d gas%n", payer.requests, chain.l1.gas());
    assertTrue(payer.requests <= 22_400);
    assertTrue(chain.l1.gas() <= 11_500_000);
    EthereumStatus status = payer.ethereum.status();
    assertTrue(status.settledHeight().orElseThrow() > chain.height() * 9 / 10);
    assertTrue(status.follower().orElseThrow().position().orElseThrow().block().number() > 7_000);

    assertTrue(chain.withdraw() <= 100);
    StateKind claims = payer.ethereum.find(StateKind.class).orElseThrow();
    assertTrue(chain.secondsUntil(() -> claims.confirmed() == 1) <= 4);
  }

  @Test
  @Tag("slow")
  void skippedTicksHideNoRequests() throws Exception {
    ScriptedChain chain = chain(MessageQueue.WINDOW);
    ScriptedNode coarse = node(chain, it -> it, Trait.STAKED);
    ScriptedNode exact = node(chain, it -> it, Trait.STAKED, Trait.EXACT);
    chain.time.sleep(Duration.ofMinutes(1));
    chain.payer(1, Optional.empty());
    assertAfter(chain, 40, exact);
    System.out.printf("%d requests, or %d with all ticks%n", coarse.requests, exact.requests);
    assertTrue(exact.requests <= coarse.requests * 1.05);
  }

  @Test
  void aStakeTableIsReportedWhileItCannotBeRead() throws Exception {
    ScriptedChain chain = chain(MessageQueue.WINDOW);
    ScriptedNode payer = node(chain, it -> it.payer(PAYER), Trait.STAKED);
    assertAfter(chain, 3, payer);
    payer.hasTable = false;
    assertAfter(chain, 12, payer, Cause.STAKES_FAILING);
    payer.hasTable = true;
    assertAfter(chain, 2, payer);
  }

  @Test
  void aCommitteeIsReportedWhileTheApplicationNamesIt() throws Exception {
    ScriptedNode member = node(chain(MessageQueue.WINDOW), it -> it);
    member.name(Committee.ofEqualStake(List.of(Ed25519.insecureKeyPair(1).publicKey())));
    Eventually.until(
        "the alarm", () -> member.causes().contains(Cause.COMMITTEE_IGNORED), member::causes);
    member.name(ScriptedChain.GENESIS.committee());
    Eventually.until("its end", () -> member.causes().isEmpty(), member::causes);
  }

  @Test
  @Tag("slow")
  void anEvmChainReportsOnlyTransactionsThatAreNotSettled() throws Exception {
    ScriptedChain chain = chain(ScriptedChain.Kind.EVM, MessageQueue.WINDOW);
    BatchWriter payer = chain.payer(1, Optional.empty());
    chain.time.sleep(Duration.ofMinutes(3));
    ScriptedNode member = node(chain, it -> it, Trait.EVM);
    assertAfter(chain, 2, member);
    member.lowestBlock = chain.height() + 4; // As after a snapshot.
    assertAfter(chain, 25, member);

    payer.close();
    chain.transact();
    assertAfter(chain, 9, member);
    assertAfter(chain, 16, member, Cause.WITHDRAWALS_UNCONFIRMED);
    chain.payer(1, Optional.empty());
    assertAfter(chain, 3, member);
  }

  @Test
  @Tag("slow")
  void aNodeWithoutAPayerReportsThatNobodyPays() throws Exception {
    ScriptedChain chain = chain(Duration.ofHours(1));
    ScriptedNode member = node(chain, it -> it);
    assertAfter(chain, 5, member, Cause.BRIDGE_CLOSED, Cause.LIGHT_CLIENT_STALE);
    ScriptedNode payer = node(chain, it -> it.payer(PAYER));
    assertAfter(chain, 2, member);

    payer.close();
    chain.withdrawals++;
    chain.deliver();
    assertAfter(chain, 9, member);
    assertAfter(chain, 9, member, Cause.WITHDRAWALS_UNCONFIRMED);
    assertAfter(chain, 20, member, Cause.WITHDRAWALS_UNCONFIRMED, Cause.LIGHT_CLIENT_STALE);
    assertAfter(
        chain,
        25,
        member,
        Cause.WITHDRAWALS_UNCONFIRMED,
        Cause.LIGHT_CLIENT_STALE,
        Cause.BRIDGE_OVERDUE);
    node(chain, it -> it.payer(PAYER));
    assertAfter(chain, 3, member);
  }

  @Test
  void anEmptyAccountIsReportedUntilItIsFunded() throws Exception {
    ScriptedChain chain = chain(MessageQueue.WINDOW);
    ScriptedNode payer = node(chain, it -> it.payer(PAYER));
    assertAfter(chain, 2, payer);
    chain.l1.fund(1, 1);
    assertAfter(chain, 10, payer, Cause.PAYER_LOW);
    assertEquals(Optional.of(BigInteger.ONE), payer.ethereum.status().payerBalance());
    chain.transact();
    assertAfter(chain, 3, payer, Cause.PAYER_LOW, Cause.WRITER_FAILING);
    chain.l1.fund(1, Long.MAX_VALUE);
    assertAfter(chain, 3, payer);
  }

  @Test
  @Tag("slow")
  void lostAndLateAnswersAreNoProblemButAnOutageIs() throws Exception {
    ScriptedChain chain = chain(MessageQueue.WINDOW);
    ScriptedNode payer = node(chain, it -> it.payer(PAYER));
    chain.l1.lateShare = 0.3;
    payer.losesRequest = () -> payer.requests % 10 == 0;
    for (int i = 0; i < 300; i++) {
      chain.withdrawals++;
      chain.transact();
      chain.time.sleep(Duration.ofSeconds(4));
      assertAfter(chain, 0, payer);
    }
    payer.losesRequest = () -> true;
    assertAfter(
        chain, 8, payer, Cause.FOLLOWER_FAILING, Cause.CONTRACTS_UNREADABLE, Cause.WRITER_FAILING);
    payer.losesRequest = () -> false;
    assertAfter(chain, 4, payer);
  }

  @Test
  void anotherChainOnL1IsReported() throws Exception {
    ScriptedChain chain = chain(MessageQueue.WINDOW);
    ScriptedNode payer = node(chain, it -> it.payer(PAYER));
    assertAfter(chain, 2, payer);
    FinalizedState own = chain.stateAt(chain.transact());
    chain.postAsThirdParty(
        new FinalizedState(
            1, own.height(), own.leaf(), Hash.ZERO, own.timestampMillis(), 1, own.nextCommittee()));
    assertAfter(chain, 25, payer, Cause.OTHER_CHAIN);
  }

  @Test
  void anExplicitIntervalPostsOnAnIdleChain() throws Exception {
    ScriptedChain chain = chain(MessageQueue.WINDOW);
    assertAfter(chain, 10, node(chain, it -> it.payer(PAYER).interval(Duration.ofMinutes(1))));
    assertTrue(chain.l1.states().size() >= 7);
  }
}
