package io.hotshot4j.transport.nats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node that a change names checks its permissions at a real server. */
@Tag("slow")
class NewcomerTest {
  private static final String ALL = "'hotshot.>'";

  /** Each lacks one thing that a member needs and an observer does not. */
  private static final List<String> TOO_FEW =
      List.of(
          "publish: 'hotshot.*.observer.>'",
          "publish: {deny: 'hotshot.*.member.bulk.>'}",
          "publish: {deny: 'hotshot.*.member.*.topic.>'}",
          "publish: {deny: 'hotshot.*.member.control.peer.>'}",
          "subscribe: {deny: 'hotshot.*.observer.control.all'}");

  @RegisterExtension final Nodes nodes = new Nodes();

  private static String configuration(List<String> permissions) {
    StringBuilder users = new StringBuilder("{user: member, password: p}\n");
    for (int i = 0; i < permissions.size(); i++) {
      users.append(
          "{user: u%d, password: p, permissions: {%s}}\n".formatted(i, permissions.get(i)));
    }
    return "authorization { users: [\n" + users + "] }";
  }

  private Nodes.Node start(int number, NatsServer server, String user) {
    return nodes.start(number, Nodes.options(number, server.url()).withUser(user, "p"));
  }

  private static void name(Nodes.Node node) {
    node.transport.onMembersNamed(Set.of(Nodes.peer(0), Nodes.peer(node.number)));
  }

  private static void awaitDenial(Nodes.Node node) {
    Nodes.await(
        "a denial for node " + node.number,
        () -> node.transport.membershipProblem().orElseThrow().contains("Permissions Violation"));
  }

  @Test
  void aNewcomerWithoutAMembersPermissionsSaysSoAndRemainsAnObserver() {
    try (NatsServer server = NatsServer.start(configuration(TOO_FEW))) {
      Nodes.Node member = start(0, server, "member");
      for (int i = 0; i < TOO_FEW.size(); i++) {
        Nodes.Node newcomer = start(7 + i, server, "u" + i);
        Nodes.meet(member, newcomer);
        assertEquals(Optional.empty(), newcomer.transport.membershipProblem());
        name(newcomer);
        awaitDenial(newcomer);
        newcomer.reaches(member, 20_000 + i);
        assertEquals(Optional.empty(), newcomer.problem);
        newcomer.transport.onMembersNamed(Set.of());
        assertEquals(Optional.empty(), newcomer.transport.membershipProblem());
      }
      nodes.close();
    }
  }

  @Test
  void permissionsThatAreGrantedLaterAreNoticed() throws Exception {
    try (NatsServer server = NatsServer.start(configuration(TOO_FEW.subList(0, 1)))) {
      Nodes.Node newcomer = start(7, server, "u0");
      Nodes.await("the start", newcomer.started::isDone);
      name(newcomer);
      awaitDenial(newcomer);
      String problem = newcomer.transport.membershipProblem().orElseThrow();
      assertTrue(problem.startsWith(server.url()) && problem.contains("credentials"), problem);
      server.reload(configuration(List.of("publish: " + ALL + ", subscribe: " + ALL)));
      Nodes.await("the permission", () -> newcomer.transport.membershipProblem().isEmpty());
      nodes.close();
    }
  }
}
