package io.hotshot4j.transport.tcp.internal;

import java.util.Optional;
import java.util.function.Consumer;

/** Holds the reason why a transport is not connected, and notifies a listener. Any thread. */
public final class DisconnectReasonHolder {
  private Optional<String> current = Optional.of("not connected yet");
  private Consumer<Optional<String>> listener = _ -> {};

  public synchronized void reportTo(Consumer<Optional<String>> other) {
    listener = other;
    listener.accept(current);
  }

  public synchronized void set(Optional<String> now) {
    if (!now.equals(current)) {
      current = now;
      listener.accept(now);
    }
  }
}
