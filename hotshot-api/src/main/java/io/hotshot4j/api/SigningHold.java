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
   * Returns why the node starts held, or empty. Called once, before the node signs anything.
   *
   * @param isForced whether the member has not voted since a forced rejoin, in any earlier start
   *     too, or takes part in a recovery from backups
   * @param decided the height of the stored chain
   */
  Optional<String> atStart(boolean isForced, BlockHeight decided);

  /**
   * Returns why the node is still held. Called several times a second until it returns empty, and
   * must not block.
   *
   * @param locked the certified blocks above the decided ones, which the node would extend
   */
  Optional<String> reason(List<Block> locked);
}
