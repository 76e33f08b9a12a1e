package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.state.ReplicatedState;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The actions that a member's operator can approve through the running node: upgrading the state
 * machine, switching to a later version of the library's execution rules, or refunding a stuck
 * deposit.
 */
enum Consent {
  UPGRADE,
  RULES,
  REFUND;

  static final String EXPECTED = "expected upgrade, rules or refund";

  static Optional<Consent> parse(String word) {
    return Stream.of(values()).filter(it -> it.toString().equals(word)).findFirst();
  }

  /**
   * Returns the highest number that this kind of approval accepts: a version or, for a refund, a
   * deposit's index.
   */
  long limit() {
    return this == REFUND ? Long.MAX_VALUE : Integer.MAX_VALUE;
  }

  /**
   * Returns the bearer token with which an operator asks the node for this approval. Only the
   * holder of the member's key can compute it, and it authorizes nothing else.
   */
  String token(KeyPair member, String nonce, long number) {
    return Bytes.wrap(member.deriveSecret("consent " + this + " " + number + " " + nonce)).toHex();
  }

  void giveAt(ReplicatedState<?> node, long number) {
    switch (this) {
      case UPGRADE -> node.approveUpgrade(Math.toIntExact(number));
      case RULES -> node.approveRules(Math.toIntExact(number));
      case REFUND -> node.failL1Message(number);
    }
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
