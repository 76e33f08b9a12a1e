/**
 * Verifiable information dispersal, as Reed-Solomon shares under a Merkle commitment. This module
 * is not meant for applications that embed the library. Its exported types stay compatible, and new
 * ones are internal.
 */
module io.hotshot4j.vid {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;

  exports io.hotshot4j.vid;
}
