package io.hotshot4j.transport;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * A transport that can explain why it is disconnected. Its reports are meant for operators and do
 * not affect consensus.
 */
public interface ReportingTransport extends Transport {
  /**
   * Sets the listener, replacing any earlier one. It receives a description of what prevents this
   * transport from reaching the network, or an empty value if nothing does. It is called once with
   * the current state, then on every change, one call at a time. It must not block or throw.
   */
  void reportTo(Consumer<Optional<String>> listener);
}
