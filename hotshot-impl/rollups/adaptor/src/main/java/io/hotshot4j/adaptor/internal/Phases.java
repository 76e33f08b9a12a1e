package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.Batches.Batch;
import io.hotshot4j.ethereum.internal.l1.ConfirmCalls;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.Destination;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.shared.LightClientCalls;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Chooses what to post to a rollup's L1 contract: the transactions themselves (phase 1) if the
 * contract has an operator, and otherwise commitments that HotShot's members have signed (phase 2).
 */
public final class Phases implements Destination {
  private final Payer payer;
  private final Batches phase1;
  private final Batches phase2;
  private Optional<EthereumAddress> operator = Optional.empty();

  /**
   * Creates a chooser that posts the batches of {@code phase1} (transaction data) if the rollup
   * contract has an operator, and otherwise those of {@code phase2} (signed commitments).
   */
  public Phases(Payer payer, Batches phase1, Batches phase2) {
    this.payer = payer;
    this.phase1 = phase1;
    this.phase2 = phase2;
  }

  /**
   * Starts and returns the {@link BatchWriter} that posts a rollup's batches to L1. It records its
   * daily gas use in the {@code storage} directory, if there is one.
   */
  public BatchWriter startWriter(
      L1Client l1, WriterSettings settings, LightClientCalls calls, Optional<Path> storage) {
    BatchWriter writer =
        settings.writer(l1, payer, this).countingGasIn(storage.map(it -> it.resolve("gas-budget")));
    settings.inbox().ifPresent(inbox -> writer.confirming(new Confirms(inbox, calls)));
    return writer.start();
  }

  private record Confirms(EthereumAddress inbox, LightClientCalls calls) implements ConfirmCalls {
    @Override
    public Optional<Bytes> next(Rpc provider) throws IOException {
      try {
        return calls.confirm(inbox.toString());
      } catch (ClientException e) {
        throw new IOException(FailureText.text(e), e);
      }
    }
  }

  @Override
  public long writtenUntil(Contract rollup) throws IOException {
    operator = Identity.operator(rollup);
    return Cursor.read(rollup, operator.isPresent(), "latest").height();
  }

  @Override
  public long heightOf(Batch batch) throws IOException {
    return operator.isPresent() ? 0 : batch.stateHeight();
  }

  @Override
  public Optional<Batch> next(Contract rollup) throws IOException, InterruptedException {
    EthereumAddress account = payer.key(rollup.provider()).address();
    if (operator.isPresent() && !operator.get().equals(account)) {
      throw new IOException("the contract's operator is " + operator.get() + ", not " + account);
    }
    try {
      return (operator.isPresent() ? phase1 : phase2).next(rollup);
    } catch (ClientException e) {
      throw new IOException(FailureText.text(e), e);
    }
  }
}
