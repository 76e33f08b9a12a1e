package io.hotshot4j.api;

import java.util.Locale;
import java.util.Objects;

/**
 * The implementation of {@link NodeReadiness}, and the methods that derive a node's readiness from
 * its status.
 */
record DefaultNodeReadiness(Reason reason, String detail) implements NodeReadiness {

  DefaultNodeReadiness {
    Objects.requireNonNull(reason, "reason");
    Objects.requireNonNull(detail, "detail");
  }

  static NodeReadiness ignoringLag(NodeStatus status) {
    if (status.state() != NodeState.RUNNING) {
      return new DefaultNodeReadiness(Reason.NOT_RUNNING, "the node is " + status.state());
    }
    if (status.rejoining().isPresent()) {
      return new DefaultNodeReadiness(
          Reason.REJOINING,
          "joining: %s; %s"
              .formatted(
                  status.rejoining().get(),
                  status.connected() ? "waiting for the other members" : withoutQuorum(status)));
    }
    if (!status.connected()) {
      return new DefaultNodeReadiness(Reason.NOT_CONNECTED, withoutQuorum(status));
    }
    String role = status.role().name().toLowerCase(Locale.ROOT);
    return new DefaultNodeReadiness(Reason.READY, role + " in view " + status.view());
  }

  /**
   * Describes the lack of a quorum. Appends the transport's connection problem if there is one,
   * such as a refused connection, in place of the usual advice to start the other members, which
   * would then mislead.
   */
  private static String withoutQuorum(NodeStatus status) {
    return "waiting for a quorum of members, peers present: "
        + status.peersPresent()
        + "; "
        + status
            .connectionProblem()
            .orElse("start the other members, or check the network between them");
  }

  @Override
  public String toString() {
    return reason + ": " + detail;
  }
}
