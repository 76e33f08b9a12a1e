package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.state.internal.app.StateApplication;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Changes no answer of the real application, and counts what reaches it. */
final class HonestApplication extends ForwardingApplication {
  private final Cluster cluster;
  private final Server server;
  private @Nullable EpochHistory epochs;

  HonestApplication(StateApplication<Long> real, Cluster cluster, Server server) {
    super(real);
    this.cluster = cluster;
    this.server = server;
  }

  @Override
  public void setEpochHistory(EpochHistory history) {
    epochs = history;
    super.setEpochHistory(history);
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    return real.build(context, stamp);
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock proposed) {
    count(proposed);
    return real.validate(proposed);
  }

  @Override
  public CompletionStage<Verdict> validateForVote(ProposedBlock proposed, VoteContext vote) {
    count(proposed);
    return real.validateForVote(proposed, vote);
  }

  private void count(ProposedBlock proposed) {
    Leaf leaf = proposed.block().leaf();
    Membership members = Objects.requireNonNull(epochs).membership(leaf.epoch()).orElseThrow();
    if (members.leader(leaf.view()).key().equals(cluster.byzantineKey)) {
      Set<Hash> blocks =
          cluster.attacks.proposals.computeIfAbsent(
              List.of(leaf.epoch(), leaf.view()), _ -> new HashSet<>());
      if (blocks.add(proposed.block().commitment())) {
        Optional.ofNullable(cluster.attacks.drafts.get(Attacks.Draft.of(proposed)))
            .ifPresent(cluster::count);
        if (blocks.size() == 2) {
          cluster.count(Event.EQUIVOCATION);
        }
      }
    }
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    Hash leaf = block.block().commitment();
    cluster.universe.trace.add(leaf.prefix());
    server.log(() -> "applies " + block.block());
    Hash first = cluster.chain.putIfAbsent(block.height(), leaf);
    if (first == null) {
      cluster.universe.guard(() -> cluster.limits.onDecided(block.block()));
      if (block.proof().commitCertificate().isPresent()) {
        cluster.count(
            cluster.genesis.protocolVersion() >= 2
                ? Event.DECIDED_BY_COMMIT_VOTES
                : Event.DECIDED_BY_COMMIT_VOTES_AFTER_SWITCH);
      }
      block.transactions().stream()
          .filter(each -> open(each).calls().size() > 1)
          .forEach(_ -> cluster.count(Event.BATCH));
      if (block.block().header().end().isPresent() && !cluster.universe.faults.isHealed()) {
        cluster.count(Event.EPOCH_CHANGED_UNDER_FAULTS);
        block
            .block()
            .header()
            .end()
            .flatMap(NextEpoch::raisedLimits)
            .ifPresent(_ -> cluster.count(Event.LIMITS_RAISED_UNDER_FAULTS));
      }
    } else if (!first.equals(leaf)) {
      cluster.universe.found("agreement", server + " has another block at " + block.height(), null);
    }
    // An outdated node applies the block that switches, and then fails.
    return real.onDecide(block).whenComplete((_, _) -> reportRegime(block.height()));
  }

  private void reportRegime(BlockHeight height) {
    // A state that is ahead of the chain skips blocks.
    if (real.decided().height().equals(height)) {
      cluster.upgrades.onApplied(server, height, real.regime());
    }
  }

  @Override
  public SnapshotChunks openSnapshot(DecidedBlock at) throws IOException {
    return real.openSnapshot(at);
  }

  @Override
  public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
    SnapshotVerifier verifier = real.snapshotVerifier(stateCommitment);
    return chunk -> {
      server.onChunk();
      boolean isFalse = cluster.attacks.chunks.containsKey(chunk);
      if (isFalse) {
        cluster.count(Event.FALSE_SNAPSHOT);
      }
      boolean isLast = verifier.accept(chunk);
      if (isFalse) {
        cluster.universe.found("snapshot", server + " accepted a false chunk", null);
      }
      return isLast;
    };
  }

  @Override
  public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
    BlockHeight before = real.decided().height();
    server.log(() -> "restores height " + at.height() + " over " + before);
    return real.restore(at, chunks).thenRun(() -> server.onRestored(before, at.height()));
  }
}
