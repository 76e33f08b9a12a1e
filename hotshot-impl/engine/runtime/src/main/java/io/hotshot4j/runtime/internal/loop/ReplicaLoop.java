package io.hotshot4j.runtime.internal.loop;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.runtime.internal.context.ConnectedPeerSet;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.verify.ReplicaConsensusPosition;
import io.hotshot4j.runtime.internal.verify.ReplicaWorkItem;
import io.hotshot4j.runtime.internal.verify.VerifyingInbox;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the replica. Each iteration runs completions and events, then due timers, then messages. It
 * stops taking messages when a completion or timer is due, so a flood cannot starve those. Any
 * exception from an iteration stops the node.
 */
public final class ReplicaLoop implements Executor {

  /** The rest of the node, as the loop sees it. Called on the replica thread. */
  public interface Handler {
    void onEffect(Effect effect);

    VerifyingInbox verifyingInbox();

    /** Starts the replica, before anything else runs. */
    void onStart();

    void onEvent(ComponentNotification event);

    /** Called after the replica has learned that a peer has come or gone. */
    void onPeer(Input.PeerChanged change);

    /** Returns whether messages may be taken. Otherwise they wait in the inbox. */
    boolean isOpen();

    /** Returns whether a message has been consumed, and is not for the replica. */
    boolean intercepts(Input input);

    void afterTurn();
  }

  private static final int MESSAGES_PER_TURN = 64;

  /** How often the loop checks whether it may take messages again. */
  private static final long CLOSED_NANOS = 10_000_000L;

  private final Scheduling scheduling;
  private final Timers timers = new Timers();
  private final ConnectedPeerSet peers;
  private final Loop loop;
  private final ConcurrentLinkedQueue<Runnable> completions = new ConcurrentLinkedQueue<>();
  private final ArrayDeque<Input> inputs = new ArrayDeque<>();
  private @Nullable Handler handler;
  private Replica replica;
  private boolean started;
  private boolean retired;
  private boolean stepping;
  private volatile boolean halted;
  private volatile ReplicaStatus status;
  private volatile ReplicaConsensusPosition progress = ReplicaConsensusPosition.START;
  private boolean isHeld;

  public ReplicaLoop(NodeContext node, Replica replica) {
    this.scheduling = node.scheduling();
    this.replica = replica;
    this.peers = node.net().peers();
    this.status = replica.status();
    this.loop = scheduling.urgentLoop("replica", this::turn, node::fail);
    publish();
    var _ = node.lifecycle().halted().thenRun(this::halt);
  }

  /**
   * Stops passing inputs to the current replica, and cancels its timers. Must not be called while
   * the replica is processing an input.
   */
  public void retire() {
    retired = true;
    timers.cancelAllKinds();
  }

  /**
   * Continues with another replica, and returns the previous one. Must not be called while the
   * replica is processing an input.
   */
  public Replica replace(Replica next) {
    Replica previous = replica;
    timers.cancelAllKinds();
    replica = next;
    if (isHeld) {
      note(new Input.Held());
    }
    retired = false;
    publish();
    return previous;
  }

  /**
   * Forbids this replica and its successors to sign until {@link #release}. Must be called before
   * the loop starts.
   */
  public void hold() {
    isHeld = true;
    note(new Input.Held());
    publish();
  }

  /**
   * Returns whether {@link #hold} currently forbids the replica to sign. Runs on the replica
   * thread.
   */
  public boolean isHeld() {
    return isHeld;
  }

  /**
   * Lets the replica sign again after {@link #hold}. Must not be called while the replica is
   * processing an input.
   */
  public void release() {
    isHeld = false;
    step(new Input.HoldReleased());
  }

  /**
   * Returns the undecided blocks from the highest certificate down, or none if one is missing. On
   * the replica thread.
   */
  public List<Block> lockedBlocks() {
    return replica.lockedBlocks();
  }

  /** Starts the thread. Until then, completions and events are queued. */
  public void start(Handler node) {
    handler = node;
    loop.start();
  }

  private Handler handler() {
    return Objects.requireNonNull(handler, "The loop has not started");
  }

  /**
   * Queues a task to run on the replica thread. Tasks are never dropped; the queue is bounded by
   * the number of outstanding operations.
   */
  @Override
  public void execute(Runnable completion) {
    completions.add(completion);
    loop.wake();
  }

  /**
   * Handles an event in the loop's next iteration, in order with the other queued tasks. Any
   * thread.
   */
  public void post(ComponentNotification event) {
    execute(() -> dispatch(event));
  }

