package io.hotshot4j.runtime.internal.lane;

/**
 * Ends a thread that returns from the application after the node was closed without it. It is an
 * error, so that no code takes it for a failure of the application and goes on.
 */
public final class AbandonedThreadError extends Error {
  private static final long serialVersionUID = 1;

  public AbandonedThreadError() {
    super("The node was closed while the application was being called");
  }
}
