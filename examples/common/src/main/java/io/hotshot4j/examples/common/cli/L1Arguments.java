package io.hotshot4j.examples.common.cli;

import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.ethereum.Mnemonic;
import io.hotshot4j.support.internal.http.JsonRpc;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to reach L1 and who pays there. */
public final class L1Arguments {
  /** The time limit for a provider's response. */
  public static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The environment variables of the options that an EVM node shares with the adaptor. */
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
      split = ",",
      paramLabel = "URL",
      converter = Values.Http.class,
      description = "Comma-separated JSON-RPC URLs of L1 providers, used in rotation.")
  private List<URI> providers = new ArrayList<>();

  @Secret
  @Option(
      names = "--sequencer-mnemonic",
      paramLabel = "WORDS",
      description =
          "Mnemonic of the wallet whose first account pays on L1. Prefer the environment "
              + "variable: other users of this machine can read options.")
  private @Nullable String mnemonic;

  /** Returns the providers' URLs, which may hold API keys. */
  public List<URI> providers() {
    return providers;
  }

  /** Returns a client for each provider, of which there must be at least one. */
  public List<JsonRpc> clients() {
    return clients(providers);
  }

  /** Returns a client for each of the providers. */
  public static List<JsonRpc> clients(List<URI> providers) {
    if (providers.isEmpty()) {
      throw new ProgramException("--l1-provider is required: the JSON-RPC URL of L1");
    }
    return providers.stream().map(provider -> new JsonRpc(provider, TIMEOUT)).toList();
  }

  /** Returns the key that pays, which must be given. */
  public EthereumKey requiredKey() {
    return key().orElseThrow(() -> new ProgramException("--sequencer-mnemonic is required"));
  }

  /** Returns the mnemonic, if one is given, after checking it. */
  public Optional<String> mnemonic() {
    return key().map(valid -> mnemonic);
  }

  /** Returns the key that pays, if one is given. */
  public Optional<EthereumKey> key() {
    try {
      return Optional.ofNullable(mnemonic).map(words -> Mnemonic.account(words, 0));
    } catch (IllegalArgumentException e) {
      throw new ProgramException("--sequencer-mnemonic: " + e.getMessage(), e);
    }
  }
}
