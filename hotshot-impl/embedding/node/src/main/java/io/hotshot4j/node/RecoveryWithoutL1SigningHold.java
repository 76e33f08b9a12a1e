package io.hotshot4j.node;

import io.hotshot4j.api.SigningHold;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/**
 * Stops a member from signing if its chain may have lost blocks (after a forced rejoin or a
 * recovery from backups) and has been posted to L1 before, but the node now lacks the extension
 * that could check the chain against L1. If present, that extension replaces this {@code
 * SigningHold} with its own.
 */
record RecoveryWithoutL1SigningHold(NodeRun run) implements SigningHold {
  @Override
  public Optional<String> atStart(boolean isForced, BlockHeight decided) {
    return run.file(HomeFileNames.LIGHT_CLIENTS)
        .filter(file -> isForced && Files.exists(file))
        .flatMap(_ -> reason(List.of()));
  }

  @Override
  public Optional<String> reason(List<Block> locked) {
    return Optional.of(
        "this node may have lost blocks and has settled before, so it signs nothing until L1's latest"
            + " state is shown to be in its chain; start it with its L1 options");
  }
}
