package io.hotshot4j.chaos.history;

import io.hotshot4j.harness.NodeApi;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The whole chain of a node, read at rest.
 *
 * @param node its number
 * @param blocks from genesis on
 * @param digests of each block as {@link ChainBlock#digest(JsonNode)} takes it, for comparing with
 *     readings
 */
public record NodeChain(int node, List<ChainBlock> blocks, List<String> digests) {
  private static final int RANGE = 100;

  /** Copies. */
  public NodeChain {
    blocks = List.copyOf(blocks);
    digests = List.copyOf(digests);
  }

  /** Reads a node's chain from the genesis to a height. */
  public static NodeChain read(NodeApi api, long height) {
    List<ChainBlock> blocks = new ArrayList<>();
    List<String> digests = new ArrayList<>();
    for (long from = 0; from <= height; from += RANGE) {
      String range = from + "/" + Math.min(height + 1, from + RANGE);
      JsonNode leaves = api.required("/v0/availability/leaf/" + range);
      JsonNode bodies = api.required("/v0/availability/block/" + range);
      if (leaves.size() != bodies.size()) {
        throw new IllegalStateException(
            "node " + api.node() + " returned mismatched leaves and blocks");
      }
      for (int i = 0; i < bodies.size(); i++) {
        blocks.add(ChainBlock.of(leaves.get(i), bodies.get(i)));
        digests.add(ChainBlock.digest(bodies.get(i)));
      }
    }
    return new NodeChain(api.node(), blocks, digests);
  }

  /** The height of its last block. */
  public long height() {
    return blocks.size() - 1L;
  }
}
