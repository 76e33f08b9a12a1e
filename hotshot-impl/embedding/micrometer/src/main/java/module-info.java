/** Publishes a node's metrics to the host's Micrometer registry. */
@SuppressWarnings("requires-transitive-automatic") // Micrometer has no module descriptor.
module io.hotshot4j.micrometer {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires transitive micrometer.core;

  exports io.hotshot4j.micrometer;
}
