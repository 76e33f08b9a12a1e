package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Receives frames and runs the startup tasks that need peers before the replica exists. It answers
 * snapshot requests at once with "no snapshot", because in a new network all members ask each
 * other. Frames that no task keeps are dropped until the running node takes over.
 */
final class StartupLoop implements InboundHandler {
  /** A step of the start that exchanges frames with peers. */
  interface Task {
    /**
     * Passes a received frame to this task, and returns whether the task has queued it, so that the
     * loop must wake. Any thread.
     */
    boolean offer(PeerId from, Bytes frame);

    /**
     * Does the task's due work on the startup loop, and returns the nanoseconds until it should run
     * again, or {@link Turn#IDLE} to wait until the loop is woken.
     */
    default long turn() {
      return Turn.IDLE;
    }
  }

  /** An upper bound on the length of a snapshot request's frame. */
  private static final int MAX_REQUEST_BYTES = 128;

  private final NodeContext node;
  private final Loop loop;
  private final List<Task> tasks = new CopyOnWriteArrayList<>();

  /** Completes with the reason once the loop has failed or been closed. */
  private final CompletableFuture<Throwable> ended = new CompletableFuture<>();

  private volatile CompletableFuture<Void> nextTurn = new CompletableFuture<>();
  private volatile @Nullable InboundHandler inside;

  StartupLoop(NodeContext node) {
    this.node = node;
    this.loop = node.scheduling().loop("startup", this::turn, ended::complete);
    node.onClose(this::close);
  }

  void start() {
    loop.start();
  }

  void wake() {
    loop.wake();
  }

  private void close() {
    loop.close();
    ended.complete(new IllegalStateException("closed"));
  }

  void add(Task task) {
    tasks.add(task);
    loop.wake();
  }

  /** Removes a task, and waits until the loop is no longer running it. */
  void remove(Task task) {
    tasks.remove(task);
    CompletableFuture<Void> turned = new CompletableFuture<>();
    nextTurn = turned;
    loop.wake();
    node.scheduling().await(CompletableFuture.anyOf(turned, ended));
  }

  /**
   * Waits for a task's result. If any task has thrown, fails with the message {@code otherwise}.
   */
  <T> T await(CompletableFuture<T> result, String otherwise) {
    // Unlike a callback on ended, anyOf is released with the result. A long fetch waits many times.
    var _ =
        CompletableFuture.anyOf(result, ended)
            .thenRun(() ->
                Optional.ofNullable(ended.getNow(null)).ifPresent(result::completeExceptionally));
    loop.wake();
    return node.await(result, otherwise);
  }

  private long turn() {
    nextTurn.complete(null);
    long pause = Turn.IDLE;
    for (Task task : tasks) {
      pause = Math.min(pause, task.turn());
    }
    return pause;
  }

  /**
   * Ends the startup loop, and passes all further frames and peer changes to the running node's
   * handler.
   */
  void open(InboundHandler frames) {
    inside = frames;
    close();
  }

  @Override
  public Admission onFrame(PeerId from, ByteBuffer frame) {
    InboundHandler frames = inside;
    if (frames != null) {
      return frames.onFrame(from, frame);
    }
    Optional<Admission> dropped = node.net().dropIfTooLong(from, frame);
    if (dropped.isPresent()) {
      return dropped.get();
    }
    Bytes bytes = Bytes.wrap(frame);
    if (WireCodec.isOfLaterKind(bytes)) {
      return Admission.ACCEPTED;
    }
    if (isRequest(bytes)) {
      node.net().outbound().send(from, SnapshotResponse.NONE);
    } else {
      for (Task task : tasks) {
        if (task.offer(from, bytes)) {
          loop.wake();
        }
      }
    }
    return Admission.ACCEPTED;
  }

  private boolean isRequest(Bytes frame) {
    try {
      return frame.length() <= MAX_REQUEST_BYTES
          && node.net().codec().decode(frame) instanceof SnapshotRequest;
    } catch (DecodeException _) {
      return false;
    }
  }

  @Override
  public void onPeer(PeerId peer, boolean present) {
    InboundHandler frames = inside;
    if (frames != null) {
      frames.onPeer(peer, present);
    } else {
      node.net().peers().note(peer, present);
      loop.wake();
    }
  }
}
