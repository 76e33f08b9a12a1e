package io.hotshot4j.state.receipt;

import io.hotshot4j.api.types.BlockHeight;
import java.util.List;
import java.util.Optional;

/**
 * A part of a search through a node's receipts. Each part does limited work, so it can be empty
 * although more follow.
 *
 * @param calls the newest first
 * @param next the cursor of the next part, which is valid at any node; empty at the end
 * @param oldest the first height of the node's history. The search says nothing about earlier
 *     blocks
 */
public record CallPage(List<PastCall> calls, Optional<String> next, BlockHeight oldest) {}
