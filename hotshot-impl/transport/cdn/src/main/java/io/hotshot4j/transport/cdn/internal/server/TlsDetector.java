package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.transport.netty.internal.tls.TlsReader;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Supplier;

/**
 * Tells from a client's first byte whether it uses TLS, so that one port serves both forms. A plain
 * frame begins with the high byte of a small length, which is 0.
 */
final class TlsDetector extends ChannelInboundHandlerAdapter {
  /** Fired once if the client does not use TLS. Otherwise the reader fires its own event. */
  record PlainText() {}

  private final Supplier<TlsReader> reader;
  private final Runnable onPlainText;

  TlsDetector(Supplier<TlsReader> reader, Runnable onPlainText) {
    this.reader = reader;
    this.onPlainText = onPlainText;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf input = (ByteBuf) message;
    if (TlsReader.beginsHandshake(input.getUnsignedByte(input.readerIndex()))) {
      context.pipeline().addAfter(context.name(), null, reader.get());
    } else {
      onPlainText.run();
      context.fireUserEventTriggered(new PlainText());
    }
    context.fireChannelRead(input);
    context.pipeline().remove(this);
  }
}
