package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.Rejoining;
import io.hotshot4j.api.Timing;
import io.hotshot4j.program.internal.options.MeshSettings;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What /readyz says of a node that reaches too few members, on each transport. */
class TransportProblemsTest {
  private final FakeNode node = new FakeNode();
  private final RunState state = new RunState("starting", () -> 0);

  private TransportProblems using(String relay) {
    var nats =
        new NetworkSettings.Nats(
            List.of(), Optional.empty(), Optional.empty(), false, "", Optional.empty());
    TransportProblems obstacles =
        new TransportProblems(
            new NetworkSettings(
                Optional.of(new CdnAddress("localhost", 1)).filter(_ -> relay.equals("cdn")),
                Optional.of(MeshSettings.DEFAULTS),
                Optional.of(nats).filter(_ -> relay.equals("nats")),
                Timing.defaults()));
    state.explainBy(obstacles);
    state.connected("starting");
    return obstacles;
  }

  private void start() {
    node.connected = false;
    node.rejoining = Optional.of(new Rejoining(List.of(), 0, 3, Optional.empty(), List.of()));
    state.start(node, new Health(Timing.defaults(), () -> 4));
  }

  private void assertSays(String... parts) {
    String detail = state.readiness().detail();
    for (String part : parts) {
      assertTrue(detail.contains(part), detail);
    }
    assertFalse(detail.contains("intact state"), detail);
  }

  @ParameterizedTest
  @CsvSource({"none", "nats", "cdn"})
  void namesAFailureOfTheMeshWhileItLasts(String relay) {
    String cause = "the host name is unknown";
    TransportProblems obstacles = using(relay);
    obstacles.ofMesh(() -> List.of(cause));
    assertSays("starting", cause);
    start();
    assertSays("joining", cause);
    assertFalse(state.readiness().detail().contains("--storage"));
    obstacles.ofMesh(List::of);
    assertFalse(state.readiness().detail().contains(cause));
  }

  @ParameterizedTest
  @CsvSource({
    "cdn, no connection, --cdn-url",
    "cdn, this key is in use by another process, --key",
    "nats, Connection refused, --nats-url",
    "nats, its certificate is not accepted, --nats-ca",
    "nats, the server denies access, --nats-credentials"
  })
  void namesAProblemOfTheRelayWhileItLasts(String relay, String cause, String option) {
    TransportProblems obstacles = using(relay);
    obstacles.ofRelay(Optional.of(cause));
    start();
    assertSays(cause, option);
    obstacles.ofRelay(Optional.empty());
    assertFalse(state.readiness().detail().contains(cause));
  }

  @ParameterizedTest
  @CsvSource({"none, add them to --peers", "nats, --genesis or --nats-subject-prefix"})
  void namesWhatCanHideMembersWithoutAnError(String relay, String advice) {
    using(relay);
    start();
    assertSays(advice);
  }

  @Test
  void aReadyNodeListsNoObstacles() {
    using("cdn").ofRelay(Optional.of("no connection"));
    state.start(node, new Health(Timing.defaults(), () -> 4));
    assertEquals("member in view 9", state.readiness().detail());
  }

  @Test
  void anOutdatedReasonOfTheApplicationIsNotAddedToItsCurrentOne() {
    using("none");
    state.needs(() -> Optional.of("the client must sync"));
    node.readiness =
        Optional.of(NodeReadiness.of(NodeReadiness.Reason.APPLICATION_NOT_READY, "connecting"));
    state.start(node, new Health(Timing.defaults(), () -> 4));
    assertEquals("the client must sync", state.readiness().detail());
  }
}
