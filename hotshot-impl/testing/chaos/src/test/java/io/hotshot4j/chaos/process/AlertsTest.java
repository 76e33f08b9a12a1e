package io.hotshot4j.chaos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.View;
import io.hotshot4j.chaos.proxy.ChaosProxy;
import io.hotshot4j.chaos.proxy.Conditions;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.harness.FakeL1Provider;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Prometheus;
import io.hotshot4j.harness.Prometheus.Alert;
import io.hotshot4j.harness.ScenarioException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One network of four members and an observer, watched by the real Prometheus with the rules of
 * {@code examples/monitoring}: nothing is told while all is well, and each fault brings its alert,
 * which names whom it is about. Times are divided by {@code -Dalerts.pace}; with 1 it takes as long
 * as it takes an operator.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(1800)
@Tag("slow")
class AlertsTest {
  /** Lets a program accept a protocol version that exists only in tests. */
  private static final Map<String, String> WITH_NEXT_VERSION =
      Map.of("HOTSHOT4J_JAVA_OPTS", Program.JAVA_OPTIONS + " -Dhotshot4j.test.protocolVersion=5");

  private static final int PACE = Integer.getInteger("alerts.pace", 20);
  private static final int MEMBERS = 4;

  /** How often the rules are judged while all is well. */
  private static final int LOOKS = 5;

  /** Views that pass, at most, before what is signed is read. */
  private static final int AHEAD = 20;

  private final Set<String> fired = new TreeSet<>();
  private final int observerPort = ProcessNetwork.freePort();
  private final int metricsPort = ProcessNetwork.freePort();
  private final List<AutoCloseable> open = new ArrayList<>();
  private final FakeL1 l1 = new FakeL1();
  private final List<FakeL1Provider> providers = new ArrayList<>();
  private Path directory = Path.of(".");
  private ProcessNetwork network;
  private Program observer;
  private SmallDisk disk;
  private ChaosProxy line;
  private Prometheus prometheus;

  @BeforeAll
  void begin(@TempDir Path temporary) throws Exception {
    Assumptions.assumeTrue(Prometheus.obstacle().isEmpty(), () -> "" + Prometheus.obstacle());
    Assumptions.assumeTrue(SmallDisk.isPossible(), "the host does not support mount namespaces");
    directory = temporary;
    network = Launch.quickNetwork(directory, MEMBERS, "--metrics-port=" + metricsPort);
    open.add(network);
    line = ChaosProxy.start(0, "127.0.0.1", network.cdnPort(), 1);
    open.add(line);
    disk = new SmallDisk(directory.resolve("small"));
    observer = observer("observer", network.cdnPort(), directory.resolve("small"));
    open.add(observer);
    open.add(l1);
    for (int node : network.members()) {
      providers.add(l1.provider());
      configure(node);
    }
    network.start(WITH_NEXT_VERSION);
    observer.start(); // Not sooner: the first four that connect are the members.
    l1.deploy(network.api(1).required("/v0/members/status").path("genesis").asString(""), 1);
    NodeApi api = new NodeApi(MEMBERS + 1, observerPort);
    Eventually.until("the observer is ready", api::isReady);
    Thread load = new Thread(this::submit, "alerts-load");
    load.setDaemon(true);
    load.start();
    open.add(load::interrupt);
    List<Integer> nodes =
        Stream.concat(
                network.members().stream().map(node -> network.api(node).port()),
                Stream.of(observerPort))
            .toList();
    prometheus =
        new Prometheus(
            directory, PACE, Map.of("sequencer", nodes, "cdn-server", List.of(metricsPort)));
    open.add(prometheus);
  }

  private void configure(int node, String... more) {
    List<String> options = new ArrayList<>(List.of(more));
    options.add("--l1-inbox=" + FakeL1.INBOX);
    options.add("--l1-provider=" + providers.get(node - 1).url());
    network.configure(node, options);
  }

  @AfterAll
  void end() throws Exception {
    for (AutoCloseable part : open) {
      part.close();
    }
  }

  private Program observer(String name, int cdnPort, Path storage) {
    List<String> command =
        List.of(
            Program.launchers().resolve("sequencer").toString(),
            "--port=" + observerPort,
            "--host=127.0.0.1",
            "--cdn-url=tcp://127.0.0.1:" + cdnPort,
            "--storage=" + storage);
    return new Program(name, directory.resolve(name + ".log"), disk.command(command));
  }

  /** A few transactions a second, for ever. */
  private void submit() {
    try {
      for (int i = 0; true; i++) {
        network.api(1).submit(1, ("transaction " + i).getBytes(StandardCharsets.UTF_8));
        Eventually.pause(50);
      }
    } catch (ScenarioException _) {
      // Interrupted by end.
    }
  }

  @Test
  @Order(1)
  void nothingIsToldWhileAllIsWell() {
    // The first answers of a process may take it too long.
    Eventually.until(
        "all answer Prometheus, and no rule has anything to tell",
        () ->
            prometheus.value("sum(up{job!='prometheus'})") == MEMBERS + 2
                && prometheus.value("sum(hotshot_l1_active) or vector(0)") == MEMBERS + 1
                && prometheus.alerts().isEmpty());
    double first = prometheus.evaluations();
    while (prometheus.evaluations() < first + LOOKS) {
      assertEquals(List.of(), prometheus.alerts().stream().filter(Alert::isFiring).toList());
      Eventually.pause(100);
    }
    // What takes longest to be told begins here.
    disk.fill(observer);
  }

