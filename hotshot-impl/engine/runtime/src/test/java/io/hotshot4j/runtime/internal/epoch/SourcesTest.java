package io.hotshot4j.runtime.internal.epoch;

import static io.hotshot4j.runtime.internal.epoch.Chains.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.context.Contexts;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SourcesTest {
  @Test
  void formerMembersAreAskedForSnapshotsButTheirWordHasNoWeight() throws IOException {
    MemoryStorage storage = MemoryStorage.create();
    storage.recover();
    NodeContext node = Contexts.of(Chains.GENESIS, Ed25519.insecureKeyPair(0), storage, _ -> {});
    try {
      node.epochs().addDecided(Chains.end(Chains.FIRST, Chains.committee(0, 3, 4), 1));
      assertEquals(
          Map.of(peer(1), 0L, peer(2), 0L, peer(3), 1L, peer(4), 1L), node.sources().stakes());
    } finally {
      node.lifecycle().closers().closeAll();
    }
  }
}
