package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.state.ReplicatedState;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The changes that a member can consent to through its running node. */
enum Consent {
  UPGRADE,
  RULES,
  REFUND;

  static final String EXPECTED = "expected upgrade, rules or refund";

  static Optional<Consent> parse(String word) {
    return Stream.of(values()).filter(it -> it.toString().equals(word)).findFirst();
  }

  /** Returns the highest version or index that this kind of consent accepts. */
  long limit() {
    return this == REFUND ? Long.MAX_VALUE : Integer.MAX_VALUE;
  }

  /** Returns a token that only the key's holder can compute. It authorizes only this consent. */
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
