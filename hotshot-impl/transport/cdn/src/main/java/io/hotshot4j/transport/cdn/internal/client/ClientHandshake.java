package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.Nonces;
import java.util.concurrent.CompletionStage;

/** The client's side of the challenge-response handshake that authenticates its key. */
final class ClientHandshake {
  private ClientHandshake() {}

  /** Returns the version that both ends speak. */
  static int version(ControlMessages.Challenge challenge) {
    return Math.min(CdnWireFormat.VERSION, challenge.version());
  }

  /** Signs the answer to a challenge. */
  static CompletionStage<ControlMessages.Hello> answer(
      ClientSettings options,
      ControlMessages.Challenge challenge,
      CdnTrafficLane lane,
      long session) {
    int version = version(challenge);
    PublicKey key = options.signer().publicKey();
    Hash nonce = Nonces.next();
    return options
        .signer()
        .sign(
            ControlMessages.Hello.statement(
                version, challenge.nonce(), options.chainId(), key, lane, session, nonce))
        .thenApply(signature ->
            new ControlMessages.Hello(
                version, options.chainId(), key, lane, session, nonce, signature));
  }
}
