package io.hotshot4j.runtimesim.internal.rollup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How long messages from L1 and calls wait beside a faulty leader, or a handler with a fault. */
@Tag("slow")
class MessageDelaysTest {
  private static final Bytes DATA = Bytes.ofUtf8("a message");

  /** Also takes the test's messages and calls. */
  private final class Hooked extends Bank {

    private int machines;

    @Override
    public StateMachine<?> machine(int version) {
      int parity = machines++ % 2;
      Bank.Machine bank = new Bank.Machine(version);
      return new StateMachine<Long>() {
        @Override
        public Outcome<Long> execute(Store state, Transaction call, BlockInfo block)
            throws Exception {
          return call.bytes().equals(DATA) ? Outcome.done(0L) : bank.execute(state, call, block);
        }

        @Override
        public void onL1Message(Store state, L1Message message, BlockInfo block) {
          if (message.data().equals(DATA)) {
            executed++;
            state.putLong("result", isDisputed ? parity : 0);
          } else {
            bank.onL1Message(state, message, block);
          }
        }
      };
    }
  }

  private final Hooked bank = new Hooked();
  private long executed;
  private boolean isDisputed;

  /** Returns the index of the last message. */
  private static long send(World world, int count) throws InterruptedException {
    Bytes call = new AbiWriter().number(0).bytes(DATA).call("send(uint64,bytes)");
    for (int i = 0; i < count; i++) {
      assertTrue(world.l1.transact(World.address("deployer"), world.bridge, call, BigInteger.ZERO));
    }
    world.sleep(12, 12);
    return world.l1.latest().messages(world.bridge).stream()
        .map(L1Message::data)
        .toList()
        .lastIndexOf(DATA);
  }

  /** Delays each stage until the messages in it, and those before, have taken their time. */
  private final class Slow implements NodeExtension {
    private final SimScheduler time;
    private long busyUntil;

    Slow(SimScheduler time) {
      this.time = time;
    }

    @Override
    public Application wrapApplication(NodeRun run, Application application) {
      InvocationHandler handler =
          (_, method, arguments) -> {
            long before = executed;
            Object result = method.invoke(application, arguments);
            busyUntil =
                Math.max(busyUntil, time.nanoTime())
                    + (executed - before) * WorkLimits.DEFAULT.perCall() * 1_000;
            if (!(result instanceof CompletionStage<?> stage) || busyUntil == time.nanoTime()) {
              return result;
            }
            CompletableFuture<Boolean> free = new CompletableFuture<>();
            time.after(Duration.ofNanos(busyUntil - time.nanoTime()), () -> free.complete(true));
            return free.thenCompose(_ -> stage);
          };
      Class<?>[] types = {StreamingSnapshotApplication.class};
      return (Application) Proxy.newProxyInstance(types[0].getClassLoader(), types, handler);
    }
  }

  /** Returns the blocks with the messages. */
  private static List<DecidedBlock> deliver(World world, int count) throws InterruptedException {
    long last = send(world, count);
    world.await("the messages", () -> world.hasDelivered(last));
    return world.audit.blocksWith(message -> message.data().equals(DATA));
  }

  /** An honest leader leaves the entry out only of a block that replaces a failed one. */
  @Test
  void aFaultyLeaderDelaysMessagesOnlyByItsOwnViews() {
    Story.Scene scene =
        story -> {
          World world = story.world;
          world.suspect.liar.orElseThrow().begin(Event.LYING_MEMBER);
          List<DecidedBlock> entries = deliver(world, 30 * 16);
          DecidedBlock first = entries.getFirst();
          DecidedBlock last = entries.getLast();
          long faulty =
              LongStream.range(first.view().value(), last.view().value())
                  .filter(view ->
                      world
                          .audit
                          .membership()
                          .leader(new View(view))
                          .key()
                          .equals(world.suspect.key()))
                  .count();
          long blocks = last.height().value() - first.height().value() + 1;
          assertTrue(entries.size() <= 31, entries.size() + " entries");
          assertTrue(
              blocks <= entries.size() + 3 * faulty,
              blocks + " blocks, " + faulty + " faulty views");
        };
    Scenes.play(4, bank, scene, Event.LYING_MEMBER);
  }

  @Test
  void sixteenMessagesAtTheWorkLimitAreDecided() {
    Story.Scene scene =
        story -> {
          World world = story.world;
          for (Site site : world.members()) {
            site.extension = Optional.of(new Slow(world.time));
            site.stop();
          }
          List<DecidedBlock> entries = deliver(world, 32);
          long millis =
              world.time.currentTimeMillis()
                  - entries.getFirst().block().header().timestampMillis();
          assertTrue(millis <= 40_000, millis + " ms");
        };
    Scenes.play(4, bank, scene);
  }

  @Test
  void callsContinueBesideAMessageOnWhichMembersDisagree() {
    Story.Scene scene =
        story -> {
          World world = story.world;
          isDisputed = true;
          long index = send(world, 1);
          world.await("an attempt", () -> executed > 0);
          ReplicatedState<?> node = world.sites.getFirst().node().orElseThrow().state();
          for (int calls = 1; calls <= 20; calls++) {
            var result = node.execute(Transaction.of(DATA));
            assertTrue(world.within(Duration.ofSeconds(8), result::isDone), "call " + calls);
            result.join();
            world.sleep(1, 1);
          }
          world.await(
              "an alert", () -> node.l1Status().problem().orElse("").contains("keep failing"));
          world.sleep(60, 60);
          long height = world.audit.height();
          world.sleep(60, 60);
          assertTrue(
              world.audit.height() - height < 120,
              world.audit.height() - height + " blocks in a minute");
          assertFalse(world.hasDelivered(index));
          story.operator.atMembers(
              "the message to fail",
              it -> it.state().failL1Message(index),
              () -> world.hasDelivered(index));
        };
    Scenes.play(4, bank, scene);
  }
}
