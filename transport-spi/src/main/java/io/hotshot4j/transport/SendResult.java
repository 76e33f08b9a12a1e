package io.hotshot4j.transport;

/** The local outcome of sending a frame. No result guarantees delivery. */
public enum SendResult {
  /** The frame was handed to the network. */
  SENT,
  /** Dropped because the send queue is full. The protocol retransmits what it needs. */
  BACK_PRESSURED,
  /** Dropped because no connection leads to the receiver. */
  UNREACHABLE,
  /** Dropped because the transport is closed or has not been started. */
  CLOSED
}
