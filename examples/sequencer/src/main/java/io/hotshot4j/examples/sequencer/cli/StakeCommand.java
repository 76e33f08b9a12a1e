package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.Passwords;
import io.hotshot4j.examples.common.cli.Program;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.RpcException;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The base class of the {@code stake} commands, and the options that they share. */
@Command(sortOptions = false, usageHelpAutoWidth = true)
abstract class StakeCommand extends Program {
  static final String PAYER_VARIABLE = "ESPRESSO_STAKE_PAYER";

  Map<String, String> environment = Map.of();

  @Option(
      names = "--l1-provider",
      required = true,
      paramLabel = "URL",
      converter = Provider.class,
      description = "JSON-RPC URL of L1. Required.")
  private @Nullable URI provider;

  /** Does the job. */
  abstract void run() throws IOException, InterruptedException;

  /** Options that a node also has take the node's environment variables. */
  final CommandLine commandLine(Map<String, String> given) {
    environment = given;
    Map<String, String> variables = new HashMap<>(MemberKey.VARIABLES);
    variables.put("--l1-provider", "ESPRESSO_SEQUENCER_L1_PROVIDER");
    variables.put("--stake-table", "ESPRESSO_SEQUENCER_STAKE_TABLE");
    variables.put("--payer-file", PAYER_VARIABLE + "_FILE");
    return Programs.commandLine(this, variables, given);
  }

  @Override
  public final Integer call() throws InterruptedException {
    try {
      run();
      return 0;
    } catch (RpcException e) {
      String advice = e.isUnreachable() ? "; check --l1-provider" : "";
      throw new ProgramException(e.getMessage() + advice, e);
    } catch (IOException | HotShotException | IllegalArgumentException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    }
  }

  final URI provider() {
    return Objects.requireNonNull(provider);
  }

  static String ether(long gwei) {
    return BigDecimal.valueOf(gwei, 9).stripTrailingZeros().toPlainString() + " ether";
  }

  /** The option that names the table. */
  static final class Table {
    @Option(
        names = "--stake-table",
        required = true,
        paramLabel = "ADDRESS",
        converter = Address.class,
        description = "Address of the table. Required.")
    private String address = "";

    StakeTable.Builder builder(StakeCommand command) {
      return StakeTable.builder(address, command.provider());
    }
  }

  /** The option that names the account that sends. */
  static final class Payer {
    @Option(
        names = "--payer-file",
        paramLabel = "FILE",
        description =
            "File with the private key in hex, or the mnemonic, of the L1 account that pays. A stake"
                + " is only paid back to its payer. Alternatively, set "
                + PAYER_VARIABLE
                + " to the secret.")
    private @Nullable Path file;

    String secret(StakeCommand command) {
      return Passwords.find("payer", file, PAYER_VARIABLE, command.environment)
          .map(String::new)
          .orElseThrow(
              () ->
                  new ProgramException(
                      "give the secret of the L1 account that pays, with --payer-file or "
                          + PAYER_VARIABLE));
    }
  }

  /** Does not quote the value, which may hold an API key. */
  static final class Provider implements ITypeConverter<URI> {
    @Override
    public URI convert(String value) {
      return Converters.httpUrl(value)
          .orElseThrow(() -> new TypeConversionException("not an http:// or https:// URL"));
    }
  }

  static final class Address implements ITypeConverter<String> {
    @Override
    public String convert(String value) {
      return Converters.parsed(value, EthereumAddress::parse).toString();
    }
  }

  /** Converts ether to gwei. */
  static final class Ether implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      if (!value.strip().matches("[0-9]{1,9}(\\.[0-9]{1,9})?")) {
        throw new TypeConversionException(
            "'%s' is not an amount of ether such as 32 or 0.5, with at most 9 digits on each side"
                .formatted(value));
      }
      return new BigDecimal(value.strip()).movePointRight(9).longValueExact();
    }
  }
}
