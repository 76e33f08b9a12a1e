package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import java.util.List;

/** A request that a block has executed, with a result for each of its calls. */
public record ExecutedRequest<R>(Hash request, BlockHeight height, List<CallResult<R>> results) {}
