package io.hotshot4j.support.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class JsonTest {
  private static Json json(String text) throws JsonException {
    return Json.parse("it", text.replace('\'', '"').getBytes(UTF_8));
  }

  private static void assertRefused(String message, Executable action) {
    String thrown = String.valueOf(assertThrows(JsonException.class, action).getMessage());
    assertTrue(thrown.contains(message), thrown);
  }

  @Test
  void writesEthereumsNotation() throws IOException {
    Object value =
        Arrays.asList(
            Json.quantity(0),
            Json.quantity(-1),
            Bytes.EMPTY,
            Bytes.ofHex("0A"),
            Map.of("id", 1L),
            false,
            null);

    assertEquals(
        "['0x0','0xffffffffffffffff','0x','0x0a',{'id':1},false,null]",
        new String(Json.write(value), UTF_8).replace('"', '\''));
  }

  @Test
  void aDocumentIsExactlyOneCompleteValue() {
    assertRefused("exactly one JSON value", () -> json(""));
    assertRefused("exactly one JSON value", () -> json("{} {}"));
    String whole = "{'a':[1,{'b':null},'c',true]}";
    IntStream.range(1, whole.length())
        .forEach(end -> assertRefused("not valid JSON", () -> json(whole.substring(0, end))));
    assertRefused(
        "not valid JSON", () -> Json.parse("it", new byte[] {0, 0, (byte) 0xff, (byte) 0xfe}));
  }

  @Test
  @Tag("slow")
  void depthAndSizeAreLimitedExceptInSkippedFields() throws JsonException {
    String million = "[" + "0,".repeat(999_999) + "0]";
    assertEquals(1, json("[".repeat(32) + "]".repeat(32)).items().size());

    assertRefused("too deeply nested", () -> json("[".repeat(33) + "]".repeat(33)));
    assertRefused("too large", () -> json(million));
    assertRefused("too large", () -> json("9".repeat(2000)));
    byte[] large = ("{\"alloc\":" + million + ",\"config\":1}").getBytes(UTF_8);
    assertEquals(List.of("config"), Json.parseFields("it", large, "config").keys());
  }

  @Test
  void numbersHaveTheirRanges() throws JsonException {
    assertEquals(Long.MAX_VALUE, json("'0x7fffffffffffffff'").counter());
    assertEquals(256, json("'0x" + "F".repeat(64) + "'").quantity().bitCount());
    assertRefused("below 2^63", json("'0x8000000000000000'")::counter);
    assertRefused("whole number", json("9223372036854775808")::integer);
    assertRefused("whole number", json("1.5")::integer);
    for (String text : List.of("1", "'1'", "'0x'", "'0x-1'", "'0x1" + "0".repeat(64) + "'")) {
      assertRefused("hexadecimal number", json(text)::quantity);
    }
  }

  @Test
  void aWrongTypeNamesTheField() throws JsonException {
    Json object = json("{'odd':'0x0','bare':'00','short':'0x00','list':[]}");

    assertRefused(
        "'odd' must be hexadecimal bytes, but is the string 0x0", object.field("odd")::bytes);
    assertRefused("'bare' must be hexadecimal bytes", object.field("bare")::bytes);
    assertRefused("'short' must be 32 bytes", object.field("short")::hash);
    assertRefused("'list' must be a string, but is an array", object.field("list")::text);
    assertRefused("'none' is missing", object.field("none")::items);
  }

  @Test
  void anExcerptIsOneShortLine() {
    assertEquals("a b [0m", Json.excerpt("a\r\n\u2028b\u001b[0m\u202e"));
    assertEquals("x".repeat(400) + "...", Json.excerpt("x".repeat(401)));
  }

  @Test
  void bytesThatBeginLikeAnotherEncodingAreRefusedWithAReason() {
    byte[] bytes = {0, 0, 0, 1, 5, 0, 0x40, 0, 0, 1, 2, 3, 4};
    var refused = assertThrows(IllegalArgumentException.class, () -> Json.parseStrictly(bytes));
    assertTrue(String.valueOf(refused.getMessage()).startsWith("it is not valid text: "));
    assertEquals(List.of(7), Json.parseStrictly("[7]".getBytes(Charset.forName("UTF-32BE"))));
  }

  @Test
  void strictErrorsGiveThePlaceButNoAdviceAboutTheParser() {
    for (String text :
        List.of("", "[NaN]", "[1 /* a */]", "[1}", "{\"a\":[1", "[+1]", "[1e99999999999]")) {
      var refused = assertThrows(IllegalArgumentException.class, () -> Json.parseStrictly(text));
      String message = String.valueOf(refused.getMessage());
      assertTrue(message.matches("line 1, column \\d+ is not JSON: .+"), message);
      assertFalse(message.contains("Feature") || message.contains("Source"), message);
    }
  }
}
