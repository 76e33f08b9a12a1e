package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.core.message.TransactionForward;
import java.util.List;
import java.util.Optional;

/** Transactions to forward, with the pool's checked height at the moment when it chose them. */
public record OutgoingForward(List<Transaction> transactions, BlockHeight checkedHeight) {
  /** Encodes the transactions, and returns the message to send. */
  public TransactionForward message() {
    return new TransactionForward(Payload.of(transactions).encoded(), Optional.of(checkedHeight));
  }
}
