package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.TransactionInDoubtException;
import io.hotshot4j.api.TransactionRefusedException;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.event.StepTimer;
import io.hotshot4j.support.internal.text.FailureStackLog;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The pending transactions. Those of this node's clients are kept until they are decided. Forwarded
 * ones have an additional quarter of the capacity, divided into quotas by peer. A full quota evicts
 * its oldest transaction, which the sender still has and forwards again. A proposal removes
 * nothing, so the transactions of an abandoned proposal stay pending.
 *
 * <p>No transaction is proposed twice: each has a {@linkplain PendingTransaction#checked checked
 * height}, and is proposed only when it has been compared with every later block of the chain. One
 * for which that has become impossible is dropped. doc/spec/protocol.md#no-repeats has the proof.
 *
 * <p>This class admits transactions, and holds the lock of its parts: {@link PendingTransactions},
 * {@link DecidedTransactions} and {@link TransactionSelection}.
 */
public final class TransactionPool {
  /** The maximum number of transactions in one forwarding message. */
  public static final int MAX_FORWARDED = ForwardQueue.BUDGET_BYTES / 4;

  /**
   * The number of times this leader skips a forwarded transaction before dropping it, in case its
   * sender has withdrawn it.
   */
  private static final int MAX_SKIPS = 8;

  private final int configuredLength;
  private final ToLongFunction<Transaction> senders;
  private final Function<Transaction, Optional<String>> objections;
  private final UnretrievedPayloads unseen;
  private final AdaptivePayloadLimit window;
  private final SuspectTransactions suspects;
  private final FailureStackLog stacks = new FailureStackLog();

  // All guarded by this.
  private final PendingTransactions pending;
  private final DecidedTransactions chain;
  private final TransactionSelection selection;
  private final UndecidedBlockTransactions undecided = new UndecidedBlockTransactions();
  private final DuplicateFilter recent;
  private final TransactionsInDoubt inDoubt;
  private final TransactionPoolPartition own;
  private final EvictionCandidates evictable;
  private final ForwardQuotas forwarding;
  private final ForwardQueue forwards;
  private Supplier<StepTimer.Span> spans = () -> StepTimer.Span.NONE;
  private boolean seesPayloads;
  private volatile int maxLength;
  private volatile boolean hasHeldBack;
  private volatile Consumer<Transaction> evictions = _ -> {};
  private volatile ObjLongConsumer<List<Hash>> doubts = (_, _) -> {};

  /**
   * Creates a pool with a quota for each of these peers and one for all others together.
   *
   * @param remembered the number of decided transactions that it recognizes as duplicates
   * @param senders returns the quota key of a client's transaction, or 0 for none
   * @param objections returns why the application rejects a transaction, if it does
   * @param seesPayloads whether this node has the payloads of undecided blocks
   * @param learnsPayloads whether this node retrieves the payloads of all decided blocks
   * @param nanoTime the clock by which forwards are delayed
   */
  public TransactionPool(
      PoolLimits limits,
      int remembered,
      Genesis genesis,
      Collection<PeerId> memberPeers,
      ToLongFunction<Transaction> senders,
      Function<Transaction, Optional<String>> objections,
      boolean seesPayloads,
      boolean learnsPayloads,
      LongSupplier nanoTime) {
    this.objections = objections;
    this.senders = senders;
    configuredLength = limits.transactionBytes();
    maxLength = maxLength(genesis.limits());
    recent = new DuplicateFilter(remembered);
    inDoubt = new TransactionsInDoubt(Math.max(remembered, 2 * limits.transactions()));
    unseen = new UnretrievedPayloads(learnsPayloads, remembered, nanoTime);
    window = new AdaptivePayloadLimit(genesis.limits());
    suspects = new SuspectTransactions(nanoTime);
    own = new TransactionPoolPartition(limits.transactions(), limits.bytes(), false);
    evictable = new EvictionCandidates(own, suspects);
    forwards = new ForwardQueue(limits, Membership.of(genesis), seesPayloads, nanoTime);
    this.seesPayloads = seesPayloads;
    forwarding = new ForwardQuotas(limits, memberPeers);
    pending = new PendingTransactions(own, undecided, suspects, evictable, forwards);
    boolean isDispersed = genesis.availability().isDispersed();
    chain =
        new DecidedTransactions(
            pending, undecided, unseen, suspects, forwards, recent, inDoubt, isDispersed);
    selection =
        new TransactionSelection(pending, undecided, chain, unseen, window, suspects, forwards);
  }

