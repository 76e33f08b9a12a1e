package io.hotshot4j.program.internal.cli;

import com.google.common.base.Suppliers;
import io.hotshot4j.ethereum.internal.http.ProviderUrls;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.program.internal.ProgramException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the L1 JSON-RPC providers and the account that pays for L1 transactions. */
public final class L1Arguments {
  /** The time limit for a response from an L1 JSON-RPC provider. */
  public static final Duration TIMEOUT = Duration.ofSeconds(30);

  /**
   * The environment variable for each option that an EVM rollup node shares with the adaptor, the
   * program that connects a rollup's own node to sequencers and L1.
   */
  public static final Map<String, String> VARIABLES =
      Map.of(
          "--l1-provider", "ESPRESSO_ZKEVM_L1_PROVIDER or ESPRESSO_SEQUENCER_L1_PROVIDER",
          "--sequencer-mnemonic", "ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC",
          "--sequencer-url", "ESPRESSO_SEQUENCER_URL",
          "--stake-urls", "ESPRESSO_ZKEVM_STAKE_URLS",
          "--batch-interval", "ESPRESSO_ZKEVM_BATCH_INTERVAL",
          "--gas-per-day", "ESPRESSO_ZKEVM_GAS_PER_DAY",
          "--max-gas-price", "ESPRESSO_ZKEVM_MAX_GAS_PRICE");

  @Option(
      names = "--l1-provider",
      paramLabel = "URL",
      converter = Converters.Provider.class,
      description = "Comma-separated JSON-RPC URLs of L1 providers, used for failover.")
  private List<URI> providers = new ArrayList<>();

  @Secret
  @Option(
      names = "--sequencer-mnemonic",
      paramLabel = "WORDS",
      description =
          "Mnemonic of the wallet whose first account pays on L1. Prefer the environment "
              + "variable: other users of this machine can read options.")
  private @Nullable String mnemonic;

  private final Supplier<Optional<Payer>> parsed =
      Suppliers.memoize(() -> Optional.ofNullable(mnemonic).map(Payer::of));

  /** Returns the providers' URLs, which may hold API keys. */
  public List<URI> providers() {
    return providers.isEmpty() ? providers : ProviderUrls.of(providers);
  }

  /** Returns the paying wallet's mnemonic, or throws {@link ProgramException} if none is given. */
  public String requiredMnemonic() {
    return mnemonic().orElseThrow(() -> new ProgramException("--sequencer-mnemonic is required"));
  }

  /** Returns the paying wallet's mnemonic, if one is given, after checking its form. */
  public Optional<String> mnemonic() {
    return payer().map(_ -> mnemonic);
  }

  /**
   * Returns the key of the L1 account that pays, if a mnemonic is given. Queries L1 only if earlier
   * releases derived another key from that mnemonic; see {@link Payer#key}.
   */
  public Optional<EthereumKey> key() {
    return payer().map(this::key);
  }

  private EthereumKey key(Payer payer) {
    try (L1Client l1 = providers.isEmpty() ? null : L1Client.open(providers)) {
      return l1 == null ? payer.requireKey() : payer.key(l1);
    } catch (IOException | IllegalArgumentException e) {
      throw refusal(e);
    }
  }

  private Optional<Payer> payer() {
    try {
      return parsed.get();
    } catch (IllegalArgumentException e) {
      throw refusal(e);
    }
  }

  private static ProgramException refusal(Exception cause) {
    return new ProgramException("--sequencer-mnemonic: " + cause.getMessage(), cause);
  }
}
