package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import io.hotshot4j.settlement.internal.l1.Confirmations;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.l1.BatchWriter;
import io.hotshot4j.support.internal.l1.Batches;
import io.hotshot4j.support.internal.l1.Contract;
import io.hotshot4j.support.internal.l1.Destination;
import io.hotshot4j.support.internal.l1.WriterSettings;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A rollup contract, which takes the batches of phase 1 if it has an operator. */
public final class RollupPhases implements Destination {
  private final EthereumAddress account;
  private final Batches phase1;
  private final Batches phase2;
  private Optional<EthereumAddress> operator = Optional.empty();

  RollupPhases(EthereumAddress account, Batches phase1, Batches phase2) {
    this.account = account;
    this.phase1 = phase1;
    this.phase2 = phase2;
  }

  /**
   * Starts a rollup's writer.
   *
   * @param nodes API URLs of nodes, which are asked for signatures in phase 2
   */
  public static BatchWriter startWriter(
      WriterSettings settings,
      EthereumKey key,
      HotShotClient hotshot,
      RollupId id,
      Rules rules,
      Progress progress,
      TransactionBatches phase1,
      Supplier<List<URI>> nodes) {
    Batches phase2 =
        new StateBatches(
            hotshot::height,
            hotshot::epochs,
            new Backlog(Backlog.of(hotshot, id.namespace()), id, rules, progress::stage),
            new HttpCertificates(hotshot.genesis(), nodes),
            settings.maxStateAge());
    RollupPhases rollup = new RollupPhases(key.address(), phase1, phase2);
    BatchWriter writer = new BatchWriter(settings, settings.account(key), rollup);
    settings
        .inbox()
        .map(inbox -> new Confirmations(inbox, hotshot.genesis().hash(), new NodeBlocks(nodes)))
        .ifPresent(writer::confirming);
    return writer.start();
  }

  @Override
  public long writtenUntil(Contract rollup) throws IOException {
    operator = ContractFacts.operator(rollup);
    return Cursor.read(rollup, operator.isPresent(), "latest").height();
  }

  @Override
  public Optional<Batch> next(Contract rollup) throws IOException, InterruptedException {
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
