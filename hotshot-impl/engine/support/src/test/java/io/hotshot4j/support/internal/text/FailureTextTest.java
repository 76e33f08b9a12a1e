package io.hotshot4j.support.internal.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.HotShotException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class FailureTextTest {
  @Test
  void anOrdinaryFailureNamesNoClass() {
    assertText("full", new CompletionException(new UncheckedIOException(new IOException("full"))));
    assertText("stopped", new HotShotException("stopped", new IOException("full")));
    assertText("closed channel error", new ClosedChannelException());
    assertText("unknown host: a.invalid", new UnknownHostException("a.invalid"));
    assertText("/absent/b does not exist", new NoSuchFileException("/absent/b"));
    assertText("directory not empty: /absent", new DirectoryNotEmptyException("/absent"));
  }

  @Test
  void aDefectKeepsItsClassUnlessTheCallerExpectsIt() {
    var defect = new IllegalStateException("x");
    assertText("java.lang.IllegalStateException: x", new CompletionException(defect));
    assertEquals("java.lang.StackOverflowError", FailureText.describe(new StackOverflowError()));
    assertEquals("x", FailureText.message(defect));
  }

  private static void assertText(String expected, Exception failure) {
    assertEquals(expected, FailureText.describe(failure));
    assertEquals(expected, FailureText.text(failure));
  }
}
