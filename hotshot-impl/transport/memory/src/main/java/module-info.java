/** A transport for nodes that run in the same JVM. */
module io.hotshot4j.transport.memory {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.transport;

  exports io.hotshot4j.transport.memory;
}
