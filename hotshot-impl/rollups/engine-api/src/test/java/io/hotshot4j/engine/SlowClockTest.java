package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Hook;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** A member whose client's clock is behind. The answers are Besu's. */
class SlowClockTest {
  private static final String HEADER = "Header validation failed (FULL)";
  private static final ProposedBlock FIRST = DrivenMembers.foreign(1);

  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private final DrivenMember member = members.start();

  private static Hook invalid(String reason) {
    return (call, _) -> {
      Answer answer = Answer.status(call, "INVALID");
      ((ObjectNode) answer.result()).put("validationError", reason);
      return answer;
    };
  }

  private void rejectAndRemember(String reason) {
    member.client.once("newPayload", invalid(reason));
    member.client.always(
        call -> call.is("newPayload"), invalid("Block already present in bad block manager."));
  }

  @Test
  void aRejectionFromBeforeTheNodesStartIsNoVerdictButARepetitionOfAnOldBlockIs() {
    member.clockMillis.set(DrivenMember.millisOf(3600));
    rejectAndRemember("Block already present in bad block manager.");
    member.assertNoVerdict("restart the client", FIRST);

    member.client.clearHooks();
    rejectAndRemember(HEADER);

    member.assertRejects("INVALID", FIRST);
  }

  @Test
  void aClientWithASlowClockHasNotDivergedAndResumesAfterItsRestart() {
    rejectAndRemember(HEADER);
    member.assertNoVerdict("Synchronize the client's clock", FIRST);
    member.clockMillis.set(DrivenMember.millisOf(3600));
    CompletableFuture<Void> decided = member.startDeciding(FIRST);
    member.awaitTrouble("Synchronize the client's clock");
    Expect.await("further attempts", () -> member.statuses("newPayload").size() >= 6);
    assertFalse(member.application.status().diverged());

    member.client.clearHooks();

    Expect.result(decided);
    member.assertLabels(1, 1, 1);
  }

  @ParameterizedTest
  @CsvSource({"47, " + HEADER, "1, World state root does not match"})
  void aRejectionThatNoClockExplainsIsAVerdict(long second, String reason) {
    member.clockMillis.set(DrivenMember.millisOf(second));
    rejectAndRemember(reason);

    member.assertRejects("INVALID", FIRST);
  }
}
