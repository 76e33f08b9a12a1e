package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Finds the parent of a block, among the latest leaves or else in the log. Any thread. */
public final class ParentLeafLookup {
  /**
   * The number of leaves cached in memory. The cache is needed because the parent of a proposal may
   * not have reached the storage yet.
   */
  private static final int CACHED = 512;

  private final BlockLogReader log;

  /** The cached leaves by commitment, least recently used first. Guarded by this. */
  private final SequencedMap<Hash, Leaf> recent = new LinkedHashMap<>(16, 0.75f, true);

  public ParentLeafLookup(ConsensusStorage storage, Genesis genesis) {
    log = new BlockLogReader(storage, genesis.block());
  }

  public synchronized void add(Leaf leaf) {
    recent.put(leaf.commitment(), leaf);
    if (recent.size() > CACHED) {
      recent.pollFirstEntry();
    }
  }

  private synchronized Optional<Leaf> cached(Hash leaf) {
    return Optional.ofNullable(recent.get(leaf));
  }

  public Optional<Leaf> of(Leaf child) {
    Optional<Leaf> parent =
        cached(child.parent())
            .or(() -> inProof(child, 1))
            .or(() -> stored(child.parent()))
            .or(() -> inProof(child, 2));
    parent.ifPresent(this::add);
    return parent;
  }

  /**
   * Looks for the parent of {@code child} in the commit proof of the block {@code below} heights
   * lower. A proof contains the leaf of its block and usually the next leaf, whose own record may
   * be damaged.
   */
  private Optional<Leaf> inProof(Leaf child, int below) {
    return log.readable(new BlockHeight(Math.max(1, child.height().value() - below))).stream()
        .map(BlockLogReader.Decided::proof)
        .flatMap(proof -> Stream.concat(proof.path().stream(), Stream.of(proof.child())))
        .filter(child::isChildOf)
        .findFirst();
  }

  private Optional<Leaf> stored(Hash leaf) {
    try {
      return log.block(leaf).map(record -> record.block().leaf());
    } catch (UncheckedIOException _) {
      return Optional.empty(); // The caller reports that the parent is not available.
    }
  }
}
