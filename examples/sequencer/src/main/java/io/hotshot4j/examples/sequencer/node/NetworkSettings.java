package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.program.internal.cli.Observers;
import io.hotshot4j.program.internal.options.MeshSettings;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a sequencer reaches the other nodes: by direct connections (the mesh), by a relay (the CDN
 * server or NATS), or by the mesh with a relay as its fallback.
 *
 * @param timing the consensus timing, used only if no CDN server supplies it
 * @param denied the keys that this node ignores
 */
public record NetworkSettings(
    Optional<CdnAddress> cdn,
    Optional<MeshSettings> mesh,
    Optional<Nats> nats,
    Timing timing,
    List<PublicKey> denied) {
  /** Requires at least one transport, and at most one relay. */
  public NetworkSettings {
    if (cdn.isPresent() ? nats.isPresent() : mesh.isEmpty() && nats.isEmpty()) {
      throw new IllegalArgumentException("a node needs the mesh, one relay, or both");
    }
  }

  /** Creates settings with an empty list of peer keys to ignore. */
  public NetworkSettings(
      Optional<CdnAddress> cdn, Optional<MeshSettings> mesh, Optional<Nats> nats, Timing timing) {
    this(cdn, mesh, nats, timing, List.of());
  }

  /**
   * The settings for connecting to a NATS cluster.
   *
   * @param urls the servers; a URL may contain a password
   * @param credentials a {@code .creds} or NKey seed file
   * @param authorities a PEM file with the certificates to trust
   * @param allowsPlainText whether a password may go to another machine without TLS
   * @param observers the keys to admit besides the network's; empty for none
   */
  public record Nats(
      List<String> urls,
      Optional<Path> credentials,
      Optional<Path> authorities,
      boolean allowsPlainText,
      String subjectPrefix,
      Optional<Observers> observers) {
    @Override
    public String toString() {
      return "NATS";
    }
  }

  String waiting() {
    return "waiting for " + describe();
  }

  /** Returns a phrase for log messages that names what the node connects to first. */
  String describe() {
    return cdn.map(address -> "the CDN server at " + address)
        .orElse(nats.isPresent() ? "NATS" : "the other nodes");
  }
}
