package io.hotshot4j.server.internal.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.server.internal.api.EventPage.Position;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EventPageTest {
  private final AtomicInteger reads = new AtomicInteger();

  @Test
  void aLongMessageReadsItsReceiptOnceUnlessTheHeapIsShort() throws InterruptedException {
    StateMachine<Long> machine =
        new StateMachine<>() {
          @Override
          public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
            for (int i = 0; i < 8_000; i++) {
              // A control character takes 6 bytes in JSON.
              state.emit("\1".repeat(64), Bytes.ofUtf8("" + i));
            }
            return Outcome.done(0L);
          }

          @Override
          public WorkLimits workLimits(int version) {
            return WorkLimits.of(1_000_000, 2_000_000);
          }
        };
    try (var cluster = LocalCluster.start(1, machine)) {
      long height = cluster.node(0).execute(Transaction.ofUtf8("x")).join().height().value();

      List<Bytes> pages = pages(counting(cluster.node(0)), height, false);

      assertEquals(2, pages.size());
      assertEquals(1, reads.getAndSet(0));
      assertTrue(pages.equals(pages(counting(cluster.node(0)), height, true)));
      assertEquals(2, reads.get());
    }
  }

  private static List<Bytes> pages(ReplicatedState<?> node, long height, boolean isHeapShort)
      throws InterruptedException {
    List<Bytes> pages = new ArrayList<>();
    for (Position at = Position.before(height); at.height() == height; ) {
      if (isHeapShort && at.isInsideMessage()) {
        Objects.requireNonNull(at.block()).clear();
      }
      EventPage.Text page = EventPage.read(node, at, height);
      pages.add(page.bytes());
      at = page.next();
    }
    return pages;
  }

  private ReplicatedState<?> counting(ReplicatedState<?> node) {
    return (ReplicatedState<?>)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ReplicatedState.class},
            (_, method, arguments) -> {
              reads.incrementAndGet();
              return method.invoke(node, arguments);
            });
  }
}
