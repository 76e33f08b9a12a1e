package io.hotshot4j.chaos.process;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Gives each member a network namespace, joined by a veth pair to the namespace of this process,
 * which routes between them and has the CDN server. Faults are made at this router, so the members'
 * own systems report no errors. Each member's API has a second address that no fault affects.
 *
 * <p>This process must have been started by {@link Sandbox}. One thread.
 */
final class Namespaces implements Hosts, AutoCloseable {
  private static final String ROUTER = "10.77.0.254";
  private static final String TUN = "late";
  private static final int TUN_TABLE = 7;

  private final Path directory;
  private final Commands commands;
  private final Map<Integer, String> addresses = new HashMap<>();
  private int moves;

  /** A fault that lasts until it is ended. */
  interface Fault {
    /** Ends the fault, and says what it did to the packets. */
    String end();
  }

  Namespaces(Path directory) {
    if (!Sandbox.isInside()) {
      throw new IllegalStateException("refusing to change the network of the host");
    }
    try {
      this.directory = Files.createDirectory(directory.resolve("namespaces"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.commands = new Commands(this.directory);
  }

  void create(List<Integer> members) {
    run("mount -t tmpfs none /run"); // ip keeps the names of namespaces there.
    run("ip link set lo up");
    run("ip address add %s/32 dev lo", ROUTER);
    set("ip_forward", 1);
    set("conf/all/rp_filter", 0);
    set("conf/default/rp_filter", 0);
    for (int node : members) {
      run("ip netns add node%s", node);
      run("ip link add to%1$s type veth peer name eth0 netns node%1$s", node);
      run("ip link set to%s up", node);
      run("ip -n node%s link set lo up", node);
      run("ip -n node%s link set eth0 up", node);
      run("ip -n node%s address add %s/32 dev lo", node, api(node));
      run("ip route add %s/32 dev to%s", api(node), node);
      assign(node, "10.77.0." + node);
    }
  }

  @Override
  public Optional<String> cdn() {
    return Optional.of(ROUTER);
  }

  @Override
  public String api(int node) {
    return "10.78.0." + node;
  }

  @Override
  public List<String> prefix(int node) {
    return List.of(Sandbox.tool("ip"), "netns", "exec", "node" + node);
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
    String rule = "iif to%s to %s blackhole".formatted(from, address(to));
    run("ip rule add %s", rule);
    return () -> {
      run("ip rule del %s", rule);
      return "";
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
      long packets = json("ip -j -s link show %s", TUN).at("/0/stats64/rx/packets").longValue();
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
    return () -> {
      long times = json("tc -j -s qdisc show dev to%s", to).at("/0/overlimits").longValue();
      run("tc qdisc del dev to%s root", to);
      return count(times, "times the link was at its limit");
    };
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

  private String address(int node) {
    return Objects.requireNonNull(addresses.get(node));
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
    return commands.start(Sandbox.tool(words.remove(0)), words);
  }
}
