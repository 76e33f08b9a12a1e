package io.hotshot4j.sim.disk;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.sim.check.DurableState;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An append-only log that outlives its node. A crash may lose any suffix of the unsynced writes,
 * but never a write that precedes a surviving one.
 */
public final class SimDisk implements DurableState {
  private final VirtualTime time;
  private final Deque<Write> unsynced = new ArrayDeque<>();
  private final Map<Hash, Stored> blocks = new LinkedHashMap<>();

  /** Blocks as they were before what is kept of their payloads was added. */
  private final Map<Hash, Stored> without = new LinkedHashMap<>();

  private final List<Final> decided = new ArrayList<>();
  private final List<EpochEnd> ends = new ArrayList<>();
  private final SafetyRecord initial;
  private SafetyRecord durableRecord;
  private boolean recordLost;
  private long appended;
  private long synced;
  private long lastSyncNanos;
  private long incarnation;
  private boolean full;

  /**
   * A block with its payload and, unless it came by catch-up, the certificate of its parent. With
   * dispersed payloads, the payload may be missing (empty) and the node's own share present.
   */
  public record Stored(
      Block block,
      Payload payload,
      Optional<Bytes> share,
      Optional<QuorumCertificate> justify,
      long write) {
    /** Returns whether the node's part of the payload is stored. */
    public boolean isAvailable() {
      return block.header().payloadLength() == 0
          || !payload.encoded().isEmpty()
          || share.isPresent();
    }
  }

  /** A decided block. */
  public record Final(Hash leaf, CommitProof proof) {}

  /** A copy of a disk's contents. */
  public record Image(SafetyRecord record, List<Stored> blocks, List<Final> decided) {
    /** Copies the lists. */
    public Image {
      blocks = List.copyOf(blocks);
      decided = List.copyOf(decided);
    }
  }

  private sealed interface Write {}

  private record RecordWrite(SafetyRecord record) implements Write {}

  private record BlockWrite(Hash leaf) implements Write {}

  private record DecidedWrite() implements Write {}

  private record EndWrite() implements Write {}

  public SimDisk(VirtualTime time, SafetyRecord initial) {
    this.time = time;
    this.initial = initial;
    this.durableRecord = initial;
  }

  public void append(SafetyRecord record) {
    write(new RecordWrite(record));
  }

  public void append(Block block, Payload payload, Optional<QuorumCertificate> justify) {
    append(block, payload, Optional.empty(), justify);
  }

  public void append(
      Block block, Payload payload, Optional<Bytes> share, Optional<QuorumCertificate> justify) {
    Hash leaf = block.commitment();
    Optional<Stored> before = block(leaf);
    Stored stored = new Stored(block, payload, share, justify, appended + 1);
    if (before.isEmpty() || !before.get().isAvailable() && stored.isAvailable()) {
      write(new BlockWrite(leaf));
      before.ifPresent(bare -> without.put(leaf, bare));
      blocks.put(leaf, stored);
    }
  }

  public void append(Final block) {
    write(new DecidedWrite());
    decided.add(block);
  }

  /** Stores the end of the epoch after the last stored one. */
  public void append(EpochEnd end) {
    write(new EndWrite());
    ends.add(end);
  }

  private void write(Write write) {
    unsynced.add(write);
    appended++;
  }

  /** Makes all writes so far durable, then runs {@code done} unless the node crashes first. */
  public void sync(long latencyNanos, Runnable done) {
    long upTo = appended;
    afterSync(
        latencyNanos,
        () -> {
          settle(upTo);
          done.run();
        });
  }

  /** Simulates a faulty sync, which takes the usual time but makes nothing durable. */
  public void syncInVain(long latencyNanos, Runnable done) {
    afterSync(latencyNanos, done);
  }

  private void afterSync(long latencyNanos, Runnable action) {
    long expected = incarnation;
    lastSyncNanos = Math.max(lastSyncNanos, time.nowNanos() + latencyNanos);
    time.at(
        lastSyncNanos,
        () -> {
          if (incarnation == expected) {
            action.run();
          }
        });
  }

