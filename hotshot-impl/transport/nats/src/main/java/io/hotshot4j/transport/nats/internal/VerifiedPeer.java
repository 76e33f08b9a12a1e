package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.transport.PeerId;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * A remote process whose certificate has been verified, with the pairwise MAC keys that it shares
 * with this process.
 */
final class VerifiedPeer {
  private static final String HMAC = "HmacSHA256";

  /**
   * Limits the handshake replies per tick. It allows for two simultaneous handshakes and a retry of
   * each.
   */
  private static final int MAX_ANSWERS_PER_TICK = 4;

  private final PeerId peer;
  private final SessionId session;
  private final String destination;
  private final byte[] broadcastKey;
  private final Mac outgoing;
  private final Mac incoming;

  // Guarded by the lock of Handshakes.
  private long askedAt = -1;
  private long answeredAt = -1;
  private int answers;
  private long lastAsk;

  VerifiedPeer(SessionCertificate own, SessionCertificate other, byte[] shared) {
    peer = other.key().toPeerId();
    session = other.session();
    destination = Subjects.of(peer);
    broadcastKey = other.broadcastKey().toByteArray();
    outgoing = derive(shared, own, other);
    incoming = derive(shared, other, own);
  }

  private static Mac derive(byte[] shared, SessionCertificate from, SessionCertificate to) {
    CanonicalWriter context = CanonicalWriter.tagged("hotshot4j/nats/key", 64);
    return mac(
        mac(shared).doFinal(context.hash(from.hash()).hash(to.hash()).toBytes().toByteArray()));
  }

  private static Mac mac(byte[] key) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key, HMAC));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + HMAC, e);
    }
  }

  PeerId peer() {
    return peer;
  }

  SessionId session() {
    return session;
  }

  String destination() {
    return destination;
  }

  /** Returns the MAC tag of a message to this peer. */
  byte[] tag(byte[] digest) {
    synchronized (outgoing) {
      return outgoing.doFinal(digest);
    }
  }

  /** Returns whether the message carries this peer's valid MAC tag for this process. */
  boolean hasTagged(NatsEnvelope envelope, byte[] digest) {
    synchronized (incoming) {
      return envelope.hasTag(incoming.doFinal(digest));
    }
  }

  /** Returns whether the signature of a signed message is this peer's. */
  boolean hasSigned(NatsEnvelope envelope, byte[] digest) {
    return Ed25519.verify(
        envelope.message(), envelope.signatureAt(), broadcastKey, 0, digest, 0, digest.length);
  }

  /**
   * Returns whether to start a handshake with this peer: at most once per tick, so that replayed
   * heartbeats cause no flood of handshakes.
   */
  boolean mayAsk(long tick) {
    boolean may = askedAt != tick;
    askedAt = tick;
    return may;
  }

  /**
   * Returns whether to answer the handshake challenge {@code ask}, and records it. Each challenge
   * is answered at most once, and only a few per tick.
   */
  boolean mayAnswer(long ask, long tick) {
    if (ask <= lastAsk) {
      return false;
    }
    lastAsk = ask;
    answers = answeredAt == tick ? answers + 1 : 1;
    answeredAt = tick;
    return answers <= MAX_ANSWERS_PER_TICK;
  }
}
