/** Code that all programs share. It is open because picocli and Jackson use reflection. */
@SuppressWarnings("module") // The export's target is compiled later.
open module io.hotshot4j.program {
  requires static transitive org.jspecify;
  requires ch.qos.logback.classic;
  requires ch.qos.logback.core;
  requires tools.jackson.databind;
  requires com.google.common;
  requires info.picocli;
  requires io.hotshot4j.client;
  requires io.hotshot4j.settlement;
  requires io.hotshot4j.storage;
  requires io.hotshot4j.ethereum;
  requires io.hotshot4j.support;
  requires io.hotshot4j.transport.tcp;
  requires io.javalin;
  requires java.net.http;
  requires java.sql;
  requires jdk.unsupported;
  requires micrometer.core;
  requires micrometer.registry.prometheus;
  requires org.bouncycastle.provider;
  requires org.eclipse.jetty.ee10.servlet;
  requires org.eclipse.jetty.websocket.api;
  requires org.eclipse.jetty.websocket.core.server;
  requires org.slf4j;
  requires org.xerial.sqlitejdbc;
  requires secp256k1.kmp.jni.common;

  exports io.hotshot4j.program.internal to
      io.hotshot4j.server;
  exports io.hotshot4j.program.internal.cli to
      io.hotshot4j.server;
  exports io.hotshot4j.program.internal.commands to
      io.hotshot4j.server;
  exports io.hotshot4j.program.internal.http to
      io.hotshot4j.server;
  exports io.hotshot4j.program.internal.l1 to
      io.hotshot4j.server;
  exports io.hotshot4j.program.internal.loopback to
      io.hotshot4j.server;
  exports io.hotshot4j.program.internal.members to
      io.hotshot4j.server;
  exports io.hotshot4j.program.internal.metrics to
      io.hotshot4j.server;
  exports io.hotshot4j.program.internal.options to
      io.hotshot4j.server;
  exports io.hotshot4j.program.internal.recovery to
      io.hotshot4j.server;
  exports io.hotshot4j.server.internal.log to
      io.hotshot4j.server;

  provides ch.qos.logback.classic.spi.Configurator with
      io.hotshot4j.server.internal.log.FallbackConfigurator;
}
