package io.hotshot4j.examples.l2adaptor.rpc;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The criteria of eth_getLogs, eth_newFilter and log subscriptions.
 *
 * @param from the first block, as a number or tag; a missing node if there is none
 * @param to the last block, likewise
 * @param addresses the allowed addresses, in lower case; empty allows any
 * @param topics the allowed values at each position, likewise
 */
record LogFilter(JsonNode from, JsonNode to, Set<String> addresses, List<Set<String>> topics) {
  static final LogFilter ALL =
      new LogFilter(MissingNode.getInstance(), MissingNode.getInstance(), Set.of(), List.of());

  private static final int MAX_TOPICS = 4;
  private static final int MAX_VALUES = 1000;
  private static final Pattern ADDRESS = Pattern.compile("0x[0-9a-fA-F]{40}");
  private static final Pattern TOPIC = Pattern.compile("0x[0-9a-fA-F]{64}");
  private static final Pattern BLOCK =
      Pattern.compile(
          "0x[0-9a-f]{1,64}|\\d{1,18}|earliest|finalized|safe|latest|pending",
          Pattern.CASE_INSENSITIVE);

  static LogFilter parse(JsonNode filter) throws RpcError {
    if (!filter.isObject()) {
      throw Values.invalid("the filter must be an object with address, topics or blocks");
    }
    JsonNode positions = filter.path("topics");
    if (!Values.isAbsent(positions) && (!positions.isArray() || positions.size() > MAX_TOPICS)) {
      throw Values.invalid("topics must be a list of at most " + MAX_TOPICS + " entries");
    }
    List<Set<String>> topics = new ArrayList<>();
    for (JsonNode position : positions) {
      topics.add(values(position, TOPIC, "a topic must be 0x and 64 hex digits"));
    }
    return new LogFilter(
        block(filter, "fromBlock"),
        block(filter, "toBlock"),
        values(filter.path("address"), ADDRESS, "an address must be 0x and 40 hex digits"),
        topics);
  }

  private static JsonNode block(JsonNode filter, String name) throws RpcError {
    JsonNode block = filter.path(name);
    if (!Values.isAbsent(block) && !BLOCK.matcher(block.asString("")).matches()) {
      throw Values.invalid(
          name + " must be a hex number, earliest, finalized, safe, latest or pending");
    }
    return block;
  }

  private static Set<String> values(JsonNode given, Pattern form, String rule) throws RpcError {
    if (given.size() > MAX_VALUES) {
      throw Values.invalid(
          "a filter may list at most " + MAX_VALUES + " addresses, or topics at one position");
    }
    Set<String> values = new HashSet<>();
    for (JsonNode value : given.isArray() ? given : List.of(given)) {
      if (Values.isAbsent(value)) {
        return Set.of();
      }
      if (!form.matcher(value.asString("")).matches()) {
        throw Values.invalid(rule + ", not " + Methods.shown(value.asString("")));
      }
      values.add(value.asString("").toLowerCase(Locale.ROOT));
    }
    return values;
  }

  /** Returns a measure of the memory that a filter or subscription holds, about 150 bytes each. */
  int weight() {
    return 10 + addresses.size() + topics.stream().mapToInt(Set::size).sum();
  }

  boolean matches(JsonNode log) {
    JsonNode given = log.path("topics");
    boolean matches = allows(addresses, log.path("address")) && given.size() >= topics.size();
    for (int i = 0; matches && i < topics.size(); i++) {
      matches = allows(topics.get(i), given.path(i));
    }
    return matches;
  }

  private static boolean allows(Set<String> allowed, JsonNode value) {
    return allowed.isEmpty() || allowed.contains(value.asString("").toLowerCase(Locale.ROOT));
  }

  /** Returns the parameter of eth_getLogs for an inclusive range of blocks. */
  Map<String, Object> query(long first, long last) {
    return Map.of(
        "fromBlock",
        Values.hex(first),
        "toBlock",
        Values.hex(last),
        "address",
        addresses,
        "topics",
        topics);
  }
}
