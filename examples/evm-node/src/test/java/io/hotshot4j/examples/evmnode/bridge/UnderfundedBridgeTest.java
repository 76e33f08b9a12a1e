package io.hotshot4j.examples.evmnode.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A running member of a chain with 7 ether in its genesis. */
@Tag("slow")
class UnderfundedBridgeTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String EXIT = "0x" + "e0".repeat(20);

  private volatile String balance = "6.5";

  @Test
  void theBridgeIsActivatedOnceItIsFunded(@TempDir Path directory) throws Exception {
    try (FakeL1 l1 = new FakeL1();
        ProxyProvider provider = withBalance(l1.provider().url());
        LocalChain chain = new LocalChain(directory, 1)) {
      BridgeCreation contracts = LocalChain.bridgeOf(chain.genesis());
      String bridge = contracts.bridge().toString();
      l1.deployBridge(
          bridge, contracts.lightClient().toString(), contracts.genesis().toString(), 1, EXIT);
      l1.finalizeAll();
      LocalChain.Node member = chain.node(0);
      allocate(chain.file("evm-genesis.json"), member);
      member.start("--l1-inbox=" + bridge, "--l1-provider=" + provider.url());
      Supplier<String> status = () -> member.ask("/v0/status/l1").toString();
      Eventually.until("the refusal", () -> status.get().contains("lacks 0.5 ether"), status::get);
      member.get("/readyz");
      assertEquals(BigInteger.ZERO, member.client.balance(Bytes.ofHex(EXIT)));

      balance = "7.000000001";
      chain.await("the first message", () -> member.client.balance(Bytes.ofHex(EXIT)).signum() > 0);
      assertFalse(status.get().contains("lacks"), status);
    }
  }

  private ProxyProvider withBalance(URI url) throws IOException {
    JsonRpc l1 = new JsonRpc(url, Duration.ofSeconds(20));
    return new ProxyProvider(request ->
        ProxyProvider.method(request).equals("eth_getBalance")
            ? ProxyProvider.result(World.ether(balance))
            : JSON.readTree(l1.post(JSON.writeValueAsBytes(request)).body()));
  }

  private static void allocate(Path file, LocalChain.Node member) throws IOException {
    ObjectNode genesis = (ObjectNode) JSON.readTree(file.toFile());
    genesis.putObject("alloc").putObject("0x01").put("balance", World.ether("7"));
    JSON.writeValue(file.toFile(), genesis);
    String root = "0x" + Allocation.read(file).stateRoot().toHex();
    member.client.clearHooks();
    member.client.always(
        call -> call.is("eth_getBlockByNumber") && call.params().path(0).asString("").equals("0x0"),
        (_, client) -> {
          Answer answer = client.get();
          ((ObjectNode) answer.result()).put("stateRoot", root);
          return answer;
        });
  }
}
