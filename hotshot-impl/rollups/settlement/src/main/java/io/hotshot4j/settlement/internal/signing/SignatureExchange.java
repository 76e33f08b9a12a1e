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
 * Runs the thread that exchanges state signatures for L1 with other nodes, from a start of the
 * engine until it stops. It sends nothing until an epoch has ended or something needs a
 * certificate, unless this node's Ethereum key is wrong. Thread-safe.
 */
public final class SignatureExchange implements AutoCloseable {
  /**
   * The reason given for why a node may not leave the network for good, before it has started or
   * after it has stopped.
   */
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
  private final SharedTransport peers;
  private final BooleanSupplier maySign;
  private final RepeatingTaskThread worker;
  private boolean failing;

  /** Creates the exchange and starts its thread. The engine must have started the transport. */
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
    usableKey = () -> Optional.of(key).filter(_ -> maySign.getAsBoolean());
    clients = chain.tree().map(_ -> new ClientCertificates(chain, usableKey, transport));
    pruned = chain.tree().map(_ -> new PrunedBlockSkipper(chain, key.address(), transport, random));
    worker = new RepeatingTaskThread(time, "hotshot-settlement-signer", this::tick, this::failed);
    worker.start();
  }

  private Duration tick() {
    List<PeerMessageQueue.Received> messages = inbox.drain();
    boolean signs = maySign.getAsBoolean();
    keys.tick(messages, chain.epochs().latest().epoch(), peers);
    ends.tick(messages, signs);
    peers.keep(ends.awaitedSigners());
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

  /** Returns this exchange, or throws if it has been closed because the engine stopped. */
  public SignatureExchange requireRunning() throws IOException {
    if (worker.isClosed()) {
      throw new IOException("the node is not running");
    }
    return this;
  }

  /**
   * Returns the Merkle tree of blocks that members sign, if the network has a data availability
   * committee.
   */
  public Optional<SettlementTree> tree() {
    return clients.map(it -> it);
  }

  /** Returns the source of quorum-signed states to post to L1, which asks peers for signatures. */
  public Certificates certificates() {
    return certificates;
  }

  /**
   * Waits until members with more than a third of the stake have signed a root for a block. Returns
   * false if too few members have Ethereum addresses, and throws on a timeout.
   */
  public boolean confirm(Block block, Hash root) throws IOException, InterruptedException {
    return certificates.confirm(block, root);
  }

  /** Returns the signatures that this node has on the last block of an epoch. */
  public Optional<EndSignatures> signatures(Epoch epoch) {
    return ends.signatures(epoch).map(EndCollector.End::encoded);
  }

  /**
   * Returns why a former member must keep running, or empty if it may stop. L1 contracts may still
   * need signatures that only it can make or serve.
   */
  public Optional<String> obstacle() {
    return worker.isClosed() ? Optional.of(NOT_RUNNING) : ends.obstacle();
  }

  /**
   * Returns whether the previous epoch ended recently and its last block still lacks a quorum's
   * signatures for L1. Also true once this exchange is closed.
   */
  public boolean isCollecting() {
    return worker.isClosed() || ends.isCollecting();
  }

  /**
   * Stops the thread and waits for it, because the engine's next start may open the same signature
   * file.
   */
  @Override
  public void close() {
    worker.close();
    clients.ifPresent(ClientCertificates::close);
  }
}
