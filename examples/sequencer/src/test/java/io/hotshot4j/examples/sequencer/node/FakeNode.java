package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.GENESIS;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.MessageChannel;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.Receipt;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.Rejoining;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.TransactionInDoubtException;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.BiConsumer;

/** An engine that is as a test says. */
final class FakeNode implements HotShotNode {
  final List<Transaction> submitted = new ArrayList<>();

  private final CompletableFuture<Termination> termination = new CompletableFuture<>();

  /** How many transactions it takes before its pool is full. */
  int room = Integer.MAX_VALUE;

  /** The size of each batch that it was offered. */
  final List<Integer> offers = new ArrayList<>();

  NodeState state = NodeState.RUNNING;
  long view = 9;
  long highQcView = 8;
  long decided = 5;
  long applied = 5;
  long certified = 6;

  /** The height above which its pool remembers the decided transactions. */
  long horizon;

  int waiting;
  boolean gaveUp;
  boolean isRemoved;
  boolean connected = true;
  Optional<Rejoining> rejoining = Optional.empty();

  /** Replaces the answer that follows from the status. */
  Optional<NodeReadiness> readiness = Optional.empty();

  /** Whether the network no longer needs it. */
  boolean mayLeave;

  @Override
  public EpochStatus epochStatus() {
    record Status(
        Membership membership, Optional<Change> change, boolean mayLeave, boolean isSupported)
        implements EpochStatus {
      @Override
      public Optional<String> neededFor() {
        return mayLeave ? Optional.empty() : Optional.of("the network still needs it");
      }

      @Override
      public List<PublicKey> unreachable() {
        return List.of();
      }

      @Override
      public long decidedByCommitVotes() {
        return 0;
      }
    }
    return new Status(Membership.of(GENESIS), Optional.empty(), mayLeave, true);
  }

  /** A view ends with a decision. */
  void decide() {
    view++;
    highQcView = view - 1;
    certified++;
    decided++;
    applied++;
    gaveUp = false;
  }

  /** A view ends without one. */
  void fail() {
    view++;
    gaveUp = false;
  }

  @Override
  public List<CompletionStage<SubmitResult>> submitAll(List<Transaction> transactions) {
    offers.add(transactions.size());
    return transactions.stream().map(this::submit).toList();
  }

  @Override
  public CompletionStage<SubmitResult> submit(Transaction transaction) {
    if (isRemoved) {
      return CompletableFuture.failedStage(new NodeRemovedException("its key was removed"));
    }
    if (submitted.size() >= room) {
      return CompletableFuture.completedStage(SubmitResult.POOL_FULL);
    }
    submitted.add(transaction);
    return CompletableFuture.completedStage(SubmitResult.ACCEPTED);
  }

  @Override
  public CompletionStage<SubmitResult> resubmit(Transaction transaction, BlockHeight checked) {
    return checked.value() < horizon
        ? CompletableFuture.failedStage(new TransactionInDoubtException(new BlockHeight(horizon)))
        : submit(transaction);
  }

  @Override
  public BlockHeight checkedHeight() {
    return new BlockHeight(decided);
  }

  @Override
  public boolean isPending(Hash transaction) {
    return submitted.stream().anyMatch(each -> each.hash().equals(transaction));
  }

  @Override
  public NodeStatus status() {
    return new NodeStatus(
        state,
        Role.MEMBER,
        new View(view),
        GENESIS.committee().member(0).key(),
        new View(highQcView),
        new View(highQcView - 1),
        new BlockHeight(decided),
        GENESIS.block().commitment(),
        new BlockHeight(applied),
        3,
        waiting,
        0,
        0,
        0,
        0,
        Optional.empty(),
        rejoining,
        connected,
        Optional.empty(),
        new BlockHeight(certified),
        waiting,
        gaveUp);
  }

  @Override
  public NodeReadiness readiness() {
    return readiness.orElseGet(() -> {
      NodeReadiness answer = NodeReadiness.ignoringLag(status());
      return answer.isReady() && certified - applied > 8
          ? NodeReadiness.of(
              NodeReadiness.Reason.CATCHING_UP,
              "catching up: at height " + applied + " of " + certified)
          : answer;
    });
  }

  @Override
  public Flow.Publisher<NodeEvent> events() {
    return _ -> {};
  }

  @Override
  public Optional<DecidedBlock> decided(BlockHeight height) {
    return Optional.empty();
  }

  @Override
  public CompletionStage<Termination> termination() {
    return termination;
  }

  @Override
  public void close() {
    state = NodeState.STOPPED;
    termination.complete(new Termination(state, Optional.empty()));
  }

  @Override
  public CompletionStage<SubmitResult> resubmit(Transaction transaction) {
    return submit(transaction);
  }

  @Override
  public CompletionStage<Receipt> submitForReceipt(Transaction transaction) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void withdraw(Transaction transaction) {}

  @Override
  public boolean isInDoubt(Hash transaction) {
    return false;
  }

  @Override
  public boolean isFetchingHistory() {
    return false;
  }

  @Override
  public Optional<RecoveryPlan> recovery() {
    return Optional.empty();
  }

  @Override
  public Set<PublicKey> unreachableMembers() {
    return Set.of();
  }

  @Override
  public Proposer proposer(Block block) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<PayloadShare> share(BlockHeight height) {
    return Optional.empty();
  }

  @Override
  public Optional<String> staleReason() {
    return Optional.of(readiness()).filter(now -> !now.isReady()).map(NodeReadiness::detail);
  }

  @Override
  public EpochHistory epochs() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void requestBlock() {}

  @Override
  public CompletionStage<BlockHeight> takeSnapshot() {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<EquivocationProof> equivocations() {
    return List.of();
  }

  @Override
  public MessageChannel openChannel(
      int number, int bytesPerSecond, BiConsumer<PublicKey, Bytes> receiver) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Signature> sign(String purpose, Bytes data) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void addStepListener(StepListener listener) {}
}
