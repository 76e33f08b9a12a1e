/** The node API, its value types, and the application, storage and cryptography SPIs. */
module io.hotshot4j.api {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.transport;

  exports io.hotshot4j.api;
  exports io.hotshot4j.api.app;
  exports io.hotshot4j.api.crypto;
  exports io.hotshot4j.api.storage;
  exports io.hotshot4j.api.types;
}
