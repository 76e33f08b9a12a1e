package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Setup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Times are seconds from now, and -1 is never. A client's fork is a name and its time. */
class ForkCheckTest {
  private static final long NOW = Setup.GENESIS_TIME;

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private final DrivenMember member = members.start();

  private void answer(String forks) {
    ObjectNode config = JsonNodeFactory.instance.objectNode();
    List<String> all = List.of(forks.split(";", -1));
    describe(config.putObject("current"), all.get(0));
    if (all.size() > 1) {
      describe(config.putObject("next"), all.get(1));
      describe(config.putObject("last"), all.getLast());
    }
    member.client.clearHooks();
    member.client.always(call -> call.is("eth_config"), (call, _) -> Answer.result(call, config));
  }

  private static void describe(ObjectNode json, String fork) {
    List<String> words = List.of(fork.split(" ", -1));
    json.put("activationTime", words.size() == 1 ? 0 : NOW + Long.parseLong(words.get(1)));
    ObjectNode contracts = json.putObject("precompiles").put("ECREC", "0x01");
    if (!words.get(0).equals("cancun")) {
      contracts.put(words.contains("renamed") ? "G1_ADD" : "BLS12_G1ADD", "0x0b");
    }
    if (words.get(0).equals("osaka")) {
      contracts.put(
          words.contains("renamed") ? "P256_VERIFY" : "P256VERIFY", "0x%040x".formatted(0x100));
    }
    ObjectNode system = json.putObject("systemContracts").put("BEACON_ROOTS_ADDRESS", "0x01");
    json.putObject("blobSchedule").put("max", words.contains("copy") ? "osaka" : fork);
    if (words.contains("system")) {
      system.put("BUILDER_EXIT_CONTRACT_ADDRESS", "0x04");
    }
    if (words.contains("precompile")) {
      contracts.put("NEW", "0x%040x".formatted(0x12));
    }
  }

  private ForkCheck checkOf(long prague, long osaka) {
    ForkSchedule forks =
        ForkSchedule.cancun()
            .withPrague(prague == -1 ? Setup.NEVER : NOW + prague)
            .withOsaka(osaka == -1 ? Setup.NEVER : NOW + osaka);
    return new ForkCheck(member.connection.api(), forks, () -> Instant.ofEpochSecond(NOW));
  }

  @ParameterizedTest
  @CsvSource({
    "-1, -1, cancun, true",
    "-999, -1, prague, true",
    "-5, -1, prague -5, true",
    "-5, -1, prague -5 renamed, true",
    "-999, -500, prague;osaka -500 renamed, true",
    "-999, -500, prague;osaka -500, true",
    "-999, 500, prague;osaka 500, true",
    "-999, 500, prague;osaka 500;osaka 900, true",
    "100, 500, cancun;prague 100;osaka 500, true",
    "-999, -1, prague;osaka 500, false",
    "-999, 500, prague, false",
    "-999, 499, prague;osaka 500, false",
    "-999, 501, prague;osaka 500, false",
    "100, -1, cancun;prague 100;osaka 500, false",
    "-999, -1, osaka, false",
    "-999, -999, osaka;osaka 500, true",
    "-999, -999, osaka;osaka 500 system, false",
    "-999, -999, osaka;osaka 500;osaka 900 precompile, false",
    "-999, -999, osaka;osaka 500 copy, false",
    "-999, -999, osaka -500 system, false"
  })
  void aDifferenceIsFoundBeforeTheFork(long prague, long osaka, String client, boolean agree) {
    answer(client);

    assertEquals(agree, checkOf(prague, osaka).check().isEmpty());
  }

  @Test
  void aClientWithoutTheMethodIsNotChecked() {
    assertEquals(Optional.empty(), checkOf(-999, 500).check());
    assertEquals(0, member.application.status().failedCalls());
  }

  @Test
  void aStartingMemberReportsBothSchedulesAndStaysReady() {
    answer("prague;osaka 500");
    member.restart();

    Expect.await("the check", () -> member.application.status().forkMismatch().isPresent());
    assertEquals(
        "the node has Cancun, Prague from 0, but its client has Prague from 0, Osaka from "
            + (NOW + 500),
        member.application.status().forkMismatch().orElseThrow());
    assertEquals(Optional.empty(), member.application.unreadyReason());
  }
}
