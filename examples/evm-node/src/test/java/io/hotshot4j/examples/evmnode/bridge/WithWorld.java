package io.hotshot4j.examples.evmnode.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import io.hotshot4j.examples.evmnode.settlement.Server;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.support.internal.time.Scheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against a {@link World} in which everything is in order. */
abstract class WithWorld {
  static final String HASH = "0x" + "77".repeat(32);
  static final EthereumAddress OTHER = EthereumAddress.parse("0x" + "6b".repeat(20));
  static final String ZERO = EthereumAddress.ZERO.toString();

  @TempDir Path directory;
  Genesis genesis;
  World world;
  EthereumAddress coming;
  private int commands;

  @BeforeEach
  void start() throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1, "--l1-chain-id=1")) {
      genesis = chain.genesis();
    }
    Files.writeString(
        directory.resolve("coins.json"),
        "{\"alloc\": {\"0x01\": {\"balance\": \"%s\"}}}".formatted(World.ether("7")));
    world = new World(genesis);
    blockZero(genesis.initialState(), Allocation.read(directory.resolve("coins.json")).stateRoot());
    world.client.put("eth_getBalance " + ZERO, World.ether("2"));
    coming = LocalChain.bridgeOf(genesis).bridge();
    world.l1.put("eth_getBalance " + coming, "0x0");
    world.l1.put("eth_getCode", "0x");
    world.l1.put("eth_getCode " + BridgeCreation.PROXY, "0x00");
  }

  @AfterEach
  void stop() {
    world.close();
  }

  void blockZero(Hash hash, Bytes root) {
    world.client.put(
        "eth_getBlockByNumber \"0x0\"",
        Map.of("hash", hash.toString(), "stateRoot", "0x" + root.toHex()));
  }

  Command run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    if (!arguments[0].equals("deploy")) {
      all.add("--timeout=0s");
    }
    return run(variables(), all);
  }

  /** Runs a command, with a new journal of payments unless it names one. */
  Command run(Map<String, String> variables, List<String> given) {
    List<String> arguments = new ArrayList<>(given);
    if (given.stream().noneMatch(it -> it.startsWith("--journal"))) {
      arguments.add("--journal=" + directory.resolve("journal" + ++commands));
    }
    Scheduler time = new VirtualTime(0);
    return Command.run(
        time,
        urls -> new L1Client(List.of(new JsonRpc(urls.getFirst(), L1Arguments.TIMEOUT)), time),
        variables,
        arguments);
  }

  Map<String, String> variables() {
    return new HashMap<>(
        Map.of(
            "ESPRESSO_ZKEVM_L1_PROVIDER", world.l1Server.url().toString(),
            "ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", "test ".repeat(11) + "junk",
            "ESPRESSO_SEQUENCER_URL", world.node.url().toString(),
            "ESPRESSO_SEQUENCER_ETH_URL", world.clientServer.url().toString(),
            "ESPRESSO_SEQUENCER_BRIDGE", World.BRIDGE.toString(),
            "ESPRESSO_SEQUENCER_GENESIS", directory.resolve("genesis.json").toString(),
            "ESPRESSO_SEQUENCER_EVM_GENESIS", directory.resolve("coins.json").toString()));
  }

  static void assertPrints(String text, Command result) {
    assertEquals("", result.output());
    assertTrue(result.err().contains(text), result.err());
  }

  void assertRefused(String reason, Command result) {
    assertEquals(1, result.exitCode(), result.err());
    assertTrue(result.err().contains(reason), result.err());
    assertFalse(result.err().contains(Server.API_KEY), result.err());
    assertEquals(List.of(), world.sent);
  }
}
