package io.hotshot4j.program.internal.cli;

import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.program.internal.ProgramException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads the bearer token with which a program submits, and has the option on where it may go. */
public final class SubmitToken {
  private static final String ALLOW_PLAINTEXT = "--allow-plaintext";

  @Option(
      names = ALLOW_PLAINTEXT,
      fallbackValue = "true",
      description =
          "Send the token over http:// to other machines too. Anyone on the path can read it."
              + " [default: only over https:// or on loopback]")
  private boolean allowsPlainText;

  /**
   * Returns the token from its file, or else from an environment variable. It may be sent to these
   * nodes with {@link HotShotClient#withPlainTextToken}.
   *
   * @throws ProgramException if it would travel unencrypted, and the user has not allowed that
   */
  public Optional<String> read(
      @Nullable Path file, String variable, Map<String, String> environment, List<URI> nodes) {
    Optional<String> token =
        Passwords.find("token", file, variable, environment).map(it -> new String(it).strip());
    if (token.isPresent() && !allowsPlainText) {
      try {
        Http.requireSafeForToken(nodes, ALLOW_PLAINTEXT);
      } catch (IllegalArgumentException e) {
        throw new ProgramException(String.valueOf(e.getMessage()), e);
      }
    }
    return token;
  }
}
