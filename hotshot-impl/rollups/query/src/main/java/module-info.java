/**
 * Stores decided blocks in a database for queries, and provides the sequencer application, which
 * orders transactions by namespace and writes its blocks to that database.
 */
module io.hotshot4j.query {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  requires transitive io.hotshot4j.light;
  requires io.hotshot4j.runtime;
  requires io.hotshot4j.support;
  requires com.zaxxer.hikari;
  requires com.google.common;
  requires java.sql;
  requires org.slf4j;
  requires org.xerial.sqlitejdbc;

  exports io.hotshot4j.query;
  exports io.hotshot4j.query.store;
}
