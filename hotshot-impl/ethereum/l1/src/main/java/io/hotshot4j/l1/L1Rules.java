package io.hotshot4j.l1;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Validates an {@link L1Entry}, a signed batch of messages from L1: a quorum has signed it (rule
 * I1), it starts at the next message of the chain's inbox (I2), and it makes progress (I3). These
 * rules depend only on the chain, and never call L1. The application checks the rest, rule I4: a
 * block has at most one entry, and none if it ends its epoch. Thread-safe.
 */
public final class L1Rules {
  private final SigningDomain domain;
  private final Verifier verifier;

  /** Creates the validator for the network with this genesis. */
  public L1Rules(Genesis genesis, Verifier verifier) {
    this.domain = genesis.domain();
    this.verifier = verifier;
  }

  /**
   * Returns why a block must not have this entry, or empty if it may. If it may, the L1 position
   * after the block is {@link L1Batch#position}.
   *
   * @param parent how far the chain had read L1 after the parent block; empty before the first
   *     batch
   * @param committee the members of the block's epoch
   */
  public Optional<String> objectionTo(
      L1Entry entry, Optional<L1Position> parent, Committee committee) {
    return objectionTo(entry.batch(), parent).or(() -> objectionToSigners(entry, committee));
  }

  static Optional<String> objectionTo(L1Batch batch, Optional<L1Position> parent) {
    long next = parent.map(L1Position::next).orElse(0L);
    if (batch.first() != next) {
      return Optional.of(
          "the L1 batch starts at message " + batch.first() + ", but " + next + " is next (I2)");
    }
    if (parent.isEmpty()) {
      return Optional.empty();
    }
    L1Position position = parent.get();
    if (!batch.inbox().equals(position.inbox())) {
      return Optional.of(
          "the L1 batch is from the inbox %s, but the chain follows %s (I2)"
              .formatted(Fields.shown(batch.inbox()), Fields.shown(position.inbox())));
    }
    boolean continues = batch.block().equals(position.block()) && !batch.messages().isEmpty();
    if (batch.block().number() <= position.block().number() && !continues) {
      return Optional.of(
          "the L1 batch must be of a block above "
              + position.block().number()
              + ", or of that block and have messages (I3)");
    }
    return Optional.empty();
  }

  private Optional<String> objectionToSigners(L1Entry entry, Committee committee) {
    Statement statement = entry.batch().statement(domain);
    List<Claim> claims = new ArrayList<>();
    long stake = 0;
    for (Map.Entry<Integer, Signature> signed : entry.signatures().entrySet()) {
      if (signed.getKey() >= committee.size()) {
        return Optional.of("signer " + signed.getKey() + " of the L1 batch is not a member (I1)");
      }
      Member member = committee.member(signed.getKey());
      stake += member.stake();
      claims.add(new Claim(member.key(), statement, signed.getValue()));
    }
    if (stake < committee.quorum()) {
      return Optional.of(
          "the signers of the L1 batch have stake %d, but a quorum is %d (I1)"
              .formatted(stake, committee.quorum()));
    }
    return claims.stream()
        .filter(claim -> !verifier.verify(claim.key(), statement, claim.signature()))
        .findFirst()
        .map(claim -> "the signature of " + claim.key() + " on the L1 batch is invalid (I1)");
  }
}
