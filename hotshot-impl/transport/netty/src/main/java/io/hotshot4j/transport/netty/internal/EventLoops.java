package io.hotshot4j.transport.netty.internal;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.AbstractEventExecutorGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Event loops that know their threads, so that stopping them can wait until these are gone.
 *
 * <p>Netty's own group hears of the end of its loops on a thread that the JVM shares, which would
 * start when the last loop stops and outlive it by a second. This one asks the loops instead.
 */
public final class EventLoops extends AbstractEventExecutorGroup implements EventLoopGroup {
  private static final long DEADLINE_SECONDS = 2;

  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final List<EventLoop> members;
  private final AtomicInteger turn = new AtomicInteger();

  /** Creates {@code count} event loops on daemon threads whose names begin with {@code name}. */
  public EventLoops(int count, String name) {
    this(count, name, NioIoHandler.newFactory());
  }

  /** Creates event loops that use the given I/O handlers. */
  EventLoops(int count, String name, IoHandlerFactory handlers) {
    DefaultThreadFactory factory =
        new DefaultThreadFactory(name, true) {
          @Override
          public Thread newThread(Runnable task) {
            Thread thread = super.newThread(task);
            threads.add(thread);
            return thread;
          }
        };
    List<EventLoop> made = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        made.add(new SingleThreadIoEventLoop(null, factory, handlers));
      }
    } catch (RuntimeException e) {
      // Shut down the loops created so far, or their selectors would leak when resources are
      // already short.
      made.forEach(loop -> loop.shutdownGracefully(0, 0, TimeUnit.SECONDS));
      throw e;
    }
    members = List.copyOf(made);
  }

  /** Whether the caller is one of the threads, which must not wait for itself. */
  public boolean isCaller() {
    return threads.contains(Thread.currentThread());
  }

  /** Closes every channel and waits for the threads to end, unless called by one of them. */
  public void stop() {
    shutdownGracefully(0, DEADLINE_SECONDS, TimeUnit.SECONDS);
    if (isCaller()) {
      return;
    }
    boolean interrupted = false;
    while (!isTerminated() || threads.stream().anyMatch(Thread::isAlive)) {
      try {
        awaitTermination(1, TimeUnit.MINUTES);
        for (Thread thread : threads) {
          thread.join();
        }
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the next event loop, round-robin. */
  @Override
  public EventLoop next() {
    return members.get(Math.floorMod(turn.getAndIncrement(), members.size()));
  }

  @Override
  public Iterator<EventExecutor> iterator() {
    return members.stream().<EventExecutor>map(loop -> loop).iterator();
  }

  @Override
  public ChannelFuture register(Channel channel) {
    return next().register(channel);
  }

  @Override
  public ChannelFuture register(ChannelPromise promise) {
    return next().register(promise);
  }

  @Override
  @SuppressWarnings("deprecation") // Netty still requires it.
  public ChannelFuture register(Channel channel, ChannelPromise promise) {
    return next().register(channel, promise);
  }

  @Override
  public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    members.forEach(loop -> loop.shutdownGracefully(quietPeriod, timeout, unit));
    return terminationFuture();
  }

  /**
   * Unsupported: returns a failed future, because listening for termination would start Netty's
   * JVM-wide thread. Use {@link #awaitTermination}.
   */
  @Override
  public Future<?> terminationFuture() {
    return ImmediateEventExecutor.INSTANCE.newFailedFuture(new UnsupportedOperationException());
  }

  @Override
  @SuppressWarnings("deprecation") // Netty still requires it.
  public void shutdown() {
    shutdownGracefully();
  }

  @Override
  public boolean isShuttingDown() {
    return members.stream().allMatch(EventLoop::isShuttingDown);
  }

  @Override
  public boolean isShutdown() {
    return members.stream().allMatch(EventLoop::isShutdown);
  }

  @Override
  public boolean isTerminated() {
    return members.stream().allMatch(EventLoop::isTerminated);
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    long end = System.nanoTime() + unit.toNanos(timeout);
    for (EventLoop loop : members) {
      loop.awaitTermination(end - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
    return isTerminated();
  }
}
