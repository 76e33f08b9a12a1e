package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.transport.cdn.internal.protocol.ServerIdentity;
import io.hotshot4j.transport.netty.internal.ConnectionLimiter;
import io.hotshot4j.transport.netty.internal.tls.TlsContext;
import java.security.GeneralSecurityException;

/** The TLS key of a server's process, and the proof that it is the server's. */
public record ServerTls(TlsContext context, ServerIdentity identity) {
  /**
   * The most heap that a peer can make one connection hold: an incomplete record, an incomplete
   * handshake message, its certificates and the engine's state.
   */
  static final int CONNECTION_BYTES = 128 << 10;

  /** The heap for the unsent and the decrypted bytes of a member's two connections. */
  private static final int MEMBER_BYTES = 2 * (160 + 177 << 10);

  private static final int MIN_HANDSHAKES = 8;

  /**
   * Generates a TLS key, and waits until the server's key has signed it.
   *
   * @throws IllegalArgumentException if the signer's key is not an Ed25519 key
   */
  public static ServerTls of(Signer signer) {
    TlsContext context;
    try {
      context = TlsContext.generate();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM has no TLS 1.3 with P-256 keys", e);
    }
    Signature signature =
        signer.sign(ServerIdentity.statement(context.fingerprint())).toCompletableFuture().join();
    ServerIdentity identity = new ServerIdentity(signer.publicKey(), signature);
    if (!identity.hasSigned(context.fingerprint())) {
      throw new IllegalArgumentException(
          "a CDN server's key must be an Ed25519 key, whatever the members use");
    }
    return new ServerTls(context, identity);
  }

  /**
   * Reduces connection limits so that the TLS state fits in a quarter of the heap, but always
   * leaves 2 connections for each member.
   */
  static ConnectionLimiter.Limits fit(
      ConnectionLimiter.Limits wanted, int members, long heapBytes) {
    long fitting = (heapBytes / 4 - (long) members * MEMBER_BYTES) / CONNECTION_BYTES;
    if (wanted.total() <= fitting) {
      return wanted;
    }
    int handshakes =
        Math.clamp(fitting / 2, MIN_HANDSHAKES, Math.max(MIN_HANDSHAKES, wanted.handshakes()));
    int total = (int) Math.min(wanted.total(), Math.max(fitting, handshakes + 2L * members + 2));
    return new ConnectionLimiter.Limits(
        total,
        wanted.perAddress(),
        handshakes,
        Math.min(handshakes, wanted.handshakesPerAddress()));
  }
}
