package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.internal.exec.DeliveredL1Batch;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Optional;

/** Compares this node's execution of a decided block with the network's. */
final class DivergenceDetector {

  private DivergenceDetector() {}

  /**
   * Executes a decided block and returns the resulting state. Throws a {@code DivergenceException}
   * if this node rejects the block or computes another commitment than the header's.
   */
  static <R> SpeculativeState<R> check(
      Block block, StackOverflowRetry.Execution<SpeculativeState<R>> execution) {
    SpeculativeState<R> layer;
    try {
      layer = execution.run();
    } catch (DecodeException e) {
      throw diverged(block, "rejects the block: " + e.getMessage(), Optional.empty());
    }
    Hash computed = layer.trie().commitment();
    if (!computed.equals(block.header().stateCommitment())) {
      String failures = layer.delivery().map(DeliveredL1Batch::failures).orElse("");
      throw diverged(block, "computes " + computed + failures, Optional.of(computed));
    }
    return layer;
  }

  private static DivergenceException diverged(Block block, String how, Optional<Hash> computed) {
    Hash expected = block.header().stateCommitment();
    return new DivergenceException(
        "The state has diverged at height %s: the network has decided %s, but this node %s. %s"
            .formatted(
                block.height(),
                expected,
                how,
                FailureText.divergenceAdvice(block.height().value())),
        block.height(),
        expected,
        computed);
  }
}
