/** A client for rollups that submits transactions and streams a namespace from untrusted nodes. */
@SuppressWarnings("module") // The Engine API adapter is compiled later.
module io.hotshot4j.client {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.light;
  requires transitive java.net.http;
  requires io.hotshot4j.crypto;

  exports io.hotshot4j.client;
  exports io.hotshot4j.client.internal.http to
      io.hotshot4j.engine;
}
