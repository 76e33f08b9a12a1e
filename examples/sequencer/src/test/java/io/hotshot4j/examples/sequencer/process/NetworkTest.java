package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One network of four members through its life. The steps build on each other: starting processes
 * is what costs time here. The fast tier leaves out the later steps, apart from one restart.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(120)
class NetworkTest {
  private static final int MEMBERS = 4;
  private static final int OBSERVER = 5;

  private final List<String> decided = new ArrayList<>();
  private ProcessNetwork network = new ProcessNetwork(Path.of("."), 0);

  @BeforeAll
  void begin(@TempDir Path directory) {
    Hosts byName =
        new Hosts() {
          @Override
          public String api(int node) {
            return "localhost";
          }
        };
    List<String> options = List.of("--start-delay=1s", "--next-view-timeout=5s");
    network = new ProcessNetwork(directory, MEMBERS, byName, NodeApi.TIMEOUT, options);
  }

  @AfterAll
  void end() {
    network.close();
  }

  @Test
  @Order(1)
  @Tag("each-tier")
  void theApiServesBeforeTheCdnIsThere() {
    NodeApi node = network.start(1);
    Eventually.until("node 1 serves", () -> node.get("/healthz").isPresent());
    NodeApi.Answer ready = node.get("/readyz").orElseThrow();
    assertEquals(503, ready.status());
    assertTrue(ready.body().path("message").asString("").contains("tcp://localhost"), "" + ready);
  }

  @Test
  @Order(2)
  @Tag("each-tier")
  void itSaysHowManyAreConnectedAndTakesTransactionsBeforeTheStart() {
    network.cdn().start();
    network.start(2);
    network.start(3);
    Eventually.until(
        "node 1 counts",
        () -> network.api(1).get("/readyz").toString().contains("3/4 nodes connected"));
    decided.add(network.api(1).submit(7, "before the start"));
    assertEquals(0, network.api(1).height().orElse(0));
  }

  @Test
  @Order(3)
  @Tag("each-tier")
  void theNetworkStartsByItselfWithTheLastMember() {
    // J-19, HS-26. S-31: from outside, as a user of the demo would.
    network.start(4);
    for (int node = 1; node <= MEMBERS; node++) {
      network.awaitReady(node);
      network.api(node).awaitTransaction(decided.getFirst());
    }
  }

  @Test
  @Order(4)
  @Tag("each-tier")
  void whatOneNodeTakesEveryNodeAnswersAlike() {
    List<String> hashes = new ArrayList<>();
    for (int node = 1; node <= MEMBERS; node++) {
      hashes.add(network.api(node).submit(node, "to node " + node));
    }
    for (String hash : hashes) {
      JsonNode answer = network.api(1).awaitTransaction(hash);
      for (int node = 2; node <= MEMBERS; node++) {
        assertEquals(
            decidedPart(answer),
            decidedPart(network.api(node).awaitTransaction(hash)),
            "node " + node);
      }
    }
    decided.addAll(hashes);
  }

  @Test
  @Order(5)
  @Tag("slow")
  void aFurtherNodeObservesAndForwards() {
    NodeApi observer = network.start(network.add());
    for (String hash : decided) {
      assertEquals(
          decidedPart(network.api(1).awaitTransaction(hash)),
          decidedPart(network.api(OBSERVER).awaitTransaction(hash)));
    }
    String forwarded = observer.submit(5, "through the observer");
    network.api(1).awaitTransaction(forwarded);
    network.api(OBSERVER).awaitTransaction(forwarded);
    decided.add(forwarded);
    network.awaitReady(OBSERVER);
    assertTrue(observer.get("/readyz").toString().contains("observer"));
  }

  /** Without why it is final: nodes may hold certificates of the same block by other signers. */
  private static JsonNode decidedPart(JsonNode answer) {
    ObjectNode part = answer.deepCopy().asObject();
    assertNotNull(((ObjectNode) part.get("block")).remove("commit_proof"), "a proof");
    return part;
  }

  /** C-02, C-15: one of four dies and comes back. */
  @Test
  @Order(6)
  @Tag("each-tier")
  void c15_oneMemberIsKilledAndRestarted() {
    network.sequencer(2).kill();
    String without = network.api(1).submit(1, "while node 2 is dead");
    network.api(3).awaitTransaction(without);
    network.start(2);
    JsonNode caughtUp = network.api(2).awaitTransaction(without);
    assertEquals(decidedPart(network.api(1).awaitTransaction(without)), decidedPart(caughtUp));
    String through = network.api(2).submit(1, "through node 2 again");
    network.api(4).awaitTransaction(through);
    decided.addAll(List.of(without, through));
  }

  /** N-11: the relay dies with everything it knew. */
  @Test
  @Order(7)
  @Tag("slow")
  void n11_theCdnServerIsKilledAndRestarted() {
    // T-9.
    network.cdn().kill();
    network.cdn().start();
    String after = network.api(3).submit(1, "after the relay came back");
    for (int node = 1; node <= OBSERVER; node++) {
      network.api(node).awaitTransaction(after);
    }
    decided.add(after);
  }

  /** C-14: everything ends and starts again from disk. */
  @Test
  @Order(8)
  @Tag("slow")
  void c14_everythingIsStoppedAndStartedAgain() {
    long before = network.api(1).height().orElse(0);
    for (int node = 1; node <= OBSERVER; node++) {
      assertEquals(143, network.sequencer(node).stop(Duration.ofSeconds(30)), "by SIGTERM");
      assertFalse(network.sequencer(node).log().contains("ERROR"), "node " + node);
    }
    network.cdn().stop(Duration.ofSeconds(30));
    network.cdn().start();
    network.members().forEach(network::start);
    String again = "";
    for (int node = 1; node <= MEMBERS; node++) {
      network.awaitReady(node);
      again = network.api(node).submit(9, "after the restart, " + node);
    }
    network.api(1).awaitTransaction(again);
    assertTrue(network.api(1).height().orElse(0) > before);
    decided.forEach(hash -> network.api(4).awaitTransaction(hash));
  }

  @Test
  @Order(9)
  @Tag("slow")
  void anotherNumberOfNodesIsRefusedWithTheStateDirectory() {
    network.cdn().kill();
    for (int node = 2; node <= MEMBERS; node++) {
      network.sequencer(node).kill();
    }
    network.announce(MEMBERS + 1);
    network.cdn().start();
    // One that runs already goes on serving and trying, and says why. So the server is listening.
    network.sequencer(1).awaitLog("has 4 members");
    network.start(2);
    assertEquals(1, network.sequencer(2).awaitEnd());
    String log = network.sequencer(2).log();
    String last = log.substring(log.lastIndexOf("sequencer: "));
    assertTrue(last.contains(network.state(2).toString()), last);
    assertTrue(last.contains("has 4 members") && last.contains("for 5 nodes"), last);
    assertTrue(network.api(1).get("/healthz").isPresent());
    Eventually.until(
        "node 1 says so to who asks",
        () -> network.api(1).get("/readyz").toString().contains("has 4 members"));
  }
}
