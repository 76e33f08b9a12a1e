package io.hotshot4j.examples.l2adaptor.rpc;

import io.hotshot4j.examples.l2adaptor.feed.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Translates block tags for the rollup node, which knows neither HotShot nor L1 and whose pending
 * block is the one that the feed is building. Thread-safe.
 */
final class BlockTags {
  private static final StringNode LATEST = StringNode.valueOf("latest");

  private final Progress progress;
  private final SyncState sync;
  private final Optional<LongSupplier> finalizedUntil;

  // Guarded by this: the last result, and what it was computed from.
  private List<Long> inputs = List.of();
  private long finalized;

  /** {@code finalizedUntil} gives the HotShot height that L1 has finalized, if there is an L1. */
  BlockTags(Progress progress, SyncState sync, Optional<LongSupplier> finalizedUntil) {
    this.progress = progress;
    this.sync = sync;
    this.finalizedUntil = finalizedUntil;
  }

  /** Translates a block parameter: a tag, a number, a hash or an object of EIP-1898. */
  JsonNode translate(JsonNode block) throws RpcError {
    if (block instanceof ObjectNode object && object.hasNonNull("blockNumber")) {
      return object.set("blockNumber", translateTag(object.path("blockNumber")));
    }
    return Values.isAbsent(block) ? LATEST : translateTag(block);
  }

  private JsonNode translateTag(JsonNode block) throws RpcError {
    return switch (block.asString("").toLowerCase(Locale.ROOT)) {
      case "latest", "pending", "safe" -> LATEST;
      case "earliest" -> Values.hex(0);
      case "finalized" -> finalizedUntil.isEmpty() ? LATEST : Values.hex(finalized());
      default -> block;
    };
  }

  /** Returns the number that a tag or number stands for when the latest block is {@code head}. */
  long number(JsonNode block, long head) throws RpcError {
    JsonNode translated = translate(block);
    return translated.equals(LATEST)
        ? head
        : Values.quantity(translated, "a block that is not a tag");
  }

  private long finalized() throws RpcError {
    sync.requireCaughtUp();
    long height = finalizedUntil.orElseThrow().getAsLong();
    List<Long> now = List.of(height, progress.head());
    synchronized (this) {
      try {
        if (!now.equals(inputs)) {
          finalized = height == 0 ? 0 : progress.lastBlockBelow(height);
          inputs = now;
        }
        return finalized;
      } catch (IOException _) {
        throw new RpcError(RpcError.UNAVAILABLE, "the finalized block is unknown; try again later");
      }
    }
  }
}
