package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.settlement.internal.shared.LightClientCalls;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Opens an adaptor's clients for HotShot nodes and for the light client contract on L1. The caller
 * closes them.
 */
public final class AdaptorClients {
  /** The pause between attempts to connect to HotShot. */
  public static final Duration RETRY = Duration.ofSeconds(1);

  private AdaptorClients() {}

  /**
   * Returns whether {@link #connect} has failed because nodes are down, rather than because a
   * setting is wrong.
   */
  public static boolean isOutage(RuntimeException failure) {
    return failure instanceof ClientException
        && !(failure.getCause() instanceof IllegalArgumentException);
  }

  /**
   * Fetches the genesis from any of the given HotShot nodes, and returns a client that prefers the
   * nodes in {@code fixed} to the changing list {@code further}.
   */
  public static HotShotClient connect(Hash genesis, List<URI> fixed, Supplier<List<URI>> further) {
    // Only this temporary client lists the further nodes as fixed ones, because fixed nodes are
    // sent the token.
    try (HotShotClient first = HotShotClient.connect(genesis, allNodes(fixed, further).get())) {
      return HotShotClient.of(first.genesis(), fixed).withFurtherNodes(further);
    }
  }

  /**
   * Returns a supplier of the URLs in {@code fixed}, followed by those that {@code further}
   * currently returns, without duplicates.
   */
  public static Supplier<List<URI>> allNodes(List<URI> fixed, Supplier<List<URI>> further) {
    return () -> Stream.concat(fixed.stream(), further.get().stream()).distinct().toList();
  }

  /**
   * Returns a builder of the L1 calls that update the light client contract. It collects the
   * members' signatures from {@code nodes}.
   */
  public static LightClientCalls lightClientCalls(
      HotShotClient hotshot, Supplier<List<URI>> nodes, L1Client l1) {
    return new LightClientCalls(
        hotshot.genesis(), hotshot::epochs, hotshot::block, hotshot::auditPath, nodes, l1);
  }
}
