package io.hotshot4j.transport.netty.internal;

/** A connection gets no memory; without a stack trace, since hostile input must not buy one. */
public final class NoRoomException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NoRoomException() {
    super("there is no room for more frames", null, false, false);
  }
}
