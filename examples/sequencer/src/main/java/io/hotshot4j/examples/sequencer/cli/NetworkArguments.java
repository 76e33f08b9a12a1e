package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.examples.sequencer.node.NetworkSettings;
import io.hotshot4j.server.internal.ProgramException;
import io.hotshot4j.server.internal.cli.Converters;
import io.hotshot4j.server.internal.cli.Secret;
import io.hotshot4j.server.internal.cli.Sources;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.nats.NatsOptions;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The options that say how a sequencer reaches the other nodes. */
final class NetworkArguments {
  private static final int MAX_OBSERVERS = 1_024;
  private static final int MAX_ADDRESSES = 8;
  private static final List<String> CDN = List.of("--cdn-url");
  private static final List<String> MESH =
      List.of("--peers", "--peer-port", "--peer-host", "--peer-address", "--peer-observers");
  private static final List<String> NATS =
      List.of("--nats-url", "--nats-credentials", "--nats-ca", "--nats-subject-prefix");

  enum Choice {
    AUTO,
    MESH,
    CDN,
    NATS
  }

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  @Option(
      names = {"-c", "--cdn-url"},
      paramLabel = "URL",
      description = "Address of the CDN server, as tcp://host:port.")
  private @Nullable String cdnUrl;

  @Option(
      names = "--transport",
      defaultValue = "auto",
      paramLabel = "KIND",
      converter = ToChoice.class,
      description =
          "How messages travel: mesh (direct connections), cdn, nats, or auto. With --cdn-url, auto"
              + " uses the mesh and falls back on the CDN server. With --nats-url, it uses NATS,"
              + " behind the mesh if a --peer option is set. [default: auto]")
  private Choice transport = Choice.AUTO;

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

  @Secret
  @Option(
      names = "--nats-url",
      paramLabel = "URL,...",
      description =
          "Servers of a NATS cluster, as nats://host:port or tls://host:port, optionally with"
              + " user:password@ or token@ before the host.")
  private String natsUrls = "";

  @Option(
      names = "--nats-credentials",
      paramLabel = "FILE",
      description = "NATS .creds file, or a file with an NKey seed. [default: none]")
  private @Nullable Path natsCredentials;

  @Option(
      names = "--nats-ca",
      paramLabel = "FILE",
      description =
          "Require TLS from the NATS servers, and trust only the certificates in this PEM file."
              + " [default: the JVM's trust store]")
  private @Nullable Path natsAuthorities;

  @Option(
      names = "--nats-subject-prefix",
      defaultValue = NatsOptions.DEFAULT_SUBJECT_PREFIX,
      paramLabel = "PREFIX",
      description = "Start of all NATS subjects; the same on all nodes. [default: hotshot]")
  private String natsSubjectPrefix = "";

  @Mixin private TimingArguments timing = new TimingArguments();

  /**
   * Returns the settings.
   *
   * @throws ParameterException if a value is invalid, or options are missing or contradict each
   *     other
   */
  NetworkSettings get() {
    refuseContradictions();
    boolean usesMesh =
        transport == Choice.MESH
            || transport == Choice.AUTO && (cdnUrl != null || firstSet(MESH).isPresent());
    Optional<NetworkSettings.Nats> nats = nats();
    if (cdnUrl == null && nats.isEmpty() && !usesMesh) {
      throw wrong(
          "missing --cdn-url (or ESPRESSO_SEQUENCER_CDN_URL); without a CDN server, use --genesis"
              + " with --peers or --nats-url");
    }
    return new NetworkSettings(
        Optional.ofNullable(cdnUrl).map(url -> parse("--cdn-url", () -> CdnAddress.parse(url))),
        usesMesh ? Optional.of(mesh()) : Optional.empty(),
        nats,
        timing(),
        keys("--deny-keys", deniedKeys));
  }

  /** Returns the keys in the value of an option. */
  List<PublicKey> keys(String option, String value) {
    return parse(option, () -> split(value).stream().map(NetworkArguments::key).toList());
  }

