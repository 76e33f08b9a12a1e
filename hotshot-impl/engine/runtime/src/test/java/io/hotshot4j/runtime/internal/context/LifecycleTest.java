package io.hotshot4j.runtime.internal.context;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.runtime.internal.lane.SystemScheduling;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class LifecycleTest {
  private final Lifecycle lifecycle = new Lifecycle(new SystemScheduling("test"));

  @Test
  void aStartThrowsTheFailureThatEndedIt() {
    var cause = new HotShotException("diverged");
    lifecycle.fail(cause);
    assertFalse(lifecycle.running());
    assertSame(cause, lifecycle.startFailure());
  }

  @Test
  void anUnexpectedFailureIsTheCause() {
    var cause = new IOException("bad sector");
    lifecycle.fail(cause);
    assertSame(cause, lifecycle.startFailure().getCause());
  }
}
