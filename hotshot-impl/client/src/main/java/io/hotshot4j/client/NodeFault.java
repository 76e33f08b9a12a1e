package io.hotshot4j.client;

/** Why a node did not do what it was asked, in words. Without a stack trace: nodes make many. */
final class NodeFault extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private enum Kind {
    NODE,
    REQUEST,
    RELEASE
  }

  private final Kind kind;

  private NodeFault(String reason, Kind kind) {
    super(reason, null, false, false);
    this.kind = kind;
  }

  /** The next node may do better. */
  static NodeFault of(String reason) {
    return new NodeFault(reason, Kind.NODE);
  }

  /** The request is at fault, and every honest node says so. */
  static NodeFault refusal(String reason) {
    return new NodeFault(reason, Kind.REQUEST);
  }

  /** It is proven that this release cannot verify the answer of any node. */
  static NodeFault upgrade(String reason) {
    return new NodeFault(reason, Kind.RELEASE);
  }

  boolean isRefusal() {
    return kind == Kind.REQUEST;
  }

  boolean needsUpgrade() {
    return kind == Kind.RELEASE;
  }

  /** The reason. */
  String reason() {
    return String.valueOf(getMessage());
  }
}
