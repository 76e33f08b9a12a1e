package io.hotshot4j.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1Provider;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.internal.l1.StateBridgeCalls;
import io.hotshot4j.settlement.internal.l1.StateDemand;
import io.hotshot4j.settlement.internal.l1.StateKind;
import io.hotshot4j.settlement.internal.l1.StateUpdates;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.settlement.internal.signing.SignatureExchange;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drives the writer of a node without history, round by round. */
class BridgeWriterTest {
  private FakeBridge bridge;
  private Rollup<Long> rollup;
  private StateBridgeCalls writer;
  private JsonRpc provider;
  private Duration clockAhead = Duration.ZERO;
  private final Http http = new Http("test", JsonRpc.MAX_RESPONSE_BYTES);

  private record Confirm(long height, long slot) {}

  @BeforeEach
  void start(@TempDir Path home) throws IOException {
    Genesis genesis = OneMember.genesis(home);
    bridge = new FakeBridge(FakeBridge.withExit(genesis));
    bridge.anchorTime = bridge.l1.finalized().timeSeconds();
    bridge.l1.deposit(OneMember.BOB, 100);
    bridge.l1.finalizeAll();
    provider = new JsonRpc(http, bridge.url(), Duration.ofSeconds(20));
    rollup = OneMember.rollup(home, genesis, bridge).balances(OneMember.CASH).start();
    OneMember.awaitDelivered(rollup, 2);
    writer = newWriter();
  }

  @AfterEach
  void stop() {
    rollup.close();
    bridge.close();
    http.close();
  }

  private StateBridgeCalls newWriter(BridgeAccess proofs) {
    Settlement settlement = rollup.ethereum.find(Settlement.class).orElseThrow();
    SignatureExchange run = settlement.find(SignatureExchange.class).orElseThrow();
    return new StateBridgeCalls(
        rollup.ethereum.find(StateKind.class).orElseThrow().contract(),
        proofs,
        new StateUpdates(
            Scheduler.of(() -> Instant.now().plus(clockAhead)),
            () -> run.requireRunning().chain(),
            run::certificates,
            Optional.empty()));
  }

  private StateBridgeCalls newWriter() {
    return newWriter(rollup.ethereum.find(BridgeAccess.class).orElseThrow());
  }

  private void execute(Transaction transaction) {
    rollup.state().execute(transaction).join();
  }

  private Optional<Bytes> update(StateBridgeCalls of) throws Exception {
    return of.next(new Contract(provider, bridge.lightClient)).map(Batches.Batch::call);
  }

  /** Decides a block, has a writer post its state, and returns the height. */
  private long post(StateBridgeCalls of, Transaction transaction) throws Exception {
    execute(transaction);
    return bridge.accept(update(of).orElseThrow());
  }

  private Optional<Confirm> confirm() throws Exception {
    Optional<Bytes> call = writer.next(provider).map(it -> it.slice(4, it.length() - 4));
    return call.isEmpty()
        ? Optional.empty()
        : Optional.of(new Confirm(Contract.number(call.get(), 1), Contract.number(call.get(), 7)));
  }

  @Test
  @Tag("slow")
  void confirmsOnlyToOpenForWithdrawalsAndForLateMessages() throws Exception {
    assertEquals(Optional.of(new Confirm(post(writer, OneMember.OTHER), 0)), confirm());
    bridge.isOpen = true;
    post(writer, OneMember.OTHER);
    assertEquals(Optional.empty(), confirm());
    assertEquals(Optional.of(new Confirm(post(writer, OneMember.WITHDRAW), 2)), confirm());
    bridge.withdrawals = 1;
    bridge.age = Duration.ofHours(6);
    assertEquals(Optional.empty(), confirm());
    bridge.age = Duration.ofHours(6).plusSeconds(1);
    assertTrue(confirm().isPresent());
    bridge.next = 2;
    assertEquals(Optional.empty(), confirm());
    bridge.age = Duration.ofHours(13);
    String message = String.valueOf(assertThrows(IOException.class, this::confirm).getMessage());
    assertTrue(message.contains("message 2 is overdue"), message);
  }

