package io.hotshot4j.program.internal.commands;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.program.internal.ProgramException;
import org.junit.jupiter.api.Test;

class KeyProgramTest {
  @Test
  void aTypedPasswordMustBeRepeatedAndNotEmpty() {
    assertArrayEquals(new char[] {'a'}, KeyProgram.confirm(new char[] {'a'}, new char[] {'a'}));
    assertThrows(ProgramException.class, () -> KeyProgram.confirm(new char[] {'a'}, null));
    Exception empty =
        assertThrows(ProgramException.class, () -> KeyProgram.confirm(new char[0], new char[0]));
    assertTrue(String.valueOf(empty.getMessage()).startsWith("the password is empty"));
  }
}
