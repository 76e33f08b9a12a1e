package io.hotshot4j.program.internal.commands;

import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Passwords;
import io.hotshot4j.program.internal.cli.PaymentArguments;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The base class of the {@code stake} commands, and the options that they share. */
abstract class StakeCommand extends Subcommand {
  @Option(
      names = "--l1-provider",
      required = true,
      paramLabel = "URL",
      converter = Converters.Provider.class,
      description =
          "Comma-separated JSON-RPC URLs of L1 providers. If one fails, the next is used. Required.")
  private List<URI> providers = new ArrayList<>();

  /** Creates the command line. Options shared with a node use the node's environment variables. */
  final CommandLine commandLine(
      ProgramNames names,
      Map<String, String> environment,
      Function<List<URI>, L1Client> connector) {
    runIn(Scheduler.SYSTEM, connector);
    Map<String, String> variables = new HashMap<>(MemberKey.variables(names));
    variables.put("--l1-provider", names.prefix() + "L1_PROVIDER");
    variables.put("--stake-table", names.prefix() + "STAKE_TABLE");
    variables.put("--payer-file", names.stakesPrefix() + "PAYER_FILE");
    return Programs.commandLine(this, names.with("NODE_URLS", "--node"), variables, environment);
  }

  final L1Client providers() {
    return open(providers);
  }

  static String ether(long gwei) {
    return BigDecimal.valueOf(gwei, 9).stripTrailingZeros().toPlainString() + " ether";
  }

  /** The {@code --stake-table} option: the address of the L1 contract that holds the stakes. */
  static final class Table {
    @Option(
        names = "--stake-table",
        required = true,
        paramLabel = "ADDRESS",
        converter = Address.class,
        description = "Address of the table. Required.")
    String address = "";

    StakeTable.Builder builder(StakeCommand command) {
      return StakeTable.builder(address, command.providers());
    }
  }

  /** The options that give the secret of the L1 account that pays, and its payment settings. */
  static final class PayerFile {
    @Option(
        names = "--payer-file",
        paramLabel = "FILE",
        description =
            "File with the private key in hex, or the mnemonic, of the L1 account that pays. A stake"
                + " is only paid back to its payer. Alternatively, set"
                + " ${bundle:stakesPrefix}PAYER to the secret.")
    private @Nullable Path file;

    @Mixin private PaymentArguments payments = new PaymentArguments();

    PaymentOptions options(StakeCommand command) {
      return payments.options(command);
    }

    /**
     * Returns the private key, in hex, of the L1 account that pays. It comes from {@code
     * --payer-file} or else an environment variable.
     */
    String secret(StakeCommand command) throws IOException {
      String name = command.names().stakesPrefix() + "PAYER";
      String variable = command.environment().getOrDefault(name, "");
      if (file == null && variable.isEmpty()) {
        throw new ProgramException(
            "give the secret of the L1 account that pays, with --payer-file or " + name);
      }
      Payer payer = file == null ? Payer.of(variable) : Payer.ofFile(Passwords.text("payer", file));
      return payer.secret(command.open(command.providers)).toHex();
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
