package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a file with the chunks of a state.
 *
 * @param fetched whether it is downloaded rather than taken by this node
 * @param height the height of a block that has this state
 * @param state the state commitment
 */
public record SnapshotFileName(boolean fetched, long height, Hash state) {
  private static final Pattern FORM =
      Pattern.compile("(taken|fetched)-(0|[1-9][0-9]{0,17})-([0-9a-f]{64})");

  public static SnapshotFileName of(boolean fetched, Block block) {
    return new SnapshotFileName(fetched, block.height().value(), block.header().stateCommitment());
  }

  /**
   * Returns the names of the chunk files in a store, ignoring files whose names do not have this
   * format.
   */
  public static List<SnapshotFileName> list(SnapshotStore store) throws IOException {
    return store.names().stream()
        .map(FORM::matcher)
        .filter(Matcher::matches)
        .map(name ->
            new SnapshotFileName(
                name.group(1).equals("fetched"),
                Long.parseLong(name.group(2)),
                Hash.of(Bytes.ofHex(name.group(3)).toByteArray())))
        .toList();
  }

  @Override
  public String toString() {
    return (fetched ? "fetched-" : "taken-")
        + height
        + "-"
        + Bytes.wrap(state.toByteArray()).toHex();
  }
}
