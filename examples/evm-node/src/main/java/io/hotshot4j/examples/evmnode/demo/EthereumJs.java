package io.hotshot4j.examples.evmnode.demo;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Configures EthereumJS clients that have no peers and listen only on the loopback interface. */
public final class EthereumJs {
  private static final int CHAIN_ID = 902;

  /** Without peers, this client does not execute a block of more than 200 transactions. */
  private static final long GAS_LIMIT = 4_000_000;

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final List<String> EARLIER_FORKS =
      List.of(
          "homestead",
          "eip150",
          "eip155",
          "eip158",
          "byzantium",
          "constantinople",
          "petersburg",
          "istanbul",
          "berlin",
          "london");

  private EthereumJs() {}

  /** Writes new secrets and the genesis of a chain on Prague, or else on Cancun. */
  public static Clients configure(Workspace space, boolean prague) {
    return configure(space, prague, true);
  }

  static Clients configureWithoutCoins(Workspace space) {
    return configure(space, true, false);
  }

  private static Clients configure(Workspace space, boolean prague, boolean hasCoins) {
    Bytes key = random(32);
    List<EthereumAddress> funded = hasCoins ? List.of(EthereumKey.of(key).address()) : List.of();
    return new Clients(
        urls(space, Workspace.Port.ENGINE),
        urls(space, Workspace.Port.ETH),
        space.write("jwt.hex", random(32).toHex()),
        space.write("evm-genesis.json", genesis(funded, prague)),
        space.write("funded.key", "0x" + key.toHex() + "\n"));
  }

  static Service service(Workspace space, Clients clients, int number) {
    int port = space.port(number, Workspace.Port.ETH);
    return new Service(
        space.demo(),
        "client-" + number,
        port,
        Path.of("node"),
        List.of(
            space
                .packages()
                .resolve("node_modules/@ethereumjs/client/dist/esm/bin/cli.js")
                .toString(),
            "--dataDir=" + space.file("client-" + number),
            "--gethGenesis=" + clients.genesis(),
            "--jwtSecret=" + clients.jwtSecret(),
            "--no-logFile",
            "--rpc",
            "--rpcAddr=127.0.0.1",
            "--rpcPort=" + port,
            "--rpcEngine",
            "--rpcEngineAddr=127.0.0.1",
            "--rpcEnginePort=" + space.port(number, Workspace.Port.ENGINE),
            // In any other mode, it listens for peers on all interfaces.
            "--sync=none",
            "--maxPeers=0",
            "--discV4=false",
            "--discDns=false",
            "--isSingleNode"));
  }

  static Bytes random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  private static List<URI> urls(Workspace space, Workspace.Port kind) {
    return IntStream.rangeClosed(1, Chain.FOUNDERS + 1)
        .mapToObj(number -> URI.create("http://127.0.0.1:" + space.port(number, kind)))
        .toList();
  }

  /** Unlike production clients, this one runs without the system contracts. */
  private static String genesis(List<EthereumAddress> funded, boolean prague) {
    ObjectNode genesis = new ObjectMapper().createObjectNode();
    ObjectNode config = genesis.putObject("config").put("chainId", CHAIN_ID);
    EARLIER_FORKS.forEach(fork -> config.put(fork + "Block", 0));
    config.put("terminalTotalDifficulty", 0).put("terminalTotalDifficultyPassed", true);
    config.put("shanghaiTime", 0).put("cancunTime", 0);
    if (prague) {
      config.put("pragueTime", 0);
    }
    Stream.of("nonce", "timestamp", "difficulty").forEach(field -> genesis.put(field, "0x0"));
    genesis.put("gasLimit", "0x" + Long.toHexString(GAS_LIMIT));
    genesis.put("baseFeePerGas", "0x" + Long.toHexString(1_000_000_000));
    ObjectNode alloc = genesis.putObject("alloc");
    for (EthereumAddress account : funded) {
      alloc
          .putObject("0x" + account.bytes().toHex())
          .put("balance", "0x" + BigInteger.TEN.pow(24).toString(16));
    }
    return genesis.toPrettyString();
  }
}
