package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.examples.sequencer.members.SampleMembers.genesis;
import static io.hotshot4j.examples.sequencer.members.SampleMembers.roster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.commands.ChangeProgress;
import io.hotshot4j.program.internal.commands.MembersNode;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.members.MembersStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What {@code submit} does when the node loses the change, or another one takes effect. */
class ChangeProgressTest {
  private final Membership first = Membership.of(genesis(0, 4));
  private final Change change =
      new Change(first.domain(), first.epoch(), first.committee(), 1, Instant.EPOCH, roster(1, 5));
  private final AtomicInteger submissions = new AtomicInteger();
  private volatile Optional<MembersStatus> status = Optional.empty();

  @Test
  void aLostChangeIsSubmittedAgain() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/v0/members/", this::answer);
    server.start();
    try {
      URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
      ChangeProgress progress =
          new ChangeProgress(
              new MembersNode(url, ProgramNames.SEQUENCER), change, ProgramNames.SEQUENCER);
      assertTrue(progress.next().text().contains("trying again"));

      status = status(1, null);
      assertFalse(progress.next().isDone());
      assertEquals(1, submissions.get());

      status = status(1, new MembersStatus.Held(1, change.hash().toString(), true, List.of()));
      assertTrue(progress.next().text().endsWith("to put the change into a block"));
      assertEquals(1, submissions.get());

      status = status(2, null);
      String message =
          String.valueOf(assertThrows(ProgramException.class, progress::next).getMessage());
      assertTrue(message.contains("ended with other members"), message);
    } finally {
      server.stop(0);
    }
  }

  private Optional<MembersStatus> status(long epoch, MembersStatus.@Nullable Held held) {
    return Optional.of(
        new MembersStatus(
            change.domain().genesis().toString(),
            epoch,
            1,
            1,
            true,
            MembersStatus.Limits.of(first.limits()),
            null,
            0,
            MembersStatus.Entry.of(roster(0, 4)),
            0,
            null,
            held,
            null,
            new MembersStatus.Node("", true, false, List.of(), true, null, List.of(), null)));
  }

  /** Answers every route with the status, which has the members of an epoch too. */
  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      submissions.addAndGet(exchange.getRequestMethod().equals("POST") ? 1 : 0);
      exchange.sendResponseHeaders(status.isPresent() ? 200 : 503, 0);
      exchange.getResponseBody().write(status.map(Json::bytes).orElse(new byte[0]));
    }
  }
}
