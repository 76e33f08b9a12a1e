package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.runtime.internal.inbox.InboxFrame;
import io.hotshot4j.runtime.internal.inbox.MessageInbox;
import io.hotshot4j.transport.PeerId;
import java.util.function.Consumer;

/**
 * Verifies incoming frames on the replica thread itself. This avoids a hand-off between threads,
 * and is fastest on few cores.
 */
public final class InlineVerifyingInbox implements VerifyingInbox {
  private final MessageInbox inbox;
  private final FrameVerifier reader;
  private final Runnable wake;

  /** Creates the verifier for an inbox. {@code wake} wakes the replica's loop. */
  public InlineVerifyingInbox(MessageInbox inbox, FrameVerifier.Shared shared, Runnable wake) {
    this.inbox = inbox;
    this.reader = new FrameVerifier(shared, inbox::peek);
    this.wake = wake;
  }

  @Override
  public boolean offer(PeerId from, Bytes frame) {
    boolean taken = inbox.offer(from, frame);
    if (taken) {
      wake.run();
    }
    return taken;
  }

  @Override
  public boolean deliverNext(Consumer<ReplicaWorkItem> replica) {
    InboxFrame frame = inbox.poll();
    if (frame == null) {
      return false;
    }
    reader.read(frame).ifPresent(replica);
    inbox.release(frame);
    return true;
  }

  @Override
  public boolean isEmpty() {
    return inbox.isEmpty();
  }
}
