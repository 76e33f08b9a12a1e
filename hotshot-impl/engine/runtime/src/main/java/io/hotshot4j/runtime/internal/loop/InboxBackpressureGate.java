package io.hotshot4j.runtime.internal.loop;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides whether the node takes more messages from its inbox. Messages cause nearly all of the
 * node's work, so while the disk, the signer or the application is stuck they stay in the inbox,
 * which is bounded. Timers keep running, and add one statement to sign per view. Runs on the
 * replica thread.
 */
public final class InboxBackpressureGate {
  /**
   * The maximum number of votes and other statements that may wait for the disk and the signer
   * before the node stops taking messages.
   */
  static final int MAX_STATEMENTS = 128;

  /** The maximum number of calls that wait for the application; each may hold a payload. */
  static final int MAX_CALLS = 128;

  private final Supplier<Optional<String>> objection;
  private final Consumer<String> trouble;
  private boolean open = true;

  /**
   * Creates a gate for incoming messages that evaluates {@code objection} on every check.
   *
   * @param objection returns why no more messages may be taken, if so
   * @param trouble called once at the start of each pause
   */
  public InboxBackpressureGate(Supplier<Optional<String>> objection, Consumer<String> trouble) {
    this.objection = objection;
    this.trouble = trouble;
  }

  /** Returns why no more messages may be taken, if so. */
  public static Optional<String> objection(boolean diskIsFull, int statements, int calls) {
    if (diskIsFull) {
      return Optional.of("more than 64 MiB or 256 batches of blocks are waiting to be written");
    }
    if (statements > MAX_STATEMENTS) {
      return Optional.of(statements + " statements are waiting for the storage or the signer");
    }
    return calls > MAX_CALLS
        ? Optional.of(calls + " calls are waiting for the application")
        : Optional.empty();
  }

  public boolean isOpen() {
    Optional<String> why = objection.get();
    if (open && why.isPresent()) {
      trouble.accept(
          why.get()
              + ": pausing message processing to clear the backlog. If this is frequent, use a"
              + " faster machine or disk");
    }
    open = why.isEmpty();
    return open;
  }
}
