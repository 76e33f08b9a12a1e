package io.hotshot4j.program.internal.cli;

import static io.hotshot4j.program.internal.cli.SampleCommand.PREFIX;
import static io.hotshot4j.program.internal.cli.SampleCommand.parse;
import static io.hotshot4j.program.internal.cli.SampleCommand.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UrlPasswordsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--host http://me:SECRET@a",
        "--host=https://SECRET@a/path",
        "--host http://a,http://me:SECRET@[::1]:1",
        "--host http://me:SEC/RET@a",
        "--host http://me:SEC,RET@a",
        "--host jdbc:postgresql://a/b?user=me&password=SECRET",
        "--host jdbc:postgresql:b?sslPassword=SECRET",
        "--host jdbc:h2:./a;PASSWORD=SECRET",
        "--nats-url nats://me:SECRET@a",
        "--nats-url=tls://SECRET@a:1",
        "--nats-url a,SECRET@b",
        "--cdn-url tls://key:SECRET@a:1",
        "-ctcp://SECRET@a:1",
        "--typo=http://me:SECRET@a",
        "--cdn-url=tcp://a:1 tls://SECRET@a:1"
      })
  void aPasswordIsRefusedAndNotQuoted(String line) {
    String message = refusal(Map.of(), line.split(" "));
    assertTrue(message.contains("has a password or token in a URL"), message);
    assertFalse(message.contains("SEC"), message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--cdn-url tls://7c2f@a:1",
        "--cdn-url=tls://7c2f@[::1]:1",
        "-c tls://7c2f@a:1",
        "-ctls://7c2f@a:1",
        "--host https://a:1/@me?mail=me@a",
        "--host http://[::1]:1/@me",
        "--host jdbc:postgresql://a:1,b:2/c?user=me@d&password=",
        "--key keys/me@a.pem"
      })
  void otherValuesPass(String line) {
    parse(Map.of(), line.split(" "));
  }

  @Test
  void theMessageNamesTheVariableThatTakesIt() {
    String url = "nats://me:SECRET@a";
    String message = refusal(Map.of(), "--nats-url", url);
    assertTrue(message.endsWith(PREFIX + "NATS_URL, or into the file of --config"), message);
    assertEquals(url, parse(Map.of(PREFIX + "NATS_URL", url)).url);
  }
}
