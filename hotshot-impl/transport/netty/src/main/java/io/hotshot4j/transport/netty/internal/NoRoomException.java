package io.hotshot4j.transport.netty.internal;

/** A connection gets no memory; without a stack trace, since hostile input must not buy one. */
public final class NoRoomException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NoRoomException() {
    super("no memory is available for more frames", null, false, false);
  }
}
