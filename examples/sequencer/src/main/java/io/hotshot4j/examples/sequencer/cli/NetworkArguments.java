package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.Timing;
import io.hotshot4j.examples.sequencer.node.NetworkSettings;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Observers;
import io.hotshot4j.program.internal.cli.Secret;
import io.hotshot4j.program.internal.options.Arguments;
import io.hotshot4j.program.internal.options.MeshArguments;
import io.hotshot4j.program.internal.options.ObserverList;
import io.hotshot4j.program.internal.options.TimingArguments;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.nats.NatsOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** The options that say how a sequencer reaches the other nodes. */
final class NetworkArguments extends Arguments {
  private static final List<String> CDN = List.of("--cdn-url");
  private static final List<String> MESH =
      List.of("--peers", "--peer-port", "--peer-host", "--peer-address", "--peer-observers");
  private static final List<String> NATS =
      List.of(
          "--nats-url",
          "--nats-credentials",
          "--nats-ca",
          "--nats-allow-plaintext",
          "--nats-subject-prefix",
          "--nats-observers");

  enum Choice {
    AUTO,
    MESH,
    CDN,
    NATS
  }

  @Option(
      names = {"-c", "--cdn-url"},
      paramLabel = "URL",
      description =
          "URL of the CDN server, as it prints it: tls://KEY@host:port, or tcp://localhost:port."
              + " plaintext://host:port connects to another machine without encryption.")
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

  @Mixin private MeshArguments mesh = new MeshArguments();

  @Secret
  @Option(
      names = "--nats-url",
      paramLabel = "URL,...",
      description =
          "Servers of a NATS cluster, as nats://host:port or tls://host:port, optionally with"
              + " user:password@ or token@ before the host, which only the variable and the configuration file may have.")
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
      names = "--nats-allow-plaintext",
      fallbackValue = "true",
      description =
          "Send a password or token to NATS servers on other machines without TLS. Anyone on the"
              + " path can read it. [default: only on loopback]")
  private boolean natsAllowsPlainText;

  @Option(
      names = "--nats-subject-prefix",
      defaultValue = NatsOptions.DEFAULT_SUBJECT_PREFIX,
      paramLabel = "PREFIX",
      description = "Start of all NATS subjects; the same on all nodes. [default: hotshot]")
  private String natsSubjectPrefix = "";

  @Option(
      names = "--nats-observers",
      paramLabel = "FILE",
      description = ObserverList.HELP + " Set it on each member. [default: none]")
  private @Nullable Observers natsObservers;

  @Mixin private TimingArguments timing = new TimingArguments();

  /**
   * Returns the transport settings that the command-line options describe.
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
        usesMesh ? Optional.of(mesh.get()) : Optional.empty(),
        nats,
        timing(),
        mesh.denied());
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
        .ifPresent(cdn -> {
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
            natsAllowsPlainText,
            natsSubjectPrefix,
            Optional.ofNullable(natsObservers)));
  }

  private Timing timing() {
    try {
      return timing.get();
    } catch (ProgramException e) {
      throw wrong(String.valueOf(e.getMessage()));
    }
  }

  static final class ToChoice implements ITypeConverter<Choice> {
    @Override
    public Choice convert(String value) {
      try {
        return Choice.valueOf(value.strip().toUpperCase(Locale.ROOT));
      } catch (IllegalArgumentException _) {
        throw new TypeConversionException("'" + value + "' is not auto, mesh, cdn or nats");
      }
    }
  }
}
