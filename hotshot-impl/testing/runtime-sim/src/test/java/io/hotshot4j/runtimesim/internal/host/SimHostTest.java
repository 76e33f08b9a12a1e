package io.hotshot4j.runtimesim.internal.host;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.runtimesim.disk.DiskFaults;
import io.hotshot4j.runtimesim.disk.MirroredDisk;
import io.hotshot4j.runtimesim.internal.l1.ModelL1;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FreshSeeds;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimHostTest {
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).toList();
  private static final String PAYER = "11".repeat(32);
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add("count", 1));

  /** Four members of a rollup, of which the first posts its states. */
  private static final class Network {
    final Genesis genesis =
        Rollup.genesis(KEYS.stream().map(Seat::of).toList(), COUNTER, ModelL1.CHAIN_ID)
            .withChainId(7);
    final Map<Integer, Rollup<Long>> nodes = new TreeMap<>();
    final SimScheduler time;
    final SimHosts hosts;
    final ModelL1 l1;
    final String bridge;
    long count;

    Network(SimScheduler time, SimHosts hosts) throws Exception {
      this.time = time;
      this.hosts = hosts;
      l1 = new ModelL1(time, ofSeconds(2), 2, 1);
      l1.setBalance(EthereumKey.of(Bytes.ofHex(PAYER)).address(), BigInteger.TEN.pow(20));
      bridge =
          Rollup.deployment(genesis)
              .withoutExit()
              .step(1)
              .deploy(l1.provider("deployer", 0).connect(time), PAYER);
      IntStream.range(0, KEYS.size()).mapToObj(hosts::get).forEach(SimHost::markNewKey);
      IntStream.range(0, KEYS.size()).forEach(this::start);
    }

    void start(int index) {
      hosts
          .get(index)
          .start(boot -> {
            var builder =
                Rollup.builder(
                    boot.node(COUNTER).genesis(genesis),
                    bridge,
                    boot.connect(List.of(l1.provider("node" + index, index))));
            return (index == 0 ? builder.payer(PAYER) : builder).interval(ofSeconds(30)).start();
          })
          .ifPresent(node -> nodes.put(index, node));
    }

    Rollup<Long> node(int index) {
      return Objects.requireNonNull(nodes.get(index));
    }

    void count(int index) throws Exception {
      var state = node(index).state();
      assertTrue(
          time.until(() -> state.readiness().isReady(), ofSeconds(1), ofSeconds(300)),
          () -> state.readiness().toString());
      assertEquals(
          ++count, time.await(state.execute(Transaction.ofUtf8("count")), ofSeconds(60)).result());
    }
  }

  /** Returns a digest of the run. */
  private static String play(long seed) {
    Dice dice = Dice.of(seed);
    Universe universe = new Universe(dice.split(), null);
    universe.faults.only(List.of(), dice);
    SimScheduler.run(
        universe,
        dice,
        time -> {
          Network network = new Network(time, new SimHosts(universe, time, dice, KEYS));
          for (int i = 0; i < KEYS.size(); i++) {
            network.count(i);
          }
          Path backup = network.hosts.file("backup");
          ChainTools.of(network.hosts.get(1).home()).backup(backup);
          for (int fault = 0; fault < 6; fault++) {
            int index = dice.below(KEYS.size());
            SimHost host = network.hosts.get(index);
            switch (fault) {
              case 0 -> host.stop();
              case 1 -> host.cutPower();
              case 2 -> host.loseDisk();
              case 3 -> {
                index = 1;
                network.hosts.get(1).loseDisk();
                ChainTools.of(network.hosts.get(1).home()).restore(backup);
              }
              case 4 -> {
                host.kill();
                time.after(Duration.ofNanos(dice.below(5_000_000)), host::cutPower);
                network.start(index);
              }
              default -> host.pause(ofSeconds(10));
            }
            time.sleep(ofSeconds(5));
            if (!network.hosts.get(index).isUp()) {
              network.start(index);
            }
            network.count(index);
          }

          assertTrue(
              time.until(() -> network.node(2).settledHeight() > 0, ofSeconds(1), ofSeconds(600)),
              () -> network.node(0).problem().toString());

          universe.trace.add(
              network.node(0).state().engine().status().decidedLeaf().toString().hashCode());
        });
    return universe.trace
        + " after "
        + universe.time.events()
        + " events and "
        + universe.time.nowNanos()
        + " ns";
  }

  public static void main(String[] seeds) {
    for (String seed : seeds) {
      System.out.println(play(Long.parseLong(seed)));
    }
  }

  @Test
  @Tag("slow")
  void aRollupSurvivesEveryFaultOfAMachineAndReplaysInAnotherJvm() throws Exception {
    long seed = FreshSeeds.first("simulated machines");
    String digest = play(seed);
    assertEquals(digest, play(seed));
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName(),
                Long.toString(seed))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    assertEquals(
        digest, new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
  }

  @Test
  void aKilledProcessLeavesNoLockAndCannotCleanUp() {
    Dice dice = Dice.of(1);
    Universe universe = new Universe(dice, null);
    List<Path> homes = new ArrayList<>();
    SimScheduler.run(
        universe,
        dice,
        time -> {
          SimHost host = new SimHosts(universe, time, dice, KEYS).get(0);
          homes.add(host.home().path());
          time.after(ofSeconds(1), host::kill);
          assertEquals(
              Optional.empty(),
              host.start(boot -> {
                boot.node(COUNTER);
                assertTrue(host.home().isInUse());
                try {
                  return boot.scheduler().join(new CompletableFuture<AutoCloseable>());
                } finally {
                  SimHosts.unchecked(() -> Files.delete(host.home().keyFile()));
                }
              }));
          assertFalse(host.home().isInUse());
          assertTrue(Files.exists(host.home().keyFile()));
        });
    assertFalse(Files.exists(homes.getFirst()));
  }

  @Test
  void onlyALossOfPowerUndoesUnsyncedWrites(@TempDir Path directory) throws IOException {
    Dice dice = Dice.of(1);
    Universe universe = new Universe(dice, null);
    universe.faults.heal();
    Set<Long> sizes = new TreeSet<>();
    for (int i = 0; i < 20; i++) {
      var disk = new MirroredDisk(directory, new DiskFaults(universe, dice, () -> {}));
      var file = disk.create("file" + i);
      disk.syncDirectory();
      file.write(0, ByteBuffer.allocate(1));
      file.force();
      file.write(1, ByteBuffer.allocate(1));
      assertEquals(2, Files.size(directory.resolve("file" + i)));
      disk.cutPower(dice);
      sizes.add(Files.size(directory.resolve("file" + i)));
    }
    assertEquals(Set.of(1L, 2L), sizes);
  }
}
