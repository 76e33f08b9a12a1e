package io.hotshot4j.ethereum.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreationGasTest {
  @ParameterizedTest
  @CsvSource({
    "the contract reverted without a reason that this release knows, true",
    "gas required exceeds allowance (16777216), true",
    "exceeds block gas limit, true",
    "EVM error OutOfGas, true",
    "the contract reverted: another genesis, false",
    "insufficient funds for gas * price + value, false",
    "max fee per gas less than block base fee, false"
  })
  void gasIsBlamedOnlyWithoutAnotherCause(String reason, boolean isGas) {
    String text =
        CreationGas.explain("Inbox", new L1Fault(L1Fault.Kind.REJECTED, reason)).toString();

    assertEquals(isGas, text.matches(".*cannot create Inbox: .* gas cap .*"), text);
  }
}
