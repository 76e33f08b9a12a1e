package io.hotshot4j.transport;

/** What the engine did with an inbound frame. */
public enum Admission {
  /** The frame was accepted. */
  ACCEPTED,
  /** Dropped for lack of capacity. If possible, briefly stop reading from this peer. */
  OVERLOADED,
  /** Dropped because the peer misbehaved. Disconnect the peer or ignore its frames. */
  BANNED
}
