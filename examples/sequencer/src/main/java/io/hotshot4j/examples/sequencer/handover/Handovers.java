package io.hotshot4j.examples.sequencer.handover;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.settlement.internal.signing.SharedTransport;
import io.hotshot4j.settlement.internal.signing.SignatureExchange;
import io.hotshot4j.settlement.internal.signing.SignatureFile;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs the exchange of end signatures beside the engine, on the engine's transport. It sends
 * nothing until an epoch has ended. Thread-safe.
 */
public final class Handovers implements AutoCloseable {
  private final SharedTransport transport;
  private final SignatureFile file;

  /** Empty before the start, and in a network with a DA committee. */
  private volatile Optional<SignatureExchange> exchange = Optional.empty();

  /**
   * Reads the stored signatures.
   *
   * @param file where they are kept; empty on a node without storage
   */
  public Handovers(Transport transport, Optional<Path> file) throws IOException {
    this.transport = new SharedTransport(transport);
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
    OwnChain chain = new OwnChain(epochs, height -> Optional.empty(), committees, roots);
    exchange = Optional.of(new SignatureExchange(chain, key, file, transport));
  }

  /** Returns the signatures that this node has for the end of an epoch. */
  public Optional<EndSignatures> signatures(Epoch epoch) {
    return exchange.flatMap(it -> it.signatures(epoch));
  }

  /** Returns why a former member must keep running for the sake of contracts, or empty if not. */
  public Optional<String> obstacle() {
    return exchange.flatMap(SignatureExchange::obstacle);
  }

  /** Waits for a write in progress, because a successor may open the same file. */
  @Override
  public void close() {
    exchange.ifPresent(SignatureExchange::close);
  }
}
