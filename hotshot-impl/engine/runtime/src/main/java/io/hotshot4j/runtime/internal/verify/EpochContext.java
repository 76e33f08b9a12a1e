package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.transport.PeerId;
import java.util.List;

/**
 * The membership, certificate verifier and assignment of payloads and shares to members, for one
 * epoch. Thread-safe.
 *
 * @param isSupported whether this release implements the epoch's protocol version
 */
public record EpochContext(
    Membership membership,
    CertificateVerifier certificates,
    PayloadAssignment assignment,
    boolean isSupported) {

  /** Returns the epoch. */
  public Epoch epoch() {
    return membership.epoch();
  }

  /** Returns a verifier for the epoch's messages. */
  public MessageVerifier verifier(Verifier signatures, PayloadCheck payloads) {
    return new MessageVerifier(
        membership, LeaderSchedule.of(membership), signatures, certificates, payloads);
  }

  /** Returns the members' addresses on the transport, in committee order. */
  public List<PeerId> peers() {
    return membership.committee().members().stream().map(each -> each.key().toPeerId()).toList();
  }
}
