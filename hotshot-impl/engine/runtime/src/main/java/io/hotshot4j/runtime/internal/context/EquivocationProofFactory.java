package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.TraceEvent;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;

/** Reduces two conflicting messages to what their sender has signed. */
final class EquivocationProofFactory {
  private EquivocationProofFactory() {}

  static EquivocationProof of(
      PublicKey culprit, TraceEvent.Equivocation found, SigningDomain domain) {
    return EquivocationProof.of(
        claim(culprit, found.first(), domain), claim(culprit, found.second(), domain));
  }

  private static Claim claim(PublicKey key, Message message, SigningDomain domain) {
    return switch (message) {
      case Vote vote -> claim(key, vote.statement(domain), vote.signature());
      case CommitVote vote -> claim(key, vote.statement(domain), vote.signature());
      case DaVote vote -> claim(key, vote.statement(domain), vote.signature());
      case Timeout timeout -> claim(key, timeout.statement(domain), timeout.signature());
      case Proposal proposal -> claim(key, proposal.statement(domain), proposal.signature());
      case DaCertified _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          throw new IllegalArgumentException("not a signed statement: " + message);
    };
  }

  /**
   * Creates a claim with a copy of the signature, so that the proof does not retain the received
   * frame.
   */
  private static Claim claim(PublicKey key, Statement statement, Signature signature) {
    return new Claim(key, statement, new Signature(Bytes.wrap(signature.encoded().toByteArray())));
  }
}
