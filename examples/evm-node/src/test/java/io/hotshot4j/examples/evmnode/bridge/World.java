package io.hotshot4j.examples.evmnode.bridge;

import com.google.common.hash.Hashing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.examples.evmnode.settlement.Server;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.settlement.internal.l1.Committees;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** An L1, a node and an execution client that give fixed answers, which a test can change. */
final class World implements AutoCloseable {
  static final EthereumAddress BRIDGE = EthereumAddress.parse("0x" + "5a".repeat(20));
  static final String EXIT = "0x" + "e1".repeat(20);
  static final Hash L1_HASH = Hash.parse("0x" + "11".repeat(32));
  static final String PROBE = "eth_call 0x435f52";
  static final String TIP = "0x" + "22".repeat(32);

  /** The transaction at index 1 of block 2, which the node has pruned. */
  static final Bytes PRUNED = Bytes.ofHex("02c0");

  /** Results by method, or by method and a word of the parameters; the longest key wins. */
  final Map<String, Object> l1 = new ConcurrentHashMap<>();

  final Map<String, Object> client = new ConcurrentHashMap<>();
  final List<String> sent = new CopyOnWriteArrayList<>();
  volatile Optional<EthereumAddress> followed = Optional.of(BRIDGE);
  volatile boolean endsEpoch;
  volatile boolean hasLostProof;
  volatile boolean hasHalted;

  final Server l1Server = Server.provider(request -> answer(l1, L1_HASH.toString(), request));
  final Server clientServer = Server.provider(request -> answer(client, TIP, request));
  final Server node = Server.node((path, isJson) -> isJson ? route(path) : binaryRoute(path));

  private final Genesis genesis;

  /** The output of a call that reverts. */
  record Revert(String error) {}

  /** A provider's own error. */
  record Failure(String message) {}

  World(Genesis genesis) throws IOException {
    this.genesis = genesis;
    l1.put(call("exit()"), "0x" + "00".repeat(12) + EXIT.substring(2));
    l1.put(call("genesis()"), genesis.hash().toString());
    l1.put(call("next()"), word(1));
    l1.put(call("overdue()"), word(0));
    l1.put(call("window()"), word(9));
    l1.put(call("lightClient()"), word(1));
    l1.put(call("newest()"), "0x%064x%064x%0128x".formatted(1, 7, 0));
    l1.put(call("paid(bytes32)"), word(0));
    l1.put(
        "eth_getBlockByNumber",
        Map.of("hash", L1_HASH.toString(), "number", "0x8", "timestamp", "0x9"));
    client.put("eth_getBlockByNumber", Map.of("hash", TIP, "baseFeePerGas", "0x1"));
    client.put("eth_blockNumber", "0x7");
    client.put("eth_estimateGas", "0x5208");
    client.put("eth_maxPriorityFeePerGas", "0x1");
    l1.put("eth_blockNumber", "0x9");
    l1.put("eth_estimateGas", "0x100000");
    contractsSee(1, 9);
    client.put("eth_getCode", "0x");
    for (Map<String, Object> chain : List.of(l1, client)) {
      chain.put("eth_chainId", "0x1");
      chain.put("eth_gasPrice", "0x2");
      chain.put("eth_getTransactionCount", "0x0");
      chain.put("eth_getBalance", ether("10"));
    }
  }

  /** Makes the finalized block the head, and answers the requests for fees. */
  void takeTransactionsOnL1() {
    l1.put("eth_blockNumber", "0x8");
    l1.put("eth_maxPriorityFeePerGas", "0x1");
    l1.put(
        "eth_getBlockByNumber",
        Map.of(
            "hash",
            L1_HASH.toString(),
            "number",
            "0x8",
            "timestamp",
            "0x9",
            "baseFeePerGas",
            "0x1"));
  }

  void contractsSee(long chainId, long number) {
    l1.put(
        PROBE,
        "0x%064x%064x%s".formatted(chainId, number, Hashing.sha256().hashBytes(new byte[0])));
  }

  static String call(String function) {
    return "eth_call 0x" + AbiWriter.selector(function).toHex();
  }

  static String word(long number) {
    return "0x%064x".formatted(number);
  }

  static String ether(String amount) {
    return "0x" + Ether.parse(amount).toString(16);
  }

