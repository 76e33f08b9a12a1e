/** A client for rollups that submits transactions and streams a namespace from untrusted nodes. */
module io.hotshot4j.client {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.light;
  requires transitive java.net.http;
  requires io.hotshot4j.crypto;
  requires transitive io.hotshot4j.l1;
  requires io.hotshot4j.ethereum;
  requires io.hotshot4j.support;
  requires org.slf4j;

  exports io.hotshot4j.client;
}
