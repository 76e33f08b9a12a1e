package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.EngineException;
import io.hotshot4j.engine.JwtSecret;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Programs;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how to reach an execution client's Engine API. */
final class ClientArguments {
  @Option(
      names = "--engine-url",
      required = true,
      paramLabel = "URL",
      converter = HttpUrl.class,
      description =
          "Engine API of this node's own execution client, such as http://127.0.0.1:8551."
              + " Required.")
  private @Nullable URI url;

  @Option(
      names = "--jwt-secret",
      required = true,
      paramLabel = "FILE",
      description = "File with the client's JWT secret, as 64 hex digits. Required.")
  private @Nullable Path secret;

  @Option(
      names = "--engine-allow-plaintext",
      fallbackValue = "true",
      description =
          "Allow an --engine-url with http:// on another machine or in another container. Anyone on"
              + " the path can copy its tokens. [default: only on loopback]")
  private boolean allowsPlainText;

  @Option(
      names = "--engine-timeout",
      defaultValue = "8s",
      paramLabel = "DURATION",
      converter = Converters.Timeout.class,
      description = "How long a call to the client may take. [default: 8s]")
  private Duration timeout = Duration.ZERO;

  /** Reads the secret and returns a builder with these options. */
  EngineClient.Builder builder() {
    Path file = Objects.requireNonNull(secret);

    URI engine = Objects.requireNonNull(url);
    return Programs.expecting(
        () -> {
          if (!allowsPlainText) {
            Http.requireSafeForToken(List.of(engine), "--engine-allow-plaintext");
          }
          return EngineClient.builder(engine, JwtSecret.read(file))
              .timeout(timeout)
              .allowPlainText();
        },
        EngineException.class);
  }
}
