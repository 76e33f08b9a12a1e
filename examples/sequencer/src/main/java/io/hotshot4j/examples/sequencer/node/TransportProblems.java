package io.hotshot4j.examples.sequencer.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tracks why each of a node's transports cannot reach its peers, and the options that can fix it.
 * The consensus engine knows of a problem only once it runs, and only if all transports have one.
 * Thread-safe.
 */
final class TransportProblems {
  // General advice for relays, because a server gives its reason only as text. The mesh's failures
  // come with their own advice.
  private static final String NATS =
      "check the servers in --nats-url; for TLS, --nats-ca; for access, --nats-credentials and"
          + " --nats-subject-prefix";
  private static final String CDN =
      "start the server, or check --cdn-url; if it refuses, check --genesis, --chain-id and that"
          + " no other process uses --key";

  private final NetworkSettings settings;
  private volatile Supplier<List<String>> mesh = List::of;
  private volatile Optional<String> relay = Optional.empty();

  TransportProblems(NetworkSettings settings) {
    this.settings = settings;
  }

  void ofMesh(Supplier<List<String>> failures) {
    mesh = failures;
  }

  /** Records the problem with the CDN server or NATS, or that there is none. */
  void ofRelay(Optional<String> problem) {
    relay = problem;
  }

  /** Returns a "not ready" reason with advice and any transport problems it omits appended. */
  String explain(String reason, boolean lacksQuorum) {
    List<String> parts = new ArrayList<>(List.of(reason));
    List<String> failures = mesh.get();
    failures.stream().filter(why -> !reason.contains(why)).forEach(parts::add);
    Optional<String> problem = relay;
    if (problem.isPresent()) {
      if (!reason.contains(settings.waiting())) {
        String cause = reason.contains(problem.get()) ? "" : ": " + problem.get();
        parts.add("also " + settings.waiting() + cause);
      }
      parts.add(settings.cdn().isPresent() ? CDN : NATS);
    } else if (lacksQuorum && settings.nats().isPresent()) {
      parts.add(
          "NATS is connected, so the missing members are down, cut off from this server, or have"
              + " another --genesis or --nats-subject-prefix");
    } else if (lacksQuorum && settings.cdn().isEmpty() && failures.isEmpty()) {
      parts.add("if this lasts, no address of the missing members is known: add them to --peers");
    }
    return String.join("; ", parts);
  }
}
