package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks payloads against their headers, and caches the decoded payloads of the message being
 * verified, so that none is decoded or hashed twice. Each verification thread has its own instance.
 *
 * <p>It decodes as many transactions as the header declares, so check an untrusted header against
 * the limits of its epoch first.
 */
public final class PayloadCommitmentCheck implements PayloadCheck {
  private final Application application;
  private final Hash emptyCommitment;
  private final PayloadAssignment assignment;
  private final Map<Hash, Payload> checked = new HashMap<>();

  PayloadCommitmentCheck(
      Application application, Hash emptyCommitment, PayloadAssignment assignment) {
    this.application = application;
    this.emptyCommitment = emptyCommitment;
    this.assignment = assignment;
  }

  /** Returns a payload check that caches nothing between calls. */
  public static PayloadCheck of(Application application, PayloadAssignment assignment) {
    Hash empty = application.commit(Payload.EMPTY);
    return (header, encoded) ->
        new PayloadCommitmentCheck(application, empty, assignment).matches(header, encoded);
  }

  @Override
  public boolean matches(BlockHeader header, Bytes encoded) {
    if (encoded.length() != header.payloadLength()) {
      return false;
    }
    if (encoded.isEmpty()) {
      return header.transactionCount() == 0 && header.payloadCommitment().equals(emptyCommitment);
    }
    try {
      Payload payload = Payload.decode(encoded, header.transactionCount());
      if (payload.transactions().size() != header.transactionCount()
          || !commit(payload).equals(header.payloadCommitment())
          || assignment.isDispersed()
              && !assignment.commitment(payload).equals(header.vidCommitment())) {
        return false;
      }
      checked.put(header.payloadCommitment(), payload);
      return true;
    } catch (DecodeException _) {
      return false;
    }
  }

  /** Returns the application's commitment to an untrusted payload, or throws if it has none. */
  Hash commit(Payload payload) throws DecodeException {
    try {
      return application.commit(payload);
    } catch (RuntimeException e) {
      // Failure policy: a payload on which the application fails is invalid. Otherwise its sender
      // could stop this node.
      throw new DecodeException(
          "the application cannot compute the payload commitment: " + FailureText.describe(e));
    }
  }

  /** Returns the decoded payload for a header, if one has matched since the last {@link #reset}. */
  Optional<Payload> payload(BlockHeader header) {
    return Optional.ofNullable(checked.get(header.payloadCommitment()));
  }

  void reset() {
    checked.clear();
  }
}
