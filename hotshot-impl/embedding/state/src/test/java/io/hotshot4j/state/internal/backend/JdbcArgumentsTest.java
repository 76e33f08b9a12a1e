package io.hotshot4j.state.internal.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.state.Backend;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

class JdbcArgumentsTest {
  private static void assertExplains(String part, Throwable failure) {
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    assertTrue(trace.toString().contains(part), trace::toString);
    assertFalse(trace.toString().contains("hunter2"), trace::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "'', Unsupported",
    "postgres://me:hunter2@db.invalid/state, Unsupported",
    "jdbc:mysql://db.invalid/state?password=hunter2, Unsupported",
    "jdbc:postgresql://me:hunter2@db.invalid/state, must follow a question mark",
    "jdbc:postgresql://me:hunter2?/@db.invalid/state, must follow a question mark",
    "jdbc:postgresql://db.invalid/state;password=hunter2, must follow a question mark",
    "jdbc:postgresql://db.invalid/state?socketTimeout=30s&password=hunter2, number of seconds",
    "jdbc:postgresql://db.invalid:port/state?password=hunter2, No JDBC driver accepts"
  })
  void rejectsAUrlWithoutShowingItsPassword(String url, String error) {
    assertExplains(error, assertThrows(IllegalArgumentException.class, () -> Backend.jdbc(url)));
  }

  @Test
  void hidesAPasswordThatTheDriverRepeats() {
    try (StateBackend backend = Backend.jdbc("jdbc:h2:relative;PASSWORD=file hunter2")) {
      assertExplains("jdbc:h2:relative", assertThrows(IOException.class, backend::head));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"db.invalid", "db.invalid:5432", "[::1]:5432,db.invalid:5433"})
  void namesTheDatabaseWithoutParameters(String hosts) {
    String place = "jdbc:postgresql://" + hosts + "/state";
    assertEquals(place, JdbcUrls.display(place + "?user=me@corp&password=a:hunter2@"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1a", "Node", "a; --", "a1234567890123456789012345678901234567890"})
  void rejectsAMalformedPrefix(String prefix) {
    assertExplains(
        "such as node1_",
        assertThrows(
            IllegalArgumentException.class, () -> Backend.jdbc(new SQLiteDataSource(), prefix)));
  }
}
