package io.hotshot4j.runtime.internal.health;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.VirtualScheduling;
import io.hotshot4j.runtime.internal.event.StepTimer;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchedApplicationTest {
  @ParameterizedTest
  @ValueSource(strings = {"null", "throws", "fails"})
  void anErrorNamesItsCallback(String fault) {
    InvocationHandler broken =
        (_, _, _) ->
            switch (fault) {
              case "throws" -> throw new IllegalStateException("boom");
              case "fails" -> CompletableFuture.failedStage(new IOException("boom"));
              default -> null;
            };
    var target =
        (DispersedApplication)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DispersedApplication.class}, broken);
    var watched =
        (DispersedApplication)
            WatchedApplication.of(
                target,
                new CallbackTracker(new VirtualScheduling(), true),
                new StepTimer("test", () -> 0));

    String message =
        FailureText.describe(
            assertThrows(
                RuntimeException.class,
                () ->
                    watched
                        .onPayload(BlockHeight.GENESIS, Payload.EMPTY)
                        .toCompletableFuture()
                        .join()));

    assertTrue(message.contains("the application's onPayload"), message);
    assertTrue(message.endsWith(" at height 0"), message);
  }

  @Test
  void anExceptionThatIsThrownAgainNamesItsLatestTransaction() {
    RuntimeException shared = new IllegalStateException("boom");
    InvocationHandler broken =
        (_, _, _) -> {
          throw shared;
        };
    Class<?>[] kinds = {Application.class};
    Application watched =
        WatchedApplication.of(
            (Application) Proxy.newProxyInstance(getClass().getClassLoader(), kinds, broken),
            new CallbackTracker(new VirtualScheduling(), true),
            new StepTimer("test", () -> 0));

    for (Transaction each : List.of(Transaction.ofUtf8("a"), Transaction.ofUtf8("b"))) {
      String message =
          FailureText.describe(
              assertThrows(RuntimeException.class, () -> watched.objectionTo(each)));
      assertTrue(message.endsWith("objectionTo) for transaction " + each.hash()), message);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"build", "validate", "validateForVote", "objectionTo", "onDecide"})
  void errorsBecomeExceptionsUnlessTheCallChangesDecidedState(String name) {
    Method method =
        List.of(Application.class.getMethods()).stream()
            .filter(each -> each.getName().equals(name))
            .findFirst()
            .orElseThrow();
    for (Error error : List.of(new OutOfMemoryError(), new LinkageError(), new AssertionError())) {
      InvocationHandler broken =
          (_, _, _) -> {
            throw error;
          };
      Class<?>[] kinds = {Application.class};
      Application watched =
          WatchedApplication.of(
              (Application) Proxy.newProxyInstance(getClass().getClassLoader(), kinds, broken),
              new CallbackTracker(new VirtualScheduling(), true),
              new StepTimer("test", () -> 0));

      Throwable thrown =
          assertThrows(
                  InvocationTargetException.class,
                  () -> method.invoke(watched, new Object[method.getParameterCount()]))
              .getTargetException();

      assertSame(
          error,
          name.equals("onDecide")
              ? thrown
              : assertInstanceOf(RuntimeException.class, thrown).getCause());
    }
  }
}
