package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.adaptor.internal.Namespace;
import io.hotshot4j.adaptor.internal.Phases;
import io.hotshot4j.adaptor.internal.RollupTransactionScan;
import io.hotshot4j.adaptor.internal.StateBatches;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import io.hotshot4j.settlement.internal.shared.LightClientCalls;
import java.nio.file.Path;
import java.util.Optional;

/** Assembles the writer of an EVM rollup, for a contract of either phase. */
public final class RollupWriter {
  private RollupWriter() {}

  /** Starts a rollup's writer. */
  public static BatchWriter startWriter(
      L1Client l1,
      WriterSettings settings,
      Payer payer,
      HotShotClient hotshot,
      RollupId id,
      Progress progress,
      TransactionBatches phase1,
      LightClientCalls calls,
      Optional<Path> storage) {
    RollupTransactionScan backlog =
        new RollupTransactionScan(
            RollupTransactionScan.of(Namespace.of(hotshot, id.namespace())),
            new ValidTransactions(id, progress::stage));
    Batches phase2 =
        new StateBatches(hotshot::height, backlog, calls::update, settings.maxStateAge());
    return new Phases(payer, phase1, phase2).startWriter(l1, settings, calls, storage);
  }
}
