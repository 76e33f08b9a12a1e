package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Transport;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Checks how a {@link Transport} starts and closes. */
public abstract class TransportLifecycleTck extends TransportFixture {
  private static final int FLOOD = 5_000;

  @Test
  @DisplayName("A-07: nothing is sent before start")
  void nothingIsSentBeforeStart() {
    Transport early = made(0);
    assertEquals(SendResult.CLOSED, early.send(peer(1), frame("early")));
    assertEquals(SendResult.CLOSED, early.broadcast(TOPIC, frame("early")));
  }

  @Test
  @DisplayName("A-07: after close, nothing is sent and start fails")
  void nothingIsSentAfterClose() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    a.transport().close();
    assertEquals(SendResult.CLOSED, a.transport().send(b.peer(), frame("late")));
    assertEquals(SendResult.CLOSED, a.transport().broadcast(TOPIC, frame("late")));
    waiting().failure("a start after close", a.transport().start(Set.of(), new Receiver()));
    Transport never = made(2);
    never.close();
    waiting().failure("a start after close", never.start(Set.of(), new Receiver()));
  }

  @Test
  @DisplayName("A-04: nothing is delivered once close has returned")
  void nothingIsDeliveredAfterClose() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    Endpoint c = started(2);
    meet(a, b, c);
    Waiting.Worker sender =
        Waiting.Worker.start(
            "tck-flood",
            () -> {
              for (int i = 0; i < FLOOD; i++) {
                a.transport().send(b.peer(), frame("flood"));
              }
            });
    waiting().until("delivery", () -> b.inbox().callbacks() > 10);
    b.transport().close();
    int heard = b.inbox().callbacks();
    waiting().ends("sending", sender);
    deliver(a, c, "fence".getBytes(ASCII));
    new Waiting(Duration.ofMillis(300)).happens(() -> b.inbox().callbacks() != heard);
    assertEquals(heard, b.inbox().callbacks(), "callbacks ran after close returned");
  }

  @Test
  @DisplayName("A-07: close waits for a running callback")
  void closeWaitsForTheLastCallback() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    AtomicBoolean inside = new AtomicBoolean();
    AtomicBoolean early = new AtomicBoolean();
    CountDownLatch gate = b.inbox().block();
    b.inbox()
        .answering((_, _) -> {
          inside.set(false);
          return Admission.ACCEPTED;
        });
    inside.set(true);
    deliver(a, b, "one".getBytes(ASCII));
    Waiting.Worker closer =
        Waiting.Worker.start(
            "tck-closer",
            () -> {
              b.transport().close();
              early.set(inside.get());
            });
    // That close has begun shows in what send answers, in most transports.
    new Waiting(Duration.ofSeconds(1))
        .happens(() -> b.transport().send(a.peer(), frame("closing")) == SendResult.CLOSED);
    // One that does not wait gets the time to return.
    new Waiting(Duration.ofMillis(300)).happens(() -> !closer.thread().isAlive());
    gate.countDown();
    waiting().ends("close", closer);
    assertTrue(!early.get(), "close returned while a callback was running");
  }

  @Test
  @DisplayName("A-06: a callback may close its transport")
  void callbackMayClose() {
    Endpoint a = started(0);
    Endpoint b = started(1);
    meet(a, b);
    CountDownLatch closed = new CountDownLatch(1);
    b.inbox()
        .answering((_, _) -> {
          b.transport().close();
          closed.countDown();
          return Admission.ACCEPTED;
        });
    deliver(a, b, "close".getBytes(ASCII));
    waiting().until("close from a callback", () -> closed.getCount() == 0);
    waiting().until("an absence notification", () -> !a.inbox().isPresent(b.peer()));
  }

  @Test
  @DisplayName("A-07: close works twice, from several threads and without start")
  void closeIsIdempotent() {
    made(3).close();
    Endpoint a = started(0);
    waiting().inParallel("close", "tck-close-", _ -> a.transport().close());
    a.transport().close();
    assertEquals(SendResult.CLOSED, a.transport().send(peer(1), frame("late")));
  }

  @Test
  @DisplayName("R-13: close leaves no thread behind")
  void threadsEnd() {
    // The first round may start threads that all peers share; the second must leave no more.
    round();
    Set<Thread> before = new HashSet<>(Thread.getAllStackTraces().keySet());
    round();
    waiting()
        .until(
            "termination of the closed transports' threads",
            () -> {
              Set<Thread> left = new HashSet<>(Thread.getAllStackTraces().keySet());
              left.removeAll(before);
              left.removeIf(thread -> !thread.isAlive() || isShared(thread));
              return left.isEmpty();
            });
  }

  /** Returns whether a thread belongs to the whole network or JVM rather than to one transport. */
  protected boolean isShared(Thread thread) {
    return thread.getThreadGroup() == null || "system".equals(thread.getThreadGroup().getName());
  }

  private void round() {
    Endpoint keeper = started(0);
    for (int number = 1; number <= 4; number++) {
      Endpoint other = started(number);
      meet(keeper, other);
      deliver(keeper, other, "hello".getBytes(ASCII));
      other.transport().close();
    }
    keeper.transport().close();
  }
}
