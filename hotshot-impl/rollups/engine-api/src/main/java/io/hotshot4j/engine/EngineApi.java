package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls of the Engine API, with their parameters and results. It keeps no state. */
final class EngineApi {
  private static final String FORK_CHOICE = "engine_forkchoiceUpdatedV3";
  private static final int PAYLOAD_ID_LENGTH = 8;
  private static final long INVALID_FORK_CHOICE = -38002;
  private static final long TOO_DEEP_REORG = -38006;

  /** Besu answers INVALID with this reason for a block that it could not execute. */
  private static final String MISSING_STATE = "Unable to process block because parent world state";

  /** The system contracts up to Osaka, by their names in EIP-7910. */
  private static final Set<String> SYSTEM_CONTRACTS =
      Set.of(
          "BEACON_ROOTS_ADDRESS",
          "CONSOLIDATION_REQUEST_PREDEPLOY_ADDRESS",
          "DEPOSIT_CONTRACT_ADDRESS",
          "HISTORY_STORAGE_ADDRESS",
          "WITHDRAWAL_REQUEST_PREDEPLOY_ADDRESS");

  // The addresses of precompiled contracts that Prague and Osaka add.
  private static final String BLS12_G1ADD = "0xb";
  private static final String P256VERIFY = "0x100";

  private final JsonRpc rpc;

  /** The three blocks that a fork choice names. */
  record ForkChoice(BlockId head, BlockId safe, BlockId finalized) {
    ForkChoice withHead(BlockId other) {
      return new ForkChoice(other, safe, finalized);
    }

    Map<String, Object> toJson() {
      return Map.of(
          "headBlockHash", head.hash(),
          "safeBlockHash", safe.hash(),
          "finalizedBlockHash", finalized.hash());
    }
  }

  /** A client's answer about a block. Only VALID means that it has executed the block. */
  record Status(String name, Optional<Hash> latestValid, String error) {
    static Status of(Json json) throws JsonException {
      Json latest = json.field("latestValidHash");
      Json error = json.field("validationError");
      return new Status(
          Json.excerpt(json.field("status").text()),
          latest.isNull() ? Optional.empty() : Optional.of(latest.hash()),
          error.isNull() ? "" : Json.excerpt(error.text()));
    }

    /** Parses the client's answer about a block. Throws if it is VALID but names another block. */
    static Status about(Hash block, Json json) throws JsonException {
      Status status = of(json);
      if (status.isValid() && !status.latestValid().orElse(block).equals(block)) {
        throw new RpcException(
            "asked about block %s, the client answered VALID for block %s"
                .formatted(block, status.latestValid().get()));
      }
      return status;
    }

    boolean isValid() {
      return name.equals("VALID");
    }

    boolean isInvalid() {
      return (name.equals("INVALID") || name.equals("INVALID_BLOCK_HASH"))
          && !error.startsWith(MISSING_STATE);
    }

    @Override
    public String toString() {
      return name + (error.isEmpty() ? "" : " (" + error + ")");
    }
  }

  /**
   * A fork that the execution client has scheduled, and its activation time in Unix seconds.
   *
   * @param fork the newest known fork that it includes
   * @param hasUnknownContract whether it has a precompiled or system contract of no known fork
   * @param blobs its blob schedule, if the client tells it
   */
  record Activation(long seconds, Fork fork, boolean hasUnknownContract, Optional<Object> blobs) {}

  EngineApi(JsonRpc rpc) {
    this.rpc = rpc;
  }

  /** Returns the Engine API methods that {@code fork} needs and the execution client lacks. */
  List<String> missingMethods(Fork fork) throws JsonException {
    List<String> ours = Stream.of(Fork.values()).flatMap(EngineApi::methods).distinct().toList();
    List<String> missing = new ArrayList<>(methods(fork).toList());
    for (Json method : rpc.call("engine_exchangeCapabilities", ours).items()) {
      missing.remove(method.text());
    }
    return missing;
  }

