package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterServerListTest {
  @Test
  void announcedServersComeAfterConfiguredOnesAndKeepTheNameAndLogin() {
    ClusterAccessSettings access = ClusterAccessSettings.of(List.of("tls://token@a.test"));
    ServerUrl configured = access.servers().getFirst();
    ClusterServerList cluster = new ClusterServerList(access.servers());
    cluster.announce(
        cluster.round(null).getFirst(),
        List.of("a.test:4222", "192.0.2.1:1", "b.test:2", "not valid"));
    assertEquals(configured, cluster.round(null).getFirst().server());
    List<ClusterServerList.Target> round = cluster.round(configured);
    assertEquals(configured, round.get(2).server());
    assertEquals(
        Set.of(
            new ClusterServerList.Target(
                new ServerUrl(true, "192.0.2.1", 1, configured.login()), "a.test"),
            new ClusterServerList.Target(
                new ServerUrl(true, "b.test", 2, configured.login()), "b.test")),
        Set.copyOf(round.subList(0, 2)));
  }

  @Test
  void serversThatACutOffServerWithdrawsAreKeptUntilANewOneIsAnnounced() {
    ClusterServerList cluster =
        new ClusterServerList(ClusterAccessSettings.of(List.of("a.test")).servers());
    ClusterServerList.Target by = cluster.round(null).getFirst();
    cluster.announce(by, List.of("b.test:1", "c.test:1", "d.test:1"));
    List<ClusterServerList.Target> round = cluster.round(null);
    cluster.announce(by, List.of("b.test:1"));
    assertEquals(round, cluster.round(null));
    cluster.announce(by, List.of("b.test:1", "e.test:1"));
    assertEquals(3, cluster.round(null).size());
  }
}
