package io.hotshot4j.crypto;

import static io.hotshot4j.api.types.StatementType.VOTE;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.View;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EquivocationProofTest {
  private static final KeyPair MEMBER = Ed25519.insecureKeyPair(0);
  private static final KeyPair OUTSIDER = Ed25519.insecureKeyPair(1);
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(MEMBER.publicKey())));

  private static Claim signed(
      KeyPair key, Genesis genesis, StatementType type, long epoch, long view, String body) {
    var statement =
        new Statement(genesis.domain(), type, new Epoch(epoch), new View(view), Bytes.ofUtf8(body));
    return new Claim(key.publicKey(), statement, key.sign(statement.encoded()));
  }

  private static EquivocationProof proof(
      KeyPair key, Genesis genesis, StatementType type, long epoch) {
    return EquivocationProof.of(
        signed(key, genesis, type, epoch, 5, "b"), signed(key, genesis, type, epoch, 5, "a"));
  }

  private static boolean isAccepted(Bytes encoded) {
    try {
      return EquivocationProof.decode(encoded)
          .objectionTo(Membership.of(GENESIS), Ed25519.verifier())
          .isEmpty();
    } catch (DecodeException _) {
      return false;
    }
  }

  @ParameterizedTest
  @EnumSource
  void onlyStatementsOfAViewCanConflict(StatementType type) {
    if (type.name().matches("PROPOSAL|VOTE|COMMIT|DA_VOTE|TIMEOUT")) {
      assertTrue(isAccepted(proof(MEMBER, GENESIS, type, 1).encoded()));
    } else {
      assertThrows(IllegalArgumentException.class, () -> proof(MEMBER, GENESIS, type, 1));
    }
  }

  @Test
  void honestStatementsMakeNoProof() {
    Claim vote = signed(MEMBER, GENESIS, VOTE, 1, 5, "a");
    for (Claim other :
        List.of(
            vote,
            signed(OUTSIDER, GENESIS, VOTE, 1, 5, "b"),
            signed(MEMBER, GENESIS.withChainId(9), VOTE, 1, 5, "b"),
            signed(MEMBER, GENESIS, StatementType.COMMIT, 1, 5, "b"),
            signed(MEMBER, GENESIS, VOTE, 2, 5, "b"),
            signed(MEMBER, GENESIS, VOTE, 1, 6, "b"))) {
      assertThrows(IllegalArgumentException.class, () -> EquivocationProof.of(vote, other));
    }
  }

  @Test
  void oneStatementTwiceIsRefused() {
    byte[] bytes = proof(MEMBER, GENESIS, VOTE, 1).encoded().toByteArray();
    int length = 4 + 1 + 4 + 64;
    System.arraycopy(bytes, bytes.length - 2 * length, bytes, bytes.length - length, length);

    assertFalse(isAccepted(Bytes.wrap(bytes)));
  }

  @Test
  void foreignProofsAreRefused() {
    assertFalse(isAccepted(proof(OUTSIDER, GENESIS, VOTE, 1).encoded()));
    assertFalse(isAccepted(proof(MEMBER, GENESIS.withChainId(9), VOTE, 1).encoded()));
    assertFalse(isAccepted(proof(MEMBER, GENESIS, VOTE, 2).encoded()));
  }

  @Test
  void everyAlteredByteIsRefused() {
    Bytes genuine = proof(MEMBER, GENESIS, VOTE, 1).encoded();
    for (int i = 0; i < genuine.length(); i++) {
      byte[] altered = genuine.toByteArray();
      altered[i] ^= 1;
      assertFalse(isAccepted(Bytes.wrap(altered)), "byte " + i);
    }
  }
}
