package io.hotshot4j.examples.evmnode.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.FeeRecipients;
import io.hotshot4j.engine.ForkSchedule;
import io.hotshot4j.engine.JwtSecret;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the guide's example of the library, with one member. */
class GuideEmbeddingTest {
  @AutoClose private final ScriptedClient scripted = ScriptedClient.start();
  private final MemoryNetwork network = MemoryNetwork.create();

  @Test
  @Tag("slow")
  void aTransactionBecomesFinal(@TempDir Path directory) throws Exception {
    URI engineUrl = scripted.engineUrl();
    URI ethUrl = scripted.ethUrl();
    Path jwtFile = scripted.writeJwtFile(directory.resolve("jwt.hex"));
    Path evmGenesisFile = scripted.writeGenesisFile(directory.resolve("evm-genesis.json"));
    NodeHome home = NodeHome.of(directory.resolve("home"));
    Committee committee = Committee.ofEqualStake(List.of(home.publicKey()));
    scripted.send(Transactions.transfer(0));
    Path genesisFile = directory.resolve("genesis.json");
    try (EngineClient client = EngineClient.builder(engineUrl, JwtSecret.read(jwtFile)).build()) {
      // snippet:genesis
      Genesis genesis = Genesis.of(committee).withInitialState(client.genesisHash());
      GenesisFile.write(genesisFile, FeeRecipients.allowFeeAddresses(genesis));
      // end:genesis
    }
    String coldWallet = "0x" + "c0".repeat(20);
    // snippet:embed
    JwtSecret secret = JwtSecret.read(jwtFile);
    ForkSchedule forks = ForkSchedule.read(evmGenesisFile);
    try (EngineClient client = EngineClient.builder(engineUrl, secret).ethUrl(ethUrl).build()) {
      try (Node node =
          Node.builder(home)
              .genesis(genesisFile)
              .transport(run -> network.endpoint(run.id()))
              .application(run ->
                  EngineApplication.builder(client, run.genesis(), forks)
                      .feeAddress(coldWallet)
                      .build())
              .with(Members.create())
              .start()) {
        awaitShutdown(node);
      }
    }
    // end:embed
    assertEquals(List.of(Transactions.transfer(0)), scripted.chain().get(1).transactions());
    assertEquals(Bytes.ofHex(coldWallet), scripted.chain().get(1).feeRecipient());
  }

  @Test
  @Tag("slow")
  void theMembersChangeByApproval(@TempDir Path directory) throws Exception {
    KeyPair key = Ed25519.insecureKeyPair(0);
    Committee committee = Committee.ofEqualStake(List.of(key.publicKey()));
    JwtSecret secret = JwtSecret.read(scripted.writeJwtFile(directory.resolve("jwt.hex")));
    ForkSchedule forks =
        ForkSchedule.read(scripted.writeGenesisFile(directory.resolve("evm.json")));
    try (EngineClient client = EngineClient.builder(scripted.engineUrl(), secret).build()) {
      for (int stake : List.of(2, 3)) {
        Members members = Members.create();
        try (Node node =
            Node.builder(NodeHome.of(Founders.home(directory.resolve("home"), key.publicKey())))
                .key(key)
                .genesis(
                    FeeRecipients.allowFeeAddresses(
                        Genesis.of(committee).withInitialState(client.genesisHash())))
                .transport(run -> MemoryNetwork.create().endpoint(run.id()))
                .application(run ->
                    EngineApplication.builder(client, run.genesis(), forks)
                        .feeRecipients(FeeRecipients.BURN)
                        .build())
                .with(members)
                .start()) {
          Member richer = new Member(key.publicKey(), stake);
          Change change = members.propose(Duration.ofHours(1), next -> next.stake(richer));
          members.submit(change.approvedBy(Ed25519.signer(key)));
          Eventually.until(
              "the epoch ends",
              () -> node.engine().epochStatus().membership().epoch().value() == stake);
          long before = scripted.finalized().number();
          Eventually.until("blocks follow", () -> scripted.finalized().number() > before + 1);
        }
      }
    }
  }

  private void awaitShutdown(Node node) {
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (scripted.finalized().number() == 0) {
      assertTrue(System.nanoTime() - deadline < 0, () -> "nothing is final: " + node.readiness());
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }
}