  @Test
  @Order(2)
  void l1StopsFinalizing() {
    l1.backdate(Duration.ofHours(1));
    l1.finalizeAll();
    l1.send(1, "never finalized".getBytes(StandardCharsets.UTF_8));
    l1.mine();
    await("HotShotL1Stale", _ -> true);
    // The alerts for this and for the message take long, so the next faults are made meanwhile.
    providers.getFirst().behave(FakeL1Provider.Behavior.MALFORMED);
  }

  @Test
  @Order(3)
  void aDiskIsSlow() {
    Assumptions.assumeTrue(SlowDisk.obstacle().isEmpty(), () -> "" + SlowDisk.obstacle());
    Path log = directory.resolve("strace.log");
    // Only the safety record is slow. A slow query database would keep the application behind, and
    // a member does not stand back while its application catches up.
    Path record = network.state(4).resolve("consensus").resolve("safety");
    // The delay must be 4 times the other leaders' views, which take 300 ms on a busy host.
    var slow = new SlowDisk(network.sequencer(4), Duration.ofMillis(1500), log, record);
    try (slow) {
      await("HotShotMemberStandsBack", isAbout("instance", "127.0.0.1:" + network.api(4).port()));
      assertTrue(network.sequencer(4).log().contains("stands back as leader because its disk"));
    }
  }

  @Test
  @Order(4)
  void aMemberIsKilled() {
    network.sequencer(4).kill();
    await("HotShotProcessDown", isAbout("instance", "127.0.0.1:" + network.api(4).port()));
    await("HotShotMemberGone", _ -> true);
    await("HotShotLeaderFails", _ -> true);
  }

  @Test
  @Order(5)
  void theQuorumIsLost() {
    network.sequencer(3).kill();
    await("HotShotNothingDecided", _ -> true);
    await("HotShotNodeNotReady", isAbout("instance", "127.0.0.1:" + network.api(1).port()));
    // The change that this starts must be pending for long, so the next faults are made meanwhile.
    restartWithNextVersion(3);
  }

  @Test
  @Order(6)
  void itsKeySignsWhatContradictsItself() throws Exception {
    try (Impostor impostor = new Impostor(network.state(4).resolve("key.pem"), network.cdnPort())) {
      await("HotShotLeaderFails", isAbout("leader", impostor.member()));
      // The scraped view may be outdated, and members ignore votes for a view that has passed.
      Eventually.until(
          "a member has seen both votes",
          () -> {
            long view = (long) prometheus.value("max(hotshot_view)");
            impostor.contradictItself(new View(view + AHEAD));
            return prometheus.value("sum(hotshot_contradictions_total) or vector(0)") > 0;
          });
      await("HotShotContradiction", isAbout("member", impostor.member()));
    }
  }

  @Test
  @Order(7)
  void aDiskFills() {
    await("HotShotDiskFills", isAbout("instance", "127.0.0.1:" + observerPort));
  }

  /** It has the whole chain to get, at about 20 blocks per second. */
  @Test
  @Order(8)
  void aNodeCannotKeepUp() throws Exception {
    observer.kill();
    // It would catch up with a shorter chain before the rule's duration has passed.
    Eventually.until("a long chain", () -> prometheus.value("max(hotshot_height_applied)") >= 500);
    line.conditions(Conditions.NONE.withRate(20_000));
    Program late = observer("late", line.port(), directory.resolve("late"));
    open.add(late);
    late.start();
    await("HotShotNodeLags", isAbout("instance", "127.0.0.1:" + observerPort));
  }

  @Test
  @Order(9)
  void aChangeWaitsForAMember() {
    line.conditions(Conditions.NONE);
    await("HotShotChangePending", _ -> true);
  }

  @Test
  @Order(10)
  void aProviderIsBrokenAndAMessageWaits() {
    await("HotShotL1FollowerFails", isAbout("instance", "127.0.0.1:" + network.api(1).port()));
    await("HotShotL1AnswersDropped", isAbout("instance", "127.0.0.1:" + network.api(1).port()));
    await("HotShotL1SignerMissing", _ -> true);
    await("HotShotL1MessagesWait", _ -> true);
  }

  /** The observer runs without the version that exists only in tests. */
  @Test
  @Order(11)
  void theNetworkMovesToAVersionThatANodeLacks() {
    network.sequencer(1).kill();
    network.sequencer(2).kill();
    List.of(1, 2, 4).forEach(this::restartWithNextVersion);
    await("HotShotVersionUnknown", isAbout("instance", "127.0.0.1:" + observerPort));
  }

  private void restartWithNextVersion(int node) {
    configure(node, "--protocol-version=5");
    network.sequencer(node).start(WITH_NEXT_VERSION);
  }

  @Test
  @Order(12)
  void eachRuleHasHadItsFault() {
    assertEquals(prometheus.names().get("hotshot"), fired);
    // Settlement needs contracts and a payer; SettlementAlertsTest of evm-node has its faults. A
    // sequencer has no state machine, whose rules ScrapeIntervalTest fires.
    assertEquals(
        Set.of("hotshot", "hotshot-state", "hotshot-settlement"), prometheus.names().keySet());
  }

  private void await(String name, Predicate<Alert> isMeant) {
    Eventually.until(
        name,
        () ->
            prometheus.alerts().stream()
                .anyMatch(
                    alert -> alert.isFiring() && alert.name().equals(name) && isMeant.test(alert)));
    fired.add(name);
  }

  private static Predicate<Alert> isAbout(String label, String value) {
    return alert -> {
      assertTrue(!alert.text().contains("no value"), alert.text());
      return alert.labels().path(label).asString("").equals(value);
    };
  }
}
