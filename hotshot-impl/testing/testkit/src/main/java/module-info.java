/** Conformance kits for implementations of the contracts, on JUnit 5. */
module io.hotshot4j.testkit {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires transitive org.junit.jupiter.api;

  exports io.hotshot4j.testkit;
}
