package io.hotshot4j.program.internal.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.javalin.http.Context;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class JsonTest {
  private enum Kind {
    FIRST;

    @Override
    public String toString() {
      return "for people";
    }
  }

  record Body(String someText, Kind kind, byte[] bytes) {}

  @Test
  void fieldsKeepTheirOrderAndAnyStringIsWritten() {
    byte[] written = Json.bytes(new Body("/\ud83d\ude00\ud83d", Kind.FIRST, new byte[1]));
    assertEquals(
        "{\"some_text\":\"/\\uD83D\\uDE00\\uD83D\",\"kind\":\"FIRST\",\"bytes\":\"AA==\"}",
        new String(written, StandardCharsets.UTF_8));
  }

  /** Any other exception would be logged as a bug. */
  @Test
  void aConnectionThatIsLostWithinAValueIsAnIoException() {
    var lost =
        new ServletOutputStream() {
          @Override
          public void write(int value) throws IOException {
            throw new EOFException();
          }

          @Override
          public boolean isReady() {
            return true;
          }

          @Override
          public void setWriteListener(WriteListener listener) {}
        };
    var context =
        (Context)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Context.class},
                (self, method, _) -> method.getName().equals("outputStream") ? lost : self);
    Body large = new Body("", Kind.FIRST, new byte[100_000]);
    assertThrows(EOFException.class, () -> Json.writeRange(context, 0, 1, _ -> large));
  }
}
