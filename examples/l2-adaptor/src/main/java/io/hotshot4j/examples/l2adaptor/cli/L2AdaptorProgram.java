package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Passwords;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.common.cli.ServiceArguments;
import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.examples.l2adaptor.Adaptor;
import io.hotshot4j.examples.l2adaptor.AdaptorSettings;
import io.hotshot4j.examples.l2adaptor.writer.WriterSettings;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs an adaptor until it is told to stop. */
@Command(
    name = "l2-adaptor",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpAutoWidth = true,
    versionProvider = Version.class,
    description =
        "Serves JSON-RPC for a rollup that HotShot sequences. Accepts transactions from "
            + "wallets, feeds them to the rollup node in the decided order and, with "
            + "--rollup-address, records that order on L1. Options override environment "
            + "variables.",
    footer = "%nTo deploy the contracts, see 'l2-adaptor deploy --help'.")
public final class L2AdaptorProgram implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(L2AdaptorProgram.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final long WEI_PER_GWEI = 1_000_000_000;

  @Mixin private AdaptorArguments arguments = new AdaptorArguments();
  @Mixin private ServiceArguments service = new ServiceArguments();
  @Mixin private L1Arguments l1 = new L1Arguments();

  private final Map<String, String> environment;

  private L2AdaptorProgram(Map<String, String> environment) {
    this.environment = environment;
  }

  /** The program, and with {@code deploy} as its first argument the one that makes contracts. */
  public static void main(String[] arguments) {
    boolean deploys = arguments.length > 0 && arguments[0].equals(DeployProgram.NAME);
    System.exit(
        deploys
            ? DeployProgram.commandLine(System.getenv())
                .execute(Arrays.copyOfRange(arguments, 1, arguments.length))
            : commandLine(System.getenv()).execute(arguments));
  }

  static CommandLine commandLine(Map<String, String> environment) {
    return Programs.commandLine(
        new L2AdaptorProgram(environment), AdaptorArguments.VARIABLES, environment);
  }

  @Override
  public Integer call() throws InterruptedException {
    AdaptorSettings settings = settings();
    service.begin();
    if (settings.host().isEmpty()) {
      LOG.warn(
          "listening on all interfaces: anyone who can reach port {} can use it; set --host "
              + "127.0.0.1 for local access only, or --host 0.0.0.0 to silence this warning",
          settings.port());
    }
    try (Adaptor adaptor = Programs.expecting(() -> new Adaptor(settings))) {
      Programs.closeAtExit(adaptor);
      new CountDownLatch(1).await();
      return 0;
    }
  }

  AdaptorSettings settings() {
    return new AdaptorSettings(
        Optional.ofNullable(arguments.host),
        arguments.port,
        arguments.trustedProxies,
        arguments.sequencers,
        Passwords.find("token", arguments.tokenFile, AdaptorArguments.TOKEN_VARIABLE, environment)
            .map(token -> new String(token).strip()),
        Optional.ofNullable(arguments.genesis),
        arguments.rollup,
        Optional.ofNullable(arguments.namespace),
        arguments.storageDirectory(),
        writer(),
        l1.key());
  }

  private Optional<WriterSettings> writer() {
    if (arguments.contract == null) {
      return Optional.empty();
    }
    if (l1.providers.isEmpty() || l1.key().isEmpty()) {
      throw new ProgramException(
          "--rollup-address requires --l1-provider and --sequencer-mnemonic");
    }
    return Optional.of(
        new WriterSettings(
            l1.providers,
            arguments.contract,
            arguments.interval,
            PATIENCE,
            arguments.gasPerDay,
            arguments.maxGasPrice * WEI_PER_GWEI,
            Objects.requireNonNullElse(arguments.maxStateAge, arguments.interval.multipliedBy(5))));
  }
}
