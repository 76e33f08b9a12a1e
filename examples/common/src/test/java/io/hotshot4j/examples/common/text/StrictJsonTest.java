package io.hotshot4j.examples.common.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

class StrictJsonTest {
  @Test
  void bytesThatBeginLikeAnotherEncodingAreRefusedWithAReason() {
    byte[] bytes = {0, 0, 0, 1, 5, 0, 0x40, 0, 0, 1, 2, 3, 4};
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> StrictJson.tree(bytes));
    assertTrue(String.valueOf(refused.getMessage()).startsWith("it is not valid text: "));
    assertEquals(7, StrictJson.tree("[7]".getBytes(Charset.forName("UTF-32BE"))).get(0).asInt());
  }
}
