package io.hotshot4j.crypto;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** The target notices verifiers that accept more or less than the rule. */
class KeyTableFuzzTest {
  private static final BigInteger L =
      BigInteger.TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));

  /** The names of the seeds that show it. */
  private static List<String> findings(BiPredicate<Bytes, Bytes> verifier) {
    Map<String, byte[]> seeds = new TreeMap<>(KeyTableFuzz.seeds());
    seeds
        .values()
        .removeIf(seed -> {
          try {
            KeyTableFuzz.judge(seed, verifier);
            return true;
          } catch (AssertionError _) {
            return false;
          }
        });
    return List.copyOf(seeds.keySet());
  }

  @Test
  void theRuleItselfIsNoFinding() {
    assertEquals(List.of(), findings(KeyTableFuzz::isValid));
  }

  /** The equation without the cofactor. */
  @Test
  void aTableThatDecidesAloneIsFound() {
    PrecomputedKeyTable table =
        PrecomputedKeyTable.large(Ed25519.insecureKeyPair(1).publicKey().encoded());
    assertEquals(List.of("small-order", "small-part"), findings(table::accepts));
  }

  @Test
  void scalarsThatAreNotReducedAreFound() {
    assertEquals(
        List.of("scalar-above"),
        findings((message, signature) -> {
          byte[] reduced = signature.toByteArray();
          BigInteger scalar = KeyTableFuzz.number(signature.slice(32, 32).toByteArray()).mod(L);
          System.arraycopy(KeyTableFuzz.littleEndian(scalar), 0, reduced, 32, 32);
          return KeyTableFuzz.isValid(message, Bytes.wrap(reduced));
        }));
  }
}
