package io.hotshot4j.examples.evmnode.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.FeeRecipients;
import io.hotshot4j.engine.ForkSchedule;
import io.hotshot4j.engine.JwtSecret;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Embedded nodes that keep as few blocks as possible. */
@Tag("slow")
class EmbeddedPruningTest {
  @AutoClose private final ScriptedClient old = ScriptedClient.start(Setup.prague().subsecond());
  @AutoClose private final ScriptedClient fresh = ScriptedClient.start(Setup.prague().subsecond());
  private final MemoryNetwork network = MemoryNetwork.create();

  @Test
  void anObserverJoinsAnIdleChain(@TempDir Path directory) throws Exception {
    NodeHome home = NodeHome.of(directory.resolve("member"));
    Genesis genesis = FeeRecipients.allowFeeAddresses(withoutFeeAddresses(home));
    try (EngineClient first = connect(old);
        EngineClient second = connect(fresh);
        Node member = start(home, genesis, first)) {
      for (int nonce = 0; nonce < 30; nonce++) {
        Bytes transfer = Transactions.transfer(nonce);
        old.send(transfer);
        Eventually.until("it is included", () -> old.includes(transfer));
      }
      long idle = member.engine().status().decidedHeight().value() + 30;
      Eventually.until("it idles", () -> member.engine().status().decidedHeight().value() > idle);
      assertTrue(member.engine().decided(new BlockHeight(1)).isEmpty());

      NodeHome other = NodeHome.of(directory.resolve("observer"));
      try (Node observer = start(other, genesis, second)) {
        Eventually.until("it says why", () -> observer.readiness().toString().contains("no peers"));
        fresh.syncFrom(old);
        Eventually.until("it has synced", () -> fresh.safe().equals(old.safe()));
        assertEquals(List.of(), fresh.log("newPayload"));

        Bytes transfer = Transactions.transfer(30);
        old.send(transfer);
        Eventually.until("it follows", () -> fresh.includes(transfer));
      }
    }
  }

  @Test
  void followingL1IsRefusedIfTheMembersDataComesFirstInHeaders(@TempDir Path directory)
      throws Exception {
    NodeHome home = NodeHome.of(directory);
    Genesis genesis = FeeRecipients.allowFeeAddresses(withoutFeeAddresses(home));
    try (EngineClient client = connect(old)) {
      Node.Builder node =
          Node.builder(home)
              .genesis(genesis)
              .transport(run -> network.endpoint(run.id()))
              .application(_ ->
                  EngineApplication.builder(client, genesis, ForkSchedule.cancun().withPrague(0))
                      .feeRecipients(FeeRecipients.BURN)
                      .followL1(L1Source.NONE, Ed25519.verifier())
                      .build())
              .with(Members.create());
      Exception refusal = assertThrows(RuntimeException.class, () -> node.start().close());
      assertTrue(refusal.toString().contains("ChainFormat.EXECUTED"), refusal::toString);
    }
  }

  @Test
  void noChainIsBootstrappedWithoutFeeAddresses(@TempDir Path directory) {
    NodeHome home = NodeHome.of(directory);
    Genesis genesis = withoutFeeAddresses(home);
    try (EngineClient client = connect(old)) {
      Exception refusal =
          assertThrows(RuntimeException.class, () -> start(home, genesis, client).close());
      assertTrue(refusal.toString().contains("\"stateRules\": 2"), refusal::toString);
      start(home, FeeRecipients.allowFeeAddresses(genesis), client).close();
    }
  }

  private Genesis withoutFeeAddresses(NodeHome home) {
    return Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())))
        .withInitialState(old.genesisHash());
  }

  private static EngineClient connect(ScriptedClient client) {
    return EngineClient.builder(client.engineUrl(), JwtSecret.of(client.jwtSecret()))
        .ethUrl(client.ethUrl())
        .build();
  }

  private Node start(NodeHome home, Genesis genesis, EngineClient client) {
    return Node.builder(home)
        .genesis(genesis)
        .transport(run -> network.endpoint(run.id()))
        .options(it -> it.withSnapshotEvery(10).withRetainedBlocks(0))
        .application(_ ->
            EngineApplication.builder(client, genesis, ForkSchedule.cancun().withPrague(0))
                .feeRecipients(FeeRecipients.BURN)
                .snapshots(true)
                .blockPeriod(Duration.ofMillis(20))
                .idlePeriod(Duration.ofHours(1))
                .build())
        .with(Members.create())
        .start();
  }
}
