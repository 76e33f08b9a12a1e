package io.hotshot4j.runtimesim.internal.host;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FreshSeeds;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes the four members of a network that signs for L1. */
@Tag("slow")
class LeavingTest {
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 6).mapToObj(Ed25519::insecureKeyPair).toList();
  private static final Genesis GENESIS =
      GenesisRulesAndMachineVersion.newest(1)
          .applyTo(Settlement.genesisWithoutL1(KEYS.stream().limit(4).map(Seat::of).toList()));

  private record Counter(int machineVersion) implements StateMachine<Long> {
    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      return Outcome.done(state.add("count", 1));
    }
  }

  private record Node(ReplicatedState<Long> state, Members members, Settlement settlement) {
    EpochStatus status() {
      return state.engine().epochStatus();
    }

    boolean hasCertificate() {
      return settlement.endSignatures(Epoch.FIRST).filter(EndSignatures::complete).isPresent();
    }

    boolean isOutdated() {
      return state.readiness().reason() == NodeReadiness.Reason.VERSION_UNKNOWN;
    }
  }

  private interface Script {
    void play(Network net) throws Exception;
  }

  private static final class Network {
    final Map<Integer, Node> nodes = new TreeMap<>();
    final Set<Integer> wrong = new HashSet<>();
    final SimScheduler time;
    final SimHosts hosts;

    Network(SimScheduler time, SimHosts hosts) {
      this.time = time;
      this.hosts = hosts;
    }

    /** Starts or restarts nodes with a version of the machine. */
    void start(int version, List<Integer> indices) {
      for (int index : indices) {
        hosts.get(index).kill();
        Members members = Members.create();
        KeyPair key = Ed25519.insecureKeyPair(wrong.contains(index) ? 100 + index : index);
        Settlement settlement = Settlement.builder().members(members).key(key).build();
        assertTrue(settlement.reasonToStay().isPresent());
        var state =
            hosts
                .get(index)
                .start(boot ->
                    boot.node(new Counter(version))
                        .genesis(GENESIS)
                        .with(members)
                        .with(settlement)
                        .engine(it -> it.changePatience(ofSeconds(20)))
                        .start());
        nodes.put(index, new Node(state.orElseThrow(), members, settlement));
        assertFalse(node(index).status().mayLeave());
      }
    }

    Node node(int index) {
      return Objects.requireNonNull(nodes.get(index));
    }

    void await(int seconds, BooleanSupplier condition) throws Exception {
      assertTrue(
          time.until(condition, ofMillis(20), ofSeconds(seconds)),
          () ->
              nodes.values().stream()
                  .map(it -> it.state().readiness() + " " + it.status())
                  .toList()
                  .toString());
    }

    long count(int index) throws Exception {
      ReplicatedState<Long> state = node(index).state();
      await(120, () -> state.readiness().isReady());
      return time.await(state.execute(Transaction.ofUtf8("count")), ofSeconds(60)).result();
    }

    /** Replaces members 2 and 3, or one of them, by nodes 4 and 5. */
    void replace(int... leavers) throws Exception {
      count(0);
      Change change =
          node(0)
              .members()
              .propose(
                  Duration.ofDays(1),
                  next ->
                      IntStream.of(leavers)
                          .forEach(it ->
                              next.remove(KEYS.get(it).publicKey())
                                  .add(Seat.of(KEYS.get(it + 2)))));
      for (KeyPair key : KEYS.subList(0, 3)) {
        change = change.approvedBy(Ed25519.signer(key));
      }
      node(0).members().submit(change);
    }

    void assertHeldBack(String committee) throws Exception {
      time.sleep(ofSeconds(60));
      count(0);
      assertEquals(Epoch.FIRST, node(0).status().membership().epoch());
      String why = node(0).status().change().orElseThrow().heldBack().orElseThrow();
      assertTrue(why.startsWith(committee) && why.contains("wrong Ethereum key"), why);
    }
  }

  private static void play(Script script) {
    long seed = FreshSeeds.first("leaving members");
    System.out.println("seed " + seed);
    Dice dice = Dice.of(seed);
    Universe universe = new Universe(dice.split(), null);
    universe.faults.only(List.of(), dice);
    SimScheduler.run(
        universe,
        dice,
        time -> {
          var hosts = new SimHosts(universe, time, dice, KEYS);
          IntStream.range(0, GENESIS.committee().size())
              .mapToObj(hosts::get)
              .forEach(SimHost::markNewKey);
          script.play(new Network(time, hosts));
        });
  }

  @Test
  void leaversWithTheOldMachineStayUntilTheirEndIsStored() {
    play(net -> {
      net.start(1, List.of(2, 3));
      net.start(2, List.of(0, 1, 4, 5));
      net.replace(2, 3);
      assertEquals(Optional.of("it is a member"), net.node(2).settlement().reasonToStay());
      net.await(60, () -> net.node(2).status().mayLeave() || net.node(2).isOutdated());
      // Members 0 and 1 may have declared before the end, but the switch needs all four.
      assertTrue(
          net.node(2).status().mayLeave()
              || (net.node(4).hasCertificate() && net.node(5).hasCertificate()));
      net.await(60, () -> net.node(2).status().mayLeave());
      assertTrue(IntStream.of(0, 1, 4, 5).filter(it -> net.node(it).hasCertificate()).count() > 2);
      net.await(120, () -> net.node(3).isOutdated() && net.node(3).status().mayLeave());
    });
  }

  @Test
  void anOutdatedNodeSignsAnEndThatWasAllowedWithoutIt() {
    play(net -> {
      net.wrong.add(1);
      net.start(1, List.of(3));
      net.start(2, List.of(0, 1, 2, 5));
      net.count(3);
      IntStream.range(0, 3).forEach(it -> net.node(it).state().approveUpgrade(2));
      net.await(120, net.node(3)::isOutdated);
      net.count(0);
      net.hosts.get(3).kill();
      net.replace(3);
      net.assertHeldBack("the current");
      IntStream.of(0, 1, 2, 5)
          .forEach(it -> net.node(it).settlement().allowUncertifiedEnd(Epoch.FIRST));
      net.await(60, () -> net.node(0).status().membership().epoch().value() == 2);
      net.count(5);
      assertFalse(net.node(5).hasCertificate());

      net.start(1, List.of(3));
      assertTrue(net.node(3).isOutdated());
      net.await(60, () -> net.node(3).status().mayLeave());
      assertTrue(net.node(5).hasCertificate());
      net.start(2, List.of(3));
      net.await(60, () -> net.node(3).state().summary().equals(net.node(0).state().summary()));
    });
  }

  @Test
  void oneWrongKeyIsReportedAndDelaysNoChange() {
    play(net -> {
      net.wrong.add(1);
      net.start(1, List.of(1));
      assertTrue(net.node(1).settlement().keyProblem().orElseThrow().startsWith("this node"));
      net.start(1, List.of(0, 2, 3, 5));
      net.replace(3);
      net.await(15, net.node(5)::hasCertificate);
      net.await(15, () -> net.node(0).settlement().keyProblem().isPresent());
      net.wrong.clear();
      net.start(1, List.of(1));
      net.await(15, () -> net.node(0).settlement().keyProblem().isEmpty());
    });
  }

  @Test
  void newcomersWithWrongKeysWaitUntilTheirCommitteeCouldSign() {
    play(net -> {
      net.wrong.addAll(List.of(4, 5));
      net.start(1, List.of(0, 1, 2, 3, 4, 5));
      assertEquals(Optional.empty(), net.node(4).settlement().keyProblem());
      net.replace(2, 3);
      net.assertHeldBack("the next");
      assertTrue(net.node(4).settlement().keyProblem().orElseThrow().startsWith("this node"));
      net.wrong.remove(4);
      net.start(1, List.of(4));
      net.await(120, () -> net.node(3).status().mayLeave());
    });
  }
}
