package io.hotshot4j.support.internal.thread;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Reads the failures of futures. */
public final class FutureFailures {
  private FutureFailures() {}

  /** Returns why a future failed, without the exceptions in which futures wrap that. */
  public static Throwable cause(Throwable failure) {
    Throwable cause = failure.getCause();
    boolean wraps = failure instanceof CompletionException || failure instanceof ExecutionException;
    return wraps && cause != null ? cause(cause) : failure;
  }
}
