package io.hotshot4j.chaos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.NodeApi.Answer;
import io.hotshot4j.harness.ProcessNetwork;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Ten members, four of which keep the payloads. */
@Timeout(240)
@Tag("slow")
class DispersalTest {
  private static final int MEMBERS = 10;
  private static final int COMMITTEE = 4;

  /**
   * One of the four is killed: transactions are decided. All four lose their disks: a member that
   * kept nothing but its share gets the payload from the shares of the six.
   */
  @Test
  void payloadsOutliveTheCommitteeThatKeptThem(@TempDir Path directory) {
    try (ProcessNetwork network =
        Launch.quickNetwork(directory, MEMBERS, "--da-committee=" + COMMITTEE)) {
      network.members().forEach(node -> network.configure(node, List.of("--retrieval=false")));
      network.start();
      List<Integer> committee = new ArrayList<>(network.members());
      committee.removeIf(node -> index(network, node) >= COMMITTEE);
      assertEquals(COMMITTEE, committee.size());
      List<Integer> others = new ArrayList<>(network.members());
      others.removeAll(committee);
      int keeper = committee.get(1);
      int other = others.get(0);

      network.sequencer(committee.get(0)).kill();
      List<JsonNode> decided = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        // Not to the observed member: it would fetch payloads while its transaction is pending.
        String hash = submit(network, i % 2 == 0 ? others.get(1) : keeper, i);
        decided.add(network.api(keeper).awaitTransaction(hash));
      }
      long last = decided.get(3).path("block_height").longValue(0);
      network.awaitHeight(other, last);
      // What it has led itself it has.
      long height = sync(network, other).at("/missing_payloads/0").asLong();
      assertTrue(height > 0, "it lacks a payload: " + sync(network, other));
      Answer missing = network.api(other).get(payload(height)).orElseThrow();
      assertEquals(404, missing.status());
      assertEquals("missing_payload", missing.body().path("code").asString());
      JsonNode original = network.api(keeper).get(payload(height)).orElseThrow().body();

      for (int node : committee) {
        network.sequencer(node).close();
        ProcessNetwork.wipe(network.state(node));
      }
      network.sequencer(other).kill();
      network.start(other);
      // A member that retrieves nothing proposes what was decided again, and payloads come in any
      // order: where a transaction stands first is known when all are there.
      Eventually.until(
          "node " + other + " has all payloads, log:\n" + network.sequencer(other).tail(),
          () -> sync(network, other).path("missing_payloads").toString().equals("[]"));
      for (JsonNode transaction : decided) {
        assertEquals(
            transaction.path("block_height"),
            network
                .api(other)
                .awaitTransaction(transaction.path("hash").asString())
                .path("block_height"));
      }
      assertTrue(
          original.equals(network.api(other).get(payload(height)).orElseThrow().body()),
          "another payload at height " + height);
    }
  }

  private static String payload(long height) {
    return "/v0/availability/payload/" + height;
  }

  private static JsonNode sync(ProcessNetwork network, int node) {
    return network.api(node).awaitAnswer("/v0/node/sync-status").body();
  }

  /** The index of a node among the members, from its log. */
  private static int index(ProcessNetwork network, int node) {
    Matcher matcher =
        Pattern.compile("network started: member (\\d+) of").matcher(network.sequencer(node).log());
    assertTrue(matcher.find(), network.sequencer(node).tail());
    return Integer.parseInt(matcher.group(1));
  }

  private static String submit(ProcessNetwork network, int node, int number) {
    byte[] payload = ("transaction " + number).repeat(1000).getBytes(StandardCharsets.UTF_8);
    return network
        .api(node)
        .submit(1, payload)
        .filter(Answer::isOk)
        .orElseThrow()
        .body()
        .asString("");
  }
}
