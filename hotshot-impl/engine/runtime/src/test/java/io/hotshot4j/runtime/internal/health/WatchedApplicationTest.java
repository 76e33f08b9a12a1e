package io.hotshot4j.runtime.internal.health;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.runtime.VirtualScheduling;
import io.hotshot4j.runtime.internal.event.StepTimer;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchedApplicationTest {
  @ParameterizedTest
  @ValueSource(strings = {"null", "throws", "fails"})
  void anErrorNamesItsCallback(String fault) {
    InvocationHandler broken =
        (proxy, method, arguments) ->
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
  }
}
