package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.message.TransactionForward;
import java.util.Optional;

/** A {@link TransactionForward} whose transactions are decoded. */
public record ReceivedForward(Payload payload, Optional<BlockHeight> checkedHeight) {}