  @Test
  @Tag("slow")
  void renewsTheAnchorOfABusyChainHourlyAndThatOfAnIdleOneEverySixHours() throws Exception {
    bridge.isOpen = true;
    long height = post(writer, OneMember.OTHER);
    bridge.anchorTime -= Duration.ofMinutes(55).toSeconds();
    assertEquals(Optional.empty(), confirm());
    bridge.anchorTime -= Duration.ofMinutes(6).toSeconds();
    assertEquals(Optional.of(new Confirm(height, 0)), confirm());
    bridge.anchorHeight = height + 100;
    assertEquals(Optional.empty(), confirm());
    bridge.anchorTime -= Duration.ofHours(5).toSeconds();
    assertEquals(Optional.of(new Confirm(height, 0)), confirm());
    assertEquals(Optional.of(Duration.ofHours(6)), writer.maxInterval());
  }

  @Test
  @Tag("slow")
  void confirmsAnEvictedStateThatCameAheadOfItsOwnOnceARenewalIsOverdue() throws Exception {
    bridge.isOpen = true;
    bridge.anchorTime -= Duration.ofMinutes(90).toSeconds();
    overtakeAndEvict();
    assertEquals(Optional.empty(), confirm());
    bridge.anchorTime -= Duration.ofMinutes(31).toSeconds();
    long overtaking = overtakeAndEvict();
    assertEquals(Optional.of(new Confirm(overtaking, 1)), confirm());

    bridge.anchorTime = bridge.l1.finalized().timeSeconds();
    update(writer);
    BridgeAccess node = rollup.ethereum.find(BridgeAccess.class).orElseThrow();
    assertEquals(Optional.empty(), node.keptProofs(new BlockHeight(overtaking)));
  }

  /** Posts a state ahead of the writer's, pushes it out of the history, and returns its height. */
  private long overtakeAndEvict() throws Exception {
    execute(OneMember.OTHER);
    update(writer).orElseThrow();
    long height = post(newWriter(), OneMember.OTHER);
    execute(OneMember.OTHER);
    return height;
  }

  @Test
  @Tag("slow")
  void makesABlockForARenewalWhileL1FinalizesNone() throws Exception {
    bridge.isOpen = true;
    long height = post(writer, OneMember.OTHER);
    bridge.anchorHeight = height + 100;
    bridge.l1.backdate(Duration.ofHours(-7));
    bridge.l1.mine();
    update(writer);
    assertFalse(hasRequestAbove(height));
    clockAhead = Duration.ofHours(5);
    update(writer);
    assertFalse(hasRequestAbove(height));
    clockAhead = Duration.ofHours(7);
    Optional<Bytes> update = update(writer);
    assertTrue(hasRequestAbove(height));
    assertTrue(bridge.accept(update.orElseThrow()) > height);
  }

  private boolean hasRequestAbove(long height) {
    Settlement settlement = rollup.ethereum.find(Settlement.class).orElseThrow();
    OwnChain chain = settlement.find(SignatureExchange.class).orElseThrow().chain();
    return LongStream.rangeClosed(height + 1, chain.decidedHeight().getAsLong())
        .anyMatch(at -> !chain.payloads().apply(at).orElseThrow().transactions().isEmpty());
  }

  @Test
  void sendsNothingAfterAFreeze() throws Exception {
    long height = post(writer, OneMember.WITHDRAW);
    execute(OneMember.WITHDRAW);
    bridge.isFrozen = true;
    assertEquals(Optional.empty(), update(writer));
    assertEquals(Optional.empty(), confirm());
    bridge.isFrozen = false; // L1 has reorganized.
    assertEquals(Optional.of(new Confirm(height, 0)), confirm());
    assertTrue(update(writer).isPresent());
  }

