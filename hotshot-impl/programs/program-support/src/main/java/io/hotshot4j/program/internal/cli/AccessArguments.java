package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.http.Access;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The command-line options that turn on TLS for an HTTP API and restrict who may submit
 * transactions through it.
 */
public final class AccessArguments {
  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  @Option(
      names = "--tls-certificate",
      paramLabel = "FILE",
      description =
          "Serve the HTTP API over TLS with the certificate chain in this PEM file, such as"
              + " certbot's fullchain.pem. A changed file is reloaded within seconds. [default:"
              + " plain HTTP]")
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "PEM file with the certificate's private key, such as certbot's privkey.pem.")
  private @Nullable Path key;

  @Option(
      names = "--submit-tokens",
      paramLabel = "FILE",
      description =
          "Require a bearer token from this file to submit transactions. Each line is 'name token';"
              + " clients send 'Authorization: Bearer ...'. A changed file is reloaded within"
              + " seconds. [default: no token required]")
  private @Nullable Path submitTokens;

  /**
   * Returns the TLS files and the file of bearer tokens that these options name.
   *
   * @throws ParameterException if only one of the certificate and the key is given
   */
  public Access get() {
    if ((certificate == null) != (key == null)) {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(),
          certificate == null
              ? "--tls-key needs --tls-certificate: specify the certificate for this key"
              : "--tls-certificate needs --tls-key: specify the certificate's private key");
    }
    return new Access(
        certificate == null || key == null
            ? Optional.empty()
            : Optional.of(new Access.Tls(certificate, key)),
        Optional.ofNullable(submitTokens));
  }
}
