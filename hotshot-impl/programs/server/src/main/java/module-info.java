/** Makes a state machine a program. It is open because picocli and Jackson use reflection. */
open module io.hotshot4j.server {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.rollup;
  requires tools.jackson.databind;
  requires com.google.common;
  requires info.picocli;
  requires io.hotshot4j.micrometer;
  requires io.hotshot4j.program;
  requires io.hotshot4j.ethereum;
  requires io.hotshot4j.support;
  requires io.javalin;
  requires java.net.http;
  requires micrometer.registry.prometheus;
  requires org.eclipse.jetty.ee10.servlet;
  requires org.slf4j;
  requires org.xerial.sqlitejdbc;

  exports io.hotshot4j.server;
}
