package io.hotshot4j.engine.scripted;

import io.hotshot4j.api.types.Hash;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code engine_} methods. The caller holds the client's lock. */
final class EngineMethods {
  private static final int KEPT_BUILDS = 3;
  private static final int LARGE_BLOCK = 200;
  private static final long FILL_NANOS = 20_000_000;

  final Setup setup;
  final Pool pool = new Pool();
  ToyChain chain;

  /** The unknown head of the last fork choice. */
  @Nullable Hash syncTarget;

  int peers;

  /** Not empty in a client that diverges. */
  String salt = "";

  /** What the blocks that are built from Prague on carry. */
  List<String> requests = List.of();

  private final Map<String, Build> builds = new LinkedHashMap<>();
  private final Set<Hash> ownBlocks = new HashSet<>();

  private static final class Build {
    final ToyBlock parent;
    final JsonNode attributes;
    final long started = System.nanoTime();
    @Nullable ToyBlock fetched;

    Build(ToyBlock parent, JsonNode attributes) {
      this.parent = parent;
      this.attributes = attributes;
    }
  }

  EngineMethods(Setup setup) {
    this.setup = setup;
    chain = new ToyChain(ToyBlock.genesis(setup.chainName(), setup.genesisTime()));
  }

  void crash(long lostBlocks) {
    chain.crash(lostBlocks);
    syncTarget = null;
    pool.clear();
    builds.clear();
    ownBlocks.clear();
  }

  /** Executes a peer's chain up to the target, if that has it. */
  void download(List<ToyBlock> blocks) {
    int last = blocks.stream().map(ToyBlock::hash).toList().indexOf(syncTarget);
    if (last > 0 && blocks.getFirst().hash().equals(chain.genesis.hash())) {
      blocks.subList(1, last + 1).forEach(this::execute);
      if (chain.executed.containsKey(syncTarget)) {
        chain.moveHead(blocks.get(last));
        syncTarget = null;
      }
    }
  }

  JsonNode call(String method, JsonNode params, boolean overlaps) {
    return switch (method) {
      case "engine_exchangeCapabilities" -> capabilities();
      case "engine_forkchoiceUpdatedV3" -> forkChoice(params.path(0), params.path(1));
      case "engine_getPayloadV3" -> getPayload(3, params.path(0).asString(""));
      case "engine_getPayloadV4" -> getPayload(4, params.path(0).asString(""));
      case "engine_getPayloadV5" -> getPayload(5, params.path(0).asString(""));
      case "engine_newPayloadV3" -> newPayload(3, params, overlaps);
      case "engine_newPayloadV4" -> newPayload(4, params, overlaps);
      default -> throw RpcError.noSuchMethod(method);
    };
  }

  private JsonNode capabilities() {
    List<String> names = new ArrayList<>();
    for (String name :
        "forkchoiceUpdatedV3 getPayloadV3 getPayloadV4 getPayloadV5 newPayloadV3 newPayloadV4"
            .split(" ")) {
      names.add("engine_" + name);
    }
    if (setup.has(Quirk.ODD_CAPABILITIES)) {
      names.addAll(List.of("engine_initValidators", "engine_getPayload", "engine_newPayload"));
    }
    return Json.array(names);
  }

