package io.hotshot4j.core.rules;

/**
 * Rule V6: the payload data that a member needs before it casts a vote or DA vote. {@code
 * doc/spec/protocol.md} explains why this keeps the payload available permanently.
 */
public interface AvailabilityRule {
  /** HotShot's rule, the only one that nodes use. */
  AvailabilityRule V6 = new AvailabilityRule() {};

  /**
   * Returns whether the member may vote: the payload is empty; or the member stores payloads and
   * holds this one; or it holds its share, and a DA certificate for the same view covers the
   * payload.
   */
  default boolean allowsVote(Custody custody) {
    return custody.isEmpty()
        || custody.held()
            && (custody.storesPayloads()
                || custody
                    .certificate()
                    .filter(certificate ->
                        certificate.view().equals(custody.view())
                            && certificate.certifies(custody.header()))
                    .isPresent());
  }

  /** Returns whether the member may attest that it holds a payload matching both commitments. */
  default boolean allowsDaVote(Custody custody) {
    return custody.storesPayloads() && custody.held() && !custody.isEmpty();
  }
}
