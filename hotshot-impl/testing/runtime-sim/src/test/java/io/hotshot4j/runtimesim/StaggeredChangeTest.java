package io.hotshot4j.runtimesim;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.types.Availability;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes for which the members stop waiting for a missing one at different times. */
@Tag("slow")
class StaggeredChangeTest {
  private static final long SEED = Long.getLong("rtsim.seed", 1);
  private static final Duration TIMEOUT = ofSeconds(60);

  private QuietNetwork network = new QuietNetwork(SEED, 1, 1, Availability.ALL, 1);
  private int members;

  /** Starts the members. One more node exists, and never starts. */
  private void start(long... stakes) {
    System.out.println("seed " + SEED);
    members = stakes.length;
    network = new QuietNetwork(SEED, members + 1, members, Availability.ALL, 1);
    network.setStakes(stakes);
    all().forEach(i -> network.machine(i).changeTimeout = TIMEOUT);
    network.start(all().toArray());
    network.decide(0);
  }

  @AfterEach
  void stop() {
    network.close();
  }

  private IntStream all() {
    return IntStream.range(0, members);
  }

  private void restart(int member, int version) {
    network.kill(member);
    network.machine(member).allowedVersion = version;
    network.start(member);
    network.run(ofSeconds(5));
  }

  private long failedViews() {
    return all().mapToLong(i -> network.node(i).status().viewsTimedOut()).sum();
  }

  /** Checks that the epoch goes on without troubles or failed views, and is idle unless loaded. */
  private void assertWaits(int seconds, boolean loaded) {
    List<List<String>> troubles = all().mapToObj(network::troublesOf).toList();
    long height = network.node(0).status().decidedHeight().value();
    long failed = failedViews();
    for (int i = 0; i < seconds; i++) {
      if (loaded) {
        network.submit(i % members);
      }
      network.run(ofSeconds(1));
      assertEquals(List.of(), troubles.stream().flatMap(List::stream).toList());
    }
    long blocks = network.node(0).status().decidedHeight().value() - height;
    assertTrue(loaded ? blocks >= seconds : blocks <= seconds / 4, blocks + " blocks");
    assertEquals(failed, failedViews());
    assertEquals(1, network.epoch(0));
    all().forEach(i -> assertTrue(network.node(i).readiness().isReady(), "node " + i));
  }

  private void assertEndsWithin(int seconds) {
    List<List<String>> troubles = all().mapToObj(network::troublesOf).toList();
    long failed = failedViews();
    assertTrue(
        network.runUntil(() -> all().allMatch(i -> network.epoch(i) == 2), ofSeconds(seconds)),
        network::toString);
    assertEquals(failed, failedViews());
    troubles.stream()
        .flatMap(List::stream)
        .forEach(text -> assertFalse(text.contains("clocks") || text.contains("faulty"), text));
  }

  private Optional<EpochStatus.Change> change(int member) {
    return network.node(member).epochStatus().change();
  }

  @ParameterizedTest
  @CsvSource({
    "1 1 1 1, 0 1, 2, false",
    "1 1 1 1, 3 1, 0, true",
    "1 1 1 1 1 1 1, 6 0 3 2, 4, false",
    "3 2 2 1 1, 1 2 3, 0, false",
  })
  void theVersionRisesWhenTheLastMemberOfAQuorumIsDoneWaiting(
      String stakes, String early, int last, boolean loaded) {
    start(Arrays.stream(stakes.split(" ")).mapToLong(Long::parseLong).toArray());
    Arrays.stream(early.split(" ")).forEach(each -> restart(Integer.parseInt(each), 2));
    assertWaits(70, loaded);
    restart(last, 2);
    assertWaits(30, loaded);
    restart(last, 2);
    assertWaits(50, loaded);
    assertEndsWithin(10);
    all()
        .forEach(
            i -> assertEquals(2, network.node(i).epochStatus().membership().protocolVersion()));
    network.decide(0);
  }

  @Test
  void aMemberThatWasDoneWaitingWaitsAgainAfterARestart() {
    start(1, 1, 1, 1);
    network.machine(2).changeTimeout = ofSeconds(100);
    List.of(0, 1, 2).forEach(member -> restart(member, 2));
    assertWaits(70, false);
    restart(0, 2);
    assertWaits(50, false);
    assertEndsWithin(10);
  }

  @Test
  void theLastMemberEndsTheWaitAtOnce() {
    start(1, 1, 1, 1);
    all().forEach(member -> restart(member, 2));
    all().forEach(member -> assertEquals(2, network.epoch(member)));
  }

  @Test
  void aChangeOfMembersWaitsForTheTimeoutsOfAQuorum() {
    start(1, 1, 1, 1);
    for (int member : List.of(2, 3)) {
      network.machine(member).changeTimeout = ofSeconds(60 * member);
      restart(member, 1);
    }
    network.name(network.committee(0, 1, 2, 3, 4));
    network.run(ofSeconds(5));
    assertWaits(110, false);
    assertEndsWithin(10);
  }

  @Test
  void aMemberWithoutTheOptionShowsTheChangeWhileAnotherAnnouncesIt() {
    start(1, 1, 1, 1);
    restart(1, 2);
    EpochStatus.Change shown = change(0).orElseThrow();
    assertEquals(2, shown.protocolVersion());
    assertEquals(List.of(network.key(1)), shown.ready());
    assertEquals(3, shown.missing().size());
    assertWaits(400, false);
    assertEquals(shown.dueSince(), change(0).orElseThrow().dueSince());
    restart(1, 1);
    network.run(ofSeconds(150)); // The transport may not report so short an absence.
    assertEquals(Optional.empty(), change(0));
  }
}
