package io.hotshot4j.examples.evmnode.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import picocli.CommandLine.TypeConversionException;

class BridgeArgumentsTest {
  @Test
  void anEpochThatIsTooHighIsRefusedWithTheAllowedRange() {
    var converter = new BridgeArguments.ToEpoch();
    assertEquals(
        "'4611686018427387904' is not a whole number from 1 to 4611686018427387903",
        assertThrows(TypeConversionException.class, () -> converter.convert("4611686018427387904"))
            .getMessage());
  }
}
