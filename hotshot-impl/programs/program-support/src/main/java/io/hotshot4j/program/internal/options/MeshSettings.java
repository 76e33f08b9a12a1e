package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.util.List;
import java.util.Optional;

/**
 * The settings of the mesh, the transport that connects nodes directly.
 *
 * @param peers addresses of other nodes; the rest are learnt from them
 * @param host the address to listen on; empty for the one that reaches the relay (CDN server) or a
 *     peer
 * @param port the port to listen on; 0 for that of the previous run, or else a free one
 * @param advertised how others reach this node; empty for the address that it listens on
 * @param observers how many non-members may attach
 */
public record MeshSettings(
    List<PeerAddress> peers,
    Optional<String> host,
    int port,
    List<PeerAddress> advertised,
    int observers) {
  /** The settings if no option is given. */
  public static final MeshSettings DEFAULTS =
      new MeshSettings(List.of(), Optional.empty(), 0, List.of(), 0);

  /** Converts these settings to the mesh transport's options for a node. */
  public MeshOptions options(LocalNode node) {
    MeshOptions options =
        MeshOptions.of(node).withPeers(peers).withPort(port).withObservers(observers);
    options = advertised.isEmpty() ? options : options.withAdvertised(advertised);
    return host.map(options::withHost).orElse(options);
  }
}
