package io.hotshot4j.examples.stake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Secp256k1;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RulesTest {
  private final Genesis genesis = Genesis.of(Committee.ofEqualStake(Wallets.KEYS.subList(0, 4)));
  private final Rules rules = new Rules(firstEpoch(), Wallets.verifier(Secp256k1.verifier()));
  private final Ledger ledger = rules.begin(Wallets.funded(), new View(1));
  private final Transaction evidence =
      Transaction.of(
          ProofOfStakeTest.proof(genesis, Wallets.KEYS.getFirst(), Wallets.signer(0), 5));

  private EpochHistory firstEpoch() {
    Membership first = Membership.of(genesis);
    return (EpochHistory)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {EpochHistory.class},
            (_, method, arguments) ->
                method.getName().equals("membership")
                    ? Optional.of(first).filter(_ -> Epoch.FIRST.equals(arguments[0]))
                    : first);
  }

  @Test
  void refusesEveryAlteredOrTruncatedTransaction() {
    Hash before = ledger.commitment();
    for (Transaction valid : List.of(evidence, Wallets.payment(0, "memo"))) {
      for (int at = 0; at < valid.bytes().length(); at++) {
        assertFalse(rules.execute(ledger, Transaction.of(valid.bytes().slice(0, at))));
        for (int value : new int[] {0, 1, 2, 0x7f, 0xff}) {
          byte[] bytes = valid.bytes().toByteArray();
          if (bytes[at] != (byte) value) {
            bytes[at] = (byte) value;
            assertFalse(rules.execute(ledger, Transaction.of(Bytes.wrap(bytes))), "byte " + at);
          }
        }
      }
    }
    assertEquals(before, ledger.commitment());
  }

  @Test
  void executesAnOrderOnceAndInTheOrderOfNonces() {
    Transaction second = Wallets.payment(Wallets.KEYS.size(), "");
    assertFalse(rules.execute(ledger, second));
    assertTrue(rules.execute(ledger, Wallets.payment(0, "")));
    assertFalse(rules.execute(ledger, Wallets.payment(0, "")));
    assertTrue(rules.execute(ledger, second));
  }

  @Test
  void ejectsAMemberOnceAndForGood() {
    assertTrue(rules.execute(ledger, evidence));
    assertFalse(rules.execute(ledger, evidence));
    assertFalse(rules.execute(ledger, Wallets.deposit(0, 0)));
    assertEquals(3, ledger.members().size());
  }

  @Test
  void pardonsWhatPrecedesAJumpOfViews() {
    assertTrue(rules.execute(rules.begin(ledger, new View(1_000_001)), evidence));
    assertFalse(rules.execute(rules.begin(ledger, new View(1_000_002)), evidence));
  }
}
