package io.hotshot4j.program.internal.members;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.http.ApiError;
import java.util.Optional;

/** The operations of a node that {@link MemberRoutes} uses. */
public interface MemberGateway {
  /**
   * Submits a membership change to the node, or returns false if the node has not started.
   *
   * @throws io.hotshot4j.node.members.ChangeException if the change is refused
   */
  boolean submitChange(Change change);

  /** Returns the members and any pending membership change; empty if the node has not started. */
  Optional<MembersStatus> membersStatus();

  /** Returns the members of an epoch with their addresses, if this node knows them. */
  Optional<Roster> roster(Epoch epoch);

  /** Returns whether the node has started. */
  boolean hasStarted();

  /** Returns the error for a request that needs a node that has started. */
  ApiError notStarted();
}
