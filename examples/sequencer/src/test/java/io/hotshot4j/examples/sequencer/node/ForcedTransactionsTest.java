package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.state.SequencerChain;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.Retention;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network of one sequencer, with its databases and its HTTP API, starts to follow L1. */
class ForcedTransactionsTest {
  private static final Transaction DECIDED = transaction(7, "decided before");
  private static final Transaction REPEATED = transaction(7, "sent 16 times");
  private static final Transaction RESERVED = transaction(L1Entry.NAMESPACE, "ordinary data");
  private static final Transaction STRANDED = transaction(L1Entry.NAMESPACE, "never decided");
  private static final Transaction BEHIND = transaction(7, "accepted after it");

  private final HttpClient http = HttpClient.newHttpClient();

  private static Transaction transaction(long namespace, String text) {
    return new NamespacedTransaction(namespace, Bytes.ofUtf8(text)).toTransaction();
  }

  @Test
  @Tag("slow")
  void equalMessagesAreDeliveredAndThePositionSurvivesAnImport(@TempDir Path directory)
      throws Exception {
    Path state = directory.resolve("state");
    CdnServerOptions options =
        CdnServerOptions.of(0, 1)
            .withAddress(InetAddress.getLoopbackAddress())
            .withStartDelay(Duration.ZERO);
    try (FakeL1 l1 = new FakeL1();
        CdnServer server = CdnServer.start(options, Ed25519.verifier())) {
      String place;
      try (Sequencer node = start(state, server, Optional.empty())) {
        decide(node, RESERVED);
        place = decide(node, DECIDED);
        l1.deploy(node.gateway().genesis().orElseThrow().hash().toString(), 1);
      }
      try (AcceptedLog log =
          AcceptedLog.open(state.resolve(Identity.ACCEPTED), PoolLimits.defaults(), _ -> false)) {
        log.accept(
            List.of(STRANDED, BEHIND),
            all -> Collections.nCopies(all.size(), SubmitResult.ACCEPTED));
        assertTrue(log.commit());
      }
      IntStream.range(0, 16).forEach(_ -> l1.send(7, Bytes.ofUtf8("sent 16 times").toByteArray()));
      l1.send(7, Bytes.ofUtf8("decided before").toByteArray());
      l1.send(L1Entry.NAMESPACE, new byte[1]);
      l1.finalizeAll();
      L1Position position;
      try (Sequencer node =
          start(
              state,
              server,
              Optional.of(Ethereum.builder(List.of(l1.provider().url())).inbox(FakeL1.INBOX)))) {
        requireRefusal(node);
        position =
            Eventually.value(
                "18 messages", () -> node.gateway().l1Position().filter(it -> it.next() == 18));
        assertEquals(place, decide(node, DECIDED));
        assertTrue(decide(node, REPEATED).contains("\"index\":0"));
        Eventually.until(
            "the accepted log is empty", () -> node.gateway().submissions().pending() == 0);
        Eventually.until(
            "a later one",
            () -> get(node, "availability/transaction/hash/" + BEHIND.hash()) == 200);
        assertEquals(404, get(node, "availability/transaction/hash/" + STRANDED.hash()));
        decide(node, transaction(7, "later"));
      }
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      SequencerChain.tools(state).export(file, OptionalLong.empty(), OptionalLong.empty());
      Path imported = directory.resolve("imported");
      SequencerChain.tools(imported)
          .importChain(new ByteArrayInputStream(file.toByteArray()), "file");
      Path restored = directory.resolve("restored");
      SequencerChain.tools(state).backupWithKey(directory.resolve("backup"));
      SequencerChain.tools(restored).restore(directory.resolve("backup"));
      for (Path each : List.of(state, imported, restored)) {
        SequencerChain.tools(each).check(repair -> fail(repair));
        try (Sequencer node = start(each, server, Optional.empty())) {
          Eventually.until(
              "the position", () -> node.gateway().l1Position().equals(Optional.of(position)));
          requireRefusal(node);
        }
      }
      requireInboxCheck(directory, server);
    }
  }

  /** The position decides, whatever the provider says, even while the database is rebuilt. */
  private static void requireInboxCheck(Path directory, CdnServer server) {
    try (FakeL1 lying = new FakeL1()) {
      lying.deploy(Hash.ZERO.toString(), 1);
      for (String inbox : List.of(FakeL1.INBOX, FakeL1.SENDER)) {
        Path state = directory.resolve(inbox);
        SequencerChain.tools(state).restore(directory.resolve("backup"));
        var follower = Optional.of(Ethereum.builder(List.of(lying.provider().url())).inbox(inbox));
        try (Sequencer node = start(state, server, follower)) {
          var ended = node.ended().toCompletableFuture();
          Eventually.until(
              "a refusal or a poll",
              () ->
                  ended.isDone()
                      || node.gateway().l1Follower().orElseThrow().status().problem().isPresent());
          if (inbox.equals(FakeL1.INBOX)) {
            assertFalse(ended.isDone());
          } else {
            assertTrue(ended.isDone());
            String why = assertThrows(RuntimeException.class, ended::join).toString();
            assertTrue(why.contains("this chain follows the inbox"), why);
          }
        }
      }
    }
  }

  private static Sequencer start(Path state, CdnServer server, Optional<Ethereum.Builder> l1) {
    return Sequencer.start(
        SampleSettings.of(
            0,
            new CdnAddress("127.0.0.1", server.port()),
            Optional.empty(),
            Optional.of(state),
            Optional.empty(),
            Retention.ALL,
            l1));
  }

  private void requireRefusal(Sequencer node) {
    HttpResponse<String> answer = submit(node, STRANDED);
    assertEquals(400, answer.statusCode(), answer.body());
    assertTrue(answer.body().contains("reserved_namespace"), answer.body());
  }

  private String decide(Sequencer node, Transaction transaction) {
    return Eventually.value(
            "a decision",
            () -> Optional.of(submit(node, transaction)).filter(it -> it.statusCode() == 200))
        .body();
  }

  private HttpResponse<String> submit(Sequencer node, Transaction transaction) {
    return send(
        request(node, "submit/wait")
            .header("Content-Type", "application/octet-stream")
            .POST(HttpRequest.BodyPublishers.ofByteArray(transaction.bytes().toByteArray())));
  }

  private int get(Sequencer node, String path) {
    return send(request(node, path)).statusCode();
  }

  private static HttpRequest.Builder request(Sequencer node, String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + "/v0/" + path));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }
}
