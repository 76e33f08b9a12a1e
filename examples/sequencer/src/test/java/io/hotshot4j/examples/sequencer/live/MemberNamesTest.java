package io.hotshot4j.examples.sequencer.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.PublicKey;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberNamesTest {
  @Test
  void namesBelongToKeys() {
    MemberNames names = MemberNames.parse("ab=Zürich 1, 0xcd = sequencer-2");
    assertEquals(Optional.of("Zürich 1"), names.of(PublicKey.parse("ab")));
    assertEquals(Optional.of("sequencer-2"), names.of(PublicKey.parse("cd")));
    assertEquals(Optional.empty(), names.of(PublicKey.parse("ef")));
    assertEquals(names, MemberNames.parse(names.toString()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "alice | KEY=NAME",
        "ab=alice, | KEY=NAME",
        "alice=ab | hex digits",
        "ab= | 1 to 32",
        "ab=alice,ab=bob | two names",
        "ab=alice,cd=alice | same name"
      })
  void rejectsMistakes(String text, String message) {
    var refusal = assertThrows(IllegalArgumentException.class, () -> MemberNames.parse(text));
    assertTrue(String.valueOf(refusal.getMessage()).contains(message), refusal::getMessage);
  }
}
