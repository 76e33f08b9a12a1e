/** Groups the runtime with its default crypto, storage and in-JVM transport. It has no code. */
module io.hotshot4j {
  requires transitive io.hotshot4j.crypto;
  requires transitive io.hotshot4j.runtime;
  requires transitive io.hotshot4j.state;
  requires transitive io.hotshot4j.storage;
  requires transitive io.hotshot4j.transport.memory;
  requires transitive io.hotshot4j.transport.cdn;
  requires transitive io.hotshot4j.transport.tcp;
}
