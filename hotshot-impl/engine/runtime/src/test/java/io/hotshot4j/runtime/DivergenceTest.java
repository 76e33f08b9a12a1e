package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.storage.MemoryStorage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members 0 to 2 are correct. Member 3, or an observer, runs the application under test. */
class DivergenceTest {
  private static final int MEMBER = 3;
  private static final int OBSERVER = 4;

  private TestNetwork network = TestNetwork.of(4);
  private int submitted;

  @AfterEach
  void close() {
    network.close();
  }

  private HotShotNode start(int index, Application application) {
    Timing timing =
        Timing.defaults()
            .withViewTimeout(Duration.ofMillis(200))
            .withProposeTimes(Duration.ZERO, Duration.ofMillis(20));
    MemoryStorage storage =
        network.storages.computeIfAbsent(index, _ -> network.marked(index, MemoryStorage.create()));
    network.with(TestNetwork.OPTIONS.withTiming(timing));
    HotShotNode node = network.builder(index).application(application).storage(storage).start();
    network.nodes.put(index, node);
    return node;
  }

  private void startCorrect(int members) {
    for (int i = 0; i < members; i++) {
      start(i, new WithoutSnapshots(new Tally()));
    }
  }

  private HotShotNode startTally(int index, Tally tally) {
    return start(index, new WithoutSnapshots(tally));
  }

  /** Decides one more transaction, and returns the height of its block. */
  private BlockHeight add() {
    Transaction transaction = Transaction.ofUtf8("transaction " + submitted++);
    var receipt = network.node(0).submitForReceipt(transaction).toCompletableFuture();
    Await.until(() -> "a receipt, " + network.node(0).status(), receipt::isDone);
    return receipt.join().height().orElseThrow();
  }

  private static void awaitApplied(HotShotNode node, BlockHeight height) {
    Await.until(
        () -> "height " + height + ", " + node.status(),
        () -> !height.isAfter(node.status().appliedHeight()));
    assertEquals(NodeState.RUNNING, node.status().state());
  }

  /** The others are running, so the node may get the block before its start returns. */
  private DivergenceException startAndDiverge(int index, Tally tally) {
    try {
      return awaitStop(startTally(index, tally));
    } catch (DivergenceException early) {
      assertTrue(early.height().value() > tally.height, "the block was applied");
      return early;
    }
  }

  private static DivergenceException awaitStop(HotShotNode node) {
    var termination = node.termination().toCompletableFuture();
    Await.until(() -> "the node stops, " + node.status(), termination::isDone);
    assertEquals(NodeState.FAILED, node.status().state());
    assertEquals(Reason.NOT_RUNNING, node.readiness().reason());
    var cause =
        assertInstanceOf(DivergenceException.class, termination.join().cause().orElseThrow());
    assertTrue(cause.height().isAfter(node.status().appliedHeight()), "the block was applied");
    return cause;
  }

  @ParameterizedTest
  @ValueSource(ints = {MEMBER, OBSERVER})
  void aNodeStopsBeforeTheBlockThatItExecutesDifferently(int index) {
    startCorrect(index);
    HotShotNode node = startTally(index, new Miscounting(2));
    add();
    BlockHeight height = add();

    DivergenceException cause = awaitStop(node);

    Block block = network.node(0).decided(height).orElseThrow().block();
    assertEquals(height, cause.height());
    assertEquals(block.header().stateCommitment(), cause.expected());
    assertEquals(Optional.of(Miscounting.WRONG), cause.actual());
    String message = String.valueOf(cause.getMessage());
    assertTrue(message.contains("height " + height), message);
    assertTrue(message.contains(cause.expected() + ", but"), message);
    assertTrue(message.contains("computes " + Miscounting.WRONG), message);
  }

  @ParameterizedTest
  @ValueSource(ints = {MEMBER, OBSERVER})
  void blocksThatANodeMissedAreCheckedAsWell(int index) {
    startCorrect(index);
    Tally tally = new Miscounting(2);
    awaitApplied(startTally(index, tally), add());
    network.stop(index);
    BlockHeight height = add();
    add();

    assertEquals(height, startAndDiverge(index, tally).height());
  }

  @ParameterizedTest
  @ValueSource(ints = {MEMBER, OBSERVER})
  void aWrongDatabaseIsFoundAtTheFirstNewBlock(int index) {
    startCorrect(index);
    Tally tally = new Tally();
    awaitApplied(startTally(index, tally), add());
    network.stop(index);
    tally.state = new Tally.State(tally.state.digest(), 1000);

    startAndDiverge(index, tally);
  }

