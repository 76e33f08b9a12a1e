package io.hotshot4j.api;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a node from signing after its start, until its host has compared the chain with a record
 * outside the network, such as a contract. A held node follows the chain like an observer, refuses
 * transactions, and reports {@link NodeReadiness.Reason#HELD}.
 */
public interface SigningHold {
  /**
   * Returns why the node must start with signing suspended, or empty if it may sign. Called once,
   * before the node signs anything.
   *
   * @param isForced whether the chain may have lost blocks: the member takes part in a recovery
   *     from backups, or has not voted since it was forced, in this start or an earlier one, to
   *     rejoin without the other members' progress reports
   * @param decided the height of the stored chain
   */
  Optional<String> atStart(boolean isForced, BlockHeight decided);

  /**
   * Returns why the node must still not sign. Called several times a second until it returns empty,
   * and must not block.
   *
   * @param locked the certified blocks above the decided ones, which the node would extend
   */
  Optional<String> reason(List<Block> locked);
}
