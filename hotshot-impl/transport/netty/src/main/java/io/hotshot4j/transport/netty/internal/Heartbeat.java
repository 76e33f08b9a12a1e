package io.hotshot4j.transport.netty.internal;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Pings at a fixed rate and gives up on a peer that says nothing, so half-open links are found. */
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
   * Gives up on the peer earlier, unless it says anything within this time. Called on the event
   * loop, which reads what has arrived before it runs what is due: a pause of our own does not
   * count as silence.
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
      // Not the peer's silence but ours: what it sent meanwhile is still to be read.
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
    context.fireExceptionCaught(new RefusedException(RefusedException.Kind.TIMEOUT, why));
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
