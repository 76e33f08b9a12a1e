package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import io.hotshot4j.settlement.LightClientCalls;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.l1.BatchWriter;
import io.hotshot4j.support.internal.l1.Batches;
import io.hotshot4j.support.internal.l1.ConfirmCalls;
import io.hotshot4j.support.internal.l1.Contract;
import io.hotshot4j.support.internal.l1.Destination;
import io.hotshot4j.support.internal.l1.L1Client;
import io.hotshot4j.support.internal.l1.Payer;
import io.hotshot4j.support.internal.l1.WriterSettings;
import java.io.IOException;
import java.util.Optional;

/** A rollup contract, which takes the batches of phase 1 if it has an operator. */
public final class RollupPhases implements Destination {
  private final Payer payer;
  private final Batches phase1;
  private final Batches phase2;
  private Optional<EthereumAddress> operator = Optional.empty();

  RollupPhases(Payer payer, Batches phase1, Batches phase2) {
    this.payer = payer;
    this.phase1 = phase1;
    this.phase2 = phase2;
  }

  /** Starts a rollup's writer. */
  public static BatchWriter startWriter(
      L1Client l1,
      WriterSettings settings,
      Payer payer,
      HotShotClient hotshot,
      RollupId id,
      Progress progress,
      TransactionBatches phase1,
      LightClientCalls calls) {
    Backlog backlog =
        new Backlog(
            Backlog.of(hotshot, id.namespace()), id, new Rules(id.chainId()), progress::stage);
    Batches phase2 =
        new StateBatches(hotshot::height, backlog, calls::update, settings.maxStateAge());
    BatchWriter writer = settings.writer(l1, payer, new RollupPhases(payer, phase1, phase2));
    settings.inbox().ifPresent(inbox -> writer.confirming(new Confirms(inbox, calls)));
    return writer.start();
  }

  private record Confirms(EthereumAddress inbox, LightClientCalls calls) implements ConfirmCalls {
    @Override
    public Optional<Bytes> next(Rpc provider) throws IOException {
      try {
        return calls.confirm(inbox.toString());
      } catch (ClientException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
  }

  @Override
  public long writtenUntil(Contract rollup) throws IOException {
    operator = ContractFacts.operator(rollup);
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
      throw new IOException(e.getMessage(), e);
    }
  }
}
