/** A transport over a NATS cluster. */
module io.hotshot4j.transport.nats {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires io.nats.jnats;
  requires io.hotshot4j.support;
  requires org.slf4j;
  requires org.bouncycastle.provider;

  exports io.hotshot4j.transport.nats;
}
