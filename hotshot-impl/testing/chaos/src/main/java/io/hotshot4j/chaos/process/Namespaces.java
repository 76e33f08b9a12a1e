package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Hosts;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ScenarioException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Gives each member a network namespace, joined by a veth pair to the namespace of this process,
 * which routes between them and has any CDN server. Faults are made at this router, so the members'
 * own systems report no errors. Each member's API has a second link that no fault affects.
 *
 * <p>This process must have been started by {@link Sandbox}. One thread.
 */
final class Namespaces implements Hosts, AutoCloseable {
  private static final String ROUTER = "10.77.0.254";
  private static final String CLIENT = "10.78.0.254";
  private static final String TUN = "late";
  private static final int TUN_TABLE = 7;

  private final Path directory;
  private final boolean hasCdn;
  private final Commands commands;
  private final Map<Integer, String> addresses = new TreeMap<>();
  private int moves;
  private int tables;

  /** A fault that lasts until it is ended. */
  interface Fault {
    /** Ends the fault, and says what it did to the packets. */
    String end();
  }

  Namespaces(Path directory, boolean hasCdn) {
    if (!Sandbox.isInside()) {
      throw new IllegalStateException("refusing to change the network of the host");
    }
    try {
      this.directory = Files.createDirectory(directory.resolve("namespaces"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.hasCdn = hasCdn;
    this.commands = new Commands(this.directory);
  }

  void create(List<Integer> members) {
    run("mount -t tmpfs none /run"); // ip keeps the names of namespaces there.
    run("ip link set lo up");
    run("ip address add %s/32 dev lo", ROUTER);
    run("ip address add %s/32 dev lo", CLIENT);
    cdn().ifPresent(address -> addresses.put(NO_NODE, address));
    set("ip_forward", 1);
    set("conf/all/rp_filter", 0);
    set("conf/default/rp_filter", 0);
    for (int node : members) {
      run("ip netns add node%s", node);
      run("ip link add to%1$s up type veth peer name eth0 netns node%1$s", node);
      run("ip link add api%1$s up type veth peer name eth1 netns node%1$s", node);
      run("ip -n node%s link set lo up", node);
      run("ip -n node%s link set eth0 up", node);
      run("ip -n node%s link set eth1 up", node);
      run("ip -n node%s address add %s/32 dev lo", node, api(node));
      run("ip -n node%s route add %s/32 dev eth1", node, CLIENT);
      run("ip route add %s/32 dev api%s src %s", api(node), node, CLIENT);
      assign(node, "10.77.0." + node);
    }
  }

  @Override
  public Optional<String> cdn() {
    return hasCdn ? Optional.of(ROUTER) : Optional.empty();
  }

  @Override
  public String api(int node) {
    return "10.78.0." + node;
  }

  @Override
  public List<String> prefix(int node) {
    return List.of(Sandbox.tool("ip"), "netns", "exec", "node" + node);
  }

  /** Returns the members, and {@link #NO_NODE} for a CDN server. */
  List<Integer> all() {
    return List.copyOf(addresses.keySet());
  }

  /** Returns the address at which the other hosts reach a host. */
  String address(int host) {
    return Objects.requireNonNull(addresses.get(host));
  }

  /** Returns the bytes that a member has sent to other hosts, with the headers of the packets. */
  long sentBytes(int node) {
    return json("ip -j -s link show to%s", node).required(0).at("/stats64/rx/bytes").longValue(0);
  }

  /** Replaces the address of a member's host, and returns the new one. */
  String move(int node) {
    run("ip route del %s/32", address(node));
    run("ip -n node%s route flush default", node);
    run("ip -n node%s address del %s/32 dev eth0", node, address(node));
    assign(node, "10.77." + ++moves + "." + node);
    return address(node);
  }

  /** Silently drops the packets from one member to another. */
  Fault cut(int from, int to) {
    return drop(List.of(match(List.of(from), List.of(to))));
  }

  /** Silently drops the packets between two groups of hosts, in each direction. */
  Fault split(List<Integer> one, List<Integer> other) {
    return drop(List.of(match(one, other), match(other, one)));
  }

  /** Silently drops a random share of the packets from some hosts to others. */
  Fault lose(List<Integer> from, List<Integer> to, int percent) {
    return drop(List.of(match(from, to) + " numgen random mod 100 <= " + (percent - 1)));
  }

  /** Limits the rate of a member's link, in each direction. */
  Fault limit(int node, int megabitsPerSecond) {
    String queue = "root tbf rate %smbit burst 32kb latency 50ms".formatted(megabitsPerSecond);
    run("tc qdisc add dev to%s %s", node, queue);
    run("tc -n node%s qdisc add dev eth0 %s", node, queue);
    return () -> {
      run("tc -n node%s qdisc del dev eth0 root", node);
      return endThrottle(node);
    };
  }

  /** Delays each packet between two members, in each direction. */
  Fault delay(int one, int other, Duration time) {
    run("ip tuntap add %s mode tun", TUN);
    run("ip link set %s txqueuelen 10000 up", TUN);
    run("ip route add default dev %s table %s", TUN, TUN_TABLE);
    Program forwarder =
        new Program(
            "delay",
            directory.resolve("delay.log"),
            List.of(Sandbox.tool("python3"), "-c", script(), TUN, "" + time.toMillis()));
    forwarder.start();
    forwarder.awaitLog("ready");
    List<String> rules =
        List.of(
            "iif to%s to %s table %s".formatted(one, address(other), TUN_TABLE),
            "iif to%s to %s table %s".formatted(other, address(one), TUN_TABLE));
    rules.forEach(rule -> run("ip rule add %s", rule));
    return () -> {
      rules.forEach(rule -> run("ip rule del %s", rule));
      Eventually.pause(2 * time.toMillis()); // Packets on their way still arrive.
      long packets = json("ip -j -s link show %s", TUN).at("/0/stats64/rx/packets").longValue(0);
      forwarder.kill();
      run("ip link del %s", TUN);
      return count(packets, "packets were delayed");
    };
  }

  /** Limits the rate from one member to another. */
  Fault throttle(int from, int to, int kilobitsPerSecond) {
    run("tc qdisc add dev to%s root handle 1: htb", to);
    run(
        "tc class add dev to%s parent 1: classid 1:1 htb rate %skbit quantum 1500",
        to, kilobitsPerSecond);
    run(
        "tc filter add dev to%s parent 1: protocol ip u32 match ip src %s flowid 1:1",
        to, address(from));
    return () -> endThrottle(to);
  }

  private String endThrottle(int to) {
    long times = json("tc -j -s qdisc show dev to%s", to).at("/0/overlimits").longValue(0);
    run("tc qdisc del dev to%s root", to);
    return count(times, "times the link was at its limit");
  }

  /** The namespaces themselves go with the sandbox. */
  @Override
  public void close() {
    commands.close();
  }

  private static String count(long count, String what) {
    if (count == 0) {
      throw new ScenarioException("the fault had no effect: 0 " + what);
    }
    return count + " " + what;
  }

  private void assign(int node, String address) {
    addresses.put(node, address);
    run("ip -n node%s address add %s/32 dev eth0", node, address);
    run("ip -n node%s route add default via %s dev eth0 onlink src %s", node, ROUTER, address);
    run("ip route add %s/32 dev to%s", address, node);
  }

  private String match(List<Integer> from, List<Integer> to) {
    return "ip saddr { %s } ip daddr { %s }".formatted(addresses(from), addresses(to));
  }

  private String addresses(List<Integer> hosts) {
    return hosts.stream().map(this::address).collect(Collectors.joining(", "));
  }

  /** Drops packets by rules of nftables, which all begin and end at the same moment. */
  private Fault drop(List<String> matches) {
    String table = "fault" + ++tables;
    String rules =
        matches.stream().map(match -> match + " counter drop; ").collect(Collectors.joining());
    // Each packet passes one of these. The last two are for the CDN server.
    String chains =
        Stream.of("forward", "input", "output")
            .map(hook ->
                "chain at_%1$s { type filter hook %1$s priority 0; %2$s}; ".formatted(hook, rules))
            .collect(Collectors.joining());
    run("nft add table ip %s { %s}", table, chains);
    return () -> {
      long packets =
          json("nft -j list table ip %s", table).findValues("packets").stream()
              .mapToLong(JsonNode::longValue)
              .sum();
      run("nft delete table ip %s", table);
      return count(packets, "packets were dropped");
    };
  }

  private static void set(String name, int value) {
    try {
      Files.writeString(Path.of("/proc/sys/net/ipv4", name), "" + value);
    } catch (IOException e) {
      throw new ScenarioException("cannot set " + name + " in the router's namespace: " + e, e);
    }
  }

  private static String script() {
    try (InputStream in = Namespaces.class.getResourceAsStream("delay.py")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void run(String command, Object... values) {
    start(command, values).awaitSuccess();
  }

  private JsonNode json(String command, Object... values) {
    return Commands.json(start(command, values));
  }

  private Program start(String command, Object... values) {
    List<String> words = new ArrayList<>(List.of(command.formatted(values).split(" ")));
    return commands.start(Sandbox.tool(words.removeFirst()), words);
  }
}
