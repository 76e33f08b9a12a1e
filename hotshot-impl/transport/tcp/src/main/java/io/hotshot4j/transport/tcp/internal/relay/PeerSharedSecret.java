package io.hotshot4j.transport.tcp.internal.relay;

import io.hotshot4j.api.types.Bytes;

/** A member's verified certificate, and the secret that this process shares with its holder. */
record PeerSharedSecret(DiffieHellmanCertificate certificate, Bytes secret) {
  @Override
  public String toString() {
    return "process " + certificate.process();
  }
}
