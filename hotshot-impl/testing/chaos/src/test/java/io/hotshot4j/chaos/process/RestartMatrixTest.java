package io.hotshot4j.chaos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.tiers.Matrix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One network of four members with the default transport, under load all the while: killed, paused
 * and started again in every number. After each step every decided transaction is where it was,
 * once, and every node has the same chain: I-8, I-14, I-16, H-14, H-15, H-16.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("slow")
class RestartMatrixTest {
  private static final int MEMBERS = 4;

  /** Longer than the silence after which a connection is given up. */
  static final Duration PAUSE = Duration.ofMillis(6_500);

  private final Launch launch = new Launch();

  @BeforeAll
  void begin(@TempDir Path directory) {
    launch.start(directory, MEMBERS, false);
  }

  @AfterAll
  void end() {
    launch.close();
  }

  /** C-02, C-14, C-15: 1, f and f+1, 2f, 2f+1, all. */
  @Test
  @Order(1)
  void c15_anyNumberIsKilledAndRestarted() {
    // S-1, S-5, S-9, S-11, S-15, S-19; T-14.
    assertEquals(List.of(1, 2, 3, 4), Attacks.counts(MEMBERS));
    launch.step(attacks ->
        Matrix.sample("killed", 1, Attacks.counts(MEMBERS)).forEach(attacks::killAndRestart));
  }

  /**
   * C-15 with f dead: each further node is needed. N-11: the CDN server is dead all the while, so
   * the members find each other from what they have stored. The later tests need it back.
   */
  @Test
  @Order(2)
  void c15_anyNumberIsKilledAndRestartedWhileOneAndTheCdnServerAreDead() {
    // HS-23.
    launch.step(attacks -> {
      attacks.killCdn();
      attacks.killForEver(1);
      Matrix.sample("killed beside a dead member", 1, List.of(1, 2, 3))
          .forEach(attacks::killAndRestart);
      attacks.revive();
      attacks.reviveCdn();
    });
  }

  @Test
  @Order(3)
  void c16_everyNodeIsRestartedInTurn() {
    launch.step(Attacks::rollingRestart);
  }

  /** C-15: nothing happens before a quorum is back. */
  @Test
  @Order(4)
  void c15_allAreKilledAndStartedOneByOne() {
    // S-21.
    launch.step(Attacks::staggeredRestart);
  }

  /** C-01, C-21: wherever a start was when it was killed, the next one gets further. */
  @Test
  @Order(5)
  void c02_aNodeIsKilledAgainAndAgain() {
    launch.step(attacks -> attacks.crashLoop(4));
  }

  /** N-17, I-4: what a node had in hand when it was stopped is stale when it goes on. */
  @Test
  @Order(6)
  void n17_aNodeIsStoppedForAWhile() {
    launch.step(attacks -> attacks.pause(1, PAUSE));
  }

  @Test
  @Order(7)
  void n17_theCdnServerIsStoppedForAWhile() {
    launch.step(attacks -> attacks.pauseCdn(PAUSE));
  }

  /** It comes back with nothing but its key. */
  @Test
  @Order(8)
  void aMemberLosesItsState() {
    launch.member(MemberAttack.WIPE, 1, Duration.ZERO);
  }

  @Test
  @Order(9)
  void theDiskOfAMemberDoesNotAnswer() {
    Assumptions.assumeTrue(
        MemberAttack.HUNG_DISK.obstacle().isEmpty(), () -> "" + MemberAttack.HUNG_DISK.obstacle());
    launch.member(MemberAttack.HUNG_DISK, 2, Duration.ofSeconds(5));
  }

  /** C-13: the directory belongs to one process. */
  @Test
  @Order(10)
  void c13_aSecondProcessOnAStateDirectoryIsRefused() {
    launch.step(_ -> {
      ProcessNetwork network = launch.trial().processes;
      try (Program second = network.other("second", network.state(2)).program()) {
        second.start();
        assertEquals(1, second.awaitEnd());
        assertTrue(second.log().contains("is in use by another sequencer"), second.log());
      }
      launch.trial().awaitProgress("after a second process was refused");
    });
  }

  /**
   * C-13: of two sequencers with one key the running one goes on, and the other one says why it
   * waits. It follows when the place is free: it looks like a member that lost its state, and signs
   * once the others have reported. So the owner of the key comes back the way the operator's guide
   * says, without its old record.
   */
  @Test
  @Order(11)
  void c13_aSecondSequencerWithTheSameKeyWaits() throws IOException {
    ProcessNetwork network = launch.trial().processes;
    Path state = Files.createDirectory(network.directory().resolve("copy-of-3"));
    Files.copy(network.state(3).resolve("key.pem"), state.resolve("key.pem"));
    launch.step(attacks -> {
      Trial trial = launch.trial();
      try (Program copy = network.other("copy", state).program()) {
        copy.start();
        Eventually.until(
            "the copy is told why it waits", () -> copy.log().contains("this key is in use"));
        trial.awaitProgress("with a copy of a key");
        assertTrue(network.api(3).isReady());
        attacks.kill(List.of(3));
        Eventually.until("the copy signs", () -> copy.log().contains("signs again in views above"));
        trial.awaitProgress("with the copy in its place");
      }
      network.prepare(3, "rejoin");
      trial.launch(List.of(3));
      network.awaitReady(3);
      trial.awaitProgress("with the owner of the key back");
    });
  }
}
