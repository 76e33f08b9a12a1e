package io.hotshot4j.program.internal.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.program.internal.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(OS.WINDOWS)
class PasswordFilePermissionsTest {
  @Test
  void onlyAFileWithOneLineIsRepaired() throws IOException {
    Path file = Files.createTempFile(Path.of("/tmp"), "password", "");
    try {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
      Files.writeString(file, "one\ntwo\n");
      assertThrows(ProgramException.class, () -> Passwords.text("password", file));
      assertEquals("rw-r--r--", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      Passwords.text("password", Files.writeString(file, "one\n"));
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    } finally {
      Files.delete(file);
    }
  }
}
