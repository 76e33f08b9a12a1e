package io.hotshot4j.transport.nats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class NatsOptionsTest {
  private static String error(Executable call) {
    IllegalArgumentException e = assertThrows(IllegalArgumentException.class, call);
    return e.getMessage() + " " + e.getCause();
  }

  @Test
  void aPasswordLeavesThisMachineWithoutTlsOnlyWithConsent() {
    for (NatsOptions open :
        List.of(
            Nodes.options(0, "nats://me:secret@localhost", "a.invalid"),
            Nodes.options(0, "a.invalid").withToken("secret"))) {
      String message = error(() -> NatsTransport.open(open));
      assertTrue(message.contains("withPlainTextLogin") && !message.contains("secret"), message);
      open.withPlainTextLogin().access().requireSafeLogin();
    }
    for (String safe : List.of("tls://secret@a.invalid", "secret@[::1]:7", "a.invalid")) {
      Nodes.options(0, safe).access().requireSafeLogin();
    }
  }

  @Test
  void urlsAreShownWithoutCredentials() {
    NatsOptions options =
        Nodes.options(0, "nats://me:secret@a.test", "TLS://secret@[::1]:7/", "b.test:9")
            .withUser("me", "secret")
            .withToken("secret");
    assertEquals(
        List.of("nats://a.test:4222", "tls://[::1]:7", "nats://b.test:9"), options.serverUrls());
    assertFalse((options + " " + options.access()).contains("secret"));
  }

  @Test
  void aMalformedUrlIsNamedOnlyByItsPosition() {
    for (String url :
        List.of(
            "",
            "http://secret@a.test",
            "nats://me:secret",
            "nats://me:se cret@a.test",
            "nats://me:1/secret@a.test",
            "nats://me:1?secret@a.test",
            "nats://me:1#secret@a.test",
            "nats://me:secret%zz@a.test",
            "nats://me:secret@x@a.test",
            "nats://:secret@a.test",
            "nats://secret@a.test:70000",
            "nats://secret@a.test,nats://b.test")) {
      String error = error(() -> Nodes.options(0, "a.test", url));
      assertTrue(error.contains("URL number 2 is malformed") && !error.contains("cret"), error);
    }
    assertTrue(error(() -> Nodes.options(0)).contains("at least one"));
  }

  @Test
  void badSettingsAreRefusedAtOnce(@TempDir Path directory) throws IOException {
    NatsOptions options = Nodes.options(0, "a.test");
    for (String prefix : List.of("", ".a", "a.", "a..b", "a.*", ">", "a b", "é", "a".repeat(65))) {
      assertTrue(error(() -> options.withSubjectPrefix(prefix)).contains("subject prefix"), prefix);
    }
    assertEquals("A_1.b-2", options.withSubjectPrefix("A_1.b-2").subjectPrefix());
    assertEquals("hotshot", options.subjectPrefix());
    assertTrue(error(() -> options.withToken("")).contains("empty"));
    assertTrue(error(() -> options.withUser("me", "")).contains("empty"));
    Path file = directory.resolve("file");
    assertTrue(error(() -> options.withCredentialsFile(file)).contains("cannot read"));
    assertTrue(error(() -> options.withCaFile(file)).contains("cannot read"));
    for (String content : List.of("", "secret")) {
      Files.writeString(file, content);
      String error = error(() -> options.withCredentialsFile(file));
      assertTrue(error.contains("no NKey seed") && !error.contains("secret"), error);
      assertTrue(error(() -> options.withCaFile(file)).contains("PEM"));
    }
  }
}
