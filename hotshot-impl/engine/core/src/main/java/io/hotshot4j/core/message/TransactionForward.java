package io.hotshot4j.core.message;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import java.util.Optional;

/**
 * Forwards transactions to the next proposer. The sender keeps them until they are decided.
 *
 * @param transactions the transactions, encoded as a payload
 * @param checkedHeight the height up to which the sender knows that no decided block contains them;
 *     empty if the sender does not report it
 */
public record TransactionForward(Bytes transactions, Optional<BlockHeight> checkedHeight)
    implements PayloadMessage {}
