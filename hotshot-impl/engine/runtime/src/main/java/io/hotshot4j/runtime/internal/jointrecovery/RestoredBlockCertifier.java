package io.hotshot4j.runtime.internal.jointrecovery;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DaCommittee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.votes.VoteCollector;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.context.ViewsAbandonedByRecovery;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.retrieval.StoredPayloadScanner;
import io.hotshot4j.runtime.internal.signing.AttestationSender;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a recovery from backups may continue from the last decided block (rule B1), and
 * certifies that block again, because a backup need not have its certificate (rule B3). On the
 * replica thread.
 */
public final class RestoredBlockCertifier {
  private final NodeContext node;
  private final ReplicaLoop loop;
  private final BlockLogReader log;
  private final AttestationSender attestationSender;
  private final Optional<StoredPayloadScanner> scanner;

  private Optional<CommitProof> proof = Optional.empty();
  private long firstUnchecked = 1;
  private boolean isSearching;

  private @Nullable VoteCollector votes;
  private Optional<Vote> own = Optional.empty();

  /** Creates the check. {@code scanner} is present if payloads are dispersed. */
  public RestoredBlockCertifier(
      NodeContext node,
      ReplicaLoop loop,
      BlockLogReader log,
      AttestationSender attestationSender,
      Optional<StoredPayloadScanner> scanner) {
    this.node = node;
    this.loop = loop;
    this.log = log;
    this.attestationSender = attestationSender;
    this.scanner = scanner;
  }

  /**
   * Returns why this member cannot continue from the block that the operator has chosen for the
   * recovery, which is its last decided one.
   */
  Optional<String> obstacle(Block block, List<Integer> participants) {
    DaCommittee keepers = node.epochs().current().membership().daCommittee();
    if (scanner.isPresent() && participants.stream().noneMatch(keepers::contains)) {
      return Optional.of("refused: no member of the DA committee takes part");
    }
    if (loop.isHeld()) {
      return Optional.of("waiting for the end of this node's hold");
    }
    if (!isRoot(block)) {
      proof = proof.or(() -> log.readable(block.height()).map(BlockLogReader.Decided::proof));
      if (proof.isEmpty()) {
        return Optional.of("waiting for the stored proof of block " + block.height());
      }
      BlockHeight proven = proof.get().directlyDecided().height();
      if (proven.isAfter(block.height())) {
        return Optional.of(
            "refused: the proof of block %s shows that block %s is decided too; restore another backup"
                .formatted(block.height(), proven));
      }
    }
    return hasPayloadsUpTo(block.height().value())
        ? Optional.empty()
        : Optional.of(
            "looking for the payload of block %d. If this lasts, restore a backup that has it, or one from before that block"
                .formatted(firstUnchecked));
  }

  private boolean isRoot(Block block) {
    return node.epochs().current().membership().root().height().equals(block.height());
  }

  private boolean hasPayloadsUpTo(long last) {
    if (scanner.isEmpty()
        || !node.epochs().current().assignment().storesPayloads()
        || firstUnchecked > last) {
      return true;
    }
    if (!isSearching && log.lastDecided().value() >= last) {
      isSearching = true;
      scanner
          .get()
          .findMissing(
              firstUnchecked, last, found -> loop.execute(() -> onSearched(found.until(), last)));
    }
    return false;
  }

  private void onSearched(long until, long last) {
    isSearching = false;
    if (until > firstUnchecked) {
      firstUnchecked = until;
      hasPayloadsUpTo(last);
    }
  }

  /**
   * Signs the vote for the restored block that this member's reset safety record contains. Does
   * nothing if the vote is already signed, or if the block is the one from which the epoch starts,
   * which needs no vote.
   */
  void sign(Consumer<Throwable> onFailure) {
    if (own.isEmpty() && !isRoot(loop.status().decided())) {
      attestationSender
          .lane()
          .signResetVote(
              node.epochs().current().assignment().self(),
              vote -> {
                own = Optional.of(vote);
                loop.execute(() -> count(vote));
              },
              onFailure);
    }
  }

  Optional<Vote> ownVote() {
    return own;
  }

  /**
   * Counts a verified vote towards a new certificate for the block restored from backup. Returns
   * false if it does not match the vote for that block in this member's safety record.
   */
  boolean count(Vote vote) {
    SafetyRecord record = loop.status().record();
    if (!vote.epoch().equals(record.epoch())
        || !ViewsAbandonedByRecovery.resetVote(record)
            .equals(Optional.of(new SafetyRecord.LeafChoice(vote.view(), vote.leaf())))) {
      return false;
    }
    if (votes == null) {
      Membership members = node.epochs().current().membership();
      votes =
          new VoteCollector(
              members, node.components().crypto().quorums(), members.committee().quorum());
    }
    votes.add(vote);
    votes
        .certificate(vote.view(), vote.leaf())
        .ifPresent(qc -> loop.step(new Input.RecordAdopted(record.learning(qc))));
    return true;
  }
}