  private Object answer(Map<String, Object> results, String blockHash, JsonNode request) {
    String method = request.path("method").asString("");
    if (method.equals("eth_sendRawTransaction")) {
      String raw = request.path("params").path(0).asString("");
      sent.add(raw);
      results.put("eth_getTransactionCount", "0x1");
      results.put(
          "eth_getTransactionReceipt",
          Map.of(
              "transactionHash",
              Keccak.hash(Bytes.ofHex(raw)).toString(),
              "to",
              EXIT,
              "status",
              "0x1",
              "gasUsed",
              "0x5208",
              "blockNumber",
              "0x7",
              "blockHash",
              blockHash,
              "transactionIndex",
              "0x0"));
    }
    String text = request.toString().toLowerCase(Locale.ROOT);
    Object result =
        results.keySet().stream()
            .filter(
                key -> Stream.of(key.toLowerCase(Locale.ROOT).split(" ")).allMatch(text::contains))
            .max(Comparator.comparingInt(String::length))
            .map(results::get)
            .orElse(null);
    if (result instanceof Revert revert) {
      String data = "0x" + AbiWriter.selector(revert.error()).toHex();
      return Map.of("error", Map.of("code", 3, "message", "execution reverted", "data", data));
    }
    if (result instanceof Failure failure) {
      return Map.of("error", Map.of("code", -32000, "message", failure.message()));
    }
    return Collections.singletonMap("result", result);
  }

  /** Returns the first epoch, and a second one with the same members. */
  List<Membership> twoEpochs() {
    Membership first = Membership.of(genesis);
    Bytes part = new CanonicalWriter(64).u8(2).hash(Committees.hashOf(first)).toBytes();
    BlockHeader header =
        new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, part)
            .ending(NextEpoch.of(1, genesis.committee()));
    Leaf leaf =
        new Leaf(new View(7), Epoch.FIRST, new BlockHeight(7), Hash.ZERO, header.commitment());
    return List.of(first, first.next(new Block(leaf, header)));
  }

  private byte[] binaryRoute(String path) {
    if (path.equals("/v0/config/genesis")) {
      return genesis.encoded().toByteArray();
    }
    return path.startsWith("/v0/node/epoch-ends/")
        ? new CanonicalWriter(16).i64(1).i32(0).toBytes().toByteArray()
        : route(path);
  }

  private byte[] route(String path) {
    if (path.equals("/readyz")) {
      return (hasHalted ? Server.NOT_READY : Bytes.ofUtf8("{}")).toByteArray();
    }
    if (path.equals("/v0/config/genesis")) {
      return Bytes.ofUtf8("{\"hash\": \"" + genesis.hash() + "\"}").toByteArray();
    }
    if (path.equals("/v0/evm/exit/2/1/7")) {
      if (hasLostProof) {
        return Server.GONE.toByteArray();
      }
      String kept = "{'block': '0x%s', 'entry': '0x%016x%s', 'proof': '0x01', 'path': '0x02'}";
      String block = Bytes.wrap(route("/v0/availability/leaf/2")).toHex();
      return Bytes.ofUtf8(kept.formatted(block, 2, PRUNED.toHex()).replace('\'', '"'))
          .toByteArray();
    }
    if (path.equals("/v0/state-signature/epoch/2")) {
      String seat = "{\"committee\": [{\"address\": \"%s\", \"stake\": %d}]}";
      var only = Committees.of(Roster.of(genesis)).stakes().entrySet().iterator().next();
      return Bytes.ofUtf8(seat.formatted(only.getKey(), only.getValue())).toByteArray();
    }
    if (path.equals("/v0/evm/block/2")) {
      return Bytes.ofUtf8("{}").toByteArray();
    }
    if (path.startsWith("/v0/evm/block/")) {
      int number = path.endsWith("latest") ? 7 : 6;
      String block = "{\"number\": %d, \"height\": %d, \"hash\": \"%s\"}";
      return Bytes.ofUtf8(block.formatted(number, number, TIP)).toByteArray();
    }
    boolean ends = endsEpoch && path.endsWith("/7");
    Bytes part =
        followed
            .filter(_ -> !ends)
            .map(inbox -> new L1Position(inbox.bytes(), new L1Block(8, L1_HASH, 9), 3))
            .map(L1Position::headerPrefix)
            .orElse(Bytes.EMPTY);
    BlockHeader plain = new BlockHeader(Hash.ZERO, 8, 8, Hash.ZERO, 1, Hash.parse(TIP), part);
    BlockHeader header = ends ? plain.ending(NextEpoch.of(1, genesis.committee())) : plain;
    Leaf leaf =
        new Leaf(new View(7), Epoch.FIRST, new BlockHeight(7), Hash.ZERO, header.commitment());
    return new Block(leaf, header).write(new CanonicalWriter(512)).toBytes().toByteArray();
  }

  @Override
  public void close() {
    List.of(l1Server, clientServer, node).forEach(Server::close);
  }
}
