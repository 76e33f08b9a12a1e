package io.hotshot4j.transport.nats;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Real servers that answer their clients, but do not reach each other. All members are needed. */
@Tag("slow")
class CutOffTest {
  private static final String CLUSTER = "cluster { name: test, listen: \"127.0.0.1:-1\", %s }";

  @RegisterExtension final Nodes nodes = new Nodes();
  private final Deque<AutoCloseable> parts = new ArrayDeque<>();
  private int length = 100_000;

  @AfterEach
  void stop() throws Exception {
    nodes.close();
    for (AutoCloseable part : parts) {
      part.close();
    }
  }

  private <T extends AutoCloseable> T keep(T part) {
    parts.push(part);
    return part;
  }

  private NatsServer server(String configuration) {
    return keep(NatsServer.start(configuration));
  }

  private Nodes.Node oneOfTwo(int number, String... urls) {
    return nodes.start(
        number, NatsOptions.of(Nodes.genesis(0, 1), Nodes.crypto(number), List.of(urls)));
  }

  private void exchange(Nodes.Node one, Nodes.Node other) {
    one.reaches(other, ++length % 1_000);
    other.reaches(one, ++length % 1_000);
    one.reaches(other, ++length);
    other.reaches(one, ++length);
  }

  @Test
  void nodesLeaveAServerThatHasLostItsRouteForOneThatItHadAnnounced() throws IOException {
    NatsServer good = server(CLUSTER.formatted(""));
    Cable route = keep(new Cable(good.routePort()));
    NatsServer cutOff = server(CLUSTER.formatted("routes: [\"nats://" + route.address() + "\"]"));
    Nodes.Node a = nodes.start(0, cutOff.url());
    Nodes.Node b = nodes.start(1, good.url());
    Nodes.Node c = nodes.start(2, good.url());
    Nodes.Node observer = nodes.start(7, cutOff.url());
    exchange(a, b);
    exchange(observer, c);
    route.cut("");
    exchange(a, b);
    exchange(a, c);
    exchange(observer, c);
  }

  @Test
  void theFirstMemberJoinsOneThatKnowsOnlyItsOwnServer() throws IOException {
    NatsServer first = server("");
    NatsServer second = server("");
    Cable later = keep(new Cable());
    Nodes.Node a = oneOfTwo(0, first.url(), later.address());
    Nodes.await("the start", a.started::isDone);
    later.leadTo(second.port);
    exchange(a, oneOfTwo(1, second.url()));
  }

  @Test
  void behindALoadBalancerBothConnectionsEndOnTheOtherMembersServer() throws IOException {
    NatsServer good = server(CLUSTER.formatted(""));
    Cable balancer = keep(new Cable(server(CLUSTER.formatted("")).port, good.port));
    exchange(oneOfTwo(0, good.url()), oneOfTwo(1, balancer.address()));
  }

  @Test
  void aBulkConnectionThatCannotFollowLeavesACutOffServerByItself() throws IOException {
    NatsServer good = server("");
    NatsServer cutOff = server("");
    Cable full = keep(new Cable(good.port));
    Cable toCutOff = keep(new Cable());
    Cable toGood = keep(new Cable());
    Nodes.Node a = oneOfTwo(0, good.url());
    Nodes.Node b = oneOfTwo(1, full.address(), toCutOff.address(), toGood.address());
    exchange(a, b);
    toCutOff.leadTo(cutOff.port);
    full.cut(" bulk");
    Nodes.await("the bulk connection", () -> cutOff.clients() > 0);
    toGood.leadTo(good.port);
    exchange(a, b);
  }

  /** A current server closes a leaf connection that brings more than its own limit. */
  @Test
  void largeFramesCrossALeafConnectionToAServerWithALowerLimit() {
    NatsServer hub = server("leafnodes { listen: \"127.0.0.1:-1\" }");
    NatsServer leaf =
        server(
            "max_payload: 8KB\nleafnodes { remotes: [{url: \"nats://127.0.0.1:%d\"}] }"
                .formatted(hub.leafPort()));
    exchange(oneOfTwo(0, hub.url()), oneOfTwo(1, leaf.url()));
    assertFalse(leaf.log().contains("maximum payload"), leaf.log());
  }
}
