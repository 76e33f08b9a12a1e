package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.cli.DefaultDirectories;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSlotTest {
  @TempDir Path root;

  @Test
  void aRestartedNodeGetsTheDirectoryOfTheStoppedOne() throws IOException {
    NodeSlot stopped = NodeSlot.claim(root);
    try (NodeSlot second = NodeSlot.claim(root)) {
      assertNotEquals(stopped.directory(), second.directory());
      stopped.close();
      try (NodeSlot restarted = NodeSlot.claim(root)) {
        assertEquals(stopped.directory(), restarted.directory());
      }
    }
  }

  @Test
  void aDirectoryThatANodeUsesByNameIsSkipped() throws IOException {
    try (NodeHome named = NodeHome.of(root.resolve("sequencer-1")).lock();
        NodeSlot slot = NodeSlot.claim(root)) {
      assertEquals(named.path().resolveSibling("sequencer-2"), slot.directory());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "LOCALHOST:7, cdn-localhost-7",
    "127.0.0.1:7, cdn-localhost-7",
    "[::1]:8, cdn-localhost-8",
    "[2001:db8::1]:7, cdn-2001_db8__1-7"
  })
  void eachCdnServerHasItsOwnDirectory(String address, String name) {
    assertEquals(
        DefaultDirectories.named(name),
        NodeSlot.network(CdnAddress.parse("plaintext://" + address)));
  }
}
