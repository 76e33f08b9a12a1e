/** Verifiable information dispersal, as Reed-Solomon shares under a Merkle commitment. */
@SuppressWarnings("module") // The modules that use it are compiled later.
module io.hotshot4j.vid {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;

  exports io.hotshot4j.vid to
      io.hotshot4j.node,
      io.hotshot4j.runtime,
      io.hotshot4j.transport.tcp;
}
