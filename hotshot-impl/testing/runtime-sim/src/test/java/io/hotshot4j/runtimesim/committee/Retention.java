package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.sim.kit.Violation;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Checks D3 on the storage of one process. */
final class Retention extends ForwardingStorage {
  private final World world;
  private final Site site;

  /** The heights at which the node has had a share, a payload or evidence. */
  private final Set<Long> held = new HashSet<>();

  Retention(World world, Site site, ConsensusStorage storage) {
    super(storage);
    this.world = world;
    this.site = site;
  }

  @Override
  public void prune(View view, BlockHeight height) {
    // The storage deletes whole segments, later, so it may still have what it was told to prune.
    long top = site.decidedHeight();
    if (height.value() > 1) {
      world.count(Event.PRUNED);
      if (top - height.value() + 1 < world.retained) {
        world.universe.found(
            "D3",
            "%s at height %d prunes below %s, but must retain %d blocks"
                .formatted(site, top, height, world.retained),
            null);
      }
    }
    super.prune(view, height);
  }

  /** Reads the blocks within the retention. */
  void check() throws DecodeException {
    long top = world.oracle.height();
    for (long height = Math.max(site.archive.restoredAt, top - world.retained) + 1;
        height <= top;
        height++) {
      long at = height;
      Optional<StoredBlock> stored = decided(new BlockHeight(at));
      if (stored.isPresent() && hasData(stored.get().block())) {
        held.add(at);
      } else {
        Violation.unless(
            !held.contains(at), "D3", () -> site + " has lost the data of block " + at);
      }
    }
  }

  private static boolean hasData(Bytes encoded) throws DecodeException {
    return StoredRecords.block(encoded).payload().isPresent()
        || BlockRecord.decode(encoded).share().isPresent();
  }
}