  /** A payload with one transaction also holds the count and that transaction's length. */
  private int maxLength(BlockLimits block) {
    return Math.min(configuredLength, block.maxBlockBytes() - 2 * Integer.BYTES);
  }

  /** Returns how many decided transactions a pool with these limits should remember. */
  public static int rememberedFor(PoolLimits limits) {
    return 2 * Math.max(limits.transactions(), 10_000);
  }

  /** Times submitted transactions until they are decided. */
  public synchronized void timeWith(Supplier<StepTimer.Span> timer) {
    spans = timer;
  }

  public AdaptivePayloadLimit window() {
    return window;
  }

  public SuspectTransactions suspects() {
    return suspects;
  }

  /** Makes the suspects proposable again, except those that are blamed. */
  public synchronized void releaseUnblamed() {
    suspects.forget(true);
    pending.clearInVain();
    pending.publishCount();
  }

  /** Lets a full pool give up a transaction of this node's clients for a new one. */
  public synchronized void onBlamed(Transaction transaction) {
    PendingTransaction known = pending.get(transaction.hash());
    if (known != null && known.quota == own) {
      evictable.add(known);
    }
  }

  /**
   * Sets the listener that learns, outside the lock, of each blamed transaction that is evicted.
   */
  public void onEvicted(Consumer<Transaction> listener) {
    evictions = listener;
  }

  /**
   * Sets the listener that learns, outside the lock, which transactions of this node's clients are
   * dropped because blocks up to a height may contain them.
   */
  public void onInDoubt(ObjLongConsumer<List<Hash>> listener) {
    doubts = listener;
  }

  /**
   * Sets whether the engine has kept a suspect, or a transaction of the application's own pool, out
   * of its latest draft. If so, this member keeps requesting blocks until it leads again.
   */
  public void setHeldBack(boolean isHeldBack) {
    hasHeldBack = isHeldBack;
  }

  public boolean hasHeldBack() {
    return hasHeldBack;
  }

  /** Replaces the peers whose forwards have a quota of their own. */
  public synchronized void setMembers(Collection<PeerId> peers) {
    forwarding.setMembers(peers);
  }

  /**
   * Switches to the leaders and limits of a new epoch. {@code sees} says whether this node receives
   * payloads with their blocks in that epoch.
   */
  public synchronized void onEpoch(Membership membership, boolean sees) {
    seesPayloads = sees;
    setHeldBack(false);
    forwards.onEpoch(membership, sees);
    maxLength = maxLength(membership.limits());
    window.onEpoch(membership.limits());
  }

  /** Records whether this node leads views of the current epoch. */
  public synchronized void setLeads(boolean leads) {
    forwards.setLeadsBlind(leads && !seesPayloads);
    if (!leads) {
      suspects.forget(false);
    }
  }

  /**
   * Adds a transaction of this node's clients. A full pool does not even hash it, so that a flood
   * of submissions barely slows the accepted ones.
   *
   * @throws TransactionRefusedException if the application rejects it
   */
  public SubmitResult submit(Transaction transaction) {
    return offer(transaction, PendingTransaction.UNSENT);
  }

  /**
   * Adds a transaction that other nodes may have had before, and that is in no block up to the
   * checked height.
   *
   * @throws TransactionInDoubtException if the pool does not remember all later blocks
   */
  public SubmitResult resubmit(Transaction transaction, BlockHeight checked) {
    return offer(transaction, checked.value());
  }

