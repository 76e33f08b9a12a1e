package io.hotshot4j.support.internal.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Transaction;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FailureStackLogTest {
  private final FailureStackLog stacks = new FailureStackLog();

  @Test
  void aFailureIsLoggedOnceWhateverItsMessage() {
    assertEquals(
        1,
        IntStream.range(0, 50).filter(i -> stacks.log(new IllegalStateException("" + i))).count());
    assertTrue(stacks.log(new IllegalStateException("0")), "thrown by other code");
    assertTrue(stacks.log(new IOException("0")));
  }

  @Test
  void theLibrarysOwnFailureHasAStackOnlyIfABugHasCausedIt() {
    assertFalse(stacks.log(new CancellationException()));
    assertFalse(stacks.log(new HotShotException("no client", new IOException())));
    assertTrue(stacks.log(new HotShotException("no result", new ArithmeticException())));
  }

  @Test
  void aCallThatFailsNamesItsTransactionAndIsLogged() {
    Transaction bad = Transaction.ofUtf8("bad");
    RuntimeException failure =
        assertThrows(
            RuntimeException.class,
            () -> stacks.call("priority", bad, () -> Math.negateExact(Long.MIN_VALUE)));

    assertTrue(FailureText.describe(failure).endsWith("priority) for transaction " + bad.hash()));
    assertFalse(stacks.log(failure));
  }
}
