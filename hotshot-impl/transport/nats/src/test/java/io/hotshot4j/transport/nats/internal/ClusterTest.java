package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterTest {
  @Test
  void announcedServersComeAfterConfiguredOnesAndKeepTheNameAndLogin() {
    Access access = Access.of(List.of("tls://token@a.test"));
    Server configured = access.servers().get(0);
    Cluster cluster = new Cluster(access.servers());
    cluster.announce(
        cluster.round(null).get(0), List.of("a.test:4222", "192.0.2.1:1", "b.test:2", "not valid"));
    assertEquals(configured, cluster.round(null).get(0).server());
    List<Cluster.Target> round = cluster.round(configured);
    assertEquals(configured, round.get(2).server());
    assertEquals(
        Set.of(
            new Cluster.Target(new Server(true, "192.0.2.1", 1, configured.login()), "a.test"),
            new Cluster.Target(new Server(true, "b.test", 2, configured.login()), "b.test")),
        Set.copyOf(round.subList(0, 2)));
  }

  @Test
  void serversThatACutOffServerWithdrawsAreKeptUntilANewOneIsAnnounced() {
    Cluster cluster = new Cluster(Access.of(List.of("a.test")).servers());
    Cluster.Target by = cluster.round(null).get(0);
    cluster.announce(by, List.of("b.test:1", "c.test:1", "d.test:1"));
    List<Cluster.Target> round = cluster.round(null);
    cluster.announce(by, List.of("b.test:1"));
    assertEquals(round, cluster.round(null));
    cluster.announce(by, List.of("b.test:1", "e.test:1"));
    assertEquals(3, cluster.round(null).size());
  }
}
