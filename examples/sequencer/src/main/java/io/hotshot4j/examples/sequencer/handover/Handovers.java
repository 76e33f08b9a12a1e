package io.hotshot4j.examples.sequencer.handover;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the exchange of end signatures beside the engine, on the engine's transport. It sends
 * nothing until an epoch has ended. Thread-safe.
 */
public final class Handovers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Handovers.class);
  private static final long TICK_MILLIS = 250;

  private final Inbox inbox = new Inbox();
  private final SharedTransport transport;
  private final SignatureFile file;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          new ThreadFactoryBuilder().setNameFormat("sequencer-handover").setDaemon(true).build());

  /** Empty before the start, and in a network with a DA committee. */
  private volatile Optional<Collector> collector = Optional.empty();

  private boolean failing;

  /**
   * Reads the stored signatures.
   *
   * @param file where they are kept; empty on a node without storage
   */
  public Handovers(Transport transport, Optional<Path> file) throws IOException {
    this.transport = new SharedTransport(transport, inbox);
    this.file = new SignatureFile(file);
  }

  /** Returns the transport to give to the engine, which starts and closes it. */
  public Transport transport() {
    return transport;
  }

  /**
   * Starts, after the engine has.
   *
   * @param committees gives an epoch's committee, or empty if its addresses are not known yet
   * @param roots gives the root of the tree below an ending block, or empty if it is not known yet
   */
  public void begin(
      EpochHistory epochs,
      Function<Epoch, Optional<EthereumCommittee>> committees,
      Function<Block, Optional<Hash>> roots,
      EthereumKey key) {
    if (epochs.latest().genesis().availability().isDispersed()) {
      return;
    }
    Collector begun =
        new Collector(epochs, committees, roots, key, file, inbox, transport, new Random());
    collector = Optional.of(begun);
    thread.scheduleWithFixedDelay(() -> tick(begun), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick(Collector begun) {
    try {
      begun.tick();
      failing = false;
    } catch (RuntimeException e) {
      if (!failing) {
        LOG.error("collecting the signatures for contracts failed", e);
      }
      failing = true;
    }
  }

  /** Returns the signatures that this node has for the end of an epoch. */
  public Optional<EndSignatures> signatures(Epoch epoch) {
    return collector.flatMap(it -> it.signatures(epoch));
  }

  /** Returns why a former member must keep running for the sake of contracts, or empty if not. */
  public Optional<String> obstacle() {
    return collector.flatMap(Collector::obstacle);
  }

  /** Waits for a write in progress, because a successor may open the same file. */
  @Override
  public void close() {
    MoreExecutors.shutdownAndAwaitTermination(thread, 4, TimeUnit.SECONDS);
  }
}
