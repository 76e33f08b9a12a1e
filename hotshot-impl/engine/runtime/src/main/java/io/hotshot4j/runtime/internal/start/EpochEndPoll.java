package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.transport.PeerId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Asks every peer whether the current epoch has ended, before this node starts signing on its own
 * authority, as in a forced rejoin or when it bootstraps a network alone. That step needs no other
 * member's agreement, so nothing else would tell the node that the network has continued without
 * it.
 */
final class EpochEndPoll extends StartupEpochEndExchange {
  static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final long TICK_NANOS = 100_000_000L;

  private static final Duration FIRST_LOG = Duration.ofSeconds(1);
  private static final Duration LOG_EVERY = Duration.ofSeconds(15);

  private final Epoch epoch;
  private final boolean isForced;
  private final long beganNanos;
  private final Set<PeerId> answered = new HashSet<>();
  private Duration nextLog = FIRST_LOG;
  private boolean asking = true;
  private volatile boolean sawCertificate;

  EpochEndPoll(NodeContext node) {
    super(node);
    this.epoch = node.epochs().current().epoch();
    this.isForced = node.start().forcesRejoin();
    this.beganNanos = node.nanoTime();
  }

  /** Records a connected peer as having answered, unless it claims a later epoch. */
  @Override
  void onAnswer(PeerId peer, Epoch latest) {
    if (latest.compareTo(epoch) <= 0 && node.net().peers().isPresent(peer)) {
      answered.add(peer);
    }
  }

  @Override
  void onCertificate(QuorumCertificate certificate) {
    if (asking
        && !isForced
        && certificate.signers().size() > 0
        && node.epochs().isCertified(certificate)) {
      sawCertificate = true;
    }
  }

  /** Returns whether a peer has proved that the network is not new. Any thread. */
  boolean sawCertificate() {
    return sawCertificate;
  }

  @Override
  long awaitClaimedEnds(boolean progressed) {
    asking = asking && goesOn();
    return asking ? TICK_NANOS : super.awaitClaimedEnds(progressed);
  }

  /** Asks the peers that have not answered, and returns whether to go on waiting. */
  private boolean goesOn() {
    if (sawCertificate || !node.epochs().latest().equals(epoch)) {
      return false;
    }
    if (node.net().outbound().isTransportClosed()) {
      // Silence on a closed transport must not count as the peers' answer.
      throw new HotShotException("The transport was closed while the node was asking its peers");
    }
    // Reads how long the transport needs to find its peers before listing the connected ones, so
    // that a peer that connects between the two reads is not missed.
    Duration discovery = node.components().transport().discoveryTime();
    Set<PeerId> present = node.net().peers().present();
    answered.retainAll(present);
    present.stream().filter(peer -> !answered.contains(peer)).forEach(node.net().ends()::ask);
    Duration waited = Duration.ofNanos(node.nanoTime() - beganNanos);
    if (answered.size() == present.size() && waited.compareTo(discovery) >= 0) {
      return false;
    }
    String progress =
        "%d of %d connected peers have answered".formatted(answered.size(), present.size());
    if (waited.compareTo(TIMEOUT) >= 0) {
      node.reporter()
          .warn(
              "no longer waiting for the peers that are silent or unreachable; "
                  + progress
                  + (isForced
                      ? ""
                      : ". If the network is not new, stop this node: it may be starting a second chain"));
      return false;
    }
    if (waited.compareTo(nextLog) >= 0) {
      nextLog = waited.plus(LOG_EVERY);
      node.announce(
          "%s, so it asks its peers whether the network has run without it, for at most %d s more; %s"
              .formatted(
                  isForced
                      ? "this member is being forced to rejoin"
                      : "this member has no safety record",
                  TIMEOUT.minus(waited).toSeconds(),
                  progress));
    }
    return true;
  }
}
