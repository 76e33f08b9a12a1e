package io.hotshot4j.examples.sequencer.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What keeps each of a node's transports from its peers now, and the options that can fix it. The
 * engine knows of a problem only once it runs, and only if all transports have one. Thread-safe.
 */
final class Obstacles {
  /** What to do about a cause that matches. */
  private record Remedy(Pattern cause, String advice) {
    Remedy(String cause, String advice) {
      this(Pattern.compile(cause), advice);
    }
  }

  // In each list the first match applies, and the last entry matches everything.
  private static final List<Remedy> MESH =
      List.of(
          new Remedy(
              "different genesis",
              "compare --genesis on both nodes; the one that is wrong also needs an empty --storage"),
          new Remedy(
              "only members|observers|does not admit|not a member",
              "check --key; a key that is not a member's needs --peer-observers on the other node"),
          new Remedy("same key", "stop one of the two processes, or check --key"),
          new Remedy("local to that machine", "set --peer-host on that node"),
          new Remedy(
              "name is unknown", "check the names in --peers and in that node's --peer-address"),
          new Remedy("refused this node|dialed from", "see the log of that node"),
          new Remedy(
              "",
              "start that node, or check its --peer-host and --peer-port, the firewall and --peers"));
  private static final List<Remedy> NATS =
      List.of(
          new Remedy("certificate|TLS", "check --nats-ca and --nats-url"),
          new Remedy("credentials|denies", "check --nats-credentials and --nats-subject-prefix"),
          new Remedy("", "check the servers in --nats-url"));
  private static final List<Remedy> CDN =
      List.of(
          new Remedy("key is in use|same key", "stop one of the two processes, or check --key"),
          new Remedy("genesis|chain|network", "check --cdn-url, --genesis and --chain-id"),
          new Remedy("", "start the server, or check --cdn-url"));

  private final NetworkSettings settings;
  private volatile Supplier<List<String>> mesh = List::of;
  private volatile Optional<String> relay = Optional.empty();

  Obstacles(NetworkSettings settings) {
    this.settings = settings;
  }

  void ofMesh(Supplier<List<String>> failures) {
    mesh = failures;
  }

  /** Records the problem with the CDN server or NATS, or that there is none. */
  void ofRelay(Optional<String> problem) {
    relay = problem;
  }

  /** Adds the causes that a reason for not being ready lacks, and the remedies. */
  String explain(String reason, boolean lacksQuorum) {
    List<String> parts = new ArrayList<>(List.of(reason));
    List<String> failures = mesh.get();
    failures.stream().filter(why -> !reason.contains(why)).forEach(parts::add);
    failures.stream().map(why -> remedy(MESH, why)).distinct().forEach(parts::add);
    Optional<String> problem = relay;
    if (problem.isPresent()) {
      if (!reason.contains(settings.waiting())) {
        String cause = reason.contains(problem.get()) ? "" : ": " + problem.get();
        parts.add("also " + settings.waiting() + cause);
      }
      parts.add(remedy(settings.cdn().isPresent() ? CDN : NATS, problem.get()));
    } else if (lacksQuorum && settings.nats().isPresent()) {
      parts.add(
          "NATS is connected, so the missing members are down, cut off from this server, or have"
              + " another --genesis or --nats-subject-prefix");
    } else if (lacksQuorum && settings.cdn().isEmpty() && failures.isEmpty()) {
      parts.add("if this lasts, no address of the missing members is known: add them to --peers");
    }
    return String.join("; ", parts);
  }

  private static String remedy(List<Remedy> remedies, String cause) {
    return remedies.stream()
        .filter(remedy -> remedy.cause().matcher(cause).find())
        .findFirst()
        .orElseThrow()
        .advice();
  }
}
