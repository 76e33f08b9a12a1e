package io.hotshot4j.server.internal.program;

import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.PaymentArguments;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.rollup.BridgeExit;
import io.hotshot4j.rollup.ExitProofs;
import io.hotshot4j.rollup.L1Wallet;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The {@code exit} command, with which a user gets ether back from a chain that has halted. */
@Command(
    name = "${bundle:program} exit",
    description =
        "Gets the payer's ether back from a chain that has halted for good: its balance, its"
            + " withdrawals and the deposits that the chain has not received. Freezes the bridge if"
            + " that is needed. It needs no node, and can be repeated.")
final class ExitProgram extends Subcommand {
  @Option(
      names = "--bridge",
      required = true,
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description = "Address of the bridge. Required.")
  private EthereumAddress bridge = EthereumAddress.ZERO;

  @Option(
      names = "--proofs",
      paramLabel = "URL|DIR",
      description =
          "Directory that 'exit-proofs' has written. [default: none, so only deposits come back]")
  private @Nullable String proofs;

  @Option(
      names = "--to",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description = "Recipient of the ether. [default: its owner]")
  private @Nullable EthereumAddress to;

  @Option(
      names = "--owner",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Account whose ether is paid to it, such as a contract wallet. [default: the payer]")
  private @Nullable EthereumAddress owner;

  @Option(
      names = "--dry-run",
      description = "Only print whether the bridge can be frozen, and what is due.")
  private boolean isDryRun;

  @Option(
      names = "--freeze",
      description = "Only freeze the bridge, so that the proofs that are written next stay valid.")
  private boolean onlyFreezes;

  @Mixin private ProviderArguments l1 = new ProviderArguments();
  @Mixin private PaymentArguments payments = new PaymentArguments();

  static CommandLine commandLine(ProgramNames names, Map<String, String> environment) {
    Map<String, String> variables =
        ServiceArguments.variables(
            names.prefix(), new ProviderArguments(), Map.of("--bridge", names.prefix() + "BRIDGE"));
    return Programs.commandLine(new ExitProgram(), names, variables, environment);
  }

  @Override
  protected void run() throws IOException, InterruptedException {
    if (onlyFreezes && (isDryRun || proofs != null || to != null || owner != null)) {
      throw new ParameterException(
          program(), "--freeze pays no ether, so omit --proofs, --to, --owner and --dry-run");
    }
    ExitProofs files = files();
    PaymentOptions options = isDryRun ? PaymentOptions.defaults() : payments.options(this);
    String payer = l1.requirePayer(environment());
    try (L1Wallet wallet =
        L1Wallet.connect(open(l1.providers), bridge.toString(), payer, options)) {
      BridgeExit exit = owner == null ? wallet.exit() : wallet.exit(owner.toString());
      if (onlyFreezes) {
        say(exit.freeze() ? "frozen" : "frozen already");
        return;
      }
      if (isDryRun) {
        BridgeExit.Funds due = exit.due(files);
        say(describe(exit.status()));
        say(describe("due", due));
      } else {
        say(
            describe(
                "paid", to == null ? exit.recover(files) : exit.recoverTo(files, to.toString())));
        if (!exit.due(files).claims().isEmpty()) {
          tell(
              "Smaller withdrawals are left, and a repeat claims the next ones. See with --dry-run whether they are worth their gas.");
        }
      }
      if (proofs == null) {
        tell("The balance and the withdrawals need --proofs.");
      }
    }
  }

  private ExitProofs files() {
    if (proofs == null) {
      return ExitProofs.none();
    }
    return proofs.contains("://")
        ? ExitProofs.at(URI.create(proofs))
        : ExitProofs.in(Path.of(proofs));
  }

  private static String describe(BridgeExit.Status status) {
    if (status.isFrozen() || status.canFreeze()) {
      return status.isFrozen() ? "frozen" : "can be frozen now";
    }
    return status.freezableAt().map("can be frozen after %s"::formatted).orElse("not open");
  }

  private static String describe(String label, BridgeExit.Funds funds) {
    return "%s %d gwei: %d of balance, %d of deposits, %d of withdrawals"
        .formatted(
            label,
            funds.totalGwei(),
            funds.balanceGwei(),
            funds.depositGwei(),
            funds.withdrawalGwei());
  }
}
