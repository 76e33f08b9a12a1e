package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The payloads of the accepted blocks that the application has not applied. On its lane. */
final class UnappliedPayloads {
  private long maxBytes;

  /** The accepted blocks that are not applied yet, oldest first. */
  private final SequencedMap<Hash, Accepted> blocks = new LinkedHashMap<>();

  private record Accepted(Leaf leaf, Payload payload) {}

  UnappliedPayloads(BlockLimits limits) {
    setLimits(limits);
  }

  void setLimits(BlockLimits limits) {
    maxBytes = 8L * limits.maxBlockBytes();
  }

  void add(Block block, Payload payload) {
    blocks.put(block.commitment(), new Accepted(block.leaf(), payload));
    while (blocks.size() > ApplicationStatesByBlock.MAX_UNAPPLIED || bytes() > maxBytes) {
      blocks.pollFirstEntry();
    }
  }

  private long bytes() {
    long sum = 0;
    for (Accepted each : blocks.values()) {
      sum += each.payload().encoded().length();
    }
    return sum;
  }

  void onApplied(BlockHeight applied) {
    blocks.values().removeIf(each -> !each.leaf().height().isAfter(applied));
  }

  /** Returns the payloads above the applied height up to a block, unless one of them is missing. */
  Optional<List<Payload>> between(BlockHeight applied, Block last) {
    Deque<Payload> payloads = new ArrayDeque<>();
    Hash leaf = last.commitment();
    for (long height = last.height().value(); height > applied.value(); height--) {
      Accepted block = blocks.get(leaf);
      if (block == null) {
        return Optional.empty();
      }
      payloads.addFirst(block.payload());
      leaf = block.leaf().parent();
    }
    return Optional.of(List.copyOf(payloads));
  }
}
