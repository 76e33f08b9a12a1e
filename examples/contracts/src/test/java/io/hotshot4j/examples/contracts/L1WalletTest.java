package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.PaysOnce;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The wallet with failing providers and bad arguments. */
class L1WalletTest {
  private static final String PAYER = "11".repeat(32);
  private static final Bytes DATA = Bytes.ofUtf8("alice");
  private static final int IS_OPEN_SLOT = 2;
  private static final int ROOTS_SLOT = 3;

  @Test
  @Tag("slow")
  void eachMethodPaysOnceOrNamesTheHash(@TempDir Path journal) throws Exception {
    NodeJs.assumeNpm();
    Genesis genesis = Settlement.genesisWithoutL1(List.of(Seat.of(Ed25519.insecureKeyPair(1))));
    try (Anvil l1 = new Anvil(Tools.anvil(Program.tools()), Anvil.FINAL_AT_ONCE)) {
      l1.fund(Payer.of(PAYER).requireKey().address().toString());
      String bridge = deployFirstVersion(l1, genesis);
      try (ProxyProvider down = new ProxyProvider(l1);
          L1Wallet wallet = L1Wallet.connect(List.of(down.url(), l1.url()), bridge, PAYER)) {
        down.set((_, _) -> ProxyProvider.error(-32005, "over quota"));
        String refusal = assertThrows(IOException.class, () -> wallet.deposit(5, DATA)).toString();
        assertTrue(refusal.contains("not open yet"), refusal);
      }

      Withdrawal withdrawal =
          new Withdrawal(0, Bytes.ofHex("22".repeat(20)), 5, OptionalLong.empty());
      Hash root = new CanonicalWriter(64).u8(0).hash(withdrawal.commitment()).sha256();
      Hash slot = Keccak.hash(new AbiWriter().number(1).number(ROOTS_SLOT).toBytes());
      l1.store(bridge, Bytes.wrap(slot.toByteArray()), Bytes.wrap(root.toByteArray()));
      l1.store(
          bridge,
          new AbiWriter().number(IS_OPEN_SLOT).toBytes(),
          new AbiWriter().number(1).toBytes());
      l1.mine(1);

      Function<L1Client, L1Wallet> wallet = client -> L1Wallet.connect(client, bridge, PAYER);
      assertEquals(0, PaysOnce.<Long>check(l1, client -> wallet.apply(client).deposit(5, DATA)));
      assertTrue(
          PaysOnce.<Boolean>check(
              l1, client -> wallet.apply(client).claim(new Claim(withdrawal, 1, List.of()))));

      // This bridge takes no ids, so only the journal remembers them.
      l1.call("evm_setAutomine", true);
      var options = PaymentOptions.defaults().withJournal(journal);
      for (int run = 0; run < 2; run++) {
        try (L1Wallet restarted = L1Wallet.connect(List.of(l1.url()), bridge, PAYER, options)) {
          assertEquals(1, restarted.deposit(7, DATA, "order 1"));
          assertFalse(restarted.exit().status().hasExit());
        }
      }
    }
  }

  /** Deploys the bridge's first version, which a test can open by writing to its storage. */
  private static String deployFirstVersion(Anvil l1, Genesis genesis) throws Exception {
    BridgeCreation contracts =
        BridgeKind.state(Anvil.CHAIN_ID)
            .v1()
            .startingWith(Membership.of(genesis), 1, MessageQueue.WINDOW);
    return Sender.wallet(new L1Client(List.of(l1.rpc()), Scheduler.SYSTEM), Payer.of(PAYER))
        .pay(payment -> {
          contracts.create(payment);
          return contracts.bridge().toString();
        });
  }

  @Test
  @SuppressWarnings("NullAway")
  void aNullArgumentIsNamed() {
    URI url = URI.create("http://127.0.0.1");
    String bridge = EthereumAddress.ZERO.toString();
    Map.<String, Executable>of(
            "provider", () -> L1Wallet.connect((URI) null, bridge, PAYER),
            "bridge", () -> L1Wallet.connect(url, null, PAYER),
            "payer", () -> L1Wallet.connect(url, bridge, null))
        .forEach((name, call) ->
            assertTrue(
                assertThrows(IllegalArgumentException.class, call).toString().contains(name),
                name));
  }
}
