package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.Nonces;
import io.hotshot4j.transport.cdn.internal.protocol.ServerIdentity;
import io.hotshot4j.transport.cdn.internal.protocol.TlsKeys;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The client's side of the challenge-response handshake that authenticates its key. */
final class ClientHandshake {
  private ClientHandshake() {}

  /** Returns the version that both ends speak. */
  private static int version(ControlMessages.Challenge challenge) {
    return Math.min(CdnWireFormat.VERSION, challenge.version());
  }

  /** Returns why the other end of a TLS connection is not the expected server, if it is not. */
  static Optional<String> objection(ServerIdentity identity, PublicKey expected, TlsKeys tls) {
    if (!identity.hasSigned(tls.server())) {
      return Optional.of(
          "the server has not proved its key; something on the path may be intercepting TLS");
    }
    return identity.key().equals(expected)
        ? Optional.empty()
        : Optional.of(
            ("the server has another key than its URL names, namely %s, so this node refuses it:"
                    + " ask the server's operator for the right URL")
                .formatted(identity.key()));
  }

  /** Signs the answer to a challenge. */
  static CompletionStage<ControlMessages.Hello> answer(
      ClientSettings options,
      ControlMessages.Challenge challenge,
      Optional<TlsKeys> tls,
      CdnTrafficLane lane,
      long session) {
    int version = version(challenge);
    PublicKey key = options.signer().publicKey();
    Hash nonce = Nonces.next();
    return options
        .signer()
        .sign(
            ControlMessages.Hello.statement(
                version, challenge.nonce(), tls, options.chainId(), key, lane, session, nonce))
        .thenApply(signature ->
            new ControlMessages.Hello(
                version, options.chainId(), key, lane, session, nonce, signature));
  }
}
