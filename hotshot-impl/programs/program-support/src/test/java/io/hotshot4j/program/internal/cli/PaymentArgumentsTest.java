package io.hotshot4j.program.internal.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.ProgramException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PaymentArgumentsTest {
  @Test
  void theJournalIsInTheUsersStateDirectoryUnlessAVariableNamesAnother() {
    Map<String, String> variables = new HashMap<>(Map.of("HOME", "/h", "XDG_STATE_HOME", "here"));
    assertJournal("/h/.local/state/hotshot4j/payments", variables);
    variables.put("XDG_STATE_HOME", "/state");
    assertJournal("/state/hotshot4j/payments", variables);
    variables.put("HOTSHOT4J_JOURNAL", "~/paid");
    assertJournal("/h/paid", variables);
    variables.put("HOTSHOT4J_JOURNAL", "memory");
    String refusal =
        assertThrows(ProgramException.class, () -> PaymentArguments.defaultJournal(variables))
            .toString();
    assertTrue(refusal.contains("cannot be in memory"), refusal);
  }

  private static void assertJournal(String expected, Map<String, String> variables) {
    assertEquals(Path.of(expected), PaymentArguments.defaultJournal(variables));
  }
}
