package io.hotshot4j.state.receipt;

import io.hotshot4j.api.types.BlockHeight;
import java.util.List;
import java.util.Optional;

/**
 * One page of results from a search through a node's receipts. The work for each page is limited,
 * so a page can be empty although more follow.
 *
 * @param calls the matching calls, newest first
 * @param next the cursor of the next page, which is valid at any node; empty at the end
 * @param oldest the first height of the node's history. The search does not cover earlier blocks
 */
public record CallPage(List<PastCall> calls, Optional<String> next, BlockHeight oldest) {}
