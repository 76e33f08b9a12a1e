package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;

/**
 * Asks the application about transactions that leaders have left out, and evicts those that can
 * never be valid. A round checks each one once, in small batches so that builds and validations can
 * run in between. On the application lane.
 */
final class PoolRecheck {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(PoolRecheck.class);
  static final int AT_A_TIME = 250;

  private final ApplicationCallDependencies context;
  private final Optional<Screening> screening;
  private Iterator<Transaction> round = Collections.emptyIterator();
  private boolean another;
  private boolean failed;
  private boolean suspended;

  PoolRecheck(ApplicationCallDependencies context) {
    this.context = context;
    this.screening = context.application().screening();
  }

  /**
   * Starts asking the application whether the transactions that leaders have left out can still
   * become valid, or schedules another such check if one is running. Called when more were left out
   * or the state has changed.
   */
  void ask() {
    if (suspended) {
      return;
    }
    if (round.hasNext()) {
      another = true;
      return;
    }
    another = false;
    failed = false;
    if (!context.pool().hasPassedOver()) {
      round = Collections.emptyIterator();
      return;
    }
    round = context.pool().passedOver().iterator();
    if (round.hasNext()) {
      context.lane().execute(this::askSome);
    }
  }

  /** Stops rechecking pending transactions with the application until {@link #resume}. */
  void suspend() {
    suspended = true;
    round = Collections.emptyIterator();
  }

  void resume() {
    suspended = false;
    ask();
  }

  private void askSome() {
    boolean changed = false;
    for (int asked = 0; asked < AT_A_TIME && round.hasNext(); asked++) {
      Transaction transaction = round.next();
      Optional<String> objection = objectionTo(transaction);
      if (objection.isPresent() && context.pool().onObjection(transaction)) {
        LOG.get()
            .debug("transaction {} evicted from the pool: {}", transaction.hash(), objection.get());
        context.receipts().onObjection(transaction, objection.get());
        changed = true;
      }
    }
    if (changed) {
      context.poolChanged().run();
    }
    if (round.hasNext()) {
      context.lane().execute(this::askSome);
    } else if (another) {
      ask();
    }
  }

  private Optional<String> objectionTo(Transaction transaction) {
    try {
      return context
          .application()
          .objectionToPending(transaction)
          .or(() -> objectionToCopy(transaction));
    } catch (RuntimeException e) {
      // Failure policy: if the application throws, the transaction stays in the pool. The failure
      // is reported once per scan of the transactions.
      if (!failed) {
        context
            .trouble()
            .accept(
                "objectionToPending for "
                    + transaction.hash()
                    + " failed: "
                    + FailureText.describe(e)
                    + ". The transaction stays in the pool; fix the application");
      }
      failed = true;
      return Optional.empty();
    }
  }

  private Optional<String> objectionToCopy(Transaction transaction) {
    return screening
        .filter(_ -> context.pool().isUnwantedCopy(transaction.hash()))
        .map(_ -> "this forwarded copy is no longer wanted");
  }
}