  private JsonNode newPayload(int version, JsonNode params, boolean overlaps) {
    if (params.size() != version) {
      throw RpcError.invalidParams("expected " + version + " parameters");
    }
    List<String> carried = version == 4 ? Json.strings(params.path(3)) : List.of();
    ToyBlock block = new ToyBlock(params.path(0), Json.hash(params.path(2)), carried);
    if (version != Math.min(4, setup.version(block.timestamp()))) {
      throw error(-38005, -32602, "Unsupported fork");
    }
    int previousType = -1;
    for (String request : carried) {
      byte[] bytes = Json.bytes(request);
      if (bytes.length < 2 || (bytes[0] & 0xff) <= previousType) {
        throw RpcError.invalidParams("execution requests are empty or out of order");
      }
      previousType = bytes[0] & 0xff;
    }
    if (!block.hash().equals(Json.hash(params.path(0).path("blockHash")))) {
      String status = setup.has(Quirk.OWN_ERROR_CODES) ? "INVALID_BLOCK_HASH" : "INVALID";
      return status(status, null, "blockhash mismatch, computed " + Json.hex(block.hash()));
    }
    if (!block.blobHashes().equals(Json.strings(params.path(1)))) {
      return status("INVALID", null, "invalid blob versioned hashes");
    }
    if (overlaps && setup.has(Quirk.ONE_PAYLOAD_AT_A_TIME)) {
      return status("SYNCING", null, null);
    }
    if (setup.has(Quirk.SIDE_BRANCH_ACCEPTED)
        && !chain.executed.containsKey(block.hash())
        && chain.executed.containsKey(block.parentHash())
        && !block.parentHash().equals(chain.head.hash())) {
      chain.waiting.put(block.hash(), block);
      return status("ACCEPTED", null, null);
    }
    return execute(block);
  }

  private ObjectNode execute(ToyBlock block) {
    if (chain.executed.containsKey(block.hash())) {
      return status("VALID", block.hash(), null);
    }
    ToyBlock parent = chain.executed.get(block.parentHash());
    if (parent == null) {
      chain.waiting.put(block.hash(), block);
      return status(setup.has(Quirk.UNKNOWN_PARENT_ACCEPTED) ? "ACCEPTED" : "SYNCING", null, null);
    }
    List<String> transactions = block.hexTransactions();
    if (setup.has(Quirk.LARGE_BLOCKS_STAY_SYNCING)
        && transactions.size() > LARGE_BLOCK
        && !ownBlocks.contains(block.hash())) {
      return status("SYNCING", null, null);
    }
    if (block.number() != parent.number() + 1 || isTooEarly(block.timestamp(), parent)) {
      return status("INVALID", parent.hash(), "invalid number or timestamp");
    }
    Hash root = parent.execute(transactions, block.withdrawals(), salt);
    if (!root.equals(block.stateRoot())) {
      return status("INVALID", parent.hash(), "invalid state root, computed " + Json.hex(root));
    }
    chain.waiting.remove(block.hash());
    chain.executed.put(block.hash(), block);
    return status("VALID", block.hash(), null);
  }

  private JsonNode forkChoice(JsonNode state, JsonNode attributes) {
    Hash headHash = Json.hash(state.path("headBlockHash"));
    Hash safeHash = Json.hash(state.path("safeBlockHash"));
    Hash finalizedHash = Json.hash(state.path("finalizedBlockHash"));
    ToyBlock head = chain.executed.get(headHash);
    syncTarget = head == null ? headHash : null;
    if (head == null) {
      ToyBlock waiting = chain.waiting.get(headHash);
      if (waiting != null && setup.has(Quirk.SYNCING_MOVES_LATEST)) {
        chain.latest = waiting;
      }
      return chosen("SYNCING", null, null);
    }
    ToyBlock finalized = chain.finalized;
    if (finalized != null && !head.equals(finalized) && chain.descends(finalized, head)) {
      if (!setup.has(Quirk.HEAD_BELOW_FINALIZED_REWINDS)) {
        return chosen("VALID", headHash, null);
      }
      chain.moveHead(head);
      chain.safe = head;
      chain.finalized = head;
      return chosen("SYNCING", null, null);
    }
    if (setup.has(Quirk.IGNORES_ANCESTOR_HEAD)
        && !head.equals(chain.head)
        && chain.descends(chain.head, head)) {
      return chosen("VALID", headHash, null);
    }
    if (setup.has(Quirk.NEEDS_SAFE_WITH_FINALIZED)
        && safeHash.equals(Hash.ZERO)
        && !finalizedHash.equals(Hash.ZERO)) {
      throw new RpcError(-38002, "Invalid forkchoice state");
    }
    ToyBlock safe = label(safeHash, head, chain.safe);
    finalized =
        label(finalizedHash, safeHash.equals(Hash.ZERO) || safe == null ? head : safe, finalized);
    boolean builds = attributes.isObject();
    if (builds && setup.has(Quirk.BAD_ATTRIBUTES_KEEP_HEAD)) {
      check(attributes, head);
    }
    chain.moveHead(head).forEach(block -> block.transactions().forEach(pool::remove));
    chain.safe = safe;
    chain.finalized = finalized;
    return chosen("VALID", headHash, builds ? startBuild(head, attributes) : null);
  }

