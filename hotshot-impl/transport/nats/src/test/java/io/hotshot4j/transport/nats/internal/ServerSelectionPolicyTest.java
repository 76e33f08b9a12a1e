package io.hotshot4j.transport.nats.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes on three servers whose routes fail, in ticks of 500 ms that begin with the failure. */
class ServerSelectionPolicyTest {
  private static final long SEED = 4903;
  private static final int SERVERS = 3;
  private static final int SURVEY_TICKS = 3;

  /** With these, 5 s of the 15 s are left for deciding. */
  private static final int SLOWEST_TICKS = 20;

  private static final BiPredicate<Integer, Integer> LAST_IS_CUT_OFF =
      (a, b) -> a.equals(b) || (a != 2 && b != 2);

  private final Random random = new Random(SEED);

  @BeforeAll
  static void printSeed() {
    System.out.println("seed " + SEED);
  }

  private static PublicKey key(int number) {
    return new PublicKey(Bytes.wrap(new byte[] {(byte) number}));
  }

  private static Committee committee(int size) {
    return Committee.ofEqualStake(
        IntStream.range(0, size).mapToObj(ServerSelectionPolicyTest::key).toList());
  }

  /** Does what {@link BetterServerSearch} does, with a survey of three ticks. */
  private final class Node {
    final PeerId id;
    final ServerSelectionPolicy placement;
    final Map<PeerId, Integer> heardAt = new HashMap<>();
    Committee committee;
    boolean isMember = true;
    boolean canMove = true;
    int server;
    int surveyEnd;
    @Nullable Map<Integer, Set<PeerId>> survey;

    Node(int number, Committee committee, int server) {
      id = key(number).toPeerId();
      placement = new ServerSelectionPolicy(id, random);
      this.committee = committee;
      this.server = server;
    }
  }

  private final class Network {
    final List<Node> nodes = new ArrayList<>();
    final Committee committee;
    BiPredicate<Integer, Integer> routes = LAST_IS_CUT_OFF;
    int now;
    int moves;
    int surveys;

    /** The digits of {@code places} in base 3 are the servers of the running members. */
    Network(Committee committee, int running, int places) {
      this.committee = committee;
      for (int i = 0, rest = places; i < running; i++, rest /= SERVERS) {
        nodes.add(new Node(i, committee, rest % SERVERS));
      }
      nodes.forEach(node -> nodes.forEach(other -> node.heardAt.put(other.id, 0)));
    }

    Set<PeerId> heardOn(int server) {
      Set<PeerId> heard = new HashSet<>();
      for (Node node : nodes) {
        if (node.isMember && routes.test(server, node.server)) {
          heard.add(node.id);
        }
      }
      return heard;
    }

    /** All nodes act on the same view, which is the worst case for moves that cross. */
    void tick() {
      now++;
      List<Set<PeerId>> heard = IntStream.range(0, SERVERS).mapToObj(this::heardOn).toList();
      for (Node node : nodes) {
        heard.get(node.server).forEach(peer -> node.heardAt.put(peer, now));
        node.heardAt.values().removeIf(at -> now - at > PeerSessionTable.SILENT_TICKS);
        Map<Integer, Set<PeerId>> survey = node.survey;
        if (!node.canMove || node.placement.tick(node.committee, node.heardAt.keySet())) {
          node.survey = null;
        } else if (survey == null && node.placement.isSurveyDue()) {
          surveys++;
          node.survey = new TreeMap<>();
          node.surveyEnd = now + SURVEY_TICKS;
        } else if (survey != null) {
          for (int server = 0; server < SERVERS; server++) {
            survey.computeIfAbsent(server, _ -> new HashSet<>()).addAll(heard.get(server));
          }
          if (now == node.surveyEnd) {
            finish(node, survey);
          }
        }
      }
    }

    private void finish(Node node, Map<Integer, Set<PeerId>> survey) {
      node.survey = null;
      Set<PeerId> here = survey.getOrDefault(node.server, Set.of());
      survey.remove(node.server);
      var better = node.placement.choose(node.committee, here, survey);
      node.server = better.orElse(node.server);
      moves += better.isPresent() ? 1 : 0;
    }

    void run(int ticks) {
      for (int i = 0; i < ticks; i++) {
        tick();
      }
    }

    boolean hasQuorum(Node node) {
      Set<PeerId> heard = heardOn(node.server);
      long stake =
          committee.members().stream()
              .filter(member -> heard.contains(member.key().toPeerId()))
              .mapToLong(Member::stake)
              .sum();
      return stake >= committee.quorum();
    }

    /** Every node that can move has a quorum after this time, and none moves again. */
    void settlesWithin(int ticks) {
      String before = toString();
      run(ticks);
      assertTrue(
          nodes.stream().allMatch(node -> !node.canMove || hasQuorum(node)),
          () -> before + " became " + this);
      staysFor(20);
    }

