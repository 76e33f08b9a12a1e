package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.Vote;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A committee too large for broadcast votes by default, in which some members raise the limit. */
class VoteBroadcastTest {
  private static final int MEMBERS = Limits.VOTE_TO_EVERYONE_MEMBERS + 1;

  /** Starts a cluster whose first members have this limit. */
  private static Cluster start(int configured, int limit, Availability availability) {
    Cluster cluster = new Cluster(MEMBERS, 0, Fixture.fastTiming(), availability);
    for (int i = 0; i < configured; i++) {
      cluster.node(i).voteBroadcastLimit = limit;
    }
    cluster.nodes.forEach(Cluster.Node::restart);
    cluster.run(10);
    return cluster;
  }

  /** Returns the time until every running member has decided a new transaction. */
  private static long millisToDecide(Cluster cluster, String transaction) {
    long start = cluster.now();
    long before = transactions(cluster.node(0));
    cluster.node(0).submit(transaction);
    cluster.runUntil(
        "the decision",
        () -> cluster.nodes.stream().allMatch(node -> !node.alive || transactions(node) > before),
        30_000);
    return (cluster.now() - start) / Cluster.MILLI;
  }

  private static long transactions(Cluster.Node node) {
    return node.decided.stream().mapToLong(each -> each.block().header().transactionCount()).sum();
  }

  @Test
  void broadcastVotesSaveAMessageDelay() {
    assertEquals(millisAfterGreetings(0) - 1, millisAfterGreetings(MEMBERS));
  }

  /** Members greet each other with one of their first votes, which acts like a broadcast. */
  private static long millisAfterGreetings(int configured) {
    Cluster cluster = start(configured, MEMBERS, Availability.ALL);
    millisToDecide(cluster, "a");
    cluster.run(10);
    return millisToDecide(cluster, "b");
  }

  @ParameterizedTest
  @CsvSource({"16, 1", "17, 16"})
  void aMemberBroadcastsIfTheCommitteeIsWithinItsLimit(int limit, int recipients) {
    Cluster cluster = start(1, limit, Availability.ALL);
    AtomicInteger frames = new AtomicInteger();
    cluster.messageLost =
        (_, message) -> {
          if (message instanceof Vote vote && vote.signer() == 0 && vote.view().value() == 1) {
            frames.incrementAndGet();
          }
          return false;
        };
    millisToDecide(cluster, "a");
    assertEquals(recipients, frames.get());
  }

  /** 11 members are one short of a quorum, and 12 are a quorum. */
  @ParameterizedTest
  @CsvSource({"2, false", "11, false", "12, false", "2, true", "11, true", "12, true", "17, true"})
  @Tag("slow")
  void noMixOfLimitsIsSlowerThanTheDefault(int configured, boolean dispersed) {
    Availability availability = dispersed ? Availability.committee(4) : Availability.ALL;
    Cluster usual = start(0, MEMBERS, availability);
    Cluster mixed = start(configured, MEMBERS, availability);
    for (String transaction : new String[] {"a", "b"}) {
      long expected = millisToDecide(usual, transaction);
      long actual = millisToDecide(mixed, transaction);
      assertTrue(actual <= expected, actual + " ms instead of " + expected);
    }
    long announced =
        mixed.nodes.stream()
            .flatMap(node -> node.sent.stream())
            .filter(DaCertified.class::isInstance)
            .count();
    assertEquals(dispersed ? 2 : 0, announced, "only the leader sends the DA certificate");
  }

  @Test
  void aMixedCommitteeDecidesBehindADeadCollector() {
    Cluster mixed = start(8, MEMBERS, Availability.ALL);
    mixed.node(2).kill();
    millisToDecide(mixed, "a");
    assertEquals(1, mixed.node(0).decided.getFirst().block().view().value());
  }
}
