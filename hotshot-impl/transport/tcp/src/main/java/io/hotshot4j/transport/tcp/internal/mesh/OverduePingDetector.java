package io.hotshot4j.transport.tcp.internal.mesh;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Detects that a peer's ping is overdue, long before the connection times out. It counts ticks, so
 * a pause of this process is not mistaken for the peer's silence. Event loop only.
 */
final class OverduePingDetector extends ChannelInboundHandlerAdapter {
  private static final int OVERDUE_TICKS = 15;

  private int ticks;

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ticks = 0;
    context.fireChannelRead(message);
  }

  /** Returns whether nothing has arrived for too long. */
  boolean tick() {
    return ++ticks > OVERDUE_TICKS;
  }
}
