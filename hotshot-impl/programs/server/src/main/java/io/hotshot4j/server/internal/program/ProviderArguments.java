package io.hotshot4j.server.internal.program;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Passwords;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The command-line options for the JSON-RPC URLs of L1, and for the account that pays gas there.
 */
final class ProviderArguments {
  static final String PAYER_VARIABLE = Definition.PREFIX + "PAYER";

  @Option(
      names = "--l1-provider",
      required = true,
      paramLabel = "URL",
      converter = Converters.Provider.class,
      description =
          "Comma-separated JSON-RPC URLs of L1, used for failover. Members must not share a provider."
              + " If a URL holds a key, use the variable: other users of this machine can read options. Required.")
  List<URI> providers = new ArrayList<>();

  @Option(
      names = "--payer-file",
      paramLabel = "FILE",
      description =
          "File with the private key in hex, or the mnemonic, of the L1 account that pays for gas."
              + " Nothing else may send from it meanwhile. Alternatively, set "
              + PAYER_VARIABLE
              + " to the secret.")
  private @Nullable Path payerFile;

  /** Returns the private key or mnemonic of the L1 account that pays for gas, if one is given. */
  Optional<String> payer(Map<String, String> environment) {
    return payerFile != null
        ? Optional.of(Passwords.text("payer", payerFile))
        : Optional.ofNullable(environment.get(PAYER_VARIABLE)).filter(it -> !it.isBlank());
  }

  /** Like {@link #payer}, for a command that cannot do without it. */
  String requirePayer(Map<String, String> environment) {
    return payer(environment)
        .orElseThrow(() ->
            new ProgramException(
                "give the secret of the L1 account that pays, with --payer-file or "
                    + PAYER_VARIABLE));
  }
}
