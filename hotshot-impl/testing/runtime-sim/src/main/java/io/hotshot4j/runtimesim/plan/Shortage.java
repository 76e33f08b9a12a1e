package io.hotshot4j.runtimesim.plan;

import io.hotshot4j.api.types.BlockLimits;

/**
 * A node that cannot take higher limits until its operator upgrades the machine.
 *
 * @param isOfHeap whether its heap is too small; otherwise its transport is
 * @param most the limits for which the machine is just large enough
 */
public record Shortage(int node, boolean isOfHeap, BlockLimits most) {
  /** Returns the node's heap, in bytes. */
  public long heapBytes() {
    return isOfHeap ? heapFor(most) : Long.MAX_VALUE;
  }

  /** Returns whether its transport carries blocks of this size. */
  public boolean carries(int blockBytes) {
    return isOfHeap || blockBytes <= most.maxBlockBytes();
  }

  /** Returns whether the node can take these limits. */
  public boolean allows(BlockLimits limits) {
    return heapFor(limits) <= heapBytes() && carries(limits.maxBlockBytes());
  }

  /** Returns the heap that the specification requires, if the transactions fit in a block. */
  private static long heapFor(BlockLimits limits) {
    return 96L * limits.maxBlockBytes() + 3_072L * limits.maxTransactions();
  }
}
