package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.DefaultHotShotNode;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.runtimesim.net.SimTransport;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.storage.MemoryStorage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** N-16: whole nodes, in virtual time, some of them with clocks that are wrong. */
class WrongClocksTest {
  private static final long SECOND = 1_000 * VirtualTime.MILLI;
  private static final NodeOptions OPTIONS =
      NodeOptions.defaults()
          .withTiming(
              Timing.defaults()
                  .withViewTimeout(Duration.ofMillis(500))
                  .withProposeTimes(Duration.ZERO, Duration.ofMillis(200)));

  /** The times of a machine whose wall clock is ahead. */
  private record Ahead(SimScheduling machine, long millis) implements Scheduling {
    @Override
    public long nanoTime() {
      return machine.nanoTime();
    }

    @Override
    public long wallMillis() {
      return machine.wallMillis() + millis;
    }

    @Override
    public Loop loop(String name, Turn turn, Consumer<Throwable> onFailure) {
      return machine.loop(name, turn, onFailure);
    }

    @Override
    public void detach(String name, Runnable task) {
      machine.detach(name, task);
    }

    @Override
    public <T> T await(CompletableFuture<T> future) {
      return machine.await(future);
    }

    @Override
    public boolean isOwnThread() {
      return machine.isOwnThread();
    }
  }

  /** Accepts everything and remembers how far timestamps were ahead when blocks were decided. */
  private record Witness(Scheduling right, List<Long> ahead) implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      StateRef state = StateRef.of(block.block().header().stateCommitment());
      return CompletableFuture.completedStage(Verdict.accept(state));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      ahead.add(block.block().header().timestampMillis() - right.wallMillis());
      return CompletableFuture.completedStage(null);
    }
  }

  private static final SimTransport.Outgoing UNSEEN =
      new SimTransport.Outgoing() {
        @Override
        public boolean leaves(ByteBuffer frame) {
          return true;
        }

        @Override
        public void left() {}
      };

  /** Seconds by which each clock is ahead; a member without any is dead. */
  private static List<String> clocks() {
    return List.of(
        "-11,0,-11,0",
        "-13,0,0,0",
        "-13,0,-13,0",
        "-13,0,0,",
        "0,13,,0",
        "-300,0,0,",
        "0,600,0,",
        "-300,0,600,",
        "-300,0,600,1800");
  }

  @ParameterizedTest
  @Tag("slow")
  @MethodSource("clocks")
  void blocksAreDecidedAsIfAllWereRight(String clocks) {
    assertDecides(clocks, 1, 1);
  }

  @ParameterizedTest
  @Tag("slow")
  @MethodSource("clocks")
  void blocksAreDecidedWithMoreSeeds(String clocks) {
    assertDecides(clocks, 2, 5);
  }

  private static void assertDecides(String clocks, long firstSeed, long lastSeed) {
    String[] offsets = clocks.split(",", -1);
    for (long seed = firstSeed; seed <= lastSeed; seed++) {
      List<List<Long>> decided = run(offsets, seed);
      for (List<Long> ahead : decided) {
        String what = "seed " + seed + ", ahead by " + ahead;
        assertTrue(ahead.size() >= 100, what);
      }
    }
  }

  private static List<List<Long>> run(String[] offsets, long seed) {
    Dice dice = Dice.of(seed);
    Universe universe = new Universe(dice.split(), null);
    universe.faults.heal();
    FakeCrypto crypto = new FakeCrypto();
    List<PublicKey> keys =
        IntStream.range(0, offsets.length).mapToObj(i -> crypto.createKey(i, dice)).toList();
    Genesis genesis = Genesis.of(Committee.ofEqualStake(keys));
    SimNet net = new SimNet(universe, dice, keys.stream().map(PublicKey::toPeerId).toList());
    List<List<Long>> decided = new ArrayList<>();
    for (int i = 0; i < offsets.length; i++) {
      if (offsets[i].isEmpty()) {
        continue;
      }
      SimScheduling machine =
          new SimScheduling(universe, dice.split(), new NodeClock(universe, dice.split()), 200_000);
      List<Long> ahead = new ArrayList<>();
      decided.add(ahead);
      NodeComponents parts =
          new NodeComponents(
              genesis,
              new CryptoSuite(new FakeSigner(crypto, keys.get(i)), crypto, crypto),
              new SimTransport(universe, dice.split(), net, i, UNSEEN),
              MemoryStorage.create(),
              new Witness(machine, ahead),
              OPTIONS);
      Scheduling scheduling = new Ahead(machine, 1_000 * Long.parseLong(offsets[i]));
      machine.onHostThread("start", () -> DefaultHotShotNode.start(parts, scheduling));
    }
    while (universe.time.nowNanos() < 60 * SECOND && universe.time.runNext()) {
      assertEquals(Optional.empty(), universe.violation());
    }
    return decided;
  }
}
