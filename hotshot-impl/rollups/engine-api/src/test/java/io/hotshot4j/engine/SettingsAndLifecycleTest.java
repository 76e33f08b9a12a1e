package io.hotshot4j.engine;

import static io.hotshot4j.engine.DrivenMember.executionOf;
import static io.hotshot4j.engine.DrivenMembers.foreign;
import static io.hotshot4j.engine.Expect.assertFails;
import static io.hotshot4j.engine.Expect.await;
import static io.hotshot4j.engine.Expect.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.engine.scripted.Transactions;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsAndLifecycleTest {
  private static final JwtSecret SECRET = JwtSecret.of(Bytes.wrap(new byte[32]));

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private static void assertRefused(String message, Executable action) {
    assertFails(IllegalArgumentException.class, message, action);
  }

  private static EngineApplication.Builder builder(DrivenMember member, Genesis genesis) {
    return EngineApplication.builder(member.connection, genesis, ForkSchedule.cancun())
        .feeRecipients(FeeRecipients.BURN);
  }

  @Test
  void badSettingsOfTheApplicationAreRefused() {
    DrivenMember member = members.start();
    Genesis genesis = member.genesis;
    var builder = builder(member, genesis);

    assertRefused("no initial state", () -> builder(member, DrivenMember.NETWORK));
    assertRefused(
        "DA committee", () -> builder(member, genesis.withAvailability(Availability.committee(2))));
    assertRefused("from 10 ms to 10 minutes", () -> builder.blockPeriod(Duration.ofMillis(9)));
    assertRefused("from 10 ms to 10 minutes", () -> builder.blockPeriod(Duration.ofSeconds(601)));
    assertRefused("whole seconds", () -> builder.blockPeriod(Duration.ofMillis(1500)));
    assertRefused("build time must be from 0", () -> builder.buildTime(Duration.ofMillis(-1)));
    assertRefused("idle period must be from 0", () -> builder.idlePeriod(Duration.ofMinutes(61)));
    assertRefused(
        "shorter than the block period",
        builder(member, genesis).buildTime(Duration.ofSeconds(1))::build);
    assertRefused(
        "at least the block period",
        builder(member, genesis).idlePeriod(Duration.ofMillis(999))::build);
    assertFails(
        IllegalStateException.class,
        "attached already",
        () -> member.application.attach(member.node()));
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:8551, must start with http://",
    "ws://localhost:8551, must start with http://",
    "geth.ipc, must start with http://",
    "http:///path, must start with http://",
    "http://localhost:85510, must have a port from 1 to 65535",
    "http://localhost:0, must have a port from 1 to 65535",
    "https://geth_1:8551, has an invalid host or port"
  })
  void aBadUrlIsRefused(URI url, String message) {
    assertRefused("Engine API URL " + message, () -> EngineClient.builder(url, SECRET));
    assertRefused(
        "JSON-RPC URL " + message,
        () -> EngineClient.builder(URI.create("HTTPS://localhost"), SECRET).ethUrl(url));
  }

  @Test
  void tokensLeaveThisMachineInPlainTextOnlyWithConsent() {
    var builder = EngineClient.builder(URI.create("http://geth_1:8551"), SECRET);
    assertRefused("EngineClient.Builder.allowPlainText", builder::build);
    builder.allowPlainText().build().close();
  }

  @Test
  void theTimeoutIsAtLeastAMillisecondAndMayBeEndless() {
    try (var client = ScriptedClient.start()) {
      var builder = EngineClient.builder(client.engineUrl(), JwtSecret.of(client.jwtSecret()));
      assertRefused("at least 1 ms", () -> builder.timeout(Duration.ofNanos(999_999)));
      try (var connection = builder.timeout(ChronoUnit.FOREVER.getDuration()).build()) {
        assertEquals(client.genesisHash(), connection.genesisHash());
      }
    }
  }

  @Test
  void theViewTimeoutLetsALeaderWaitOutAParentThatIsDatedAhead() {
    EngineApplication application = members.start().application;
    Duration longer = Duration.ofMinutes(5);

    assertEquals(Duration.ofSeconds(70), application.timing(Timing.defaults()).viewTimeout());
    assertEquals(
        longer, application.timing(Timing.defaults().withViewTimeout(longer)).viewTimeout());
  }

  @Test
  void aBlockWithoutTransactionsWaitsForTheIdlePeriod() {
    DrivenMember member =
        members.start(Setup.prague(), settings -> settings.idlePeriod(Duration.ofSeconds(5)));

    assertEquals(Payload.EMPTY, member.lead(4).payload());
    assertEquals(1, executionOf(member.lead(5)).number());
    member.client.send(Transactions.transfer(0));
    assertEquals(2, executionOf(member.lead(6)).number());
  }

  @Test
  void onlyEthereumTransactionsAreAdmittedAndOnlyWithARelay() {
    EngineApplication relaying = members.startRelaying().application;
    Bytes raw = Transactions.transfer(0);

    assertEquals(Optional.empty(), relaying.objectionTo(DrivenMember.relayed(raw)));
    assertTrue(relaying.objectionTo(ExecutionBlock.entry(1, raw)).isPresent());
    assertTrue(relaying.objectionTo(Transaction.ofUtf8("short")).isPresent());
    assertTrue(members.start().application.objectionTo(DrivenMember.relayed(raw)).isPresent());
  }

  @Test
  void closeStopsAllThreadsWhileCallsHang() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    DrivenMember member = members.startRelaying();
    CountDownLatch arrived = new CountDownLatch(2);
    member.client.always(
        call -> call.is("newPayload") || call.is("getFilterChanges"),
        (_, _) -> {
          arrived.countDown();
          new CountDownLatch(1).await();
          return Answer.none();
        });
    var verdict = member.application.validate(foreign(1));
    await("both calls", () -> arrived.getCount() == 0);
    List<Thread> threads =
        Thread.getAllStackTraces().keySet().stream()
            .filter(
                each -> !before.contains(each) && each.getName().matches("(hotshot|HttpClient).*"))
            .toList();
    // The callers of both calls, and the selector. The exchanges run on unlisted virtual threads.
    assertTrue(threads.size() >= 3, threads.toString());

    member.application.close();
    member.connection.close();

    await("the end of " + threads, () -> threads.stream().noneMatch(Thread::isAlive));
    result(member.application.failure());
    assertThrows(EngineException.class, () -> result(verdict));
    assertFails(EngineException.class, "the connection is closed", member.connection::genesisHash);
  }
}