  /** A shortened key, as in some log lines, would deny nobody. */
  private static PublicKey key(String hex) {
    if (!hex.matches("(0[xX])?\\p{XDigit}{64}")) {
      throw new IllegalArgumentException(
          "each key must be 64 hex digits, as 'members status' prints them");
    }
    return PublicKey.parse(hex.toLowerCase(Locale.ROOT));
  }

  private void refuseContradictions() {
    if (transport != Choice.AUTO) {
      String name = transport.name().toLowerCase(Locale.ROOT);
      String chosen = firstSet(List.of("--transport")).orElseThrow();
      String what = chosen.replaceFirst("--transport", "--transport " + name);
      refuse(transport == Choice.CDN ? List.of() : CDN, what, "remove one of them");
      refuse(transport == Choice.MESH ? List.of() : MESH, what, "remove one of them");
      refuse(transport == Choice.NATS ? List.of() : NATS, what, "remove one of them");
      if (transport == Choice.CDN && cdnUrl == null) {
        throw wrong(what + " needs --cdn-url");
      }
      if (transport == Choice.NATS && natsUrls.isEmpty()) {
        throw wrong(what + " needs --nats-url");
      }
    }
    firstSet(CDN)
        .ifPresent(
            cdn -> {
              refuse(NATS, cdn, "use either the CDN server or NATS");
              refuse(TimingArguments.NAMES, cdn, "set the timing on the CDN server");
            });
  }

  private void refuse(List<String> options, String other, String remedy) {
    Optional<String> set = firstSet(options);
    if (set.isPresent()) {
      throw wrong(set.get() + " conflicts with " + other + ": " + remedy);
    }
  }

  private NetworkSettings.Mesh mesh() {
    List<PeerAddress> advertised = addresses("--peer-address", peerAddresses);
    if (!advertised.isEmpty() && peerPort == 0) {
      throw wrong("--peer-address needs --peer-port: specify the port that the address leads to");
    }
    if (advertised.size() > MAX_ADDRESSES) {
      throw wrong("--peer-address has more than " + MAX_ADDRESSES + " addresses: remove some");
    }
    return new NetworkSettings.Mesh(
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

  private Optional<NetworkSettings.Nats> nats() {
    List<String> urls = items("--nats-url", natsUrls);
    if (urls.isEmpty()) {
      Optional<String> stray = firstSet(NATS);
      if (stray.isPresent()) {
        throw wrong(stray.get() + " needs --nats-url");
      }
      return Optional.empty();
    }
    return Optional.of(
        new NetworkSettings.Nats(
            urls,
            Optional.ofNullable(natsCredentials),
            Optional.ofNullable(natsAuthorities),
            natsSubjectPrefix));
  }

  private static List<String> split(String list) {
    return Stream.of(list.split("[,\\s]+")).filter(item -> !item.isEmpty()).distinct().toList();
  }

  private List<String> items(String option, String list) {
    List<String> items = split(list);
    if (items.isEmpty() && firstSet(List.of(option)).isPresent()) {
      throw wrong(option + " is empty: list at least one address, or remove the option");
    }
    return items;
  }

  private Timing timing() {
    try {
      return timing.get();
    } catch (ProgramException e) {
      throw wrong(String.valueOf(e.getMessage()));
    }
  }

  private <T> T parse(String option, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw wrong("Invalid value for option '" + option + "': " + e.getMessage());
    }
  }

  private Optional<String> firstSet(List<String> options) {
    return options.stream().flatMap(name -> Sources.whereSet(program(), name).stream()).findFirst();
  }

  /** The field is only the mixin that contains this one. */
  private CommandSpec program() {
    return Objects.requireNonNull(spec).commandLine().getCommandSpec();
  }

  private ParameterException wrong(String message) {
    return new ParameterException(program().commandLine(), message);
  }

  static final class ToChoice implements ITypeConverter<Choice> {
    @Override
    public Choice convert(String value) {
      try {
        return Choice.valueOf(value.strip().toUpperCase(Locale.ROOT));
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException("'" + value + "' is not auto, mesh, cdn or nats");
      }
    }
  }

  static final class ToObservers implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      return (int) Converters.number(value, 0, MAX_OBSERVERS);
    }
  }
}
