package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads from the nodes' metrics by which path each reaches the other members. One thread. */
final class MemberPaths {
  static final String DIRECT = "direct";
  static final String CDN = "cdn";
  static final String NATS = "nats";

  private static final String RELAYED = "relayed";
  private static final String NONE = "none";
  private static final String METRIC = "hotshot_member_path";
  private static final long POLL_MILLIS = 200;

  private final ProcessNetwork network;
  private final Map<Integer, String> keys = new HashMap<>();

  MemberPaths(ProcessNetwork network) {
    this.network = network;
  }

  /** For each path, the ordered pairs of these members that use it, such as {@code 1>2}. */
  Map<String, List<String>> among(Collection<Integer> members) {
    Map<String, List<String>> pairs = new TreeMap<>();
    for (int from : members) {
      Metrics metrics = Metrics.of(network.api(from));
      for (int to : members) {
        if (to != from) {
          pairs.computeIfAbsent(path(metrics, to), _ -> new ArrayList<>()).add(from + ">" + to);
        }
      }
    }
    return pairs;
  }

  /** Whether all these members reach each other by one path. */
  boolean areAll(String path, Collection<Integer> members) {
    return among(members).keySet().stream().allMatch(path::equals);
  }

  /** Waits until they do. */
  void await(String path, Collection<Integer> members) {
    Eventually.until(
        "nodes " + members + " reach each other by the path '" + path + "'",
        () -> {
          boolean isMet = areAll(path, members);
          Eventually.pause(isMet ? 0 : POLL_MILLIS); // Reading metrics is costly.
          return isMet;
        },
        () -> describe(members));
  }

  /** The paths among these members, in words. */
  String describe(Collection<Integer> members) {
    Map<String, List<String>> pairs = among(members);
    List<String> parts = new ArrayList<>();
    pairs.forEach((path, users) ->
        parts.add(
            pairs.size() == 1
                ? "all " + users.size() + " paths " + path
                : path + " " + String.join(" ", users)));
    return String.join(", ", parts);
  }

  private String path(Metrics metrics, int member) {
    String label = "member=\"" + keys.computeIfAbsent(member, this::key) + "\"";
    return Stream.of(DIRECT, RELAYED, CDN, NATS)
        .filter(path -> metrics.values(METRIC, label, "path=\"" + path + "\"").contains(1.0))
        .findFirst()
        .orElse(NONE);
  }

  private String key(int node) {
    return network.api(node).required("/v0/members/status").at("/node/key").asString("");
  }
}