  /** Handles an event at once. On the replica thread. */
  public void dispatch(ComponentNotification event) {
    handler().onEvent(event);
  }

  /** Runs an action after a delay. On the replica thread. */
  public void after(long delayNanos, Runnable action) {
    timers.set(scheduling.nanoTime() + delayNanos, action);
  }

  /**
   * Wakes the loop because there is something new in the inbox, the pool or the peer table.
   * Thread-safe.
   */
  public void wake() {
    loop.wake();
  }

  /** Permanently stops passing inputs to the replica. Thread-safe. */
  private void halt() {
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

  /**
   * Returns the highest certificate, including one from the current step. On the replica thread.
   */
  public QuorumCertificate highQc() {
    return replica.status().record().highQc();
  }

  /**
   * Returns whether the replica has the block of its highest quorum certificate. On the replica
   * thread.
   */
  public boolean knowsCertifiedBlock() {
    return replica.knowsCertifiedBlock();
  }

  /**
   * Returns whether the replica has this block, at or above its last decided one. On the replica
   * thread.
   */
  public boolean knows(Hash leaf) {
    return replica.knows(leaf);
  }

  /** Returns whether the current replica still gets inputs. On the replica thread. */
  public boolean takesInputs() {
    return !retired && !halted;
  }

  /**
   * Tells the replica how slow this member's disk or signer is, so that it can decline to lead; see
   * {@link Input.OwnDelay}. On the replica thread.
   */
  public void setOwnDelay(long delayNanos, boolean canBuild, boolean needsTurn) {
    note(new Input.OwnDelay(delayNanos, canBuild, needsTurn));
  }

  /** Passes an input that has no effects, even before the loop starts. */
  private void note(Input input) {
    replica.step(scheduling.nanoTime(), input);
  }

  public ReplicaConsensusPosition progress() {
    return progress;
  }

  private long turn() {
    if (halted) {
      return Turn.IDLE;
    }
    Handler node = handler();
    VerifyingInbox messages = node.verifyingInbox();
    if (!started) {
      started = true;
      node.onStart();
    }
    for (Runnable next = completions.poll(); next != null; next = completions.poll()) {
      next.run();
    }
    for (Input.PeerChanged change : peers.takeChanges()) {
      step(change);
      node.onPeer(change);
    }
    fireTimers();
    int left = MESSAGES_PER_TURN;
    boolean open = node.isOpen();
    while (open && messages.deliverNext(this::take)) {
      left--;
      if (left == 0 || !completions.isEmpty() || timers.untilNext(scheduling.nanoTime()) <= 0) {
        break;
      }
      open = node.isOpen();
    }
    node.afterTurn();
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

  private void fireTimers() {
    long now = scheduling.nanoTime();
    for (Timers.Timer due = timers.pollDue(now); due != null; due = timers.pollDue(now)) {
      due.fire();
    }
  }

  /**
   * Passes an input to the replica and executes its effects. Inputs that these cause synchronously
   * follow afterwards, in order. On the replica thread.
   */
  public void step(Input input) {
    inputs.add(input);
    if (!stepping) {
      step();
    }
  }

  /**
   * Stores the payloads or shares that came with an input in memory, and then passes the input to
   * the replica. Must not be called while another input is being processed, because the replica
   * relies on that memory staying unchanged.
   */
  public void take(ReplicaWorkItem workItem) {
    if (stepping) {
      throw new IllegalStateException("payload memory must not change during a replica step");
    }
    if (workItem.isTask()) {
      workItem.keep().get();
    } else if (!handler().intercepts(workItem.input()) && workItem.isFor(status.record().epoch())) {
      workItem.keep().get().forEach(this::step);
      step(workItem.input());
    }
  }

  private void step() {
    if (inputs.isEmpty()) {
      return;
    }
    stepping = true;
    for (Input input = inputs.poll(); input != null && !halted; input = inputs.poll()) {
      if (!retired) {
        execute(replica.step(scheduling.nanoTime(), input));
      }
    }
    stepping = false;
    publish();
  }

  private void execute(List<Effect> wanted) {
    Handler node = handler();
    for (int i = 0; i < wanted.size() && !halted; i++) {
      node.onEffect(wanted.get(i));
    }
  }

  private void publish() {
    ReplicaStatus now = replica.status();
    status = now;
    progress =
        new ReplicaConsensusPosition(
            View.max(now.view(), now.decided().view()),
            now.record().highQc().view(),
            now.decided().view(),
            now.decided().height());
  }
}
