package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.node.NodeExtension;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives {@code hotshot-rollup} the signatures of a {@code Settlement}, without a public method. */
public final class SettlementAccess {
  private static volatile @Nullable Function<NodeExtension, SignatureExchange> exchanges;

  private SettlementAccess() {}

  /** Called by {@code Settlement} when that class is initialized. */
  public static void provide(Function<NodeExtension, SignatureExchange> exchangeOf) {
    exchanges = exchangeOf;
  }

  /** Returns the latest run of a {@code Settlement}, which may have ended. */
  public static SignatureExchange exchange(NodeExtension settlement) {
    return Objects.requireNonNull(exchanges).apply(settlement);
  }
}
