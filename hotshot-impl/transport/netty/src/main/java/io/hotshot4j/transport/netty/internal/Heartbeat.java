package io.hotshot4j.transport.netty.internal;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Pings at a fixed rate and times out a silent peer, to detect half-open connections. */
public final class Heartbeat extends ChannelInboundHandlerAdapter {
  private final long intervalNanos;
  private final long idleNanos;
  private final Supplier<ByteBuf> ping;
  private long lastRead;
  private long lastTick;
  private boolean questioned;
  private @Nullable Future<?> ticking;

  public Heartbeat(Duration interval, Duration idle, Supplier<ByteBuf> ping) {
    this.intervalNanos = interval.toNanos();
    this.idleNanos = idle.toNanos();
    this.ping = ping;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    if (context.channel().isActive()) {
      begin(context);
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    begin(context);
    context.fireChannelActive();
  }

  private void begin(ChannelHandlerContext context) {
    if (ticking == null) {
      lastRead = System.nanoTime();
      lastTick = lastRead;
      ticking =
          context
              .executor()
              .scheduleAtFixedRate(
                  () -> tick(context), intervalNanos, intervalNanos, TimeUnit.NANOSECONDS);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    lastRead = System.nanoTime();
    context.fireChannelRead(message);
  }

  /**
   * Times out the peer unless it sends something within {@code nanos}, ahead of the idle timeout.
   * Call this on the event loop, which reads pending input before it runs timers, so a local pause
   * does not count as silence.
   */
  public void question(ChannelHandlerContext context, long nanos) {
    if (!questioned) {
      questioned = true;
      long asked = System.nanoTime();
      context.executor().schedule(() -> judge(context, asked, nanos), nanos, TimeUnit.NANOSECONDS);
    }
  }

  private void judge(ChannelHandlerContext context, long asked, long nanos) {
    questioned = false;
    if (lastRead - asked < 0) {
      giveUp(context, nanos);
    }
  }

  private void tick(ChannelHandlerContext context) {
    long now = System.nanoTime();
    boolean wasPaused = now - lastTick > 2 * intervalNanos;
    lastTick = now;
    if (wasPaused || !context.channel().config().isAutoRead()) {
      // Reset the idle timer: this side was paused or not reading, so the peer's data may still be
      // unread.
      lastRead = now;
    }
    if (now - lastRead > idleNanos) {
      giveUp(context, idleNanos);
    } else if (context.channel().isWritable()) {
      context.writeAndFlush(ping.get(), context.voidPromise());
    }
  }

  private void giveUp(ChannelHandlerContext context, long silentNanos) {
    stop();
    String why = "nothing received for " + TimeUnit.NANOSECONDS.toMillis(silentNanos) + " ms";
    context.fireExceptionCaught(
        new CloseConnectionException(CloseConnectionException.Kind.TIMEOUT, why));
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    stop();
    context.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    stop();
  }

  private void stop() {
    if (ticking != null) {
      ticking.cancel(false);
    }
  }
}
