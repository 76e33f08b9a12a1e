package io.hotshot4j.bench.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.loopback.Response;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpFormatsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 429 Too Many Requests\r\nContent-Length: 3\r\nDate: x\r\n\r\nabc",
        "HTTP/1.1 429 Too Many Requests\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n1\r\nc\r\n0\r\n\r\n"
      })
  void aResponseIsCompleteWithItsLastByte(String text) {
    ByteBuffer received = ByteBuffer.allocate(200);
    for (byte next : text.getBytes(ISO_8859_1)) {
      assertEquals(Optional.empty(), Response.parse(received));
      received.put(next);
    }
    assertEquals(Optional.of(new Response(429, "abc")), Response.parse(received));
  }

  @Test
  void eachTransactionOfABatchGetsItsOwnId() {
    Template template = Template.batch(Template.SHORTEST_TRANSACTION, 2);
    ByteBuffer request = template.allocate();
    template.number(request, 0xff);
    String head = "\0\0\0\u0018" + "\0\0\0\0\0\0\0\1";
    String text = ISO_8859_1.decode(request).toString();
    assertTrue(
        text.endsWith(": 56\r\n\r\n" + head + "00000000000000ff" + head + "0000000000000100"),
        text);
  }
}
