package io.hotshot4j.runtimesim.check;

import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.disk.SimDisk;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.storage.internal.Disk;
import io.hotshot4j.storage.internal.DiskStorage;
import io.hotshot4j.storage.internal.WriteExecutor;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** The files of a disk as a node would find them, opened by the real storage. */
record DurableImage(
    DiskStorage storage,
    RecoveredState state,
    Optional<SafetyRecord> safety,
    Optional<Block> last,
    int ends) {
  private static final String NAME = "durability";

  /**
   * Opens a copy of the files; a storage that refuses them is a finding.
   *
   * @param as how the node reads its disk
   */
  static DurableImage open(Map<String, byte[]> files, UnaryOperator<Disk> as, String whose) {
    return open(Platter.of(files), as, whose);
  }

  /** The same for a disk that may be changed. */
  static DurableImage open(Platter copy, UnaryOperator<Disk> as, String whose) {
    DiskStorage storage =
        DiskStorage.open(
            as.apply(new SimDisk(copy, null)), Long.MAX_VALUE, () -> 0, NoWriting::new);
    try {
      RecoveredState state = storage.recover();
      Optional<SafetyRecord> safety = Optional.empty();
      if (state.safetyRecord().isPresent()) {
        safety = StoredSafety.decode(state.safetyRecord().get()).record();
      }
      Optional<StoredBlock> last = state.lastDecided().flatMap(storage::decided);
      Optional<Block> block =
          last.isPresent()
              ? Optional.of(BlockRecord.decode(last.get().block()).block())
              : Optional.empty();
      return new DurableImage(storage, state, safety, block, storage.ends().size());
    } catch (IOException | DecodeException e) {
      Violation refused = new Violation(NAME, whose + " could not be opened: " + e.getMessage());
      refused.initCause(e);
      throw refused;
    }
  }

  SafetyRecord safety(String whose) {
    return safety.orElseThrow(() -> new Violation(NAME, whose + " holds no safety record"));
  }

  /** Requires that nothing has gone back since an earlier image. */
  void requireAllOf(DurableImage before, String whose) {
    SafetyRecord was = before.safety(whose);
    SafetyRecord is = safety(whose);
    boolean keepsViews =
        !was.lastVotedView().isAfter(is.lastVotedView())
            && !was.lastTimeoutView().isAfter(is.lastTimeoutView())
            && !was.lastProposedView().isAfter(is.lastProposedView())
            && !was.lastDaVotedView().isAfter(is.lastDaVotedView())
            && !was.highQc().view().isAfter(is.highQc().view());
    int order = is.epoch().compareTo(was.epoch());
    Violation.unless(
        (order > 0 || order == 0 && keepsViews)
            && before.decided() <= decided()
            && before.latest().compareTo(latest()) <= 0,
        NAME,
        () -> whose + " went back from " + was + " to " + is);
  }

  /** C2: requires the QC that a commit vote is for, or a later one. */
  void requireLock(Statement commit, String whose) {
    SafetyRecord record = safety(whose);
    QuorumCertificate lock = record.highQc();
    Violation.unless(
        record.epoch().equals(commit.epoch())
            && (lock.view().isAfter(commit.view())
                || commit.equals(
                    Statement.commit(commit.domain(), lock.epoch(), lock.view(), lock.leaf()))),
        NAME,
        () -> whose + " may lose the QC: " + record);
  }

  boolean holds(Hash leaf) {
    return storage.block(leaf).isPresent();
  }

  boolean holdsPayloadOf(Block block) {
    return new BlockLogReader(storage, block).hasPayload(block);
  }

  boolean holdsPartOf(Block block) {
    return new BlockLogReader(storage, block)
        .block(block.commitment())
        .filter(record -> !record.payload().isEmpty() || record.share().isPresent())
        .isPresent();
  }

  long decided() {
    return state.lastDecided().map(height -> height.value()).orElse(0L);
  }

  /** Whether the last decided block is of a later view, or the epoch of that view has ended. */
  boolean hasPassed(Epoch epoch, View view) {
    return last.filter(
            block -> block.view().isAfter(view) || EpochTable.after(block).compareTo(epoch) > 0)
        .isPresent();
  }

  /** The epoch that follows the stored ends. */
  Epoch latest() {
    return new Epoch(Epoch.FIRST.value() + ends);
  }

  /** Nothing is written to a copy. */
  private static final class NoWriting implements WriteExecutor {
    @Override
    public void start(BooleanSupplier round) {
      // There is nothing to write.
    }

    @Override
    public void wake() {
      // Nobody sleeps.
    }

    @Override
    public void awaitEnd() {
      // Nothing was begun.
    }
  }
}
