package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.EngineException;
import io.hotshot4j.engine.FeeRecipients;
import io.hotshot4j.engine.ForkSchedule;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.evmnode.bridge.BridgeArguments;
import io.hotshot4j.examples.evmnode.bridge.Funding;
import io.hotshot4j.examples.evmnode.node.EngineExecution;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Durations;
import io.hotshot4j.program.internal.cli.Programs;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The options that say how a node builds execution blocks. */
final class ExecutionArguments {
  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  @Option(
      names = "--eth-url",
      required = true,
      paramLabel = "URL",
      converter = HttpUrl.class,
      description =
          "JSON-RPC API of the same client, such as http://127.0.0.1:8545. The node relays the"
              + " client's pending transactions to the other members. Required.")
  private @Nullable URI ethUrl;

  @Option(
      names = "--evm-genesis",
      required = true,
      paramLabel = "FILE",
      description =
          "The client's genesis file, from which the node reads the times of forks. Required.")
  private @Nullable Path evmGenesis;

  @Option(
      names = "--block-period",
      defaultValue = "1s",
      paramLabel = "DURATION",
      converter = ToPeriod.class,
      description =
          "Time between execution blocks: whole seconds up to 10min, or 10ms to 999ms if the"
              + " clients accept blocks with equal timestamps. Use the same value on all members."
              + " [default: 1s]")
  private Duration blockPeriod = Duration.ZERO;

  @Option(
      names = "--build-time",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description =
          "How long the client may fill a block with transactions; less than the block period."
              + " [default: 100ms, or a quarter of the block period if that is less]")
  private @Nullable Duration buildTime;

  @Option(
      names = "--idle-period",
      paramLabel = "DURATION",
      converter = Converters.Wait.class,
      description =
          "Time between execution blocks while there are no transactions, up to 1h. [default: the"
              + " block period]")
  private @Nullable Duration idlePeriod;

  @Option(
      names = "--fee-address",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Account or contract that receives the fees of this member's blocks, if the chain allows"
              + " fee addresses. [default: the address of the member's key]")
  private @Nullable EthereumAddress feeAddress;

  @Option(
      names = "--approve-fee-addresses",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Approve the switch to fee addresses, on a chain whose genesis lacks them. It takes place"
              + " once all members approve. Upgrade all observers first.")
  private boolean approvesFeeAddresses;

  @Option(
      names = "--bridge-epoch",
      paramLabel = "EPOCH",
      converter = BridgeArguments.ToEpoch.class,
      description =
          "Activate a bridge that was deployed in this epoch or later. The members of those epochs"
              + " could take its funds. [default: the current epoch]")
  @Nullable Epoch bridgeEpoch;

  /**
   * Returns what creates the builder of an application with these options.
   *
   * @throws ParameterException if options contradict each other
   */
  EngineExecution.Builders get() {
    if (buildTime != null && buildTime.compareTo(blockPeriod) >= 0) {
      throw wrong("--build-time %s must be shorter than --block-period %s", buildTime);
    }
    if (idlePeriod != null && idlePeriod.compareTo(blockPeriod) < 0) {
      throw wrong("--idle-period %s must be at least --block-period %s", idlePeriod);
    }
    ForkSchedule forks =
        Programs.expecting(
            () -> ForkSchedule.read(Objects.requireNonNull(evmGenesis)), EngineException.class);
    return (client, genesis, own) -> {
      EngineApplication.Builder builder =
          EngineApplication.builder(client, genesis, forks)
              .blockPeriod(blockPeriod)
              .idlePeriod(idlePeriod == null ? blockPeriod : idlePeriod)
              .approveFeeAddresses(approvesFeeAddresses);
      Optional.ofNullable(buildTime).ifPresent(builder::buildTime);
      // The member's entry may lack its address, and the fees would then go to address zero.
      boolean allowsAddresses = FeeRecipients.allowFeeAddresses(genesis).equals(genesis);
      Optional.ofNullable(feeAddress)
          .or(() -> Optional.of(own).filter(_ -> allowsAddresses))
          .ifPresent(address -> builder.feeAddress(address.toString()));
      return builder;
    };
  }

  /** Returns the check of a bridge's funding. */
  Funding funding() {
    return new Funding(Objects.requireNonNull(evmGenesis), eth());
  }

  /** Returns a client of the execution client's JSON-RPC API. */
  JsonRpc eth() {
    return new JsonRpc(Objects.requireNonNull(ethUrl), Duration.ofSeconds(5));
  }

  /** Creates a client that also relays transactions. */
  EngineClient connect(EngineClient.Builder client) {
    return Programs.expecting(() -> client.ethUrl(Objects.requireNonNull(ethUrl)).build());
  }

  private ParameterException wrong(String message, Duration value) {
    return new ParameterException(
        Objects.requireNonNull(spec).commandLine(),
        message.formatted(Durations.format(value), Durations.format(blockPeriod)));
  }

  static final class ToPeriod implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      Duration period = Converters.duration(value, Duration.ofMillis(10), Duration.ofMinutes(10));
      if (period.toSeconds() > 0 && period.getNano() != 0) {
        throw new TypeConversionException(
            "'" + value + "' is above 1s, so it must be a whole number of seconds");
      }
      return period;
    }
  }
}
