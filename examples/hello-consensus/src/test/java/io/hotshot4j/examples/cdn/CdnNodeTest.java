package io.hotshot4j.examples.cdn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.micrometer.HotShotMeters;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs four members over TCP, with file storage and snapshots. */
@Timeout(180)
class CdnNodeTest {
  private final Path directory;
  private final LocalNetwork network;

  CdnNodeTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    network =
        new LocalNetwork(
            directory,
            IntStream.range(0, 4).mapToObj(Ed25519::insecureKeyPair).map(Ed25519::suite).toList());
  }

  @BeforeEach
  void start() throws Exception {
    network.startAll();
    network.transfer();
  }

  @AfterEach
  void close() {
    network.close();
  }

  /** Asserts that member 3 votes: with member 2 stopped, a quorum needs its vote. */
  private void assertThirdVotes() {
    network.awaitVoting();
    network.stop(2);
    network.transfer();
  }

  @Test
  @Tag("slow")
  void aMovedMemberHasItsStateWhenStartReturns() throws Exception {
    network.stop(3);
    Path moved = Files.move(network.member(3).directory(), directory.resolve("moved"));
    LocalNetwork.Running again = network.start(3, network.member(3, moved), LocalNetwork.options());
    assertEquals(1, again.accounts().balance("bob"));
    assertEquals(Optional.empty(), again.node().status().rejoining());
    assertThirdVotes();
  }

  @Test
  @Tag("slow")
  void aWipedMemberCatchesUpAndVotesAgain() throws Exception {
    while (network.node(0).status().appliedHeight().value() < 25) {
      network.transfer();
    }
    network.stop(3);
    network.start(3, network.member(3, directory.resolve("empty")), LocalNetwork.options());
    assertThirdVotes();
  }

  @Test
  @Tag("slow")
  void aMemberThatDiscardsItsRecordWaitsForAQuorumOfOthers() throws Exception {
    network.stop(2);
    network.stop(3);
    NodeOptions options = LocalNetwork.options();
    NodeHome home = NodeHome.of(network.member(3).directory());
    home.nextStart().rejoin();
    assertTrue(
        network.start(3, network.member(3), options).node().status().rejoining().isPresent());
    network.start(2, network.member(2), options);
    assertThirdVotes();
  }

  @Test
  @Tag("slow")
  void aDirectoryInUseOrOfAnotherNetworkIsRefused() throws Exception {
    CdnNode own = network.member(3);
    assertThrows(NodeException.class, () -> network.start(3, own, LocalNetwork.options()));
    network.transfer();
    network.stop(3);
    CdnNode other =
        new CdnNode(own.port(), own.genesis().withChainId(8), own.crypto(), own.directory());
    NodeException refusal =
        assertThrows(NodeException.class, () -> network.start(3, other, LocalNetwork.options()));
    assertTrue(
        refusal.toString().contains("belongs to the network with genesis"), refusal::toString);
    network.start(3, own, LocalNetwork.options());
  }

  @Test
  void metersFollowTheNodeAndAreInTheGuide() throws IOException {
    HotShotNode engine = network.node(0);
    MeterRegistry registry = new SimpleMeterRegistry();
    HotShotMeters.of(engine).bindTo(registry);
    double height = registry.get("hotshot.height.decided").gauge().value();
    network.transfer();
    network.transfer();
    assertTrue(registry.get("hotshot.height.decided").gauge().value() > height);
    String guide = Files.readString(Path.of("../../doc/reference/monitoring.md"));
    registry.forEachMeter(meter ->
        assertTrue(guide.contains("`" + meter.getId().getName() + "`"), meter.getId()::getName));
  }
}
