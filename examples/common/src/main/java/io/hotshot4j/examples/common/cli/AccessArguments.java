package io.hotshot4j.examples.common.cli;

import io.hotshot4j.examples.common.http.Access;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What can be said about who may submit through an HTTP API, and how it is protected. */
public final class AccessArguments {
  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  @Option(
      names = "--tls-certificate",
      paramLabel = "FILE",
      description =
          "Serve the HTTP API over TLS, as https://, with the certificate in this PEM file and those"
              + " behind it, such as certbot's fullchain.pem. A new one is taken over within"
              + " seconds. [default: plain HTTP]")
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "The private key of that certificate, in PEM, such as certbot's privkey.pem.")
  private @Nullable Path key;

  @Option(
      names = "--submit-tokens",
      paramLabel = "FILE",
      description =
          "Take transactions only from who sends a token of this file, 'name token' a line, in a"
              + " header 'Authorization: Bearer ...'. A changed file is taken over within seconds."
              + " [default: from everybody]")
  private @Nullable Path submitTokens;

  /**
   * Both together.
   *
   * @throws ParameterException if the certificate or its key is missing
   */
  public Access get() {
    if ((certificate == null) != (key == null)) {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(),
          certificate == null
              ? "--tls-key needs --tls-certificate: whose key it is"
              : "--tls-certificate needs --tls-key: the private key that belongs to it");
    }
    return new Access(
        certificate == null || key == null
            ? Optional.empty()
            : Optional.of(new Access.Tls(certificate, key)),
        Optional.ofNullable(submitTokens));
  }
}
