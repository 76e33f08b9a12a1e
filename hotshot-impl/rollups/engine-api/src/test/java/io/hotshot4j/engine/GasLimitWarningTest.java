package io.hotshot4j.engine;

import static io.hotshot4j.engine.Expect.assertContains;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.l1.L1Entry;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class GasLimitWarningTest {
  private static final Genesis NETWORK = DrivenMember.NETWORK;

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private static long limit(Genesis genesis, Fork fork) {
    return limit(genesis, fork, 0);
  }

  private static long limit(Genesis genesis, Fork fork, int entryBytes) {
    return GasLimitWarning.highestSafeLimit(genesis.limits(), fork, entryBytes);
  }

  @Test
  void theSafeLimitFollowsFromTheCheapestBytesAndTransactions() {
    assertEquals(16_293_888, limit(NETWORK, Fork.CANCUN));
    assertEquals(37_183_488, limit(NETWORK, Fork.PRAGUE));
    assertEquals(37_183_488, limit(NETWORK, Fork.OSAKA));
    assertEquals(2_100_000, limit(NETWORK.withMaxTransactions(104), Fork.PRAGUE));
    assertEquals(0, limit(NETWORK.withMaxBlockBytes(1024), Fork.PRAGUE));
  }

  @Test
  void anL1EntryTakesItsBytesAndOnePlace() {
    assertEquals(37_183_488 - 89_000, limit(NETWORK, Fork.PRAGUE, 10_000));
    assertEquals(2_079_000, limit(NETWORK.withMaxTransactions(104), Fork.PRAGUE, 10_000));
  }

  @Test
  void sixtyMillionGasFitsIntoTheLargestBlockOnEveryFork() {
    Genesis largest = NETWORK.withMaxBlockBytes(Genesis.MOST_BLOCK_BYTES);
    assertEquals(65_367_244, limit(largest, Fork.CANCUN));
    assertEquals(149_171_404, limit(largest, Fork.PRAGUE));
    assertEquals(149_171_404, limit(largest, Fork.OSAKA));

    // The figures of the help and the guides also hold beside an L1 entry of 100 members.
    assertEquals(148, limit(largest, Fork.PRAGUE, L1Entry.maxBytes(100)) / 1_000_000);
    assertEquals(65, limit(largest, Fork.CANCUN, L1Entry.maxBytes(100)) / 1_000_000);
  }

  /** Each cleared slot costs 1,900 gas as a key and 2,900 to write, and refunds as much. */
  @Test
  void aBlockWhoseRefundsPayForAccessListsFitsAtTheSafeLimit() {
    long zeros = 1_000_000;
    long cleared = zeros / 4_800; // Refunds are at most a quarter of what is paid in the end.
    assertFits(Fork.CANCUN, 4 * zeros, zeros + 33 * cleared);
    cleared = 10 * zeros / 4 / 4_800;
    assertFits(Fork.PRAGUE, 10 * zeros, zeros + 33 * (cleared + 6 * zeros / 1_900));
  }

  private static void assertFits(Fork fork, long gas, long bytes) {
    assertTrue(limit(NETWORK, fork) * bytes / gas < NETWORK.maxBlockBytes(), fork.name());
  }

  @Test
  void aBlockOfZeroBytesWithFreeAccessListsFitsAtTheSafeLimit() {
    for (long zeros = 1_000; zeros < 4_000_000; zeros += 1_000) {
      long keys = Math.max(0, 6 * zeros - 2_400) / 1_900;
      double gasPerByte = (21_000.0 + 10 * zeros) / (200 + zeros + 33 * keys);
      assertTrue(
          limit(NETWORK, Fork.PRAGUE) / gasPerByte < NETWORK.maxBlockBytes(),
          zeros + " zero bytes");
    }
  }

  @Test
  void thirtyMillionGasIsLoggedOnceOnCancunAndNotOnPrague() {
    assertEquals(List.of(), warningsOfTwoBlocks(Setup.prague()));

    List<String> warnings = warningsOfTwoBlocks(Setup.cancun());

    assertEquals(1, warnings.size());
    assertContains("it is 30000000", warnings.getFirst());
    assertContains("at most 16293888", warnings.getFirst());
  }

  private List<String> warningsOfTwoBlocks(Setup setup) {
    DrivenMember member = members.start(setup);
    PrintStream original = System.err;
    var log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      member.lead(1);
      member.lead(2);
    } finally {
      System.setErr(original);
    }
    return log.toString(UTF_8)
        .lines()
        .filter(line -> line.contains("the gas limit permits"))
        .toList();
  }
}
