package io.hotshot4j.client;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Signals that a request to a node has failed, and why. It has no stack trace, because nodes can
 * cause many.
 */
final class NodeFault extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private enum Kind {
    NODE,
    SILENT,
    UNDELIVERED,
    FULL,
    REQUEST,
    UNREADABLE,
    RELEASE
  }

  private final Kind kind;
  private final AtomicBoolean reported = new AtomicBoolean();

  private NodeFault(String reason, Kind kind) {
    super(reason, null, false, false);
    this.kind = kind;
  }

  /** Returns a fault of this node, after which the next node may succeed. */
  static NodeFault of(String reason) {
    return new NodeFault(reason, Kind.NODE);
  }

  /**
   * Returns the fault of a node that is unreachable or silent, so that further requests would fail
   * too.
   */
  static NodeFault silence(String reason) {
    return new NodeFault(reason, Kind.SILENT);
  }

  /**
   * Returns the fault of a request that did not get through, although one in another form might.
   */
  static NodeFault undelivered(String reason) {
    return new NodeFault(reason, Kind.UNDELIVERED);
  }

  /** Returns the fault of a node whose pool is full for now. */
  static NodeFault full(String reason) {
    return new NodeFault(reason, Kind.FULL);
  }

  /** Returns the fault of an invalid request, which every honest node refuses. */
  static NodeFault refusal(String reason) {
    return new NodeFault(reason, Kind.REQUEST);
  }

  /**
   * Returns the fault for a proven protocol version that this release cannot verify, whichever node
   * answers.
   */
  static NodeFault upgrade(String reason) {
    return new NodeFault(reason, Kind.RELEASE);
  }

  /**
   * Returns the fault for a block whose contents cannot be verified, because the network has a DA
   * committee and the block predates protocol version 3. Only another node's proof that the
   * namespace is absent from the block can help.
   */
  static NodeFault unreadable(String reason) {
    return new NodeFault(reason, Kind.UNREADABLE);
  }

  /** Throws a fault if {@code objection} holds a reason why a response failed verification. */
  static void refuse(Optional<String> objection) {
    if (objection.isPresent()) {
      throw of("the response failed verification: " + objection.get());
    }
  }

  boolean isUnreadable() {
    return kind == Kind.UNREADABLE;
  }

  boolean isSilence() {
    return kind == Kind.SILENT;
  }

  boolean isUndelivered() {
    return kind == Kind.UNDELIVERED;
  }

  boolean isFull() {
    return kind == Kind.FULL;
  }

  boolean isRefusal() {
    return kind == Kind.REQUEST;
  }

  boolean needsUpgrade() {
    return kind == Kind.RELEASE;
  }

  /**
   * Returns true only on the first call. The transactions of a batch share one fault, and only one
   * of them should report it.
   */
  boolean claimReport() {
    return !reported.getAndSet(true);
  }

  /** Returns why the request failed. */
  String reason() {
    return String.valueOf(getMessage());
  }
}
