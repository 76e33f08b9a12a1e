package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.function.Function;

/** Gives a single transaction to an accepted log. */
final class OneByOne {
  private OneByOne() {}

  static SubmitResult accept(
      AcceptedLog log, Transaction transaction, Function<Transaction, SubmitResult> pool) {
    return log.accept(List.of(transaction), all -> all.stream().map(pool).toList()).getFirst();
  }
}
