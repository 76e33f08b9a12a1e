package io.hotshot4j.support.internal.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileDecoderTest {
  private static final String TEXT = "{\"a\": \"\u00fc\u20ac\ud83d\ude00\"}\r\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkSaysWhatItIs(String charset) throws IOException {
    byte[] marked = (TextFileDecoder.MARK + TEXT).getBytes(Charset.forName(charset));
    assertEquals(TEXT, TextFileDecoder.decode(marked));
  }

  @Test
  void withoutOneItIsUtf8() throws IOException {
    assertEquals(TEXT, TextFileDecoder.decode(TEXT.getBytes(StandardCharsets.UTF_8)));
    assertEquals("", TextFileDecoder.decode(new byte[0]));
  }

  @Test
  void whatIsNeitherIsRefusedWithItsLine() {
    refused("line 3 is not UTF-8", "a\nb\nc\u00fc\n".getBytes(StandardCharsets.ISO_8859_1));
    refused("line 4 is not UTF-8", "a\rb\r\nc\r\u00fc".getBytes(StandardCharsets.ISO_8859_1));
    refused("line 1 is not UTF-8", "abc".getBytes(StandardCharsets.UTF_16LE));
    refused("line 1 is not UTF-16LE", new byte[] {(byte) 0xff, (byte) 0xfe, 'a'});
    refused("line 1 is not UTF-8", new byte[] {(byte) 0xc3});
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void longTextsAreDecodedWhole(String charset) throws IOException {
    for (String before : new String[] {"", "a", "ab", "abc"}) {
      String text = before + TEXT.repeat(3_000);
      assertEquals(
          text,
          TextFileDecoder.decode((TextFileDecoder.MARK + text).getBytes(Charset.forName(charset))));
    }
    byte[] broken = (TEXT.repeat(3_000) + "\u00fc").getBytes(StandardCharsets.UTF_8);
    refused("line 3001 is not UTF-8", Arrays.copyOf(broken, broken.length - 1));
  }

  private static void refused(String why, byte[] bytes) {
    CharacterCodingException e =
        assertThrows(CharacterCodingException.class, () -> TextFileDecoder.decode(bytes));
    assertEquals(why + ": save the file as UTF-8", e.getMessage());
  }
}
