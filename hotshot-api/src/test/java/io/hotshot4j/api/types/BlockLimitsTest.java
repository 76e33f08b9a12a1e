package io.hotshot4j.api.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The encoding of a raise, and which raises are possible. */
class BlockLimitsTest {
  private static final Committee TWO =
      Committee.ofEqualStake(
          List.of(new PublicKey(Bytes.ofHex("aa")), new PublicKey(Bytes.ofHex("bb"))));
  private static final NextEpoch RAISE =
      NextEpoch.of(4, TWO).raisingTo(new BlockLimits(8 << 20, 20_000));

  private static String end(String firstRegistration, String secondRegistration) {
    return "00000004 01 00000002 00000001aa 0000000000000001 %s 00000001bb 0000000000000001 %s"
        .formatted(firstRegistration, secondRegistration)
        .replace(" ", "");
  }

  private static NextEpoch read(String hex) throws DecodeException {
    return NextEpoch.read(new CanonicalReader(Bytes.ofHex(hex)));
  }

  @Test
  void aRaiseIsTheRegistrationOfTheFirstMember() throws DecodeException {
    String golden = end("00000008 00800000 00004e20", "00000000");
    assertEquals(Bytes.ofHex(golden), RAISE.write(new CanonicalWriter(64)).toBytes());
    assertEquals(RAISE, read(golden));
    assertEquals(RAISE.raisedLimits(), read(golden).raisedLimits());
    assertTrue(RAISE.hasKnownScheme());
  }

  @Test
  void theCommitteeHashCoversBothLimits() {
    assertEquals(NextEpoch.of(4, TWO), RAISE.withoutRaise());
    for (NextEpoch other :
        List.of(
            RAISE.withoutRaise(),
            RAISE.raisingTo(new BlockLimits(8 << 20, 20_001)),
            RAISE.raisingTo(new BlockLimits(9 << 20, 20_000)))) {
      assertNotEquals(RAISE.committeeHash(), other.committeeHash());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "00000000, 00000000",
    "00000009 00800000 00004e20 00, 00000000",
    "00000008 00800000 00004e20, 00000001 00",
    "00000008 01000001 00004e20, 00000000",
    "00000008 00800000 00000000, 00000000"
  })
  void aMalformedRaiseIsNotDecoded(String first, String second) {
    assertThrows(DecodeException.class, () -> read(end(first, second)));
  }

  @ParameterizedTest
  @CsvSource({
    "4, 100, 4096, 100, ''",
    "4, 100, 2048, 1000000, ''",
    "4, 2000000, 4096, 2000000, ''",
    "4, 100, 2048, 1000001, at most 1000000",
    "4, 2000000, 2048, 2000001, at most 1000000",
    "4, 100, 4096, 99, only rise",
    "4, 100, 2047, 200, only rise",
    "4, 100, 2048, 100, stay the same",
    "3, 100, 4096, 100, from protocol version 3 to 4"
  })
  void onlySomeRaisesArePossible(int version, int current, int bytes, int count, String reason) {
    Genesis genesis =
        Genesis.of(TWO)
            .withProtocolVersion(version)
            .withMaxBlockBytes(2048)
            .withMaxTransactions(current);
    Optional<String> objection =
        Membership.of(genesis).objectionTo(RAISE.raisingTo(new BlockLimits(bytes, count)));
    assertEquals(reason.isEmpty(), objection.isEmpty(), objection::toString);
    assertTrue(objection.orElse("").contains(reason), objection::toString);
  }
}