  /** Returns whether the disk has no space for another write. */
  public boolean isFull() {
    return full;
  }

  /** Fills the disk if the argument is true, and frees its space otherwise. */
  public void fill(boolean toTheBrim) {
    full = toTheBrim;
  }

  /** Returns a copy of the contents that are certain to survive a crash now. */
  public Image image() {
    List<Stored> kept = blocks.keySet().stream().flatMap(leaf -> durable(leaf).stream()).toList();
    long lost = unsynced.stream().filter(DecidedWrite.class::isInstance).count();
    return new Image(durableRecord, kept, decided.subList(0, decided.size() - (int) lost));
  }

  /** Replaces the contents with an older copy, except for the ends. The node must be down. */
  public void restore(Image image) {
    incarnation++;
    unsynced.clear();
    blocks.clear();
    without.clear();
    decided.clear();
    durableRecord = image.record();
    image.blocks().forEach(stored -> blocks.put(stored.block().commitment(), stored));
    decided.addAll(image.decided());
    appended = Math.max(appended, synced);
    synced = appended;
  }

  /** Erases the disk. The node must be down. */
  public void wipe() {
    restore(new Image(initial, List.of(), List.of()));
    ends.clear();
    lastSyncNanos = 0;
    recordLost = true;
  }

  /** Returns whether the safety record was wiped and none has been written since. */
  public boolean isRecordLost() {
    return recordLost;
  }

  /** Simulates a power failure and returns the number of unsynced writes that were lost. */
  public int crash(Dice dice, boolean losesTail) {
    int lost = losesTail ? dice.below(unsynced.size() + 1) : 0;
    crash(lost);
    return lost;
  }

  /** Returns the number of writes that a crash could lose now. */
  public int unsyncedWrites() {
    return unsynced.size();
  }

  /** Simulates a power failure that loses the last {@code lost} unsynced writes. */
  public void crash(int lost) {
    incarnation++;
    lastSyncNanos = 0;
    for (int i = 0; i < lost; i++) {
      Write write = unsynced.removeLast();
      appended--;
      switch (write) {
        case BlockWrite block -> {
          blocks.remove(block.leaf());
          Stored before = without.remove(block.leaf());
          if (before != null) {
            blocks.put(block.leaf(), before);
          }
        }
        case DecidedWrite _ -> decided.removeLast();
        case EndWrite _ -> ends.removeLast();
        case RecordWrite _ -> {}
      }
    }
    settle(appended);
  }

  private void settle(long upTo) {
    while (synced < upTo) {
      if (unsynced.remove() instanceof RecordWrite write) {
        durableRecord = write.record();
        recordLost = false;
      }
      synced++;
    }
  }

  @Override
  public SafetyRecord durableRecord() {
    return durableRecord;
  }

  @Override
  public boolean isDurable(Hash leaf) {
    return durable(leaf).isPresent();
  }

  /** A block as a crash in this moment would leave it for sure. */
  private Optional<Stored> durable(Hash leaf) {
    return block(leaf)
        .filter(this::isSynced)
        .or(() -> Optional.ofNullable(without.get(leaf)).filter(this::isSynced));
  }

  private boolean isSynced(Stored stored) {
    return stored.write() <= synced;
  }

  @Override
  public Optional<Kept> kept(Hash leaf) {
    return durable(leaf).map(SimDisk::kept);
  }

  @Override
  public List<Kept> kept() {
    return blocks.keySet().stream().flatMap(leaf -> kept(leaf).stream()).toList();
  }

  private static Kept kept(Stored stored) {
    return new Kept(stored.block(), stored.payload(), stored.share());
  }

  @Override
  public int decidedBlocks() {
    return decided.size();
  }

  public Optional<Stored> block(Hash leaf) {
    return Optional.ofNullable(blocks.get(leaf));
  }

  public Collection<Stored> blocks() {
    return blocks.values();
  }

  /** Returns the decided blocks in order, starting at height 1. */
  public List<Final> decided() {
    return decided;
  }

  /** Returns the stored ends in order, starting with that of the first epoch. */
  public List<EpochEnd> ends() {
    return ends;
  }
}
