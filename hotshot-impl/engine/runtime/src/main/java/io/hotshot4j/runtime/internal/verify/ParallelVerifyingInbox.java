package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.runtime.internal.inbox.InboxFrame;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Verifies incoming frames on several lanes (threads). A peer always has the same lane, so its
 * messages stay in order. A frame counts against its inbox's limit until the replica has seen it,
 * so the verified messages are bounded too.
 */
public final class ParallelVerifyingInbox implements VerifyingInbox {
  /**
   * The interval at which a verification thread checks whether the switch to the next epoch has
   * finished.
   */
  private static final long SWITCH_NANOS = 1_000_000L;

  private record Done(VerifyLane lane, InboxFrame frame, ReplicaWorkItem arrival) {}

  private final List<VerifyLane> lanes = new ArrayList<>();
  private final ConcurrentLinkedQueue<Done> done = new ConcurrentLinkedQueue<>();

  /**
   * Verified responses with block ranges that this node has requested. They reach the replica
   * before other messages, just as they are verified before them.
   */
  private final ConcurrentLinkedQueue<Done> ranges = new ConcurrentLinkedQueue<>();

  private final Runnable wake;

  /** Starts a verification thread for each inbox. */
  public ParallelVerifyingInbox(
      Scheduling scheduling,
      int count,
      Supplier<MessageInbox> inboxes,
      FrameVerifier.Shared shared,
      Runnable wake,
      Consumer<Throwable> onFailure) {
    this.wake = wake;
    for (int i = 0; i < count; i++) {
      lanes.add(new VerifyLane(scheduling, "verify" + i, inboxes.get(), shared, onFailure));
    }
    lanes.forEach(lane -> lane.loop.start());
  }

  private final class VerifyLane {
    private final MessageInbox inbox;
    private final FrameVerifier reader;
    private final KnownEpochs epochs;
    private final Loop loop;

    VerifyLane(
        Scheduling scheduling,
        String name,
        MessageInbox inbox,
        FrameVerifier.Shared shared,
        Consumer<Throwable> onFailure) {
      this.inbox = inbox;
      this.epochs = shared.epochs();
      this.reader = new FrameVerifier(shared, inbox::peek);
      this.loop = scheduling.loop(name, this::turn, onFailure);
    }

    private long turn() {
      if (epochs.isSwitching()) {
        return SWITCH_NANOS;
      }
      InboxFrame frame = inbox.poll();
      if (frame == null) {
        return Turn.IDLE;
      }
      reader
          .read(frame)
          .ifPresentOrElse(
              arrival -> {
                (frame.isRange() && !arrival.isTask() ? ranges : done)
                    .add(new Done(this, frame, arrival));
                wake.run();
              },
              () -> inbox.release(frame));
      return 0;
    }
  }

  @Override
  public boolean offer(PeerId from, Bytes frame) {
    VerifyLane lane = lanes.get(Math.floorMod(from.hashCode(), lanes.size()));
    boolean taken = lane.inbox.offer(from, frame);
    if (taken) {
      lane.loop.wake();
    }
    return taken;
  }

  @Override
  public boolean deliverNext(Consumer<ReplicaWorkItem> replica) {
    Done next = ranges.isEmpty() ? done.poll() : ranges.poll();
    if (next == null) {
      return false;
    }
    replica.accept(next.arrival());
    next.lane().inbox.release(next.frame());
    return true;
  }

  @Override
  public boolean isEmpty() {
    return done.isEmpty() && ranges.isEmpty();
  }

  /** Stops the verification threads. */
  public void close() {
    lanes.forEach(lane -> lane.loop.close());
  }
}