  @Test
  @Tag("slow")
  void confirmsItsOwnStateBehindThoseOfAnotherWriter() throws Exception {
    StateBridgeCalls other = newWriter();
    post(other, OneMember.OTHER);
    long own = post(writer, OneMember.WITHDRAW);
    post(other, OneMember.OTHER);
    post(other, OneMember.OTHER);
    execute(OneMember.OTHER);
    assertEquals(Optional.of(new Confirm(own, 1)), confirm());
  }

  @Test
  @Tag("slow")
  void searchesOnlyOnceForAStateThatCameTooLate() throws Exception {
    execute(OneMember.WITHDRAW);
    update(writer).orElseThrow();
    post(newWriter(), OneMember.OTHER);
    execute(OneMember.OTHER);
    assertEquals(Optional.empty(), confirm());
    bridge.calls.clear();
    assertEquals(Optional.empty(), confirm());
    assertFalse(bridge.calls.toString().contains("isFinalized"));
    assertEquals(Optional.of(new Confirm(post(writer, OneMember.OTHER), 1)), confirm());
  }

  @Test
  @Tag("slow")
  void confirmsAfterARestartWhetherOrNotTheChainHasGrown() throws Exception {
    long posted = post(writer, OneMember.WITHDRAW);
    writer = newWriter();
    // The block after a decided one may be decided too, and then needs a state of its own.
    Optional<Bytes> again = update(writer);
    long newest = again.isEmpty() ? posted : bridge.accept(again.get());
    assertEquals(newest, confirm().orElseThrow().height());
    writer = newWriter();
    assertEquals(post(writer, OneMember.OTHER), confirm().orElseThrow().height());
  }

  @Test
  @Tag("slow")
  void onlyTheBlocksWithARequestOrAMessageAreActive() throws Exception {
    Settlement settlement = rollup.ethereum.find(Settlement.class).orElseThrow();
    OwnChain chain = settlement.find(SignatureExchange.class).orElseThrow().chain();
    StateDemand demand =
        new StateDemand(rollup.ethereum.find(BridgeAccess.class).orElseThrow()::isIdle);
    long start = demand.lastActivity(chain);
    execute(OneMember.OTHER);
    Eventually.until("the request", () -> demand.lastActivity(chain) > start);
    long request = demand.lastActivity(chain);
    bridge.l1.deposit(OneMember.BOB, 1);
    bridge.l1.finalizeAll();
    Eventually.until("the message", () -> demand.lastActivity(chain) > request);
    Payload between = chain.payloads().apply(request + 1).orElseThrow();
    assertTrue(
        rollup.ethereum.find(BridgeAccess.class).orElseThrow().isIdle(between),
        "the block that has decided the request");
  }

  @Test
  void repeatsWhatL1HasReorganizedAway() throws Exception {
    bridge.isOpen = true;
    long height = post(writer, OneMember.WITHDRAW);
    bridge.withdrawals = 1;
    assertEquals(Optional.empty(), confirm());
    bridge.withdrawals = 0;
    assertEquals(Optional.of(new Confirm(height, 0)), confirm());
    bridge.states.clear();
    assertEquals(Optional.empty(), confirm());
    assertEquals(
        Optional.of(new Confirm(bridge.accept(update(writer).orElseThrow()), 0)), confirm());
  }

