package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.settlement.types.EndSignatures;
import io.hotshot4j.settlement.types.SettlementTree;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges signatures with other nodes during one run of the engine. It sends nothing until an
 * epoch has ended or something needs a certificate, unless its key is wrong. Thread-safe.
 */
public final class SignatureExchange implements AutoCloseable {
  /** Why a node may not leave before it has started, or after it has stopped. */
  public static final String NOT_RUNNING = "it is not running";

  private static final Logger LOG = LoggerFactory.getLogger(SignatureExchange.class);
  private static final Duration TICK = Duration.ofMillis(250);

  private final OwnChain chain;
  private final PeerMessageQueue inbox;
  private final EndCollector ends;
  private final StateSigner signer;
  private final PeerCertificates certificates;
  private final KeyCheck keys;
  private final Optional<ClientCertificates> clients;
  private final Optional<PrunedBlockSkipper> pruned;
  private final Supplier<Optional<EthereumKey>> usableKey;
  private final Peers peers;
  private final BooleanSupplier maySign;
  private final RepeatingTaskThread worker;
  private boolean failing;

  /** Starts the thread. The engine must have started the transport. */
  public SignatureExchange(
      Scheduler time,
      OwnChain chain,
      EthereumKey key,
      SignatureFile file,
      SharedTransport transport,
      KeyCheck keys,
      BooleanSupplier maySign) {
    this.keys = keys;
    this.peers = transport;
    this.maySign = maySign;
    this.chain = chain;
    Random random = new Random(time.random().nextLong());
    inbox = transport.inbox();
    ends = new EndCollector(chain, key, file, inbox, transport, random);
    signer = new StateSigner(chain, key, transport, random);
    certificates = new PeerCertificates(time, chain, ends::signatures, key, transport, maySign);
    usableKey = () -> Optional.of(key).filter(any -> maySign.getAsBoolean());
    clients = chain.tree().map(any -> new ClientCertificates(chain, usableKey, transport));
    pruned =
        chain.tree().map(any -> new PrunedBlockSkipper(chain, key.address(), transport, random));
    worker = new RepeatingTaskThread(time, "hotshot-settlement-signer", this::tick, this::failed);
    worker.start();
  }

  private Duration tick() {
    List<PeerMessageQueue.Received> messages = inbox.drain();
    boolean signs = maySign.getAsBoolean();
    keys.tick(messages, chain.epochs().latest().epoch(), peers);
    ends.tick(messages, signs);
    certificates.tick(messages);
    clients.ifPresent(it -> it.tick(messages));
    pruned.ifPresent(it -> it.tick(messages));
    chain.tree().ifPresent(it -> it.certifier().tick(messages, chain, usableKey.get(), peers));
    if (signs) {
      signer.tick(messages);
    }
    failing = false;
    return TICK;
  }

  private Duration failed(RuntimeException defect) {
    if (!failing) {
      LOG.error(
          "collecting the signatures for contracts failed; the node continues. Please"
              + " report this bug with the stack trace",
          defect);
    }
    failing = true;
    return TICK;
  }

  /** Returns this node's chain, which may be read only while the engine runs. */
  public OwnChain chain() {
    return chain;
  }

  /** Returns this exchange, or throws if its run of the engine has ended. */
  public SignatureExchange requireRunning() throws IOException {
    if (worker.isClosed()) {
      throw new IOException("the node is not running");
    }
    return this;
  }

  /** Returns the settlement tree, if the network has a DA committee. */
  public Optional<SettlementTree> tree() {
    return clients.map(it -> it);
  }

  /** Returns the source of certificates for writers. */
  public Certificates certificates() {
    return certificates;
  }

  /** Has the members confirm the root for a block, and returns false if they cannot sign. */
  public boolean confirm(Block block, Hash root) throws IOException, InterruptedException {
    return certificates.confirm(block, root);
  }

  /** Returns the signatures that this node has for the end of an epoch. */
  public Optional<EndSignatures> signatures(Epoch epoch) {
    return ends.signatures(epoch).map(EndCollector.End::encoded);
  }

  /** Returns why a former member must keep running for the sake of contracts, or empty if not. */
  public Optional<String> obstacle() {
    return worker.isClosed() ? Optional.of(NOT_RUNNING) : ends.obstacle();
  }

  /** Returns whether the latest end is recent and still lacks its certificate. */
  public boolean isCollecting() {
    return worker.isClosed() || ends.isCollecting();
  }

  /** Stops the thread and waits for it, because the next run may open the same file. */
  @Override
  public void close() {
    worker.close();
    clients.ifPresent(ClientCertificates::close);
  }
}
