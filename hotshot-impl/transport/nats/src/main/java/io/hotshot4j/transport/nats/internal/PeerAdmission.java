package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.transport.NetworkKeys;
import io.hotshot4j.transport.PeerId;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which keys this node admits: those of the network, and listed ones. Thread-safe. */
final class PeerAdmission {
  private static final Logger LOG = LoggerFactory.getLogger(PeerAdmission.class);

  private final PeerId self;
  private final Predicate<PublicKey> listed;
  private volatile NetworkKeys keys = NetworkKeys.NONE;
  private volatile boolean hasFailed;

  PeerAdmission(PeerId self, Predicate<PublicKey> listed) {
    this.self = self;
    this.listed = listed;
  }

  synchronized void change(UnaryOperator<NetworkKeys> change) {
    keys = change.apply(keys);
  }

  /** Returns the number of the latest epoch. */
  long epoch() {
    return keys.epoch().value();
  }

  boolean admits(PeerId peer) {
    try {
      return keys.admits(peer) || listed.test(new PublicKey(Bytes.wrap(peer.toByteArray())));
    } catch (RuntimeException e) {
      // Failure policy: the host's predicate admits nobody while it fails.
      if (!hasFailed) {
        hasFailed = true;
        LOG.error("ignoring {}, because the list of observers failed; fix that code", peer, e);
      }
      return false;
    }
  }

  /**
   * Returns whether this node exchanges nothing but the ends of epochs with a peer. A non-member
   * ignores nobody, because it may not know the current members yet.
   */
  boolean ignores(PeerId peer) {
    return keys.current().contains(self) && !admits(peer);
  }

  /** Returns what to tell the operator while the members ignore this node. */
  String refusal() {
    return ("the members ignore the key %s, because it is not a member's. Ask their operators to"
            + " list this key as an observer, or to add it as a member")
        .formatted(new PublicKey(Bytes.wrap(self.toByteArray())));
  }
}
