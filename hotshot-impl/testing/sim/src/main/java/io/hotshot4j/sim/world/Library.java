package io.hotshot4j.sim.world;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.sim.disk.SimDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Answers requests for missing blocks from a disk. */
public final class Library {
  /** Few, so that whoever was away for a while needs many ranges, and asks for several at once. */
  private static final int RANGE_BLOCKS = 4;

  private Library() {}

  /** Returns the requested block, unless it is missing or was obtained by catch-up. */
  public static Optional<BlockResponse> block(SimDisk disk, Hash leaf) {
    return disk.block(leaf).flatMap(Library::response);
  }

  /** The same without its payload. */
  static BlockResponse withoutPayload(BlockResponse response) {
    return new BlockResponse(response.block(), response.justify(), Bytes.EMPTY);
  }

  /** A stored block as an answer. */
  static Optional<BlockResponse> response(SimDisk.Stored stored) {
    return stored
        .justify()
        .map(justify -> new BlockResponse(stored.block(), justify, stored.payload().encoded()));
  }

  /** Returns decided blocks starting at a height, from one epoch. The response may be empty. */
  public static RangeResponse range(SimDisk disk, BlockHeight from) {
    return range(disk, from, RANGE_BLOCKS);
  }

  /** The same with at most this many blocks. */
  public static RangeResponse range(SimDisk disk, BlockHeight from, int maxBlocks) {
    List<SimDisk.Final> decided = disk.decided();
    List<RangeResponse.Entry> entries = new ArrayList<>();
    Optional<CommitProof> proof = Optional.empty();
    int proven = 0;
    for (long height = Math.max(1, from.value());
        height <= decided.size() && entries.size() < maxBlocks;
        height++) {
      SimDisk.Final block = decided.get((int) height - 1);
      SimDisk.Stored stored = disk.block(block.leaf()).orElseThrow();
      entries.add(new RangeResponse.Entry(stored.block(), stored.payload().encoded()));
      if (block.proof().isAbout(block.leaf())) {
        proof = Optional.of(block.proof());
        proven = entries.size();
      }
      if (stored.block().header().end().isPresent()) {
        break;
      }
    }
    return new RangeResponse(new BlockHeight(decided.size()), entries.subList(0, proven), proof);
  }
}
