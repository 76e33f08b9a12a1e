package io.hotshot4j.examples.evmnode.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.ForkSchedule;
import io.hotshot4j.engine.JwtSecret;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the guide's example of the library, with one member. */
class GuideEmbeddingTest {
  private final KeyPair key = Ed25519.insecureKeyPair(0);
  private final Committee committee = Committee.ofEqualStake(List.of(key.publicKey()));

  @AutoClose private final ScriptedClient scripted = ScriptedClient.start();
  private final MemoryNetwork network = MemoryNetwork.create();

  @Test
  void aTransactionBecomesFinal(@TempDir Path directory) throws Exception {
    URI engineUrl = scripted.engineUrl();
    URI ethUrl = scripted.ethUrl();
    Path jwtFile = scripted.writeJwtFile(directory.resolve("jwt.hex"));
    Path evmGenesisFile = scripted.writeGenesisFile(directory.resolve("evm-genesis.json"));
    var transport = network.endpoint(key.publicKey().toPeerId());
    var storage = MemoryStorage.create();
    scripted.send(Transactions.transfer(0));
    // snippet:embed
    JwtSecret secret = JwtSecret.read(jwtFile);
    ForkSchedule forks = ForkSchedule.read(evmGenesisFile);
    try (EngineClient client = EngineClient.builder(engineUrl, secret).ethUrl(ethUrl).build()) {
      Genesis genesis = Genesis.of(committee).withInitialState(client.genesisHash());
      try (EngineApplication evm = EngineApplication.builder(client, genesis, forks).build();
          HotShotNode node =
              HotShot.node(genesis)
                  .crypto(Ed25519.suite(key))
                  .transport(transport)
                  .storage(storage)
                  .application(evm)
                  .options(NodeOptions.defaults().withTiming(evm.timing(Timing.defaults())))
                  .start()) {
        evm.attach(node);
        awaitShutdown();
      }
    }
    // end:embed
    assertEquals(List.of(Transactions.transfer(0)), scripted.chain().get(1).transactions());
  }

  private void awaitShutdown() {
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (scripted.finalized().number() == 0) {
      assertTrue(System.nanoTime() - deadline < 0, "no block became final");
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }
}
