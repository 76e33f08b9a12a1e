package io.hotshot4j.transport.nats.internal;

import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;

/**
 * The session with a remote process that has completed the handshake, and the state of the messages
 * received from it.
 */
final class PeerSession {
  final VerifiedPeer contact;

  /** The lock held during {@code onFrame}. Successive sessions of a peer share it. */
  private final Object delivery;

  /** The tick of the last authenticated message. */
  volatile long heardAt;

  /** Whether the peer takes itself for a member, and so exchanges heartbeats with everybody. */
  volatile boolean claimsMembership;

  /**
   * The maximum size in bytes of a message to this peer, from its NATS server's {@code
   * max_payload}.
   */
  volatile long maxMessage = Long.MAX_VALUE;

  /** Whether this node ignores the peer. */
  volatile boolean isIgnored;

  /** The tick until which the peer's last refusal of this node counts. */
  volatile long refusesUntil = -1;

  /**
   * Whether either end ignores the other. The peer is then absent, and only ends of epochs pass.
   */
  volatile boolean isHidden;

  private final ReplayWindow[] windows;
  private final Reassembly[] unfinished;
  private boolean paused; // Guarded by delivery, like the next.
  private long pausedUntil;

  PeerSession(
      VerifiedPeer contact,
      HandshakePayload proof,
      Object delivery,
      IntSupplier maxFrame,
      Semaphore sharedRoom) {
    this.contact = contact;
    this.delivery = delivery;
    windows =
        new ReplayWindow[] {
          new ReplayWindow(proof.controlFloor()), new ReplayWindow(proof.bulkFloor())
        };
    unfinished =
        new Reassembly[] {
          new Reassembly(() -> NatsTrafficLane.MAX_CONTROL_FRAME, sharedRoom),
          new Reassembly(maxFrame, sharedRoom)
        };
  }

  ReplayWindow window(NatsTrafficLane lane) {
    return windows[lane == NatsTrafficLane.CONTROL ? 0 : 1];
  }

  Reassembly unfinished(NatsTrafficLane lane) {
    return unfinished[lane == NatsTrafficLane.CONTROL ? 0 : 1];
  }

  /**
   * Runs a task under the peer's delivery lock. Only such a task may call {@code pauseUntil} and
   * {@code isPaused}.
   */
  void inOrder(Runnable task) {
    synchronized (delivery) {
      task.run();
    }
  }

  void pauseUntil(long nanos) {
    paused = true;
    pausedUntil = nanos;
  }

  boolean isPaused(long nanos) {
    paused &= nanos - pausedUntil < 0;
    return paused;
  }

  void tick() {
    for (Reassembly each : unfinished) {
      each.tick();
    }
  }

  void close() {
    for (Reassembly each : unfinished) {
      each.close();
    }
  }
}
