package io.hotshot4j.program.internal.members;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeException;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.HttpBounds;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The HTTP routes that the {@code members} commands use. Anyone may submit a membership change,
 * even without a bearer token: the members' signatures on it are the authorization.
 */
public record MemberRoutes(MemberGateway node, Throttle large) {
  private static final String BINARY = "application/octet-stream";

  public void register(RoutesConfig routes, String base) {
    routes.get(base + "/members/status", large.around(this::status));
    routes.get(base + "/members/epoch/{epoch}", large.around(this::epoch));
    routes.post(base + "/members/change", this::submit);
  }

  record OfEpoch(long epoch, List<MembersStatus.Entry> members) {}

  private void status(Context context) throws IOException {
    Json.write(context, node.membersStatus().orElseThrow(node::notStarted));
  }

  private void epoch(Context context) throws IOException {
    long epoch = Parameters.height(context, "epoch");
    Json.write(context, new OfEpoch(epoch, MembersStatus.Entry.of(roster(node, epoch))));
  }

  /**
   * Returns the members of an epoch, or throws an {@link ApiError} if the node does not know them
   * or has not started.
   */
  public static Roster roster(MemberGateway node, long epoch) {
    Optional<Roster> roster = epoch == 0 ? Optional.empty() : node.roster(new Epoch(epoch));
    if (roster.isEmpty()) {
      throw !node.hasStarted()
          ? node.notStarted()
          : ApiError.notFound(
              "unknown_epoch", "this node does not know the members of epoch " + epoch);
    }
    return roster.get();
  }

  private void submit(Context context) throws IOException {
    // A browser sends this type for a page of another origin only if the server allows it.
    if (!BINARY.equalsIgnoreCase(context.contentType())) {
      throw ApiError.of(
          415,
          "unsupported_media_type",
          "a change must be sent as " + BINARY + "; use the command 'members submit'");
    }
    byte[] body = HttpBounds.body(context, Change.MAX_BYTES);
    try {
      Change change = Change.decode(Bytes.wrap(body));
      if (!node.submitChange(change)) {
        throw node.notStarted();
      }
      Json.write(context, change.hash().toString());
    } catch (DecodeException e) {
      throw ApiError.badRequest("malformed_change", "cannot decode the change: " + e.getMessage());
    } catch (ChangeException e) {
      throw ApiError.of(409, e.code(), String.valueOf(e.getMessage()));
    }
  }
}
