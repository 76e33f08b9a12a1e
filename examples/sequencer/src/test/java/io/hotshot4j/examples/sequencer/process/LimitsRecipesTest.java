package io.hotshot4j.examples.sequencer.process;

import static io.hotshot4j.examples.sequencer.process.Operator.API;
import static io.hotshot4j.examples.sequencer.process.Operator.assertDecides;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Machine;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Recipe;
import io.hotshot4j.harness.Site;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Operators raise the limits of a block by the recipes of their guide, word for word. */
@Tag("slow")
@Timeout(600)
class LimitsRecipesTest {
  private static final String RAISED = "8388608 bytes and 20000 transactions";

  private final Recipe start = Recipe.of("network/deploy.md", "--peer-port 20020");
  private final Recipe status = Recipe.of("network/members.md", "members status");
  private final Recipe proposal = Recipe.of("network/members.md", "--max-block-size");

  @Test
  void aRaiseWaitsForAMemberWithTooLittleHeap(@TempDir Path directory) {
    try (Site site = new Site(directory)) {
      List<Machine> members = Operator.prepareMembers(site);
      Machine first = members.getFirst();
      Machine small = members.getLast();
      members.forEach(member -> setHeap(member, member == small ? "512m" : "1g"));
      Program cdn =
          Operator.prepare(site, "cdn").start(Recipe.of("network/deploy.md", "-n 4 --genesis"));
      cdn.awaitLog("nodes connect with");
      site.cdnKey(cdn.log().replaceFirst("(?s).*--cdn-url tls://(\\w+)@.*", "$1"));
      Operator.bootstrap(members, start);

      first.run(proposal);
      for (Machine member : members.subList(0, 3)) {
        member.write("change.json", first.read("change.json"));
        assertContains(
            RAISED, member.run(Recipe.of("network/members.md", "members approve")).output());
        first.write("change.json", member.read("change.json"));
      }
      Program submission = first.start(Recipe.of("network/members.md", "members submit"));
      Eventually.until(
          "only the small member is not ready",
          () -> due(small).path("obstacle").isString() && due(small).path("not_ready").size() == 1);
      String waiting = first.run(status.with("member1", "member4")).output();
      assertTrue(
          waiting.matches(
              "(?s).*\nlimits: +4194304 .*next limits: +" + RAISED + ".*obstacle: .*heap.*"),
          waiting);
      assertDecides(members);
      assertEquals(4 << 20, blockSizeAt(first, latest(first)));

      Operator.stop(small);
      setHeap(small, "1g");
      small.start(start);
      assertContains(RAISED, submission.awaitSuccess().output());
      assertDecides(members);
      assertEquals(4 << 20, blockSizeAt(first, 1));
      assertEquals(8 << 20, blockSizeAt(first, latest(first)));

      Program lowering = first.start(proposal.with("8M", "6M"));
      assertEquals(1, lowering.awaitEnd());
      assertContains("limits can only rise", lowering.log());
    }
  }

  private static void setHeap(Machine member, String size) {
    member.set("HOTSHOT4J_JAVA_OPTS", Program.JAVA_OPTIONS + " -Xmx" + size);
  }

  private static JsonNode due(Machine member) {
    return member.api(API).required("/v0/members/status").path("due");
  }

  private static long latest(Machine member) {
    return member.api(API).required("/v0/status/block-height").asLong() - 1;
  }

  private static int blockSizeAt(Machine member, long height) {
    JsonNode header = member.api(API).required("/v0/availability/header/" + height);
    return header.requiredAt("/chain_config/max_block_size").asInt();
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