    void staysFor(int ticks) {
      int before = moves;
      run(ticks);
      assertEquals(before, moves, this::toString);
    }

    @Override
    public String toString() {
      return nodes.stream().map(each -> each.server + (each.canMove ? "" : "!")).toList()
          + " of "
          + committee.size();
    }
  }

  private static int placements(int nodes) {
    return (int) Math.pow(SERVERS, nodes);
  }

  @Test
  @Tag("slow")
  void everyPlacementOfUpToSixMembersGathersAQuorumWithinSixSeconds() {
    for (int size = 1; size <= 6; size++) {
      Committee committee = committee(size);
      for (int running = (int) committee.quorum(); running <= size; running++) {
        for (int places = 0; places < placements(running); places++) {
          Network network = new Network(committee, running, places);
          network.settlesWithin(12);
          assertTrue(network.moves < running, network::toString);
        }
      }
    }
  }

  @Test
  void membersAlsoGatherWhenAllRoutesOrOnlyOneHaveFailed() {
    for (int places = 0; places < placements(5); places++) {
      Network apart = new Network(committee(5), 5, places);
      apart.routes = Integer::equals;
      apart.settlesWithin(12);
      // A server forwards only its own clients' messages, so 1 does not join 0 and 2.
      Network chain = new Network(committee(5), 5, places);
      chain.routes = (a, b) -> Math.abs(a - b) < 2;
      chain.settlesWithin(SLOWEST_TICKS);
    }
  }

  @Test
  void theOthersJoinMembersThatCannotMove() {
    for (int size = 2; size <= 4; size++) {
      Committee committee = committee(size);
      for (int running = (int) committee.quorum(); running <= size; running++) {
        for (int places = 0; places < placements(running); places++) {
          for (int fixed = 1; fixed < 1 << running; fixed++) {
            checkWithFixed(new Network(committee, running, places), fixed);
          }
        }
      }
    }
  }

  private static void checkWithFixed(Network network, int fixed) {
    int[] stuck = new int[2];
    for (int i = 0; i < network.nodes.size(); i++) {
      Node node = network.nodes.get(i);
      node.canMove = (fixed >> i & 1) == 0;
      stuck[node.server / 2] += node.canMove ? 0 : 1;
    }
    if (network.nodes.size() - Math.min(stuck[0], stuck[1]) >= network.committee.quorum()) {
      network.settlesWithin(SLOWEST_TICKS);
    } else {
      network.run(2 * ServerSelectionPolicy.MEMORY_TICKS);
      assertTrue(network.moves <= 6 * network.nodes.size(), network::toString);
    }
  }

  @Test
  void membersWithUnequalStakesThatStartAtAnyTimeGatherAQuorum() {
    for (int round = 0; round < 300; round++) {
      int size = 2 + random.nextInt(9);
      Committee committee =
          Committee.of(
              IntStream.range(0, size)
                  .mapToObj(i -> new Member(key(i), 1 + random.nextInt(5)))
                  .toList());
      Network network = new Network(committee, 0, 0);
      int serverOfFixed = random.nextInt(SERVERS);
      for (int i = 0; i < size; i++) {
        network.run(random.nextInt(8));
        boolean canMove = random.nextInt(4) > 0;
        Node node = new Node(i, committee, canMove ? random.nextInt(SERVERS) : serverOfFixed);
        node.canMove = canMove;
        network.nodes.add(node);
      }
      network.settlesWithin(2 * SLOWEST_TICKS);
    }
  }

  @Test
  void withoutAQuorumOfRunningMembersTheRestGathersAndStays() {
    for (int places = 0; places < placements(4); places++) {
      Network network = new Network(committee(7), 4, places);
      network.run(12);
      assertEquals(4, network.heardOn(network.nodes.getFirst().server).size());
      network.staysFor(2 * ServerSelectionPolicy.MEMORY_TICKS);
      assertTrue(network.surveys <= 4 * 20, network::toString);
    }
  }

  @Test
  void nobodyMovesInAHealthyClusterAndAQuorumDoesNotEvenSurvey() {
    for (int running = 1; running <= 4; running++) {
      for (int places = 0; places < placements(running); places++) {
        Network network = new Network(committee(4), running, places);
        network.routes = (_, _) -> true;
        network.staysFor(40);
        assertEquals(running >= 3, network.surveys == 0);
      }
    }
  }

  @Test
  void anObserverAndANodeWithAnOutdatedCommitteeFindTheMembers() {
    Network network = new Network(committee(4), 4, 0);
    Node observer = new Node(9, committee(4), 2);
    observer.isMember = false;
    Committee former = Committee.ofEqualStake(List.of(key(7), key(8)));
    network.nodes.addAll(List.of(observer, new Node(7, former, 2)));
    network.settlesWithin(12);
  }
}
