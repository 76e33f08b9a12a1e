package io.hotshot4j.transport.netty.internal;

/**
 * Thrown when a connection gets no memory. It has no stack trace, because hostile input can cause
 * it repeatedly.
 */
public final class NoFrameMemoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NoFrameMemoryException() {
    super("no memory is available for more frames", null, false, false);
  }
}