  private static Stream<String> methods(Fork fork) {
    return Stream.of(FORK_CHOICE, fork.getPayload(), fork.newPayload());
  }

  /** Returns the client's current fork, followed by its next and last ones if it has any. */
  List<Activation> forks() throws JsonException {
    Json config = rpc.call("eth_config");
    List<Activation> all = new ArrayList<>(List.of(activation(config.field("current"))));
    for (String later : List.of("next", "last")) {
      if (!config.field(later).isNull()) {
        all.add(activation(config.field(later)));
      }
    }
    return all;
  }

  /**
   * Parses one fork of the answer to {@code eth_config}. The answer does not name the fork, so this
   * infers it from the precompiled and system contracts.
   */
  private static Activation activation(Json fork) throws JsonException {
    Json contracts = fork.field("precompiles");
    Json system = fork.field("systemContracts");
    // Clients differ in the names of precompiled contracts, so these are known by their addresses.
    boolean isUnknown = system.isObject() && !SYSTEM_CONTRACTS.containsAll(system.keys());
    Set<String> addresses = new HashSet<>();
    for (Json address : contracts.values()) {
      isUnknown |= address.text().matches("(?i)0x(?!0*([0-9a-f]|10|11|100)$).*");
      addresses.add(address.text().toLowerCase(Locale.ROOT).replaceFirst("^0x0*", "0x"));
    }
    return new Activation(
        fork.field("activationTime").integer(),
        addresses.contains(P256VERIFY)
            ? Fork.OSAKA
            : addresses.contains(BLS12_G1ADD) ? Fork.PRAGUE : Fork.CANCUN,
        isUnknown,
        Optional.ofNullable(fork.field("blobSchedule").plain()));
  }

  Tip genesis() throws JsonException {
    return first(rpc.call("eth_getBlockByNumber", Json.quantity(0), false));
  }

  /**
   * Fetches the execution block with this hash, if the client has it, as the block on which a
   * network starts: at HotShot height 0.
   */
  Optional<Tip> anchor(Hash hash) throws JsonException {
    Json block = rpc.call("eth_getBlockByHash", hash, false);
    return block.isNull() ? Optional.empty() : Optional.of(first(block));
  }

  /**
   * Fetches an execution block that this network has produced, if the client has it. The result
   * does not identify the HotShot block that carries it.
   */
  Optional<Tip> decided(Hash hash) throws JsonException {
    Json block = rpc.call("eth_getBlockByHash", hash, false);
    if (block.isNull()) {
      return Optional.empty();
    }
    Hash beaconRoot = block.field("parentBeaconBlockRoot").hash();
    boolean isSecond = Attributes.hasSecondRules(block.field("mixHash").hash(), beaconRoot);
    return Optional.of(first(block).withSecondRules(isSecond));
  }

  private static Tip first(Json block) throws JsonException {
    return Tip.genesis(id(block), Math.min(block.field("timestamp").counter(), 1L << 50));
  }

  /**
   * Returns whether the client has a block with this number and a non-zero difficulty, which means
   * that it was not made through the Engine API.
   */
  boolean hasDifficulty(long number) throws JsonException {
    Json block = rpc.call("eth_getBlockByNumber", Json.quantity(number), false);
    return !block.isNull()
        && !block.field("difficulty").isNull()
        && block.field("difficulty").quantity().signum() != 0;
  }

  /** Returns the total difficulty at a block, if the client tells it, as Besu does. */
  Optional<BigInteger> totalDifficulty(Hash hash) throws JsonException {
    Json block = rpc.call("eth_getBlockByHash", hash, false);
    return block.isNull() || block.field("totalDifficulty").isNull()
        ? Optional.empty()
        : Optional.of(block.field("totalDifficulty").quantity());
  }

  /** Returns the client's block with a number or a tag such as "latest", if it has one. */
  Optional<BlockId> block(String numberOrTag) throws JsonException {
    Json block = rpc.call("eth_getBlockByNumber", numberOrTag, false);
    if (block.isNull() && numberOrTag.equals("latest")) {
      // Taking this for an empty chain would move the client's finalized block back.
      throw new RpcException("the client does not name its latest block");
    }
    return block.isNull() ? Optional.empty() : Optional.of(id(block));
  }

