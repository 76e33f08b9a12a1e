package io.hotshot4j.transport.tcp;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.support.internal.file.FileDescriptorBudget;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.tcp.internal.PeerDiscovery;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.mesh.Counters;
import io.hotshot4j.transport.tcp.internal.mesh.Mesh;
import java.util.List;
import java.util.stream.Stream;

/**
 * Connects a node directly to every member over TLS 1.3. Both ends are authenticated by their
 * nodes' keys, so there are no certificates to manage. Two members that cannot reach each other
 * exchange frames through a third. The transport follows changes of membership, and keeps
 * reconnecting until it is closed.
 *
 * <p>TLS comes from the JDK's provider or Conscrypt. The mesh warms up the cipher in its first four
 * seconds.
 */
public final class MeshTransport extends ForwardingTransport {
  private final Mesh mesh;

  MeshTransport(Mesh mesh) {
    super(mesh);
    this.mesh = mesh;
  }

  /**
   * Binds the port. Connections are made and accepted once the transport is started.
   *
   * @throws TransportException if the port or the interface is not available
   */
  public static MeshTransport open(MeshOptions options) {
    return new MeshTransport(new Mesh(options.settings(FileDescriptorBudget.ofProcess())));
  }

  /**
   * Opens a mesh with the {@linkplain MeshOptions#of(LocalNode) defaults for a node}.
   *
   * @param port the port for peers, or 0 for the remembered or a free one
   * @param peers the {@code host:port} of some members, which may include this node
   * @throws IllegalArgumentException if the port or an address is not valid
   * @throws TransportException if the port is not available
   */
  public static MeshTransport open(LocalNode node, int port, String... peers) {
    List<PeerAddress> addresses = Stream.of(peers).map(PeerAddress::parse).toList();
    return open(MeshOptions.of(node).withPort(port).withPeers(addresses));
  }

  /** Returns the interface and port that this node listens on. */
  public PeerAddress address() {
    Endpoint endpoint = mesh.endpoint();
    return new PeerAddress(endpoint.host(), endpoint.port());
  }

  /** Adds an address to those of {@link MeshOptions#withPeers}. */
  public void addPeer(PeerAddress address) {
    mesh.addPeer(address.endpoint());
  }

  /** Returns who is connected, and the totals so far. */
  public MeshStatus status() {
    Counters counters = mesh.counters();
    return new MeshStatus(
        mesh.connected(),
        counters.sentBytes.sum(),
        counters.receivedBytes.sum(),
        counters.droppedFrames.sum(),
        counters.refusedConnections.sum());
  }

  /** Returns whether the frames for a member pass through another member at present. */
  public boolean isRelayed(PeerId member) {
    return mesh.isRelayed(member);
  }

  /**
   * Returns why connections fail at present, for operators: a few lines, with refusals first. A
   * line is dropped when its peer answers. The wording may change between releases.
   */
  public List<String> failures() {
    return mesh.failures();
  }

  PeerDiscovery directory() {
    return mesh;
  }
}
