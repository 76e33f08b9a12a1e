/** Transport between nodes of one JVM. */
module io.hotshot4j.transport.memory {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.transport;

  exports io.hotshot4j.transport.memory;
}