  /** The block for a label, which must be known and an ancestor of another one. */
  private @Nullable ToyBlock label(Hash hash, ToyBlock below, @Nullable ToyBlock current) {
    if (hash.equals(Hash.ZERO)) {
      return current;
    }
    ToyBlock block = chain.executed.get(hash);
    if (block == null || !chain.descends(below, block)) {
      throw new RpcError(-38002, "Invalid forkchoice state");
    }
    return block;
  }

  private void check(JsonNode attributes, ToyBlock parent) {
    Json.data(attributes, "prevRandao", 32);
    Json.data(attributes, "parentBeaconBlockRoot", 32);
    Json.data(attributes, "suggestedFeeRecipient", 20);
    if (isTooEarly(Json.number(attributes.path("timestamp")), parent)
        || !attributes.path("withdrawals").isArray()) {
      throw error(-38003, -32602, "Invalid payload attributes");
    }
  }

  private boolean isTooEarly(long timestamp, ToyBlock parent) {
    return timestamp < parent.timestamp() + (setup.has(Quirk.EQUAL_TIMESTAMPS) ? 0 : 1);
  }

  private String startBuild(ToyBlock parent, JsonNode attributes) {
    check(attributes, parent);
    String id =
        Json.hex(ToyBlock.digest(List.of(parent.hash() + " " + attributes))).substring(0, 18);
    builds.putIfAbsent(id, new Build(parent, attributes));
    if (builds.size() > KEPT_BUILDS) {
      builds.remove(builds.keySet().iterator().next());
    }
    return id;
  }

  private JsonNode getPayload(int version, String id) {
    Build build = builds.get(id);
    if (build == null) {
      throw error(-38001, -32001, "Unknown payload");
    }
    int due = setup.version(Json.number(build.attributes.path("timestamp")));
    if (version != due && !setup.has(Quirk.OWN_ERROR_CODES)) {
      throw new RpcError(-38005, "Unsupported fork");
    }
    ToyBlock block = build.fetched;
    boolean again = block != null;
    if (block == null || !setup.has(Quirk.SAME_ID_SAME_BLOCK)) {
      boolean early =
          setup.has(Quirk.STARTS_EMPTY) && System.nanoTime() - build.started < FILL_NANOS;
      List<String> transactions =
          early ? List.of() : pool.all().stream().map(raw -> Json.hex(raw.toByteArray())).toList();
      block =
          build.parent.child(build.attributes, transactions, due > 3 ? requests : List.of(), salt);
    }
    build.fetched = block;
    ownBlocks.add(block.hash());
    ObjectNode answer = Json.object().put("blockValue", "0x0").put("shouldOverrideBuilder", false);
    answer.set("executionPayload", block.payload());
    ObjectNode bundle = answer.putObject("blobsBundle");
    List.of("commitments", "proofs", "blobs").forEach(bundle::putArray);
    if (version > 3 && !(again && setup.has(Quirk.REQUESTS_ONLY_ONCE))) {
      answer.set("executionRequests", Json.array(block.requests()));
    }
    return answer;
  }

  private RpcError error(int specified, int own, String message) {
    return new RpcError(setup.has(Quirk.OWN_ERROR_CODES) ? own : specified, message);
  }

  static ObjectNode status(String status, @Nullable Hash latestValid, @Nullable String error) {
    return Json.object()
        .put("status", status)
        .put("latestValidHash", latestValid == null ? null : Json.hex(latestValid))
        .put("validationError", error);
  }

  static ObjectNode chosen(String status, @Nullable Hash latestValid, @Nullable String payloadId) {
    ObjectNode answer = Json.object().put("payloadId", payloadId);
    answer.set("payloadStatus", status(status, latestValid, null));
    return answer;
  }
}