  private SubmitResult offer(Transaction transaction, long checked) {
    int length = transaction.bytes().length();
    if (length > maxLength) {
      return SubmitResult.TOO_LARGE;
    }
    long sender = senders.applyAsLong(transaction);
    boolean hasRoom = hasRoomFor(sender, length);
    if (!hasRoom && evictableFor(sender, length).isEmpty()) {
      return SubmitResult.POOL_FULL;
    }
    Optional<String> objection = objections.apply(transaction);
    if (objection.isEmpty()) {
      if (!hasRoom) {
        evictFor(transaction, sender, length).forEach(evictions);
      }
      return submit(transaction, transaction.hash(), sender, checked);
    }
    if (isOwnOrDecided(transaction.hash())) {
      // The application may be rejecting the transaction because it is already decided.
      return SubmitResult.DUPLICATE;
    }
    throw new TransactionRefusedException(objection.get());
  }

  /** Returns the first transactions of a batch, as many as there is room for. */
  public synchronized List<Transaction> fitting(List<Transaction> batch) {
    return own.fitting(batch);
  }

  /** Whether a transaction was decided lately. */
  public synchronized boolean isDecided(Hash hash) {
    return recent.contains(hash);
  }

  /** Returns whether a transaction was lately dropped as in doubt, and has not been seen since. */
  public synchronized boolean isInDoubt(Hash hash) {
    return inDoubt.contains(hash) && !recent.contains(hash);
  }

  /**
   * Returns a height up to which no block contains a pending transaction of this node's clients.
   */
  public synchronized BlockHeight checkedHeight() {
    return new BlockHeight(unseen.completeUpTo(forwards.lowestChecked(), chain.height()));
  }

  /** Returns the transactions of this node's clients that are not decided yet. */
  public synchronized List<Hash> ownHashes() {
    return pending.all().stream()
        .map(each -> each.transaction.hash())
        .filter(this::isOwnOrDecided)
        .toList();
  }

  /** Returns whether submitting this transaction again would add nothing. */
  public synchronized boolean isOwnOrDecided(Hash hash) {
    PendingTransaction known = pending.get(hash);
    return known != null && known.quota == own || recent.contains(hash);
  }

  private boolean isKnown(Hash hash) {
    return pending.contains(hash) || recent.contains(hash);
  }

  /**
   * Returns whether a transaction of this node's clients fits. A pool in which nothing waits but
   * suspects takes up to a quarter more, one at a time, because only a transaction that succeeds
   * can show that they are to blame.
   */
  private synchronized boolean hasRoomFor(long sender, int length) {
    return own.hasRoomFor(sender, length)
        || waiting() == 0 && !suspects.isEmpty() && own.isInReserve(length);
  }

  private synchronized Optional<PendingTransaction> evictableFor(long sender, int length) {
    return evictable.oldestFor(sender, length);
  }

  /** Evicts blamed transactions until a new one fits, and returns them. */
  private synchronized List<Transaction> evictFor(Transaction added, long sender, int length) {
    List<Transaction> evicted = new ArrayList<>();
    while (!isOwnOrDecided(added.hash()) && !own.hasRoomFor(sender, length)) {
      Optional<PendingTransaction> oldest = evictableFor(sender, length);
      if (oldest.isEmpty()) {
        break;
      }
      pending.remove(oldest.get());
      evicted.add(oldest.get().transaction);
    }
    return evicted;
  }

  private PendingTransaction add(
      Transaction transaction, TransactionPoolPartition quota, long sender, long checked) {
    chain.onAdded(checked);
    return pending.add(transaction, quota, sender, checked);
  }

  private synchronized SubmitResult submit(
      Transaction transaction, Hash hash, long sender, long checked) {
    if (isOwnOrDecided(hash)) {
      return SubmitResult.DUPLICATE;
    }
    if (!hasRoomFor(sender, transaction.bytes().length())) {
      return SubmitResult.POOL_FULL;
    }
    PendingTransaction known = pending.get(hash);
    if (known != null) {
      known.quota.remove(known);
      known.quota = own;
      known.sender = sender;
      own.add(known);
    } else if (checked < recent.horizon()) {
      inDoubt.add(hash);
      throw new TransactionInDoubtException(new BlockHeight(recent.horizon()));
    }
    inDoubt.remove(hash);
    PendingTransaction owned = known != null ? known : add(transaction, own, sender, checked);
    owned.span = spans.get();
    forwards.onOwned(owned);
    evictable.addIfBlamed(owned);
    return SubmitResult.ACCEPTED;
  }

