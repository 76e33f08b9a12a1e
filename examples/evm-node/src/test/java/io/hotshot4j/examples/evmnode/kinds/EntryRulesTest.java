package io.hotshot4j.examples.evmnode.kinds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each kind of chain enforces I1 to I4, and has the bytes and verdicts of release 4. A difference
 * from the records is a fork, so do not update them.
 */
@Tag("slow")
class EntryRulesTest {
  static void check(String stage, Forgery forgery, Supplier<Verdict> voter) {
    Verdict verdict = voter.get();
    String what = "%s, %s: %s".formatted(stage, forgery.name(), verdict);
    assertEquals(forgery.rule().equals(Forgery.VALID), verdict instanceof Verdict.Accepted, what);
    if (forgery.rule().matches("I[123]")) {
      assertTrue(verdict.toString().contains("(" + forgery.rule() + ")"), what);
    }
  }

  @ParameterizedTest
  @EnumSource
  void blocksAndVerdictsFollowTheRulesAndTheRecord(Kind kind) throws Exception {
    List<String> actual = Scenario.run(kind, EntryRulesTest::check);

    Path record =
        Path.of("src/test/resources/chains", kind.name().toLowerCase(Locale.ROOT) + ".txt");
    assertIterableEquals(Files.readAllLines(record), actual);
  }
}
