package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.recovery.NodeReport.Safety;
import io.hotshot4j.program.internal.recovery.NodeReport.State;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The findings of the {@code recover} command about a node's data directory.
 *
 * @param key the node's key, unless it is missing
 * @param stored the state on the disk, if there is a genesis and a key
 * @param problem the description of the damage, with its remedy
 * @param conflicts the keys of the nodes at whose last height the directory has another block
 * @param rejoins the number of the operator's latest rejoin in the directory, or 0
 */
record Directory(
    Condition condition,
    Optional<String> key,
    Optional<NodeReport> stored,
    String problem,
    Set<String> conflicts,
    int rejoins) {
  Directory(
      Condition condition,
      Optional<String> key,
      Optional<NodeReport> stored,
      String problem,
      Set<String> conflicts) {
    this(condition, key, stored, problem, conflicts, 0);
  }

  enum Condition {
    RUNNING,
    STOPPED,
    UNFINISHED,
    DAMAGED_RECORD,
    DAMAGED
  }

  /**
   * Reads a data directory without changing it, and verifies its chain unless its node is running.
   *
   * @param keys finds the node's public key, given the key that the storage names, if any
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
            .orElse(
                new Directory(
                    condition, key.map(PublicKey::toString), Optional.empty(), "", Set.of()));
      }
      if (condition == Condition.STOPPED) {
        tools.check(_ -> {});
      }
      return readStorage(home, condition, tools.epochs().latest(), keys);
    } catch (NodeException | IOException | UncheckedIOException | DecodeException e) {
      String problem = FailureText.message(e);
      // Tell by the message: the storage has one exception type, and mentions a forced rejoin only
      // if the safety record is damaged.
      boolean isRecord = problem.contains(SettingName.FORCE_REJOIN.toString());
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
              .map(it ->
                  it.floor().value() > it.lock().value() + 1
                      ? Safety.below(it.floor(), last.view())
                      : Safety.INTACT)
              .orElse(Safety.LOST);
      // Ignore the key in a stopped node's lost record: a restored backup may be another node's.
      Directory read =
          of(
              condition,
              keys.apply(signed.key().filter(_ -> runs || !signed.lost())),
              latest,
              last,
              safety);
      return new Directory(condition, read.key, read.stored, "", Set.of(), signed.rejoins());
    }
  }

  private static Directory of(
      Condition condition, Optional<PublicKey> key, Membership latest, Block last, Safety safety) {
    return new Directory(
        condition,
        key.map(PublicKey::toString),
        key.map(it ->
            NodeReport.of(
                it,
                latest,
                NodeReport.name(last),
                last.view(),
                null,
                null,
                safety,
                State.NOT_READY,
                null,
                "stopped")),
        "",
        Set.of());
  }

  /**
   * Returns a copy whose {@code conflicts} are the nodes that are behind this directory's chain and
   * whose last block differs from its block at that height.
   */
  Directory comparedWith(NodeHome home, List<NodeReport> answers) {
    List<NodeReport> lower = answers.stream().filter(it -> it.height() < height()).toList();
    if (lower.isEmpty()) {
      return this;
    }
    Set<String> found = new HashSet<>();
    try (StorageView view = StorageView.openInUse(home.consensus())) {
      for (NodeReport node : lower) {
        Optional<StoredBlock> own = view.decided(new BlockHeight(node.height()));
        if (own.isPresent()
            && !NodeReport.name(StoredRecords.block(own.get().block()).block())
                .equals(Checkpoint.parse(node.decided()))) {
          found.add(node.key());
        }
      }
    } catch (IOException | UncheckedIOException | DecodeException _) {
      // A running node may prune meanwhile. A recovery still shows as a jump in views.
    }
    return new Directory(condition, key, stored, problem, found, rejoins);
  }

  static Directory unusable(Condition condition, String problem) {
    return new Directory(condition, Optional.empty(), Optional.empty(), problem, Set.of());
  }

  long height() {
    return stored.map(NodeReport::height).orElse(0L);
  }
}