  @Test
  void aDatabaseThatOutlivedTheStorageKeepsWorking() {
    startCorrect(4);
    Tally tally =
        new Tally() {
          @Override
          public BlockHeight onStart(BlockHeight lastDecided) {
            return new BlockHeight(Math.min(height, lastDecided.value()));
          }
        };
    HotShotNode first = startTally(OBSERVER, tally);
    add();
    awaitApplied(first, add());
    network.stop(OBSERVER);
    network.storages.remove(OBSERVER);

    HotShotNode second = startTally(OBSERVER, tally);

    awaitApplied(second, add());
    Await.until(() -> second.readiness().toString(), () -> second.readiness().isReady());
  }

  @Test
  void aDispersedApplicationThatRejectsAHeaderStops() {
    network = TestNetwork.of(4, Availability.committee(3));
    HotShotNode node =
        start(
            MEMBER,
            new DispersedLedger() {
              @Override
              public CompletionStage<Verdict> validateHeader(Block block, StateRef parent) {
                return block.height().value() == 3
                    ? CompletableFuture.completedStage(Verdict.reject("unknown version"))
                    : super.validateHeader(block, parent);
              }
            });
    for (int i = 0; i < MEMBER; i++) {
      start(i, new DispersedLedger());
    }

    DivergenceException cause = awaitStop(node);

    assertEquals(new BlockHeight(3), cause.height());
    assertEquals(Optional.empty(), cause.actual());
    assertTrue(String.valueOf(cause.getMessage()).contains("rejects it: unknown version"));
  }

  @Test
  void aLeaderThatProposesWrongStatesStopsNobody() {
    startCorrect(MEMBER);
    AtomicInteger lies = new AtomicInteger();
    startTally(
        MEMBER,
        new Tally() {
          @Override
          public CompletionStage<BlockDraft> build(BuildContext context) {
            lies.incrementAndGet();
            return CompletableFuture.completedStage(
                new BlockDraft(Payload.EMPTY, Miscounting.WRONG, Bytes.EMPTY));
          }
        });
    Await.until("a wrong proposal", () -> lies.get() > 0);

    BlockHeight height = network.node(0).status().certifiedHeight().next().next();

    network.nodes.values().forEach(node -> awaitApplied(node, height));
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(strings = {"keeps the parent's state", "rejects", "throws", "asserts"})
  void anObserverWhoseValidateIsAPlaceholderKeepsFollowing(String style) {
    startCorrect(4);
    HotShotNode observer =
        start(
            OBSERVER,
            new Ledger() {
              @Override
              public CompletionStage<Verdict> validate(ProposedBlock block) {
                if (style.equals("throws")) {
                  throw new UnsupportedOperationException("an observer does not validate");
                }
                if (style.equals("asserts")) {
                  throw new AssertionError("an observer does not validate");
                }
                return CompletableFuture.completedStage(
                    style.equals("rejects")
                        ? Verdict.reject("an observer does not validate")
                        : Verdict.accept(block.parentState()));
              }
            });
    add();

    awaitApplied(observer, add());

    Reason expected = style.equals("rejects") ? Reason.STATE_UNCONFIRMED : Reason.READY;
    Await.until(
        () -> observer.readiness().toString(), () -> observer.readiness().reason() == expected);
  }

  @Test
  void aNodeIsNotReadyUntilItsApplicationHasCaughtUp() {
    startCorrect(4);
    Await.until("a chain", () -> network.node(0).status().decidedHeight().value() > 12);
    CompletableFuture<Void> disk = new CompletableFuture<>();
    HotShotNode observer =
        start(
            OBSERVER,
            new Ledger() {
              @Override
              public CompletionStage<Void> onDecide(DecidedBlock block) {
                return disk;
              }
            });

    Await.until(
        () -> observer.readiness().toString(),
        () -> {
          assertFalse(observer.readiness().isReady());
          return observer.readiness().reason() == Reason.CATCHING_UP;
        });
    assertTrue(observer.readiness().detail().contains("at height 0 of "));
    disk.complete(null);

    Await.until(() -> observer.readiness().toString(), () -> observer.readiness().isReady());
  }

  /** Hides the snapshot methods, with which a new node would wait for the others at its start. */
  private record WithoutSnapshots(Tally tally) implements Application {
    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return tally.onStart(lastDecided);
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      return tally.build(context);
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return tally.validate(block);
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return tally.onDecide(block);
    }
  }
}
