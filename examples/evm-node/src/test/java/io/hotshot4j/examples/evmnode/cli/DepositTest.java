package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import io.hotshot4j.harness.FakeL1;
import java.math.BigInteger;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that reads L1, and an observer that does not. */
@Tag("slow")
class DepositTest {
  static final String EXIT = "0x" + "e0".repeat(20);
  private static final String ALICE = "0x" + "a1".repeat(20);

  static String[] following(FakeL1 l1, String bridge) {
    return new String[] {
      "--peer-observers=2", "--l1-inbox=" + bridge, "--l1-provider=" + l1.provider().url()
    };
  }

  static void awaitGwei(LocalChain chain, Node node, String address, long gwei) {
    BigInteger wei = BigInteger.valueOf(gwei).multiply(BigInteger.TEN.pow(9));
    chain.await(
        address + " has " + gwei, () -> node.client.balance(Bytes.ofHex(address)).equals(wei));
  }

  @Test
  void depositsAreMintedAndForcedTransactionsExecuted(@TempDir Path directory) throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1);
        FakeL1 l1 = new FakeL1()) {
      String bridge = LocalChain.bridgeOf(chain.genesis()).bridge().toString();
      String lightClient = LocalChain.bridgeOf(chain.genesis()).lightClient().toString();
      l1.deployBridge(bridge, lightClient, chain.genesis().hash().toString(), 1, EXIT);
      Bytes forced = Transactions.transfer(1);
      l1.send(2, new byte[] {3});
      l1.send(2, forced.toByteArray());
      for (int i = 0; i < 20; i++) {
        l1.deposit(ALICE, 5);
      }
      l1.finalizeAll();
      Node member = chain.node(0);
      member.start(following(l1, bridge));
      awaitGwei(chain, member, ALICE, 100);
      chain.await("the forced transaction", () -> member.client.includes(forced));

      Node observer = chain.add();
      observer.start();
      awaitGwei(chain, observer, ALICE, 100);
      awaitGwei(chain, observer, EXIT, 1);

      member.stop();
      String provider = "--l1-provider=" + l1.provider().url();
      var ended = member.start("--peer-observers=2", "--l1-inbox=" + ALICE, provider).ended();
      String refusal =
          assertThrows(RuntimeException.class, ended.toCompletableFuture()::join).toString();
      assertTrue(refusal.contains("this chain follows the inbox"), refusal);

      // On an activated chain, a provider's false answer does not stop the start.
      try (FakeL1 lying = new FakeL1()) {
        lying.deployBridge(bridge, lightClient, Hash.ZERO.toString(), 1, EXIT);
        String other = "--l1-provider=" + lying.provider().url();
        member.stop();
        member.start("--peer-observers=2", "--l1-inbox=" + bridge, other);
        Bytes later = Transactions.transfer(2);
        member.client.send(later);
        chain.await("a later transaction", () -> member.client.includes(later));
      }
    }
  }

  @Test
  void aContractThatPassedForAPlainInboxMintsNothing(@TempDir Path directory) throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1);
        FakeL1 l1 = new FakeL1();
        FakeL1 changed = new FakeL1()) {
      l1.deploy(chain.genesis().hash().toString(), 1);
      l1.send(2, Transactions.transfer(1).toByteArray());
      l1.finalizeAll();
      Node member = chain.node(0);
      member.start(following(l1, FakeL1.INBOX));
      chain.await("the activation", () -> member.client.includes(Transactions.transfer(1)));
      l1.deposit(ALICE, 5);
      l1.finalizeAll();
      chain.await(
          "the refusal", () -> member.ask("/v0/status/l1").toString().contains("is not a bridge"));

      // The same blocks, but the contract now names an exit address.
      changed.deployBridge(FakeL1.INBOX, ALICE, chain.genesis().hash().toString(), 1, EXIT);
      changed.finalizeAll();
      changed.deposit(ALICE, 5);
      changed.finalizeAll();
      member.stop();
      member.start("--l1-inbox=" + FakeL1.INBOX, "--l1-provider=" + changed.provider().url());
      chain.await(
          "the second refusal",
          () -> member.ask("/v0/status/l1").toString().contains("was not created with"));
      assertEquals(BigInteger.ZERO, member.client.balance(Bytes.ofHex(ALICE)));
    }
  }

  @Test
  void aBridgeThatWasCreatedOtherwiseIsNotActivated(@TempDir Path directory) throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1);
        FakeL1 l1 = new FakeL1()) {
      l1.deployBridge(FakeL1.INBOX, ALICE, chain.genesis().hash().toString(), 1, EXIT);
      Node member = chain.node(0);
      member.start(following(l1, FakeL1.INBOX));
      member.get("/readyz");
      chain.await(
          "the refusal",
          () -> member.ask("/v0/status/l1").toString().contains("was not created with"));
    }
  }
}
