package io.hotshot4j.runtime.internal.loop;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.internal.EffectList;
import io.hotshot4j.core.internal.InternalEffect;
import io.hotshot4j.runtime.internal.context.PeerTable;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.verify.Arrival;
import io.hotshot4j.runtime.internal.verify.Arrivals;
import io.hotshot4j.runtime.internal.verify.ReplicaProgress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the replica. Completions come first, then due timers, then messages, until there are others
 * again: a flood of messages cannot starve them. Whatever comes out of a turn as an exception is
 * fatal.
 */
public final class ReplicaLoop implements Executor {
  /** Carries out all effects of the replica. */
  public interface Effects extends Effect.Visitor, InternalEffect.Visitor {}

  private static final int MESSAGES_PER_TURN = 64;

  /** How soon it is looked again whether messages may be taken. */
  private static final long CLOSED_NANOS = 10_000_000L;

  private final Scheduling scheduling;
  private final Timers timers = new Timers();
  private final PeerTable peers;
  private final Loop loop;
  private final ConcurrentLinkedQueue<Runnable> completions = new ConcurrentLinkedQueue<>();
  private final ArrayDeque<Input> inputs = new ArrayDeque<>();
  private @Nullable Arrivals arrivals;
  private @Nullable Effects effects;
  private Runnable beforeIdle = () -> {};
  private Backpressure backpressure = new Backpressure(Optional::empty, why -> {});
  private Predicate<Input> elsewhere = input -> false;
  private Replica replica;
  private @Nullable Runnable first;
  private BooleanSupplier held = () -> false;
  private Consumer<Input.PeerChanged> peerWatcher = change -> {};
  private boolean retired;
  private boolean stepping;
  private volatile boolean halted;
  private volatile ReplicaStatus status;
  private volatile ReplicaProgress progress = ReplicaProgress.START;

  public ReplicaLoop(
      Scheduling scheduling, Replica replica, PeerTable peers, Consumer<Throwable> onFailure) {
    this.scheduling = scheduling;
    this.replica = replica;
    this.peers = peers;
    this.status = replica.status();
    this.loop = scheduling.urgentLoop("replica", this::turn, onFailure);
    publish();
  }

  /** The replica does not get what this takes of the messages that arrive. */
  public void divert(Predicate<Input> elsewhere) {
    this.elsewhere = elsewhere;
  }

  /** Messages wait in the inbox while this holds. */
  public void holdWhile(BooleanSupplier condition) {
    held = condition;
  }

  /** Has a watcher told what the transport reports, after the replica. */
  public void watchPeers(Consumer<Input.PeerChanged> watcher) {
    peerWatcher = watcher;
  }

  /** The current replica gets no more inputs. Not within a step. */
  public void retire() {
    retired = true;
    timers.cancelAllKinds();
  }

  /** Continues with another replica, and returns the previous one. Not within a step. */
  public Replica replace(Replica next) {
    Replica previous = replica;
    timers.cancelAllKinds();
    replica = next;
    retired = false;
    publish();
    return previous;
  }

  /**
   * Begins.
   *
   * @param first runs before anything else, and starts the replica
   * @param arrivals messages from peers
   * @param effects carries out what the replica wants
   * @param backpressure whether messages are taken
   * @param beforeIdle run at the end of each turn
   */
  public void start(
      Runnable first,
      Arrivals arrivals,
      Effects effects,
      Backpressure backpressure,
      Runnable beforeIdle) {
    this.backpressure = backpressure;
    this.arrivals = arrivals;
    this.effects = effects;
    this.beforeIdle = beforeIdle;
    this.first = first;
    loop.start();
  }

  /** Runs a completion on the replica thread. Never dropped; bounded by what is outstanding. */
  @Override
  public void execute(Runnable completion) {
    completions.add(completion);
    loop.wake();
  }

  /** Hands an input to the replica in its next turn. Any thread. */
  public void post(Input input) {
    execute(() -> step(input));
  }

