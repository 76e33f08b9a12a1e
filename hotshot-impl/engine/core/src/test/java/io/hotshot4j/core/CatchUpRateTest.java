package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Faulty members waste only their own turns. The late node hears nothing but ranges, which have
 * four blocks and take an honest member 100 ms.
 */
class CatchUpRateTest {
  private static final int HEIGHT = 160;
  private static final long ROUND_TRIP_MILLIS = 100;
  private static final long HONEST_MILLIS = HEIGHT / 4 * ROUND_TRIP_MILLIS;
  private static final Network EQUAL = new Network(1, 1, 1, 1, 1, 1, 1);
  private static final Network UNEQUAL = new Network(1, 1, 1, 1, 1, 1, 50, 50);

  /** A committee and the blocks that it has decided. */
  private static final class Network {
    final long[] stakes;
    final List<Effect.Decided> chain;

    Network(long... stakes) {
      this.stakes = stakes;
      Cluster cluster = cluster(0);
      cluster.start();
      cluster.runUntil("blocks", () -> cluster.node(0).height() >= HEIGHT, 600_000);
      chain = cluster.node(0).decided;
    }

    Cluster cluster(int observers) {
      return new Cluster(stakes, observers, Fixture.fastTiming(), Availability.ALL);
    }
  }

  /** How the faulty members answer a request for a range. */
  private enum Tactic {
    SILENT,
    NOTHING,
    PRUNED,
    ONE_BLOCK_JUST_IN_TIME,
    ONE_BLOCK_IN_THE_NEXT_TURN,
    FULL_RANGE_JUST_IN_TIME,
    ONE_BLOCK_UNASKED
  }

  /** A late node among members that only answer requests for ranges. */
  private static final class Scene {
    final Cluster cluster;
    final Cluster.Node late;
    final List<Effect.Decided> chain;
    int prunedUpTo;

    /** The late node is the last member, or an observer. */
    Scene(Network network, boolean observer) {
      cluster = network.cluster(observer ? 1 : 0);
      late = cluster.node(cluster.nodes.size() - 1);
      chain = network.chain;
    }

    void comeBack(Set<Integer> faulty, Tactic tactic) {
      List<Cluster.Node> others = cluster.nodes.subList(0, late.index);
      for (Cluster.Node node : others) {
        cluster.byzantine.put(
            node.index,
            (_, message) -> {
              if (message instanceof RangeRequest request) {
                int first = (int) request.from().value();
                if (faulty.contains(node.index)) {
                  misbehave(node, tactic, first);
                } else {
                  send(
                      node,
                      ROUND_TRIP_MILLIS - 2,
                      first <= prunedUpTo ? nothing(chain.size()) : Fixture.range(chain, first));
                }
              }
            });
      }
      late.restart();
      others.forEach(node -> late.input(new Input.PeerChanged(node.peer(), true)));
      if (tactic == Tactic.ONE_BLOCK_UNASKED) {
        faulty.stream().sorted().forEach(member -> push(cluster.node(member)));
      }
    }

    private void misbehave(Cluster.Node node, Tactic tactic, int first) {
      switch (tactic) {
        case NOTHING -> send(node, 0, nothing(0));
        case PRUNED -> send(node, 900, nothing(1_000_000));
        case ONE_BLOCK_JUST_IN_TIME -> send(node, 900, single(first));
        case ONE_BLOCK_IN_THE_NEXT_TURN -> send(node, 1_020, single(first));
        case FULL_RANGE_JUST_IN_TIME -> send(node, 900, Fixture.range(chain, first));
        case SILENT, ONE_BLOCK_UNASKED -> {}
      }
    }

    private void push(Cluster.Node node) {
      node.forge(late, single((int) late.height() + 1));
      cluster.agenda.after(950 * Cluster.MILLI, () -> push(node));
    }

    private void send(Cluster.Node node, long millis, RangeResponse range) {
      cluster.agenda.after(millis * Cluster.MILLI, () -> node.forge(late, range));
    }

    private static RangeResponse nothing(long decided) {
      return new RangeResponse(new BlockHeight(decided), List.of(), Optional.empty());
    }

    /** One block, which the sender claims to be its last. */
    private RangeResponse single(int height) {
      Effect.Decided only = chain.get(Math.min(height, chain.size()) - 1);
      return new RangeResponse(
          only.block().height(),
          List.of(new RangeResponse.Entry(only.block(), Bytes.EMPTY)),
          Optional.of(only.proof()));
    }

    void assertCatchesUpWithin(long millis) {
      cluster.agenda.runUntil(() -> late.height() >= HEIGHT, millis);
      assertTrue(late.height() >= HEIGHT, late.height() + " blocks after " + millis + " ms");
      assertEquals(List.of(), late.seeksAbove);
    }
  }

  @ParameterizedTest
  @EnumSource(Tactic.class)
  void aMemberLosesOneSecondToEachFaultyMember(Tactic tactic) {
    Scene scene = new Scene(EQUAL, false);
    scene.comeBack(Set.of(0, 1), tactic);
    scene.assertCatchesUpWithin(HONEST_MILLIS + 2_000);
  }

  /** An observer does not prefetch, so it needs part of a second cycle. */
  @ParameterizedTest
  @EnumSource(Tactic.class)
  void anObserverLosesOneSecondToEachFaultyMemberInACycle(Tactic tactic) {
    Scene scene = new Scene(EQUAL, true);
    scene.comeBack(Set.of(0, 2), tactic);
    scene.assertCatchesUpWithin(HONEST_MILLIS + 3_000 + 5 * ROUND_TRIP_MILLIS);
  }

  @ParameterizedTest
  @EnumSource(names = {"SILENT", "NOTHING", "ONE_BLOCK_IN_THE_NEXT_TURN"})
  void aMajorityOfMembersWithLittleStakeGetsFewTurns(Tactic tactic) {
    Scene scene = new Scene(UNEQUAL, true);
    scene.comeBack(Set.of(0, 1, 2, 3, 4, 5), tactic);
    scene.assertCatchesUpWithin(HONEST_MILLIS + 1_000 + 5 * ROUND_TRIP_MILLIS);
  }

  @ParameterizedTest
  @EnumSource(names = {"ONE_BLOCK_IN_THE_NEXT_TURN", "ONE_BLOCK_UNASKED"})
  void singleBlocksDoNotKeepANodeFromASnapshot(Tactic tactic) {
    Scene scene = new Scene(EQUAL, false);
    scene.prunedUpTo = HEIGHT - 1;
    scene.comeBack(Set.of(0), tactic);
    scene.cluster.runUntil("a snapshot", () -> !scene.late.seeksAbove.isEmpty(), 12_000);
    assertTrue(scene.late.height() > 0, "no block was delivered");
  }

  @Test
  void turnsFollowTheStakeAndEveryMemberHasOne() {
    long[] stakes = {1, 1, 60, 30, 1};
    CatchUpPeerRotation rotation =
        new CatchUpPeerRotation(
            new Cluster(stakes, 0, Fixture.fastTiming(), Availability.ALL).genesis.committee(), 0);
    List<Integer> order = new ArrayList<>();
    while (order.size() < 10 && rotation.advance(_ -> true)) {
      order.add(rotation.current());
    }
    assertEquals(List.of(2, 3, 2, 2, 3, 2, 4, 0, 1, 2), order);
  }
}
