package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.recovery.NodeReport.Safety;
import io.hotshot4j.program.internal.recovery.NodeReport.State;
import io.hotshot4j.runtime.StoredRecords;
import io.hotshot4j.storage.StorageView;
import io.hotshot4j.support.internal.text.Problems;
import io.hotshot4j.support.internal.text.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The contents of a data directory.
 *
 * @param key the node's key, unless it is missing
 * @param stored the state on the disk, if there is a genesis and a key
 * @param problem the description of the damage, with its remedy
 */
record Directory(
    Condition condition, Optional<String> key, Optional<NodeReport> stored, String problem) {
  enum Condition {
    RUNNING,
    STOPPED,
    UNFINISHED,
    DAMAGED_RECORD,
    DAMAGED
  }

  /**
   * Reads a directory without changing it, and verifies its chain unless the node runs.
   *
   * @param keys finds the key, given the one that is known to use the storage
   */
  static Directory read(NodeHome home, ChainTools tools, UnaryOperator<Optional<PublicKey>> keys) {
    try {
      Optional<String> unfinished = home.unfinishedImport();
      if (unfinished.isPresent()) {
        return unusable(Condition.UNFINISHED, unfinished.get());
      }
      Condition condition = home.isInUse() ? Condition.RUNNING : Condition.STOPPED;
      if (!home.hasRun()) {
        Optional<PublicKey> key = keys.apply(Optional.empty());
        return home.genesis()
            .map(it -> of(condition, key, Membership.of(it), it.block(), Safety.LOST))
            .orElse(new Directory(condition, key.map(PublicKey::toString), Optional.empty(), ""));
      }
      if (condition == Condition.STOPPED) {
        tools.check(repair -> {});
      }
      return readStorage(home, condition, tools.epochs().latest(), keys);
    } catch (NodeException | IOException | UncheckedIOException | DecodeException e) {
      String problem = Problems.message(e);
      // The storage has one type of exception, and names both ways to rejoin only for its record.
      boolean isRecord = problem.contains(Setting.FORCE_REJOIN.toString());
      return unusable(isRecord ? Condition.DAMAGED_RECORD : Condition.DAMAGED, problem);
    }
  }

  private static Directory readStorage(
      NodeHome home,
      Condition condition,
      Membership latest,
      UnaryOperator<Optional<PublicKey>> keys)
      throws IOException, DecodeException {
    boolean runs = condition == Condition.RUNNING;
    try (StorageView view =
        runs ? StorageView.openInUse(home.consensus()) : StorageView.open(home.consensus())) {
      Optional<StoredBlock> top = view.state().lastDecided().flatMap(view::decided);
      Block last =
          top.isPresent()
              ? StoredRecords.block(top.get().block()).block()
              : latest.genesis().block();
      Optional<Bytes> record = view.state().safetyRecord();
      if (record.isEmpty()) {
        return top.isPresent() && !runs
            ? unusable(Condition.DAMAGED_RECORD, "the storage has blocks but no safety record")
            : of(condition, keys.apply(Optional.empty()), latest, last, Safety.LOST);
      }
      StoredRecords.Signed signed = StoredRecords.signed(record.get());
      Safety safety =
          signed
              .votes()
              .map(
                  it ->
                      it.floor().isAfter(it.lock().next())
                          ? Safety.below(it.floor(), last.view())
                          : Safety.INTACT)
              .orElse(Safety.LOST);
      // A restored backup may be another node's.
      return of(
          condition,
          keys.apply(signed.key().filter(any -> runs || !signed.lost())),
          latest,
          last,
          safety);
    }
  }

  private static Directory of(
      Condition condition, Optional<PublicKey> key, Membership latest, Block last, Safety safety) {
    return new Directory(
        condition,
        key.map(PublicKey::toString),
        key.map(
            it ->
                NodeReport.of(
                    it,
                    latest,
                    NodeReport.name(last),
                    null,
                    safety,
                    State.NOT_READY,
                    null,
                    "stopped")),
        "");
  }

  static Directory unusable(Condition condition, String problem) {
    return new Directory(condition, Optional.empty(), Optional.empty(), problem);
  }

  long height() {
    return stored.map(NodeReport::height).orElse(0L);
  }
}