  /** There is something new in the inbox, the pool or the peer table. Any thread. */
  public void wake() {
    loop.wake();
  }

  /** Nothing is handed to the replica any more. Any thread. */
  public void halt() {
    halted = true;
    loop.wake();
  }

  public void close() {
    halt();
    loop.close();
  }

  public Timers timers() {
    return timers;
  }

  public ReplicaStatus status() {
    return status;
  }

  /** On the replica thread. */
  public boolean knowsCertifiedBlock() {
    return replica.knowsCertifiedBlock();
  }

  public ReplicaProgress progress() {
    return progress;
  }

  private long turn() {
    Arrivals messages = arrivals;
    if (halted || messages == null) {
      return Turn.IDLE;
    }
    Runnable starting = first;
    if (starting != null) {
      first = null;
      starting.run();
    }
    for (Runnable next = completions.poll(); next != null; next = completions.poll()) {
      next.run();
    }
    for (Input.PeerChanged change : peers.takeChanges()) {
      step(change);
      peerWatcher.accept(change);
    }
    fireTimers();
    int left = MESSAGES_PER_TURN;
    boolean open = isOpen();
    while (open && messages.deliverNext(this::take)) {
      left--;
      if (left == 0 || !completions.isEmpty() || timers.untilNext(scheduling.nanoTime()) <= 0) {
        break;
      }
      open = isOpen();
    }
    beforeIdle.run();
    if (halted) {
      return Turn.IDLE;
    }
    boolean wait = !messages.isEmpty();
    if (!completions.isEmpty() || open && wait || peers.hasChanges()) {
      return 0;
    }
    long untilNext = timers.untilNext(scheduling.nanoTime());
    return wait ? Math.min(untilNext, CLOSED_NANOS) : untilNext;
  }

  private boolean isOpen() {
    return !held.getAsBoolean() && backpressure.isOpen();
  }

  private void fireTimers() {
    long now = scheduling.nanoTime();
    for (Timers.Timer due = timers.pollDue(now); due != null; due = timers.pollDue(now)) {
      due.fire();
    }
  }

  /**
   * Hands an input to the replica and carries out what it wants. What that leads to at once is
   * handed over afterwards, in order. On the replica thread.
   */
  public void step(Input input) {
    inputs.add(input);
    if (!stepping) {
      step();
    }
  }

  /**
   * The same for an input that the replica may count on something with, which is in memory from now
   * on. Never within a step, in which the replica counts on what is there.
   */
  public void take(Arrival arrival) {
    if (stepping) {
      throw new IllegalStateException("payload memory must not change during a replica step");
    }
    if (arrival.isTask()) {
      arrival.keep().get();
    } else if (!elsewhere.test(arrival.input()) && arrival.isFor(status.record().epoch())) {
      arrival.keep().get().forEach(this::step);
      step(arrival.input());
    }
  }

  private void step() {
    Effects visitor = effects;
    if (inputs.isEmpty() || visitor == null) {
      return;
    }
    stepping = true;
    for (Input input = inputs.poll(); input != null && !halted; input = inputs.poll()) {
      if (!retired) {
        execute(replica.step(scheduling.nanoTime(), input), visitor);
      }
    }
    stepping = false;
    publish();
  }

  /** Calls one of the replica's methods that work like a step. Not within a step. */
  public void call(BiFunction<Replica, Long, List<Effect>> method) {
    if (!retired && !halted) {
      stepping = true;
      execute(method.apply(replica, scheduling.nanoTime()), Objects.requireNonNull(effects));
      stepping = false;
      step();
      publish();
    }
  }

  private void execute(List<Effect> wanted, Effects visitor) {
    ((EffectList<Effect>) wanted).execute(effect -> effect.accept(visitor), visitor, () -> halted);
  }

  private void publish() {
    ReplicaStatus now = replica.status();
    status = now;
    progress =
        new ReplicaProgress(
            View.max(now.view(), now.decided().view()),
            now.record().highQc().view(),
            now.decided().view(),
            now.decided().height());
  }
}
