package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.support.internal.text.CallbackFailureTagger;
import io.hotshot4j.support.internal.text.FailureStackLog;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Asks the application which forwarded transactions it admits, and contains its failures. Called
 * outside the pool's lock.
 */
final class ForwardAdmission {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(TransactionPool.class);

  private ForwardAdmission() {}

  /** Returns the transactions that the application does not reject. */
  static List<Transaction> withoutObjection(
      Function<Transaction, Optional<String>> objections, List<Transaction> forwarded) {
    return passing(each -> objections.apply(each).isEmpty(), forwarded);
  }

  /** Returns the transactions that the application's screening admits. */
  static List<Transaction> admitted(
      Screening screening, FailureStackLog stacks, List<Transaction> forwarded) {
    try {
      return List.copyOf(CallbackFailureTagger.contain(() -> screening.admitted(forwarded)));
    } catch (RuntimeException _) {
      // Failure policy: check the transactions one by one, so that one on which the application
      // throws does not keep out the others.
      return passing(
          each -> !stacks.call("admitted", each, () -> screening.admitted(List.of(each))).isEmpty(),
          forwarded);
    }
  }

  private static List<Transaction> passing(
      Predicate<Transaction> check, List<Transaction> forwarded) {
    return forwarded.stream().filter(each -> passes(check, each)).toList();
  }

  /**
   * Returns whether a transaction passes a check; false if the check throws, so that a forwarded
   * transaction cannot stop this node.
   */
  private static boolean passes(Predicate<Transaction> check, Transaction transaction) {
    try {
      return CallbackFailureTagger.contain(() -> check.test(transaction));
    } catch (RuntimeException e) {
      // Failure policy: an application that fails on a transaction does not want it.
      LOG.get().debug("The application failed on transaction {}", transaction, e);
      return false;
    }
  }
}