  @Test
  @Tag("slow")
  void postsStatesWhileNothingCanBeProved() throws Exception {
    AtomicBoolean isMigrating = new AtomicBoolean(true);
    BridgeAccess node = rollup.ethereum.find(BridgeAccess.class).orElseThrow();
    var refusal = new RequestException(RequestException.Reason.UNAVAILABLE, false, "migrating");
    Object proofs =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {BridgeAccess.class},
            (_, method, arguments) ->
                isMigrating.get() && method.getName().startsWith("prove")
                    ? CompletableFuture.failedFuture(refusal)
                    : method.invoke(node, arguments));
    writer = newWriter((BridgeAccess) proofs);
    post(writer, OneMember.WITHDRAW);
    assertTrue(assertThrows(IOException.class, this::confirm).toString().contains("migrating"));
    isMigrating.set(false);
    assertEquals(Optional.of(new Confirm(post(writer, OneMember.OTHER), 1)), confirm());
  }

  @Test
  void aRoundConfirmsAlsoIfMembersDoNotSign() throws Exception {
    post(writer, OneMember.WITHDRAW);
    Destination unsigned =
        new Destination() {
          @Override
          public long writtenUntil(Contract contract) {
            return 0;
          }

          @Override
          public Optional<Batch> next(Contract contract) throws IOException {
            throw new IOException("too few members have signed");
          }
        };
    Duration time = Duration.ofSeconds(20);
    var settings =
        new WriterSettings(
            bridge.lightClient, time, time, 0, 0, time.multipliedBy(5), Optional.empty());
    L1Client l1 = new L1Client(List.of(provider), Scheduler.SYSTEM);
    try (BatchWriter rounds =
        settings.writer(l1, Payer.of("%064x".formatted(1)), unsigned).confirming(writer)) {
      rounds.round();
    }
    assertTrue(bridge.calls.toString().contains("isFinalized"));
  }

  @Test
  @Tag("slow")
  void claimsFollowTheBridgeAndCauseNoRequests() {
    for (int i = 0; i < 3; i++) {
      execute(OneMember.WITHDRAW);
    }
    Eventually.retryUntil("the first poll", () -> rollup.claims(OneMember.BOB, 0).isEmpty());
    for (long confirmed : List.of(3, 1)) {
      bridge.withdrawals = confirmed;
      Eventually.until("the poll", () -> rollup.claims(OneMember.BOB, 0).size() == confirmed);
      assertEquals(confirmed, rollup.claims(OneMember.BOB, 0).getFirst().count());
    }
    bridge.behave(FakeL1Provider.Behavior.DEAD);
    Eventually.until("the outage", () -> rollup.problem().isPresent());
    assertEquals(1, rollup.claims(OneMember.BOB, 0).size());
    assertEquals(List.of(), rollup.claims(OneMember.BOB, Long.MAX_VALUE));
    assertThrows(IllegalArgumentException.class, () -> rollup.claims(OneMember.BOB, -1));
    assertThrows(IllegalArgumentException.class, () -> rollup.claims("bob", 0));
  }

  @Test
  @Tag("slow")
  void aSettledStateThatTheNodeLacksMakesAnotherDue() throws Exception {
    post(writer, OneMember.OTHER);
    execute(OneMember.OTHER);
    Settlement settlement = rollup.ethereum.find(Settlement.class).orElseThrow();
    OwnChain chain = settlement.find(SignatureExchange.class).orElseThrow().chain();
    StateDemand demand =
        new StateDemand(rollup.ethereum.find(BridgeAccess.class).orElseThrow()::isIdle);
    long applied =
        rollup
            .ethereum
            .find(BridgeAccess.class)
            .orElseThrow()
            .proveLatest()
            .join()
            .block()
            .height()
            .value();
    long before = Math.max(applied, demand.lastActivity(chain));
    assertThrows(RequestException.class, () -> rollup.proveSettled(Bytes.ofUtf8("last")));
    Eventually.until("activity", () -> demand.lastActivity(chain) > before);
  }

  @Test
  @Tag("slow")
  void saysWhyASettledKeyCannotBeProved() throws Exception {
    Bytes key = Bytes.ofUtf8("last");
    assertTrue(
        assertThrows(IOException.class, () -> rollup.proveSettled(key))
            .toString()
            .contains("payer"));
    post(writer, OneMember.OTHER);
    execute(OneMember.WITHDRAW);
    RequestException gone = assertThrows(RequestException.class, () -> rollup.proveSettled(key));
    assertEquals(RequestException.Reason.NOT_RETAINED, gone.reason());
    assertTrue(gone.toString().contains("StateBuilder.history"), gone::toString);
  }
}
