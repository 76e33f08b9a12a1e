package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.seats.Reach;
import io.hotshot4j.program.internal.seats.TableSettings;
import io.hotshot4j.program.internal.seats.TableUrls;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads URLs from a real stake table. All of them lead to this test's own server. */
@Tag("slow")
class SeatUrlsTest {
  @Test
  void aSeatThatHasLeftIsStillAskedForSevenMoreSeals() throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    URI base = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    KeyPair leaver = Ed25519.insecureKeyPair(0);
    KeyPair mover = Ed25519.insecureKeyPair(1);
    Genesis genesis = Settlement.genesisWithoutL1(List.of(Seat.of(leaver)));
    try (Anvil l1 = Anvils.with(Anvil.FINAL_AT_ONCE)) {
      String client = LightClient.deploy(l1.url(), Wallet.MNEMONIC, genesis);
      String address = StakeTable.deploy(l1.url(), Wallet.MNEMONIC, client, StakeTerms.open(1, 1));
      // The first provider is no L1 node.
      List<URI> providers = List.of(base, l1.url());
      TableSettings settings =
          new TableSettings(EthereumAddress.parse(address), Reach.LOOPBACK, Duration.ZERO);

      try (StakeTable table =
              StakeTable.builder(address, l1.url()).payer(Wallet.MNEMONIC).connect();
          L1Client rpc = L1Client.open(providers);
          TableUrls urls = urls(rpc, settings, genesis.hash());
          TableUrls foreign = urls(rpc, settings, Hash.ZERO)) {
        table.register(leaver, 1, base + "leaver");
        table.register(mover, 1, base + "old");
        table.register(Ed25519.insecureKeyPair(2), 1, "");
        assertEquals(Set.of(), poll(urls));
        seal(l1, table);
        assertEquals(Set.of("/leaver", "/old"), poll(urls));
        assertEquals(Set.of(), poll(foreign));

        table.leave(StakeTable.addressOf(leaver));
        table.register(mover, 1, base + "new");
        for (int i = 0; i < 7; i++) {
          seal(l1, table);
        }
        assertEquals(Set.of("/leaver", "/new"), poll(urls));
        seal(l1, table);
        assertEquals(Set.of("/new"), poll(urls));
      }
    } finally {
      server.stop(0);
    }
  }

  private static void seal(Anvil l1, StakeTable table) throws Exception {
    l1.call("evm_increaseTime", Duration.ofDays(1).toSeconds());
    l1.call("evm_mine");
    table.seal();
  }

  private static Set<String> poll(TableUrls urls) throws InterruptedException {
    urls.poll();
    return urls.get().stream().map(URI::getPath).collect(Collectors.toSet());
  }

  private static TableUrls urls(L1Client l1, TableSettings settings, Hash genesis) {
    L1Contracts contracts = L1Contracts.connect(l1);
    return new TableUrls(
        () -> contracts.memberUrls(settings.table().toString(), genesis),
        settings.reach(),
        settings.interval());
  }
}