  /** Adds a peer's forwarded transactions, within the peer's quota. */
  public void addForwarded(PeerId from, ReceivedForward forward) {
    addWanted(from, forward, ForwardAdmission.withoutObjection(objections, unknown(forward)));
  }

  /**
   * Makes forwarded transactions pass the application's admission check, and returns the queue to
   * use in place of {@link #addForwarded}. From now on, new submissions are forwarded before those
   * that leaders keep leaving out.
   */
  public synchronized ForwardScreeningQueue screenForwards(
      Screening screening, Executor lane, Runnable onChanged) {
    forwards.preferNew();
    return new ForwardScreeningQueue(
        lane,
        this::quotaOf,
        (from, forward) -> {
          addWanted(from, forward, ForwardAdmission.admitted(screening, stacks, unknown(forward)));
          onChanged.run();
        });
  }

  /**
   * Returns the transactions that are within the length limit and neither pending nor recently
   * decided. The application then checks these outside the lock.
   */
  private List<Transaction> unknown(ReceivedForward forward) {
    List<Transaction> unknown = new ArrayList<>(forward.payload().transactions());
    unknown.removeIf(each -> each.bytes().length() > maxLength);
    Transaction.hashAll(unknown);
    synchronized (this) {
      unknown.removeIf(each -> isKnown(each.hash()));
    }
    return unknown;
  }

  private synchronized TransactionPoolPartition quotaOf(PeerId peer) {
    return forwarding.of(peer);
  }

  /** Returns whether a transaction is a forwarded copy that this leader has skipped too often. */
  public synchronized boolean isUnwantedCopy(Hash hash) {
    PendingTransaction known = pending.get(hash);
    return known != null && known.quota != own && known.skips() >= MAX_SKIPS;
  }

  /**
   * Adds these transactions of a forward, unless its sender lacks blocks that this pool does not
   * remember. The sender forwards those that are undecided again when it has caught up.
   */
  private synchronized void addWanted(
      PeerId from, ReceivedForward forward, List<Transaction> transactions) {
    long checked = forward.checkedHeight().map(BlockHeight::value).orElse(recent.horizon());
    if (checked < recent.horizon()) {
      return;
    }
    TransactionPoolPartition quota = forwarding.of(from);
    long sender = forwarding.sender(from);
    for (Transaction transaction : transactions) {
      int length = transaction.bytes().length();
      if (!isKnown(transaction.hash())) {
        while (!quota.hasRoomFor(sender, length) && quota.hasArrivals(sender)) {
          PendingTransaction oldest = pending.get(quota.pollOldest(sender, length));
          if (oldest != null && oldest.quota == quota) {
            pending.remove(oldest);
          }
        }
        // Copies the transaction out of its frame, which may be far longer and would otherwise stay
        // in memory.
        add(transaction.detached(), quota, sender, Math.min(checked, chain.height()));
      }
    }
  }

  /**
   * Ranks a pool that exceeds the next block, so that {@link #select} returns the urgent part. On
   * the application lane, which computes the priorities outside the lock.
   */
  public void prioritize(Screening screening, int maxCount, int maxPayloadBytes) {
    PriorityRanking.Turn turn;
    synchronized (this) {
      if (selection.fitsNextBlock(maxCount, maxPayloadBytes)) {
        return;
      }
      turn = pending.beginRanking(maxCount);
    }
    turn.ask(screening, stacks);
    synchronized (this) {
      pending.finishRanking(turn);
    }
  }

  /**
   * Selects the oldest transactions that fit in a block and are not in its undecided ancestors. A
   * leader that lacks a payload of that chain follows the {@link MissingPayloadRule}. The selection
   * ends with the transaction that fills the {@linkplain AdaptivePayloadLimit size limit}. Suspects
   * do not count against the limits.
   */
  public synchronized List<Transaction> select(
      View view, Block parent, int maxCount, int maxPayloadBytes) {
    return selection.select(view, parent, maxCount, maxPayloadBytes, seesPayloads);
  }

  /**
   * Begins a wait for payloads before this leader builds on a block, if it has left a transaction
   * out for too long and the payloads can arrive soon.
   */
  public synchronized Optional<PayloadWait> beginWait(Block parent) {
    return selection.beginWait(parent, checked -> !lacksPayload(parent, checked));
  }

