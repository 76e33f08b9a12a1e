/** JUnit 5 conformance kits for implementations of the SPIs. */
module io.hotshot4j.testkit {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires transitive org.junit.jupiter.api;

  exports io.hotshot4j.testkit;
}