  /**
   * Returns the client's block with the tag "safe" or "finalized". The result is empty on an error,
   * which is how most clients answer before their first fork choice.
   */
  Optional<BlockId> marked(String tag) throws JsonException {
    try {
      return block(tag);
    } catch (RpcErrorException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether the client reports that it is syncing. An error counts as false, because some
   * clients answer one when they have no peers.
   */
  boolean isSyncing() throws JsonException {
    try {
      return rpc.call("eth_syncing").isObject();
    } catch (RpcErrorException _) {
      return false;
    }
  }

  boolean hasCode(Bytes address) throws JsonException {
    return !rpc.call("eth_getCode", address, "latest").bytes().isEmpty();
  }

  private static BlockId id(Json block) throws JsonException {
    return new BlockId(block.field("number").counter(), block.field("hash").hash());
  }

  Status newPayload(ExecutionBlock block, Fork fork) throws JsonException {
    List<Object> parameters = new ArrayList<>();
    parameters.add(block.fields().toJson(block.transactions(), Withdrawal.of(block.l1Entry())));
    parameters.add(block.blobHashes());
    parameters.add(block.fields().attributes().beaconRoot());
    if (fork.hasRequests()) {
      parameters.add(block.requests());
    }
    return Status.about(block.hash(), rpc.call(fork.newPayload(), parameters.toArray()));
  }

  /**
   * Sets the fork choice. If the client lacks one of its blocks, the status is neither VALID nor
   * INVALID.
   */
  Status choose(ForkChoice choice) throws JsonException {
    try {
      return Status.about(choice.head().hash(), update(choice, null).field("payloadStatus"));
    } catch (RpcErrorException e) {
      if (e.code() == TOO_DEEP_REORG) {
        throw new RpcException(e.getMessage() + "; start Geth with --engine.maxreorgdepth=0");
      }
      if (e.code() != INVALID_FORK_CHOICE) {
        throw e;
      }
      return new Status("an invalid fork choice state", Optional.empty(), "");
    }
  }

  /** Starts to build on the head, and returns the payload's ID. */
  Bytes startBuilding(ForkChoice choice, Attributes attributes, List<Withdrawal> withdrawals)
      throws JsonException {
    Json result = update(choice, attributes.toJson(withdrawals));
    Status status = Status.of(result.field("payloadStatus"));
    if (!status.isValid() || result.field("payloadId").isNull()) {
      throw new RpcException(
          "the client does not build on %s; it answered %s".formatted(choice.head(), status));
    }
    return result.field("payloadId").bytes(PAYLOAD_ID_LENGTH);
  }

  private Json update(ForkChoice choice, @Nullable Object attributes) throws JsonException {
    return rpc.call(FORK_CHOICE, choice.toJson(), attributes);
  }

  /**
   * Fetches the block that the client has built under a payload ID. Call it only once per ID: a
   * second answer may lack the execution requests.
   */
  ExecutionBlock getPayload(Bytes id, Hash beaconRoot, Fork fork, Optional<L1Entry> entry)
      throws JsonException {
    Json result = rpc.call(fork.getPayload(), id);
    Json payload = result.field("executionPayload");
    if (!Withdrawal.fromJson(payload.field("withdrawals")).equals(Withdrawal.of(entry))) {
      throw new RpcException(
          "the client has built a block with withdrawals other than the deposits from L1");
    }
    try {
      return new ExecutionBlock(
              Fields.decode(Fields.fromJson(payload, beaconRoot).encoded()),
              payload.field("transactions").byteArrays(),
              fork.hasRequests() ? result.field("executionRequests").byteArrays() : List.of())
          .with(entry);
    } catch (DecodeException e) {
      throw new RpcException("the client has built a malformed block: " + e.getMessage());
    }
  }

  @Override
  public String toString() {
    return rpc.toString();
  }
}
