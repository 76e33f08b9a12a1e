/** Light-client proofs of finality, transactions, complete namespaces and ancestor blocks. */
module io.hotshot4j.light {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;

  exports io.hotshot4j.light;
}
