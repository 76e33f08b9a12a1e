package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.cdn.internal.protocol.Lane;
import io.hotshot4j.transport.cdn.internal.protocol.Messages;
import io.hotshot4j.transport.cdn.internal.protocol.Nonces;
import io.hotshot4j.transport.cdn.internal.protocol.Wire;
import java.util.concurrent.CompletionStage;

/** The client's side of the challenge-response handshake that authenticates its key. */
final class ClientHandshake {
  private ClientHandshake() {}

  /** Returns the version that both ends speak. */
  static int version(Messages.Challenge challenge) {
    return Math.min(Wire.VERSION, challenge.version());
  }

  /** Signs the answer to a challenge. */
  static CompletionStage<Messages.Hello> answer(
      ClientSettings options, Messages.Challenge challenge, Lane lane, long session) {
    int version = version(challenge);
    PublicKey key = options.signer().publicKey();
    Hash nonce = Nonces.next();
    return options
        .signer()
        .sign(
            Messages.Hello.statement(
                version, challenge.nonce(), options.chainId(), key, lane, session, nonce))
        .thenApply(
            signature ->
                new Messages.Hello(
                    version, options.chainId(), key, lane, session, nonce, signature));
  }
}
