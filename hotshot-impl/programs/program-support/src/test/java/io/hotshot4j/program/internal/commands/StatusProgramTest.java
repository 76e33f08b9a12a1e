package io.hotshot4j.program.internal.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.members.MembersStatus;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusProgramTest {
  /** Epoch 2 begins at height 51. A settled height of 0 stands for none. */
  @ParameterizedTest
  @CsvSource({
    "true, true, 50, yes",
    "true, true, 49, no: the light client does not have epoch 2",
    "true, true, 0, unknown",
    "false, true, 50, no: the node may not leave",
    "true, false, 50, no: the node may not leave",
  })
  void aKeyMayBeDestroyedOnceL1HasTheNextEpoch(
      boolean mayLeave, boolean upToDate, long settled, String expected) {
    var node =
        new MembersStatus.Node("", false, mayLeave, List.of(), upToDate, null, List.of(), null);
    var status =
        new MembersStatus("", 2, 51, 3, true, null, null, 0, List.of(), 1, null, null, null, node);
    String answer =
        StatusProgram.mayDestroyKey(
            status, settled == 0 ? OptionalLong.empty() : OptionalLong.of(settled));
    assertTrue(answer.startsWith(expected), answer);
  }
}
