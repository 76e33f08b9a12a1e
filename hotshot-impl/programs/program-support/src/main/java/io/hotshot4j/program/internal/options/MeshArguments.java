package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/**
 * The options for a node's direct connections to other nodes (the mesh), and for the public keys
 * that it ignores.
 */
public final class MeshArguments extends Arguments {
  private static final int MAX_OBSERVERS = 1_024;
  private static final int MAX_ADDRESSES = 8;

  @Option(
      names = "--peers",
      paramLabel = "HOST:PORT,...",
      description =
          "Mesh addresses of other nodes; the list may include this one. The remaining addresses"
              + " are learnt from them. [default: learnt through the CDN server]")
  private String peers = "";

  @Option(
      names = "--peer-port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description =
          "Port that the mesh listens on. [default: the port of the previous run, otherwise a free"
              + " one]")
  private int peerPort;

  @Option(
      names = "--peer-host",
      paramLabel = "ADDRESS",
      description =
          "Address that the mesh listens on; 0.0.0.0 for all interfaces. [default: the interface"
              + " that reaches the CDN server or NATS, otherwise --peers]")
  private @Nullable String peerHost;

  @Option(
      names = "--peer-address",
      paramLabel = "HOST:PORT,...",
      description =
          "Addresses at which other nodes reach --peer-port, behind NAT or in a container."
              + " [default: the address that the mesh listens on]")
  private String peerAddresses = "";

  @Option(
      names = "--peer-observers",
      defaultValue = "0",
      paramLabel = "COUNT",
      converter = ToObservers.class,
      description =
          "Number of non-members that may attach to this node over the mesh. They can read the"
              + " chain and submit transactions without a token. [default: 0]")
  private int peerObservers;

  @Option(
      names = "--deny-keys",
      paramLabel = "KEY,...",
      description =
          "Public keys, such as stolen ones, that this node ignores on every transport. A member"
              + " whose key is denied counts as offline. [default: none]")
  private String deniedKeys = "";

  /** Returns the public keys in {@code --deny-keys}, which the node ignores on every transport. */
  public List<PublicKey> denied() {
    return keys("--deny-keys", deniedKeys);
  }

  /** Validates these options and returns the settings for direct connections to other nodes. */
  public MeshSettings get() {
    List<PeerAddress> advertised = addresses("--peer-address", peerAddresses);
    if (!advertised.isEmpty() && peerPort == 0) {
      throw wrong("--peer-address needs --peer-port: specify the port that the address leads to");
    }
    if (advertised.size() > MAX_ADDRESSES) {
      throw wrong("--peer-address has more than " + MAX_ADDRESSES + " addresses: remove some");
    }
    return new MeshSettings(
        addresses("--peers", peers),
        Optional.ofNullable(peerHost)
            .map(host -> parse("--peer-host", () -> new PeerAddress(host, 1).host())),
        peerPort,
        advertised,
        peerObservers);
  }

  private List<PeerAddress> addresses(String option, String list) {
    return parse(option, () -> items(option, list).stream().map(PeerAddress::parse).toList());
  }

  static final class ToObservers implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int) Converters.number(value, 0, MAX_OBSERVERS);
    }
  }
}
