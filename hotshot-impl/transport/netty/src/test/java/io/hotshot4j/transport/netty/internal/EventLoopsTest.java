package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.ChannelException;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.EventExecutor;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EventLoopsTest {
  private static final int DEADLINE_SECONDS = 30;

  /** Two handlers, and then there are no more selectors; counts those that are closed. */
  private static IoHandlerFactory shortOfSelectors(CountDownLatch destroyed) {
    IoHandlerFactory real = NioIoHandler.newFactory();
    int[] made = {0};
    return executor -> {
      if (made[0]++ == 2) {
        throw new ChannelException("too many open files");
      }
      IoHandler handler = real.newHandler(executor);
      return (IoHandler)
          Proxy.newProxyInstance(
              EventLoopsTest.class.getClassLoader(),
              new Class<?>[] {IoHandler.class},
              (_, method, arguments) -> {
                if (method.getName().equals("destroy")) {
                  destroyed.countDown();
                }
                return method.invoke(handler, arguments);
              });
    };
  }

  @Test
  void whatWasMadeIsClosedWhenTheRestCannotBeMade() throws InterruptedException {
    CountDownLatch destroyed = new CountDownLatch(2);
    ChannelException failure =
        assertThrows(
            ChannelException.class, () -> new EventLoops(3, "short", shortOfSelectors(destroyed)));
    assertEquals("too many open files", failure.getMessage());
    assertTrue(destroyed.await(DEADLINE_SECONDS, TimeUnit.SECONDS), "selectors are left open");
  }

  @Test
  void loopsTakeTurnsAndEndTogether() {
    EventLoops loops = new EventLoops(3, "turns");
    Set<EventLoop> used = new HashSet<>();
    for (int i = 0; i < 6; i++) {
      used.add(loops.next());
    }
    Set<EventExecutor> all = new HashSet<>();
    loops.forEach(all::add);
    assertEquals(all, used);
    assertEquals(3, all.size());
    loops.stop();
    assertTrue(loops.isShuttingDown() && loops.isShutdown() && loops.isTerminated());
    all.forEach(each -> assertTrue(each.isTerminated()));
  }
}