  private synchronized boolean lacksPayload(Block parent, long above) {
    return selection.lacksPayload(parent, above);
  }

  /**
   * Records the block that the application has built from a selection. Skipped transactions move to
   * the end, so that a block's worth of them cannot starve newer ones. If the block is empty, they
   * do not count as proposable until the state has changed.
   */
  public void onBuilt(List<Transaction> selected, Payload built) {
    if (built.transactions().equals(selected)) {
      window.onBuilt(0);
    } else {
      window.onBuilt(
          selected.stream().mapToLong(Payload::encodedLength).sum() - built.encoded().length());
      Set<Hash> used =
          built.transactions().stream().map(Transaction::hash).collect(Collectors.toSet());
      List<Hash> skipped = TransactionSelection.skipped(selected, used);
      synchronized (this) {
        pending.markPassedOver(selected, used);
        pending.passOver(skipped, used.isEmpty());
      }
    }
  }

  /**
   * Returns the transactions that a leader has left out, for any reason, and that are in no
   * undecided block. The application may reject them by now.
   */
  public synchronized List<Transaction> passedOver() {
    return pending.passedOver();
  }

  /** Returns whether {@link #passedOver()} may return any transactions. */
  public synchronized boolean hasPassedOver() {
    return pending.hasPassedOver();
  }

  /** Removes a rejected transaction unless it is in a block, and returns whether it did. */
  public synchronized boolean onObjection(Transaction transaction) {
    PendingTransaction known = pending.get(transaction.hash());
    if (known == null || known.inBlocks > 0) {
      return false;
    }
    pending.remove(known);
    return true;
  }

  /** Removes a transaction of this node's clients, and returns whether it was pending. */
  public synchronized boolean withdraw(Hash hash) {
    Optional<PendingTransaction> known =
        Optional.ofNullable(pending.get(hash)).filter(it -> it.quota == own);
    known.ifPresent(pending::remove);
    return known.isPresent();
  }

  /**
   * Records an undecided block that may be extended, so that its transactions are not proposed
   * again. {@code payload} is null if this node does not have it.
   */
  public synchronized void onAccepted(Block block, @Nullable Payload payload) {
    pending.count(undecided.add(block, payload == null ? null : payload.transactions()));
    if (block.header().transactionCount() > 0) {
      forwards.onProposed(block.view());
    }
  }

  /** The payload of an undecided block has arrived, perhaps after the block was accepted. */
  public synchronized void onPayload(Block block, Payload payload) {
    pending.count(undecided.complete(block, payload.transactions()));
  }

  /**
   * Records the next decided block, and removes its transactions. {@code payload} is null if it is
   * dispersed and this node does not have it.
   */
  public void onDecided(Block block, @Nullable Payload payload) {
    long lost;
    synchronized (this) {
      lost = chain.onDecided(block, payload);
    }
    if (lost > 0) {
      skipTo(new BlockHeight(lost));
    }
  }

  /** Removes the transactions of a block that was decided without its payload. */
  public synchronized void onRetrieved(Block block, Payload payload) {
    chain.onPayload(block, payload);
  }

  /** Stops tracking the undecided blocks, which the end of their epoch has abandoned. */
  public synchronized void onEpochEnded() {
    chain.settle(new View(View.MAX_VALUE), Payload.EMPTY);
  }

  /** Records that the missing payloads up to this height will not be retrieved. */
  public void onUnretrievable(BlockHeight height) {
    skipTo(new BlockHeight(unseen.highestUpTo(height.value())));
    unseen.forgetUpTo(height.value());
  }

  /**
   * Records that the pool will never see some decided block up to this height, and drops the
   * transactions that it may contain. Those of this node's clients are then in doubt.
   */
  public void skipTo(BlockHeight height) {
    List<Hash> dropped;
    synchronized (this) {
      dropped = chain.dropUncheckedAt(height.value());
    }
    if (!dropped.isEmpty()) {
      doubts.accept(dropped, height.value());
    }
  }

  /** Returns what the pool knows of the payloads of decided blocks. */
  public UnretrievedPayloads unseen() {
    return unseen;
  }

