package io.hotshot4j.state.internal.front;

import static io.hotshot4j.state.internal.app.Driver.EXPIRY;
import static io.hotshot4j.state.internal.app.Driver.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import io.hotshot4j.state.typed.Query;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Failures of a state machine's code reach the caller or a metric, and leave the node working. */
class FailingMachineTest {
  private final Driver node = new Driver(0, Faulty::new);
  private final ManualNode engine = new ManualNode();
  private final RequestFrontend<String> front =
      RequestFrontend.start(
          new FrontendContext<>(
              GENESIS,
              Driver.signer(0),
              node.application,
              engine,
              engine,
              Duration.ofMillis(EXPIRY),
              PoolLimits.defaults()));
  private long sequence;

  private record Faulty(Script script) implements StateMachine<String> {
    @Override
    public Admission check(StateView state, Transaction call, PublicKey client) {
      return switch (call.utf8()) {
        case "overflow" -> Admission.accept(recurse(state));
        case "unprintable" -> throw new Unprintable();
        default -> Admission.accept();
      };
    }

    @Override
    public Outcome<String> execute(Store state, Transaction call, BlockInfo block)
        throws Exception {
      return script.execute(state, call, block);
    }

    @Override
    public void endBlock(Store state, BlockInfo block) {
      if (state.getLong("odd") > 0) {
        throw new IllegalStateException("a bad row");
      }
    }
  }

  private static final class Unprintable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    @Override
    public String getMessage() {
      throw new StackOverflowError();
    }
  }

  /** Overflows the stack within a read, which needs more of it than this method. */
  private static long recurse(StateView state) {
    return state.getLong("a") < 0 ? 0 : 1 + recurse(state);
  }

  private CompletableFuture<Applied<String>> send(String call) {
    Instant expiry = Instant.ofEpochSecond(3_000);
    var answer =
        front.execute(
            Request.sign(GENESIS, Driver.signer(9), sequence++, expiry, Transaction.ofUtf8(call)));
    engine.advance(2);
    return answer;
  }

  private void requireServing() {
    var answer = send("add b 1");
    node.next(engine.sent());
    engine.advance(2);
    assertTrue(answer.isDone() && !answer.isCompletedExceptionally());
  }

  @Test
  void anOverflowInCheckIsARefusal() {
    for (int i = 0; i < 3; i++) {
      Throwable failure = Driver.failure(send("overflow"), "StackOverflowError");
      assertEquals(Reason.NOT_ADMITTED, assertInstanceOf(RequestException.class, failure).reason());
    }
    requireServing();
  }

  @Test
  void anErrorThatEscapesTheCheckFailsOnlyItsCaller() {
    for (int i = 0; i < 3; i++) {
      assertInstanceOf(RequestException.class, Driver.failure(send("unprintable")));
    }
    requireServing();
  }

  @Test
  void anOverflowInAQueryIsReportedAsItsFailure() {
    record Endless() implements Query<Long> {
      @Override
      public Long answer(StateView state) {
        return recurse(state);
      }
    }
    var failure =
        assertThrows(
            RequestException.class,
            () ->
                node.application.decided().read(it -> node.application.answer(it, new Endless())));
    assertEquals(Reason.THREW, failure.reason());
  }

  @Test
  void checksThatHangAreAStallUntilOneEnds() {
    engine.millisPerJob = 20_000;
    var _ = send("add a 1");
    engine.advance(9_000);
    assertEquals(Optional.empty(), front.stall());
    engine.advance(2_000);
    Driver.mentions(front.stall(), "check has not returned");
    engine.advance(10_000);
    assertEquals(Optional.empty(), front.stall());
  }

  @Test
  void aFailedHookCountsOnceForEachAppliedBlock() {
    node.next(node.request("add a 1"));
    var _ = node.build(node.tip, node.request("add odd 1"));
    assertEquals(0, node.application.hookFailures().count());
    node.next(node.request("add odd 1"));
    node.next();
    assertEquals(2, node.application.hookFailures().count());
    Driver.mentions(node.application.hookFailures().latest(), "endBlock", "height 3", "a bad row");
  }
}
