package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Program;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the simulator's model of L1 with the real contracts on anvil. */
class ModelDifferentialTest {
  private static final int STEPS = 150;
  private static final int MIN_NETWORKS = 3;
  private static final int MAX_NETWORKS = 40;

  @Test
  @Tag("slow")
  void theModelAgreesOnEachFunctionErrorAndEvent() throws Exception {
    NodeJs.assumeNpm();
    long seed = Objects.hashCode(System.getenv("HOTSHOT4J_SEED"));
    System.out.println("seed " + seed);
    Map<String, String> missing = declarations();
    try (Anvil anvil = Anvil.manual(Tools.anvil(Program.tools()))) {
      TwinChains chains = new TwinChains(anvil);
      RandomCalls any = new RandomCalls(chains, seed);
      for (int i = 0; i < (missing.isEmpty() ? MIN_NETWORKS : MAX_NETWORKS); i++) {
        boolean isV1 =
            i % 2 == 1 && missing.values().stream().anyMatch(it -> it.startsWith(BridgeCalls.V1));
        BridgeCalls bridge =
            new BridgeCalls(any, isV1 ? BridgeCalls.V1 : "StateBridge", i == 2 ? 0 : 14 + i);
        StakeCalls stakes = new StakeCalls(any, bridge, i % 2 == 0);
        for (int step = 0; step < STEPS; step++) {
          bridge.step();
          stakes.step();
        }
        if (i == 0) {
          stakes.fill();
        }
        stakes.finish();
        bridge.finish();
        missing.keySet().removeAll(chains.reached);
        System.out.printf(
            "%d calls, %d transactions; not reached: %s%n",
            chains.calls, chains.transactions, missing.values());
      }
    }
    assertEquals(Map.of(), missing);
  }

  /** Returns all that the compiled contracts declare, by the keys of {@link TwinChains#reached}. */
  private static Map<String, String> declarations() throws IOException {
    Map<String, String> all = new TreeMap<>();
    for (String contract : List.of("LightClient", "StateBridge", BridgeCalls.V1, "StakeTable")) {
      try (InputStream in = ContractCode.class.getResourceAsStream(contract + ".json")) {
        for (Json item : Json.parse(contract, in.readAllBytes()).field("abi").items()) {
          if (item.has("name")) {
            String signature = item.field("name").text() + types(item.field("inputs"));
            all.put(contract + AbiWriter.selector(signature).toHex(), contract + "." + signature);
          }
        }
      }
    }
    all.put("StateBridge" + AbiWriter.selector("Panic(uint256)").toHex(), "the panic of sentAt");
    return all;
  }

  private static String types(Json parameters) throws IOException {
    StringJoiner types = new StringJoiner(",", "(", ")");
    for (Json it : parameters.items()) {
      types.add(it.has("components") ? types(it.field("components")) : it.field("type").text());
    }
    return types.toString();
  }
}
