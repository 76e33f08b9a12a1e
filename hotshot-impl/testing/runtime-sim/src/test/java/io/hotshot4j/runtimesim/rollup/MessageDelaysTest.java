package io.hotshot4j.runtimesim.rollup;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How long messages from L1 and calls wait beside a faulty leader, or a handler with a fault. */
@Tag("slow")
class MessageDelaysTest {
  private static final Bytes DATA = Bytes.ofUtf8("a message");

  /** Runs a function on each message of the test, given the node's index, and stores the result. */
  private static final class Hooked extends Bank {
    IntToLongFunction handler = node -> 0;
    private int machines;

    @Override
    public StateMachine<?> machine(int version) {
      int node = machines++ - 1; // The first is for the genesis.
      Bank.Machine bank = new Bank.Machine(version);
      return new StateMachine<Long>() {
        @Override
        public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
          return call.bytes().equals(DATA) ? Outcome.done(0L) : bank.execute(state, call, block);
        }

        @Override
        public void onL1Message(Store state, L1Message message, BlockInfo block) {
          if (message.data().equals(DATA)) {
            state.putLong("result", handler.applyAsLong(node));
          } else {
            bank.onL1Message(state, message, block);
          }
        }
      };
    }
  }

  private final Hooked bank = new Hooked();

  /** Returns the index after the last message. */
  private static long send(World world, int count) throws InterruptedException {
    Bytes call = new AbiWriter().number(0).bytes(DATA).call("send(uint64,bytes)");
    for (int i = 0; i < count; i++) {
      assertTrue(world.l1.transact(World.address("deployer"), world.bridge, call, BigInteger.ZERO));
    }
    world.sleep(12, 12);
    return world.l1.latest().messages(world.bridge).size();
  }

  private static boolean hasDelivered(World world, long next) {
    return world.anyShows(
        it -> it.state().l1Status().position().filter(at -> at.next() >= next).isPresent());
  }

  /** Returns the blocks with the messages. */
  private static List<DecidedBlock> deliver(World world, int count) throws InterruptedException {
    long next = send(world, count);
    world.await("the messages", () -> hasDelivered(world, next));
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
          DecidedBlock first = entries.get(0);
          DecidedBlock last = entries.get(entries.size() - 1);
          long faulty =
              LongStream.range(first.view().value(), last.view().value())
                  .filter(
                      view ->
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
          bank.handler =
              node -> {
                world
                    .sites
                    .get(node)
                    .host
                    .pause(Duration.ofNanos(16 * WorkLimits.DEFAULT.perCall() * 1_000));
                return 0;
              };
          List<DecidedBlock> entries = deliver(world, 32);
          long millis =
              world.time.currentTimeMillis() - entries.get(0).block().header().timestampMillis();
          assertTrue(millis <= 40_000, millis + " ms");
        };
    Scenes.play(4, bank, scene);
  }

  @Test
  void callsContinueBesideAMessageOnWhichMembersDisagree() {
    Story.Scene scene =
        story -> {
          World world = story.world;
          List<Integer> tried = new ArrayList<>();
          bank.handler =
              node -> {
                tried.add(node);
                return node / 2;
              };
          long next = send(world, 1);
          world.await("an attempt", () -> !tried.isEmpty());
          ReplicatedState<?> node = world.sites.get(0).node().orElseThrow().state();
          for (int calls = 1; calls <= 20; calls++) {
            var result = node.execute(Transaction.of(DATA));
            assertTrue(world.within(Duration.ofSeconds(8), result::isDone), "call " + calls);
            result.join();
            world.sleep(1, 1);
          }
          world.await("the operators to fail it", () -> hasDelivered(world, next));
        };
    assertTrue(Scenes.play(4, bank, scene).counts().containsKey(Event.BAD_MESSAGE.name()));
  }
}
