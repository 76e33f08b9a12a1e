package io.hotshot4j.runtime.internal.context;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoteBroadcastPolicyTest {
  @ParameterizedTest
  @CsvSource({
    "true, 4, casts commit votes",
    "true, 16, casts commit votes",
    "false, 4, turned off",
    "true, 17, 17 members exceed its vote broadcast limit of 16",
    "true, 3, a third of the stake"
  })
  void theLogGivesTheReason(boolean enabled, int members, String expected) {
    Committee committee =
        Committee.ofEqualStake(
            IntStream.range(0, members)
                .mapToObj(i -> PublicKey.parse("%02x".formatted(i)))
                .toList());
    String line = new VoteBroadcastPolicy(16, enabled).describe(committee, 0);
    assertTrue(line.contains(expected), line);
  }
}
