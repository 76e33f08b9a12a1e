package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.settlement.internal.signing.Message.Sign;
import io.hotshot4j.settlement.internal.signing.Message.Signed;
import io.hotshot4j.settlement.internal.signing.PeerMessageQueue.Received;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the members' signatures on a state for L1 over the node's transport. The state comes
 * from this node's own chain, so a peer contributes only a signature, which is verified.
 * Thread-safe.
 */
final class PeerCertificates implements Certificates {
  /**
   * The number of calls of {@link #tick} between repeats of a request for signatures. Members
   * ignore a request until they have applied the block.
   */
  static final int REPEAT_TICKS = 2;

  private static final Duration POLL = Duration.ofMillis(20);
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Scheduler time;
  private final OwnChain chain;
  private final Function<Epoch, Optional<EndCollector.End>> ends;
  private final EthereumKey key;
  private final Peers peers;
  private final BooleanSupplier maySign;

  /**
   * The lock that allows one request for signatures at a time, so that threads which post to
   * different contracts take turns.
   */
  private final Lock turn = new ReentrantLock(true);

  private @Nullable StateCertificate pending;
  private int ticks;

  PeerCertificates(
      Scheduler time,
      OwnChain chain,
      Function<Epoch, Optional<EndCollector.End>> ends,
      EthereumKey key,
      Peers peers,
      BooleanSupplier maySign) {
    this.time = time;
    this.chain = chain;
    this.ends = ends;
    this.key = key;
    this.peers = peers;
    this.maySign = maySign;
  }

  @Override
  public AbiWriter at(Signers signers, long height) throws IOException, InterruptedException {
    turn.lockInterruptibly();
    try {
      return await(request(signers, height), TIMEOUT_NANOS);
    } finally {
      turn.unlock();
    }
  }

  /**
   * Signs the state at a height if this node is a member, asks the other members to sign it, and
   * returns the certificate that collects their answers.
   */
  StateCertificate request(Signers signers, long height) throws IOException {
    Optional<EthereumKey> usable = Optional.of(key).filter(_ -> maySign.getAsBoolean());
    StateCertificate certificate =
        begin(chain, new Epoch(signers.epoch()), height, committee(signers), usable);
    ask(certificate);
    return certificate;
  }

  /**
   * Returns a new certificate for the state at a height of this node's chain. It has this node's
   * signature if {@code own} is the key of one of the {@code signers}.
   */
  static StateCertificate begin(
      OwnChain chain,
      Epoch epoch,
      long height,
      EthereumCommittee signers,
      Optional<EthereumKey> own)
      throws IOException {
    FinalizedState state =
        OwnTree.readable(chain.blocks(), height)
            .flatMap(chain::stateAt)
            .filter(it -> it.epoch() == epoch.value())
            .orElseThrow(() ->
                new IOException(
                    "this node has no state of epoch %s at height %d".formatted(epoch, height)));
    StateCertificate certificate = new StateCertificate(chain.genesis(), state, signers);
    own.filter(key -> signers.stakeOf(key.address()) > 0)
        .ifPresent(key -> certificate.add(key.sign(state.signingHash(chain.genesis()))));
    return certificate;
  }

  private void ask(StateCertificate certificate) {
    synchronized (this) {
      pending = certificate;
      ticks = 0;
    }
    peers.broadcast(requestFor(certificate.state()));
  }

  /**
   * Asks the members to sign a root for a block, without signing it here, and waits for more than a
   * third of the stake. Returns false if too few members have Ethereum addresses, and throws on a
   * timeout.
   */
  boolean confirm(Block block, Hash root) throws IOException, InterruptedException {
    if (!chain.committee(block.leaf().epoch()).canSign()) {
      return false;
    }
    StateCertificate certificate = unsigned(block, root);
    turn.lockInterruptibly();
    try {
      ask(certificate);
      await(certificate, certificate::hasHonestSigner, TIMEOUT_NANOS);
      return true;
    } finally {
      turn.unlock();
    }
  }

  StateCertificate unsigned(Block block, Hash root) throws IOException {
    Hash next = chain.committee(FinalizedState.epochAfter(block)).hash();
    FinalizedState state = FinalizedState.at(block, root, next);
    return new StateCertificate(chain.genesis(), state, chain.committee(block.leaf().epoch()));
  }

  AbiWriter await(StateCertificate certificate, long nanos)
      throws IOException, InterruptedException {
    await(certificate, certificate::isComplete, nanos);
    return certificate.arguments();
  }

  private void await(StateCertificate certificate, BooleanSupplier suffices, long nanos)
      throws IOException, InterruptedException {

    try {
      time.until(() -> holds(suffices), POLL, Duration.ofNanos(nanos));
    } finally {
      synchronized (this) {
        pending = null;
      }
    }
    if (!suffices.getAsBoolean()) {
      FinalizedState state = certificate.state();
      throw new IncompleteException(
          certificate,
          ("too few members have signed block %d of epoch %d (%s). If this lasts, check that"
                  + " they are running with the Settlement extension")
              .formatted(state.height(), state.epoch(), certificate.progress()));
    }
  }

  private synchronized boolean holds(BooleanSupplier condition) {
    return condition.getAsBoolean();
  }

  synchronized void tick(List<Received> messages) {
    StateCertificate certificate = pending;
    if (certificate == null) {
      return;
    }
    for (Received received : messages) {
      if (received.isMember()
          && received.message() instanceof Signed answer
          && answer.height() == certificate.state().height()
          && !certificate.isComplete()) {
        certificate.add(answer.signature());
      }
    }

    if (!certificate.isComplete() && ++ticks % REPEAT_TICKS == 0) {
      peers.broadcast(requestFor(certificate.state()));
    }
  }

  private static Sign requestFor(FinalizedState state) {
    return new Sign(new Epoch(state.epoch()), state.height());
  }

  @Override
  public AbiWriter atEnd(Signers signers) throws IOException {
    EthereumCommittee committee = committee(signers);
    Optional<EndCollector.End> end = ends.apply(new Epoch(signers.epoch()));
    String progress = committee.progress(List.of());
    if (end.isPresent()) {
      StateCertificate certificate =
          new StateCertificate(chain.genesis(), end.get().state(), committee);
      end.get().verified().forEach(certificate::add);
      if (certificate.isComplete()) {
        return certificate.arguments();
      }
      progress = certificate.progress();
    }
    throw new IOException(
        ("epoch %d has ended, but this node lacks its members' signatures on the end (%s). If this"
                + " lasts, start those members again")
            .formatted(signers.epoch(), progress));
  }

  private EthereumCommittee committee(Signers signers) throws IOException {
    EthereumCommittee committee = chain.committee(new Epoch(signers.epoch()));
    if (!committee.hash().equals(signers.committee())) {
      throw new IOException(
          "the light client has other members for epoch %d than this node"
              .formatted(signers.epoch()));
    }
    return committee;
  }
}
