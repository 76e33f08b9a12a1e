package io.hotshot4j.bench.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The time to finality under steady traffic when messages take time. The seed is 1. */
@Tag("slow")
class WanGuardTest {
  private static WanRun.Result measure(String options) {
    WanRun.Result result =
        WanRun.measure(CommandLine.populateCommand(new Wan(), options.split(" ")));
    System.out.printf("wan %s%n%s", options, Wan.report(result));
    assertEquals(0, result.undecided());
    assertEquals(0, result.duplicates());
    return result;
  }

  private static void assertAtMost(double limit, double actual, String what) {
    assertTrue(actual <= limit, () -> what + " is " + actual + ", above " + limit);
  }

  @ParameterizedTest
  @CsvSource({"relay, 50, 13, 1000, 1300", "mesh, 20, 4, 700, 950"})
  void tenRegionsDecideQuicklyWithoutRetransmittedVotes(
      String network, int members, int seconds, int mean, int p99) {
    WanRun.Result result =
        measure(
            "--network "
                + network
                + " --members "
                + members
                + " --no-commit-votes --rate 50 --seconds "
                + seconds);
    assertAtMost(mean, result.meanMillis(), "the mean");
    assertAtMost(p99, result.p99Millis(), "the 99th percentile");
    assertAtMost(1.2, result.votesPerMember(), "the number of vote frames per member and view");
    assertEquals(0, result.failedViews());
    assertAtMost(4, result.forwardsPerTransaction(), "the number of forwards per transaction");
  }

  /** A forward, on average half a view of two delays, and the four or five delays of a decision. */
  @ParameterizedTest
  @CsvSource({"16, 7", "128, 6"})
  void aDecisionTakesTheCountedNumberOfMessageDelays(int limit, int delays) {
    WanRun.Result result =
        measure(
            "--members 17 --network uniform --seconds 2 --no-commit-votes --vote-broadcast-limit "
                + limit);
    assertEquals(delays * 50, result.meanMillis(), 15);
  }

  /** A forward and three delays. A transaction that is submitted to the leader needs no forward. */
  @Test
  void withCommitVotesAnIdleNetworkNeedsFourDelays() {
    WanRun.Result result = measure("--members 7 --network uniform --rate 0.1 --seconds 80");
    assertEquals(4 * 50, result.maxMillis(), 5);
  }

  @Test
  void withCommitVotesSteadyTrafficNeedsFiveDelays() {
    WanRun.Result result = measure("--members 10 --network uniform --seconds 3");
    assertEquals(5 * 50, result.meanMillis(), 15);
  }

  @Test
  void withCommitVotesTenRegionsDecideInHalfASecond() {
    WanRun.Result result =
        measure("--members 50 --network mesh --seconds 4 --vote-broadcast-limit 128");
    assertAtMost(510, result.meanMillis(), "the mean");
    assertAtMost(700, result.p99Millis(), "the 99th percentile");
    assertEquals(0, result.failedViews());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--members | 1 | between 2 and 300",
        "--network | ring | uniform, mesh or relay",
        "--rate | 0 | between 0.01 and 10000",
        "--rate | NaN | between 0.01 and 10000",
        "--payload | 7 | between 8 and 1048576",
        "--seconds | 0 | between 1 and 3600",
        "--vote-broadcast-limit | 15 | between 16 and 4096",
        "--dropping | 50 | between 0 and 49"
      })
  void wrongOptionsAreNamed(String option, String value, String allowed) {
    StringWriter errors = new StringWriter();
    CommandLine command = new CommandLine(new Wan()).setErr(new PrintWriter(errors, true));
    assertEquals(2, command.execute(option, value));
    String first = errors.toString().lines().findFirst().orElseThrow();
    assertTrue(first.contains(option) && first.contains(allowed), first);
  }
}
