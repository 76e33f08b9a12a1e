package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.io.IOException;
import java.util.Optional;

/** A rollup contract, which takes the batches of phase 1 if it has an operator. */
final class RollupPhases implements Destination {
  private final EthereumAddress account;
  private final Batches phase1;
  private final Batches phase2;
  private Optional<EthereumAddress> operator = Optional.empty();

  RollupPhases(EthereumAddress account, Batches phase1, Batches phase2) {
    this.account = account;
    this.phase1 = phase1;
    this.phase2 = phase2;
  }

  @Override
  public long writtenUntil(Contract rollup) throws IOException {
    operator = rollup.operator();
    return Cursor.read(rollup, operator.isPresent(), "latest").height();
  }

  @Override
  public Optional<Batch> next(Contract rollup) throws IOException, InterruptedException {
    if (operator.isPresent() && !operator.get().equals(account)) {
      throw new IOException("the contract's operator is " + operator.get() + ", not " + account);
    }
    return (operator.isPresent() ? phase1 : phase2).next(rollup);
  }
}
