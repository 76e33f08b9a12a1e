package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.MessageChannel;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.PayloadShare;
import io.hotshot4j.api.Receipt;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.StepListener;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Termination;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.internal.app.Driver;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** An engine that only collects submissions, and a scheduler whose time the test advances. */
final class ManualNode implements HotShotNode, FrontendEnvironment {
  final List<Transaction> pool = new ArrayList<>();
  final CompletableFuture<Termination> termination = new CompletableFuture<>();
  SubmitResult answer = SubmitResult.ACCEPTED;

  /** The transactions that it has dropped as in doubt, and the heights of their resubmissions. */
  final List<Transaction> inDoubt = new ArrayList<>();

  final List<BlockHeight> resubmittedAt = new ArrayList<>();
  boolean wantsBlock;
  boolean runsChecks = true;

  /** How long each check and each query takes. Each kind has one thread. */
  long millisPerJob;

  /** Adds the time that tasks have spent to the clock. */
  LongSupplier spentMillis = () -> 0;

  /** Sees each transaction that enters the pool. */
  Consumer<Transaction> application = _ -> {};

  /** The most transactions in the pool. Without a limit, it also keeps those that are withdrawn. */
  int limit = Integer.MAX_VALUE;

  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::number));
  private long millis;
  private long counter;
  private long checksEnd;
  private long queriesEnd;

  private record Task(long due, long number, Runnable action) {}

  void advance(long duration) {
    long until = millis + duration;
    while (!tasks.isEmpty() && tasks.element().due() <= until) {
      millis = tasks.element().due();
      tasks.remove().action().run();
    }
    millis = until;
  }

  /** Lets the frontend send what it has, and returns everything that it has ever sent. */
  Transaction[] sent() {
    advance(2);
    return pool.toArray(Transaction[]::new);
  }

  @Override
  public void execute(Runnable task) {
    schedule(0, task);
  }

  @Override
  public void schedule(long delayMillis, Runnable task) {
    tasks.add(new Task(millis + delayMillis, counter++, task));
  }

  @Override
  public void callBack(Runnable task) {
    execute(task);
  }

  @Override
  public long wallMillis() {
    return millis;
  }

  @Override
  public long nanoTime() {
    return TimeUnit.MILLISECONDS.toNanos(millis + spentMillis.getAsLong());
  }

  @Override
  public long nonce() {
    return counter++;
  }

  @Override
  public CompletionStage<SubmitResult> submit(Transaction transaction) {
    if (pool.size() >= limit) {
      return CompletableFuture.completedStage(SubmitResult.POOL_FULL);
    }
    application.accept(transaction);
    pool.add(transaction);
    return CompletableFuture.completedStage(answer);
  }

  @Override
  public CompletionStage<SubmitResult> resubmit(Transaction transaction, BlockHeight checked) {
    resubmittedAt.add(checked);
    return submit(transaction);
  }

  @Override
  public boolean isInDoubt(Hash transaction) {
    return inDoubt.stream().anyMatch(each -> each.hash().equals(transaction));
  }

  @Override
  public void withdraw(Transaction transaction) {
    pool.removeIf(each -> limit < Integer.MAX_VALUE && each.equals(transaction));
  }

  @Override
  public void check(Runnable task) {
    if (runsChecks) {
      checksEnd = Math.max(checksEnd, millis) + millisPerJob;
      schedule(checksEnd - millis, task);
    }
  }

  @Override
  public void query(Runnable task) {
    queriesEnd = Math.max(queriesEnd, millis) + millisPerJob;
    schedule(queriesEnd - millis, task);
  }

  @Override
  public void requestBlock() {
    wantsBlock = true;
  }

  @Override
  public NodeReadiness readiness() {
    return NodeReadiness.of(NodeReadiness.Reason.NOT_CONNECTED, "no quorum");
  }

  @Override
  public CompletionStage<Termination> termination() {
    return termination;
  }

  @Override
  public Flow.Publisher<NodeEvent> events() {
    throw new UnsupportedOperationException();
  }

  @Override
  public NodeStatus status() {
    throw new UnsupportedOperationException();
  }

  @Override
  public EpochHistory epochs() {
    return new Epochs(Driver.GENESIS, Ed25519.quorumScheme());
  }

  @Override
  public Optional<DecidedBlock> decided(BlockHeight height) {
    return Optional.empty();
  }

  @Override
  public void close() {}

  @Override
  public CompletionStage<SubmitResult> resubmit(Transaction transaction) {
    return submit(transaction);
  }

  @Override
  public BlockHeight checkedHeight() {
    return BlockHeight.GENESIS;
  }

  @Override
  public CompletionStage<Receipt> submitForReceipt(Transaction transaction) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isPending(Hash transaction) {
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
  public EpochStatus epochStatus() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Optional<String> staleReason() {
    return Optional.of(readiness()).filter(now -> !now.isReady()).map(NodeReadiness::detail);
  }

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
