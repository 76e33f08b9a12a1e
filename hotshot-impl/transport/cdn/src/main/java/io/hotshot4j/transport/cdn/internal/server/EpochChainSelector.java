package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.netty.internal.LogBudget;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the chain of epoch ends (proofs of each epoch's last block, which names the next
 * committee) that the server follows, and logs the epochs.
 *
 * <p>Two thirds of a former committee can sign a second end of their epoch, and without a
 * checkpoint the server cannot tell it from the real one. It prefers the chain that it saw first,
 * and follows a second one only while no member of the first is connected. So a running network
 * cannot be displaced, and a forged chain does not outlast the connections of its members.
 *
 * <p>Threads: guarded by the lock of {@code SharedServerState}.
 */
final class EpochChainSelector {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(EpochChainSelector.class);

  private final GenesisAndStartRules bootstrap;
  private final LogBudget lines;

  /** The preferred chain, which was seen first; null until an epoch end has been accepted. */
  private @Nullable EpochChainSummary first;

  private @Nullable EpochChainSummary second;

  EpochChainSelector(GenesisAndStartRules bootstrap, LogBudget lines) {
    this.bootstrap = bootstrap;
    this.lines = lines;
  }

  /**
   * Returns whether the server has already verified the epoch that a client announces, so that no
   * proofs need to be downloaded.
   */
  boolean knows(EpochMessages.Latest latest) {
    return Stream.of(first, second)
        .anyMatch(chain -> chain != null && chain.contains(latest.epoch(), latest.root()));
  }

  /**
   * Returns whether this key is in the latest committee of the epoch history that the server saw
   * first, even if the server now follows a conflicting history.
   */
  boolean names(PublicKey key) {
    return first != null && first.isMember(key);
  }

  /**
   * Returns whether the server would follow a chain in which this key is a member, if it connected.
   */
  boolean mayFollowFor(PublicKey key) {
    return names(key)
        || first != null
            && second != null
            && second.isMember(key)
            && bootstrap.connected(first) == 0;
  }

  /**
   * Records a client's verified chain of epochs as a candidate for the server to follow, if it fits
   * the genesis and the checkpoint.
   *
   * @param isComplete whether the client knows no later epoch
   */
  void offer(EpochChainSummary offered, boolean isComplete, PublicKey from) {
    Optional<Genesis> genesis = bootstrap.genesis();
    if (!genesis
        .map(offered.genesis()::equals)
        .orElse(isComplete && offered.isMember(from) && bootstrap.fits(offered))) {
      return;
    }
    if (offered.missingCheckpoint().isPresent()) {
      if (isComplete && lines.allowsLine()) {
        LOG.get()
            .warn(
                "ignoring the epochs up to {} from {}: none of them began after the"
                    + " checkpoint {}. That client is behind, its chain is forged, or the"
                    + " checkpoint is wrong. If it is a current member, correct the server's"
                    + " checkpoint; until then it does not count as one",
                offered.epoch(),
                from,
                offered.missingCheckpoint().get());
      }
    } else if (first == null || offered.contains(first)) {
      first = offered;
    } else if (second != null && offered.contains(second)) {
      second = offered;
    } else if (isComplete && !first.contains(offered)) {
      contradict(first, offered, from);
    }
  }

  private void contradict(EpochChainSummary preferred, EpochChainSummary offered, PublicKey from) {
    if (second == null || bootstrap.connected(second) == 0) {
      second = offered;
    }
    if (lines.allowsLine()) {
      LOG.get()
          .warn(
              "a former committee has signed two ends of its epoch: this server knows epoch"
                  + " {} after block {}, but {} proves epoch {} after block {}. Restart the"
                  + " server with the right block as its checkpoint, and give new nodes and"
                  + " clients a checkpoint too: someone holds the keys of a quorum of that"
                  + " committee",
              preferred.epoch(),
              preferred.root(),
              from,
              offered.epoch(),
              offered.root());
    }
  }

  /**
   * Returns the chain of epochs that the server should switch to, or empty if it should keep its
   * current one.
   */
  Optional<EpochChainSummary> change() {
    boolean isSecond =
        first != null
            && second != null
            && bootstrap.connected(first) == 0
            && bootstrap.connected(second) > 0;
    EpochChainSummary followed = bootstrap.chain();
    return Optional.ofNullable(isSecond ? second : first)
        .filter(chosen -> followed == null || !chosen.root().equals(followed.root()));
  }

  /** Logs the epoch that the server has begun to follow. */
  void log(EpochChainSummary followed) {
    Membership now = followed.latest();
    LOG.get()
        .info(
            "epoch {}: {}/{} members connected, protocol version {}, after height {}, block {}",
            now.epoch(),
            bootstrap.connected(),
            now.committee().size(),
            now.protocolVersion(),
            now.root().height(),
            followed.root());
    if (!followed.isSupported()) {
      LOG.get()
          .warn(
              "epoch {} uses protocol version {}, which this CDN server does not support: it keeps relaying, but does not verify the members that join later. Upgrade the CDN server to the release that the nodes run",
              now.epoch(),
              now.protocolVersion());
    }
  }
}
