package io.hotshot4j.program.internal.cli;

import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The options that choose the L1 that a new genesis names. One of them is required. */
public final class GenesisL1Arguments {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  @Option(
      names = "--l1-chain-id",
      paramLabel = "ID",
      converter = ChainId.class,
      description =
          "Chain id of the only L1 on which the network can ever settle, such as 1 for Ethereum's"
              + " main network. [default: that of --l1-provider]")
  private @Nullable Long chainId;

  @Option(
      names = "--l1-provider",
      paramLabel = "URL",
      converter = Converters.Provider.class,
      description = "JSON-RPC URL of that L1, which is asked for its chain id.")
  private List<URI> providers = new ArrayList<>();

  /** Converts the chain id of an L1. */
  public static final class ChainId implements ITypeConverter<Long> {
    @Override
    public Long convert(String value) {
      return Converters.number(value, 1, Long.MAX_VALUE);
    }
  }

  /**
   * Returns the chain id of the chosen L1.
   *
   * @param notices receives a line with the id if a provider has supplied it
   */
  public long chainId(Consumer<String> notices) {
    if (chainId != null) {
      return chainId;
    }
    if (providers.isEmpty()) {
      throw new ProgramException(
          "a genesis names the only L1 on which its network can settle: give --l1-provider, or"
              + " --l1-chain-id, such as 1 for Ethereum's main network or 31337 for anvil");
    }
    try (L1Client l1 = L1Client.open(providers)) {
      long served = l1.within(LIMIT, provider -> provider.call("eth_chainId").counter());
      notices.accept("the genesis is only for the L1 with chain id " + served);
      return served;
    } catch (IOException | IllegalArgumentException e) {
      throw new ProgramException(
          "cannot read the chain id of L1 (%s); check --l1-provider, or give --l1-chain-id"
              .formatted(FailureText.text(e)),
          e);
    }
  }
}
