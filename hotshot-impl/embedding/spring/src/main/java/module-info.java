/** Runs a Spring Boot application's state machine as a node, with health and metrics. */
open module io.hotshot4j.spring {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.state;
  requires io.hotshot4j.ethereum;
  requires io.hotshot4j.micrometer;
  requires io.hotshot4j.transport.tcp;
  requires spring.beans;
  requires spring.boot;
  requires spring.boot.autoconfigure;
  requires spring.context;
  requires spring.core;
  requires static jakarta.servlet;
  requires static spring.boot.health;
  requires static spring.boot.sql;
  requires static spring.web;

  exports io.hotshot4j.spring;
}
