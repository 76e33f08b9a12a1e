package io.hotshot4j.engine.scripted;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Pending transactions in the order of their arrival, and the filters that watch them. */
final class Pool {
  private final Map<Bytes, ObjectNode> pending = new LinkedHashMap<>();
  private final Map<Hash, Bytes> byHash = new HashMap<>();
  private final Map<String, List<String>> filters = new HashMap<>();
  private long nextFilter = 1;

  Hash add(Bytes raw) {
    ObjectNode json = Transactions.toJson(raw);
    if (pending.putIfAbsent(raw, json) != null) {
      throw new RpcError(-32000, "already known");
    }
    Hash hash = Json.hash(json.path("hash"));
    byHash.put(hash, raw);
    filters.values().forEach(news -> news.add(Json.hex(hash)));
    return hash;
  }

  void remove(Bytes raw) {
    ObjectNode json = pending.remove(raw);
    if (json != null) {
      byHash.remove(Json.hash(json.path("hash")));
    }
  }

  List<Bytes> all() {
    return List.copyOf(pending.keySet());
  }

  @Nullable ObjectNode find(Hash hash) {
    return pending.get(byHash.get(hash));
  }

  String newFilter() {
    String id = Json.hex(nextFilter++);
    filters.put(id, new ArrayList<>());
    return id;
  }

  List<String> changes(String filter) {
    List<String> news = filters.replace(filter, new ArrayList<>());
    if (news == null) {
      throw new RpcError(-32000, "filter not found");
    }
    return news;
  }

  boolean uninstall(String filter) {
    return filters.remove(filter) != null;
  }

  /** The answer to {@code txpool_content}. */
  ObjectNode content() {
    ObjectNode content = Json.object();
    ObjectNode senders = content.putObject("pending");
    for (ObjectNode json : pending.values()) {
      senders
          .withObjectProperty(json.path("from").asString(""))
          .set(Long.toString(Json.number(json.path("nonce"))), json);
    }
    content.putObject("queued");
    return content;
  }

  void clear() {
    pending.clear();
    byHash.clear();
    filters.clear();
  }
}
