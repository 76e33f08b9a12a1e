package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.GasArguments;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.seats.ReachArgument;
import io.hotshot4j.program.internal.seats.TableSettings;
import io.hotshot4j.settlement.Ethereum;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code evm-node} for settlement on L1. */
public final class SettlementArguments {
  /** Options and their environment variables. Those that l2-adaptor has are named as there. */
  public static final Map<String, String> VARIABLES = variables();

  private enum Finalized {
    DECIDED,
    SETTLED
  }

  @Option(
      names = "--light-client",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description =
          "Address of the light client on L1, from 'evm-node deploy'. The node follows it, and "
              + "with --sequencer-mnemonic also posts finalized states to it. [default: none]")
  @Nullable EthereumAddress lightClient;

  @Mixin L1Arguments l1 = new L1Arguments();

  @Option(
      names = "--sequencer-url",
      split = ",",
      paramLabel = "URL",
      converter = Converters.Http.class,
      description =
          "Comma-separated API URLs of members, which are asked for the signatures that do not "
              + "arrive from peers.  [default: none]")
  List<URI> members = new ArrayList<>();

  @Option(
      names = "--batch-interval",
      paramLabel = "DURATION",
      converter = Converters.Timeout.class,
      description =
          "How often to post a state to L1, also on an idle chain, and to read L1's finality."
              + " [default: 1m; with a bridge, only when something needs a state, and at least hourly]")
  @Nullable Duration interval;

  @Mixin private ReachArgument reach = new ReachArgument();
  @Mixin GasArguments gas = new GasArguments();

  @Option(
      names = "--finalized",
      defaultValue = "decided",
      paramLabel = "decided|settled",
      converter = FinalizedValue.class,
      description =
          "The execution client's finalized block: the latest that HotShot has decided, or the "
              + "latest that the light client has in a finalized L1 block. [default: decided]")
  private Finalized finalized = Finalized.DECIDED;

  private static final class FinalizedValue implements ITypeConverter<Finalized> {
    @Override
    public Finalized convert(String value) {
      String name = value.strip().toUpperCase(Locale.ROOT);
      return Converters.parse(value, () -> Finalized.valueOf(name), "decided or settled");
    }
  }

  private static Map<String, String> variables() {
    Map<String, String> all = new HashMap<>(L1Arguments.VARIABLES);
    all.put("--light-client", "ESPRESSO_SEQUENCER_LIGHT_CLIENT");
    all.put("--finalized", "ESPRESSO_SEQUENCER_FINALIZED");
    return Map.copyOf(all);
  }

  /** Returns the URLs from {@code --l1-provider}. */
  public List<URI> providers() {
    return l1.providers();
  }

  /** Returns whether {@code --light-client} is set. */
  public boolean hasLightClient() {
    return lightClient != null;
  }

  /** Returns whether the execution client's finalized block follows L1. */
  public boolean finalizes() {
    return finalized == Finalized.SETTLED;
  }

  /** Throws a {@link ProgramException} if an option lacks another that it needs. */
  public void check(boolean allowsProvider) {
    boolean hasPayer = l1.mnemonic().isPresent();
    if (lightClient == null) {
      refuseWithoutLightClient(finalizes(), "--finalized settled");
      refuseWithoutLightClient(hasPayer, "--sequencer-mnemonic");
      refuseWithoutLightClient(!allowsProvider && !l1.providers().isEmpty(), "--l1-provider");
    } else if (l1.providers().isEmpty()) {
      throw new ProgramException("--light-client requires --l1-provider, the JSON-RPC URL of L1");
    }
  }

  /** Returns how to find the URLs in a stake table, which only a node that posts states needs. */
  public Optional<TableSettings> seats(EthereumAddress table) {
    Duration poll = Objects.requireNonNullElse(interval, Duration.ofMinutes(1));
    return l1.mnemonic().map(_ -> new TableSettings(table, reach.get(), poll));
  }

  /**
   * Applies the options. The seats are asked for missing signatures after {@code --sequencer-url}.
   */
  public void applyTo(Ethereum.Builder ethereum, Optional<Supplier<List<URI>>> seats) {
    ethereum.gasPerDay(gas.gasPerDay()).maxGasPrice(gas.maxGasPrice());
    Optional.ofNullable(lightClient).ifPresent(it -> ethereum.lightClient(it.toString()));
    Optional.ofNullable(interval).ifPresent(ethereum::interval);
    l1.mnemonic().ifPresent(ethereum::payer);
    if (!members.isEmpty() || seats.isPresent()) {
      Supplier<List<URI>> more = seats.orElse(List::of);
      ethereum.sequencers(
          () -> Stream.concat(members.stream(), more.get().stream()).distinct().toList());
    }
  }

  private static void refuseWithoutLightClient(boolean given, String option) {
    if (given) {
      throw new ProgramException(
          option + " requires --light-client, the address that 'evm-node deploy' prints");
    }
  }
}
