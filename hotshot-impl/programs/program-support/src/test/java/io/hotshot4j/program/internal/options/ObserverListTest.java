package io.hotshot4j.program.internal.options;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.program.internal.ProgramException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObserverListTest {
  private static final PublicKey ONE = Ed25519.insecureKeyPair(1).publicKey();
  private static final PublicKey TWO = Ed25519.insecureKeyPair(2).publicKey();

  private final Path file;

  ObserverListTest(@TempDir Path directory) {
    file = directory.resolve("observers");
  }

  @Test
  void readsAFileAsEditorsSaveIt() throws IOException {
    String upper = ONE.toString().toUpperCase(Locale.ROOT);
    String text = "# Observers\r\n\r\n 0x" + upper + "\u00a0# the explorer\r\n" + TWO;
    Files.writeString(file, text, StandardCharsets.UTF_16);
    try (ObserverList list = new ObserverList(file)) {
      assertTrue(list.test(ONE) && list.test(TWO));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"any", "%1$s%1$s", "%1$s, %1$s", "explorer %s", "%.63s"})
  void anInvalidLinePreventsTheStart(String line) throws IOException {
    Files.writeString(file, TWO + "\n" + line.formatted(ONE));
    ProgramException failure = assertThrows(ProgramException.class, () -> new ObserverList(file));
    assertTrue(String.valueOf(failure.getMessage()).contains("line 2 is not a node's public key"));
  }

  @Test
  void neitherABadLineNorAMissingFileKeepsAKeyAdmitted() throws IOException {
    Files.writeString(file, ONE + "\n");
    try (ObserverList list = new ObserverList(file)) {
      Files.writeString(file, "oops\n" + TWO + "\n");
      list.look();
      assertTrue(!list.test(ONE) && list.test(TWO));
      Files.delete(file);
      list.look();
      assertFalse(list.test(TWO));
    }
  }
}
