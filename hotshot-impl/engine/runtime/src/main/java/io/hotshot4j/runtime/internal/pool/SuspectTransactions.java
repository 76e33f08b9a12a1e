package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of this leader's failed drafts, from the engine's pool or the application's.
 * Those that have failed together form a <em>group</em>. One that has failed alone, or is the last
 * of a failing group, <em>rests</em> until its retry. It is <em>blamed</em> if it fails again
 * although other transactions have succeeded meanwhile, which no outage can cause. Thread-safe.
 */
public final class SuspectTransactions {
  /** Beyond this many entries the oldest is forgotten, and is offered like a new transaction. */
  private static final int CAPACITY = 200_000;

  private static final long MIN_PAUSE_NANOS = 1_000_000_000L;
  private static final long MAX_PAUSE_NANOS = 3_600 * MIN_PAUSE_NANOS;

  /** Transactions that are offered to a draft together. Groups are compared by identity. */
  public static final class Group {
    /** The transactions that are under no suspicion. */
    public static final Group FRESH = new Group(false, 0);

    /** The transactions whose rest has ended because something has succeeded. */
    private static final Group WOKEN = new Group(true, 0);

    /** The transactions whose rest has merely expired. They alone cause no block. */
    public static final Group DUE = new Group(true, 0);

    private final boolean isRetry;

    /** The number of transactions, one of which fails. It is 0 if none is known to fail. */
    private int size;

    /**
     * Whether the next trial takes only the oldest transaction. A bad one moves to the front as
     * leaders decide those around it.
     */
    private boolean triesFirst;

    private Group(boolean isRetry, int size) {
      this.isRetry = isRetry;
      this.size = size;
    }

    /** Returns whether these transactions have rested before. */
    public boolean isRetry() {
      return isRetry;
    }
  }

  private static final class Entry {
    Group group = Group.FRESH;
    boolean hasRested;
    boolean hasFailedAlone;
    boolean isBlamed;

    /** Whether it was in a block that passed as a draft, and then was not certified. */
    boolean isDisputed;

    /** The numbers of successes and recoveries before its last rest. */
    long successes;

    long recoveries;

    long sinceNanos;
    long dueNanos;
  }

  private final LongSupplier nanoTime;
  private final SequencedMap<Hash, Entry> entries = new LinkedHashMap<>();
  private volatile boolean isEmpty = true;

  /** How often transactions have succeeded. Each success ends the rest of the unblamed ones. */
  private long successes;

  /**
   * How often a transaction that had failed alone has succeeded. That ends every rest, because the
   * others may have waited for the same cause, such as a missing nonce.
   */
  private long recoveries;

  /**
   * Whether no transaction has failed since the last recovery. The others are then tried together.
   */
  private boolean hasRecovered;

  /** The time before which no rest expires, so that retries take a small share of the time. */
  private long nextRetryNanos;

  SuspectTransactions(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    nextRetryNanos = nanoTime.getAsLong();
  }

  /** Returns how many transactions of a group the next draft takes, oldest first. */
  public synchronized int trialSize(Group group) {
    if (group == Group.DUE || group == Group.WOKEN && !hasRecovered) {
      return 1;
    }
    return group.size == 0 ? Integer.MAX_VALUE : group.triesFirst ? 1 : Math.max(1, group.size / 2);
  }

  public boolean isEmpty() {
    return isEmpty;
  }

  /** Returns the group of a transaction, or null while it rests. */
  public @Nullable Group groupOf(Transaction transaction) {
    return isEmpty ? Group.FRESH : groupOf(transaction.hash());
  }

  private synchronized @Nullable Group groupOf(Hash hash) {
    Entry entry = entries.get(hash);
    if (entry == null) {
      return Group.FRESH;
    }
    if (entry.group.size == 1) {
      rest(entry);
    }
    if (entry.group != Group.FRESH || !entry.hasRested) {
      return entry.group;
    }
    if (entry.recoveries < recoveries || !entry.isBlamed && entry.successes < successes) {
      return Group.WOKEN;
    }
    return nanoTime.getAsLong() - Math.max(entry.dueNanos, nextRetryNanos) >= 0 ? Group.DUE : null;
  }

