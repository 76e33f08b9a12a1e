package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.Vote;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Faulty leaders propose as late as they can. They also withhold the certificate of the view before
 * theirs and keep their block from the next leader, to lengthen the views of honest leaders. With
 * false heartbeats, the first of them in a round also uses most of the budget for builds.
 */
@SuppressWarnings("NullAway.Init") // The test begins by setting the fields.
class InflatedTimeoutTest {
  private final Set<View> proposed = new HashSet<>();
  private final Map<Integer, Long> lastDuration = new HashMap<>();
  private Cluster cluster;
  private int members;
  private int apart;
  private boolean withholds;
  private long budgetMillis;
  private int sender;
  private long longestStall;

  private boolean isFaulty(int seat) {
    return seat % apart == 2 && seat < members - 1;
  }

  private int leader(View view) {
    return (int) (view.value() % members);
  }

  @Test
  @Tag("slow")
  void withholdingAtMostDoublesARoundAndRaisesNoTimeout() {
    assertAtMostDoubled(19, 3, 3, 0);
  }

  @Test
  void thatHoldsTogetherWithFalseHeartbeats() {
    assertAtMostDoubled(19, 3, 3, 1_000);
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0} members, faulty seats {1} apart, heartbeats for {2} ms")
  @CsvSource({"19, 3, 0", "31, 3, 0", "31, 4, 0", "19, 3, 1000", "31, 3, 1800"})
  void thatHoldsForManyRoundsAndMembers(int size, int distance, long budget) {
    assertAtMostDoubled(size, distance, 6, budget);
  }

  private static void assertAtMostDoubled(int size, int distance, int rounds, long budget) {
    long onlyLate = new InflatedTimeoutTest().longestRoundMillis(size, distance, false, 1, 0);
    long longest =
        new InflatedTimeoutTest().longestRoundMillis(size, distance, true, rounds, budget);
    assertTrue(longest <= 2 * onlyLate + budget, longest + " ms instead of " + onlyLate);
  }

  private long longestRoundMillis(
      int size, int distance, boolean withholding, int rounds, long budget) {
    budgetMillis = budget;
    members = size;
    apart = distance;
    withholds = withholding;
    cluster = new Cluster(size, 0, Timing.defaults());
    cluster.lost =
        (from, _) -> {
          sender = from;
          return false;
        };
    cluster.payloadLost = (from, to) -> withholds && isFaulty(from) && to == (from + 1) % members;
    cluster.messageLost =
        (to, message) -> {
          if (message instanceof Proposal proposal && proposed.add(proposal.view())) {
            cluster.agenda.after(0, () -> cluster.node(0).submit("after " + proposal.view()));
            if (isFaulty(sender)) {
              proposeLate(proposal);
              if (!withholds) {
                var qc = new Certificates(proposal.justify(), Optional.empty());
                cluster.nodes.forEach(
                    node -> cluster.node(leader(proposal.view())).forge(node, qc));
              }
            }
          }
          boolean request = message instanceof BlockRequest || message instanceof RangeRequest;
          return isFaulty(to) ? request : isFaulty(sender);
        };
    cluster.start();
    cluster.node(0).submit("first");

    List<Long> roundMillis = new ArrayList<>();
    Cluster.Node watcher = cluster.node(0);
    for (int round = 0; round < rounds; round++) {
      long began = cluster.now();
      for (int turn = 0; turn < members; turn++) {
        View view = watcher.view();
        long entered = cluster.now();
        cluster.runUntil("view " + view, () -> watcher.view().isAfter(view), 600_000);
        lastDuration.put(leader(view), cluster.now() - entered);
      }
      roundMillis.add((cluster.now() - began) / Cluster.MILLI);
    }

    List<Long> lost = Outcomes.lostViews(watcher, members, _ -> true);
    String outcome =
        "%d faulty leaders held a view for up to %d ms; rounds took %s ms; failed views: %s"
            .formatted(
                IntStream.range(0, members).filter(this::isFaulty).count(),
                longestStall / Cluster.MILLI,
                roundMillis,
                lost);
    System.out.println(outcome);
    assertTrue(longestStall <= (500 + budget) * Cluster.MILLI, outcome);
    assertTrue(longestStall >= budget * Cluster.MILLI, outcome);
    return Collections.max(roundMillis);
  }

  /** Waits for most of the timeout that would follow if the stretched views counted. */
  private void proposeLate(Proposal proposal) {
    View view = proposal.view();
    Cluster.Node watcher = cluster.node(0);
    if (view.isAfter(watcher.view())) {
      cluster.agenda.after(Cluster.MILLI, () -> proposeLate(proposal));
      return;
    }
    List<Long> durations = lastDuration.values().stream().sorted((a, b) -> b.compareTo(a)).toList();
    long slow = durations.size() > members / 3 ? durations.get(members / 3) : 0;
    long extension = leader(view) == 2 ? budgetMillis * Cluster.MILLI : 0;
    long stall = Math.max(500 * Cluster.MILLI, 4 * slow) * 8 / 10 + extension;
    var heartbeat = new Certificates(proposal.justify(), Optional.empty());
    for (long at = 0; budgetMillis > 0 && at < stall; at += 50 * Cluster.MILLI) {
      cluster.agenda.after(
          at, () -> cluster.nodes.forEach(to -> cluster.node(leader(view)).forge(to, heartbeat)));
    }
    cluster.agenda.after(stall, () -> release(proposal, stall));
  }

  /** Shows the block to all but the next leader, and gives that one the faulty members' votes. */
  private void release(Proposal proposal, long stall) {
    View view = proposal.view();
    if (cluster.node(0).view().equals(view) && !cluster.node(0).replica.status().gaveUp()) {
      longestStall = Math.max(longestStall, stall);
    }
    Cluster.Node next = cluster.node(leader(view.next()));
    var leaf = proposal.block().commitment();
    Statement statement = Statement.vote(cluster.genesis.domain(), Epoch.FIRST, view, leaf);
    for (Cluster.Node node : cluster.nodes) {
      if (isFaulty(node.index)) {
        var signature = ToyCrypto.sign(node.key, statement);
        node.forge(next, new Vote(view, Epoch.FIRST, leaf, node.index, signature));
      } else if (node != next || !withholds) {
        cluster.node(leader(view)).forge(node, proposal);
      }
    }
  }
}