  /**
   * Returns the applied blocks whose payloads must be fetched to learn which pending transactions
   * are decided.
   */
  public synchronized List<BlockHeight> neededPayloads(BlockHeight applied) {
    boolean keepsForwarded = seesPayloads || unseen.isRetrieving();
    return unseen.request(applied, forwards, keepsForwarded && pending.size() > 0);
  }

  /**
   * Returns the transactions of an old payload that are still pending. The others are left out so
   * that they do not evict newer hashes from the set of recently decided ones.
   */
  public synchronized Payload pendingIn(Payload old) {
    return Payload.of(old.transactions().stream().filter(each -> contains(each.hash())).toList());
  }

  /**
   * Records a block that was decided before this pool was created. {@code payload} is null if the
   * log lacks it: it is dispersed, or the log begins with this block.
   */
  public synchronized void remember(BlockHeight height, @Nullable Payload payload) {
    chain.remember(height, payload);
  }

  /** Returns how many decided transactions the pool can recognize as duplicates. */
  public int remembered() {
    return recent.capacity();
  }

  /** A view has timed out, so the transactions of its known blocks are proposable again. */
  public synchronized void onViewFailed(View view) {
    undecided.ofView(view).forEach(pending::release);
    forwards.onViewFailed(view);
    pending.publishCount();
  }

  /**
   * Returns the number of transactions that are in no undecided block and have not been offered for
   * a block that stayed empty.
   */
  public int proposable() {
    return pending.proposable();
  }

  /**
   * Returns the number of transactions that await a decision, excluding those that were offered for
   * a block that stayed empty.
   */
  public synchronized int waiting() {
    return pending.waiting();
  }

  /**
   * Returns whether the latest draft has held a transaction back, or a transaction of this node's
   * clients is proposable now and was at an earlier call too.
   */
  public synchronized boolean stillHasOwnWaiting() {
    boolean found = hasHeldBack;
    for (PendingTransaction each : pending.all()) {
      if (each.quota == own && each.inBlocks == 0 && !each.inVain) {
        found |= each.hasWaitedBefore();
      }
    }
    return found;
  }

  public synchronized boolean contains(Hash transaction) {
    return pending.contains(transaction);
  }

  /** Returns the number of pending transactions, including forwarded ones. */
  public synchronized int size() {
    return pending.size();
  }

  /** Returns the total length of the pending transactions. */
  public synchronized long bytes() {
    return pending.bytes();
  }

  /**
   * Directs forwards to the leader of this view from now on, or stops forwarding if {@code forward}
   * is false.
   */
  public synchronized void onNextProposer(View view, boolean forward) {
    forwards.onNextProposer(view, forward);
  }

  /**
   * Records that the block of a view is empty, so that the transactions meant for it can be
   * forwarded again.
   */
  public synchronized void onEmptyBlock(View view) {
    forwards.onEmptyBlock(view);
  }

  /** Queues the pending forwards again, and returns whether some have to wait for a later call. */
  public synchronized boolean repeatForwards() {
    return forwards.onRepeat();
  }

  /** Whether there is something to forward. */
  public boolean hasForwards() {
    return forwards.hasBatch();
  }

  /** Whether a forward to a lagging member has to wait for {@link #repeatForwards}. */
  public boolean withholdsForwards() {
    return forwards.withholds();
  }

  /**
   * Counts an extra copy of forwarded transactions, for a later leader, against that member's
   * forwarding limit. Returns false, without counting, if the member lags and has reached the
   * limit.
   */
  public synchronized boolean admitCopy(int member, int bytes) {
    return forwards.admitCopy(member, bytes);
  }

  /** Returns the transactions to forward now, if any, and marks them as sent. */
  public synchronized OutgoingForward takeForwards() {
    List<Transaction> taken = forwards.take(chain.height(), pending::markPassedOver);
    return new OutgoingForward(taken, checkedHeight());
  }

  /** Returns the forwarded transactions that the leaders up to a view still need a copy of. */
  public synchronized OutgoingForward takeCopies(List<Transaction> sent, View last) {
    List<Transaction> copies =
        sent.stream().filter(each -> forwards.copy(pending.get(each.hash()), last)).toList();
    return new OutgoingForward(copies, checkedHeight());
  }
}