  synchronized boolean isBlamed(Hash hash) {
    Entry entry = entries.get(hash);
    return entry != null && entry.isBlamed;
  }

  /** Makes a group of transactions from {@code tried}, one of which has made a draft fail. */
  public synchronized void onFailed(List<Transaction> failed, Group tried, boolean isDisputed) {
    Group group = new Group(tried.isRetry, failed.size() == 1 ? 0 : failed.size());
    group.triesFirst = tried.size == 0;
    hasRecovered = false;
    for (Transaction each : failed) {
      Entry entry = entry(each.hash());
      entry.group.size = 0; // The rest of the earlier group need not fail.
      entry.group = group;
      entry.isDisputed |= isDisputed;
    }
  }

  /**
   * Lets a transaction that has failed alone rest for as long as it has been failing. Returns
   * whether this failure blames it.
   *
   * @param pauseNanos the time in which no rest expires, if this was a retry
   */
  public synchronized boolean onFailedAlone(Hash hash, long pauseNanos, boolean isDisputed) {
    Entry entry = entry(hash);
    boolean blames = !entry.isBlamed && entry.hasRested && entry.successes < successes;
    entry.isBlamed |= blames;
    entry.isDisputed |= isDisputed;
    if (entry.hasRested) {
      nextRetryNanos = nanoTime.getAsLong() + Math.min(pauseNanos, MAX_PAUSE_NANOS);
    }
    entry.hasFailedAlone = true;
    hasRecovered = false;
    rest(entry);
    return blames;
  }

  private void rest(Entry entry) {
    long now = nanoTime.getAsLong();
    entry.sinceNanos = entry.hasRested ? entry.sinceNanos : now;
    long pause = Math.max(now - entry.sinceNanos, MIN_PAUSE_NANOS);
    entry.dueNanos = now + Math.min(pause, MAX_PAUSE_NANOS);
    entry.hasRested = true;
    entry.successes = successes;
    entry.recoveries = recoveries;
    entry.group.size = 0;
    entry.group = Group.FRESH;
  }

  /** Records that the application has built or accepted a block with transactions. */
  public synchronized void onSuccess() {
    successes++;
  }

  /**
   * Clears the transactions that were added to a successful draft, except the disputed ones in its
   * payload, which only a decision can clear. Returns whether there is such a one.
   */
  public synchronized boolean onPassed(List<Transaction> passed, Payload built) {
    Set<Transaction> taken = isEmpty ? Set.of() : new HashSet<>(built.transactions());
    boolean isDisputed = false;
    for (Transaction each : isEmpty ? List.<Transaction>of() : passed) {
      Entry entry = entries.get(each.hash());
      if (entry != null && entry.isDisputed && taken.contains(each)) {
        isDisputed = true;
      } else {
        remove(each.hash(), false);
      }
    }
    return isDisputed;
  }

  synchronized void onDecided(List<Transaction> decided) {
    for (Transaction each : isEmpty ? List.<Transaction>of() : decided) {
      remove(each.hash(), true);
    }
  }

  /** Makes one group of all suspects but the blamed ones, because an outage has made them fail. */
  public synchronized void merge() {
    Group all = new Group(false, 0);
    entries.values().forEach(entry -> entry.group = entry.isBlamed ? Group.FRESH : all);
  }

  /** Forgets all transactions, or all that are not blamed. */
  synchronized void forget(boolean keepsBlamed) {
    entries.values().removeIf(entry -> !(keepsBlamed && entry.isBlamed));
    isEmpty = entries.isEmpty();
  }

  private void remove(Hash hash, boolean isDecided) {
    Entry entry = entries.remove(hash);
    if (entry != null) {
      entry.group.size = Math.max(0, entry.group.size - 1);
      entry.group.triesFirst = isDecided && !entry.isDisputed;
      recoveries += entry.hasFailedAlone ? 1 : 0;
      hasRecovered |= entry.hasFailedAlone;
      isEmpty = entries.isEmpty();
    }
  }

  private Entry entry(Hash hash) {
    if (entries.size() == CAPACITY && !entries.containsKey(hash)) {
      entries.pollFirstEntry();
    }
    isEmpty = false;
    return entries.computeIfAbsent(hash, _ -> new Entry());
  }
}
