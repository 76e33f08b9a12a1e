/** Code that the other modules share. It has no public API. */
@SuppressWarnings("module") // The targets of the qualified exports are compiled after this module.
module io.hotshot4j.support {
  requires static transitive org.jspecify;
  requires transitive io.hotshot4j.api;
  // The published jar contains its own copy.
  requires static tools.jackson.core;
  // Only for the modules that use a database, which require it themselves.
  requires static java.sql;
  // Only for the modules that log, which require it themselves.
  requires static org.slf4j;

  exports io.hotshot4j.support.internal.chain to
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.query,
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.settlement,
      io.hotshot4j.state;
  exports io.hotshot4j.support.internal.file to
      io.hotshot4j.adaptor,
      io.hotshot4j.crypto,
      io.hotshot4j.engine,
      io.hotshot4j.ethereum,
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.query,
      io.hotshot4j.runtimesim,
      io.hotshot4j.server,
      io.hotshot4j.settlement,
      io.hotshot4j.state,
      io.hotshot4j.storage,
      io.hotshot4j.transport.cdn,
      io.hotshot4j.transport.nats,
      io.hotshot4j.transport.tcp;
  exports io.hotshot4j.support.internal.genesis to
      io.hotshot4j.engine,
      io.hotshot4j.ethereum,
      io.hotshot4j.program,
      io.hotshot4j.rollup,
      io.hotshot4j.runtimesim,
      io.hotshot4j.server,
      io.hotshot4j.settlement,
      io.hotshot4j.state,
      io.hotshot4j.storage;
  // The driver instantiates WriteTimeoutSocketFactory.
  exports io.hotshot4j.support.internal.jdbc to
      io.hotshot4j.query,
      io.hotshot4j.state,
      org.postgresql.jdbc;
  exports io.hotshot4j.support.internal.json to
      io.hotshot4j.adaptor,
      io.hotshot4j.engine,
      io.hotshot4j.ethereum,
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.rollup,
      io.hotshot4j.runtimesim,
      io.hotshot4j.settlement,
      io.hotshot4j.state,
      io.hotshot4j.storage;
  exports io.hotshot4j.support.internal.lifecycle to
      io.hotshot4j.adaptor,
      io.hotshot4j.node,
      io.hotshot4j.runtimesim;
  exports io.hotshot4j.support.internal.text to
      io.hotshot4j.adaptor,
      io.hotshot4j.client,
      io.hotshot4j.crypto,
      io.hotshot4j.engine,
      io.hotshot4j.ethereum,
      io.hotshot4j.l1,
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.query,
      io.hotshot4j.rollup,
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.server,
      io.hotshot4j.settlement,
      io.hotshot4j.state,
      io.hotshot4j.storage,
      io.hotshot4j.transport.cdn,
      io.hotshot4j.transport.nats,
      io.hotshot4j.transport.tcp;
  exports io.hotshot4j.support.internal.thread to
      io.hotshot4j.adaptor,
      io.hotshot4j.client,
      io.hotshot4j.engine,
      io.hotshot4j.ethereum,
      io.hotshot4j.l1,
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.query,
      io.hotshot4j.runtime,
      io.hotshot4j.server,
      io.hotshot4j.settlement,
      io.hotshot4j.state,
      io.hotshot4j.storage,
      io.hotshot4j.transport.nats,
      io.hotshot4j.transport.tcp;
  exports io.hotshot4j.support.internal.time to
      io.hotshot4j.adaptor,
      io.hotshot4j.engine,
      io.hotshot4j.ethereum,
      io.hotshot4j.l1,
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.rollup,
      io.hotshot4j.runtime,
      io.hotshot4j.runtimesim,
      io.hotshot4j.settlement,
      io.hotshot4j.state,
      io.hotshot4j.transport.cdn,
      io.hotshot4j.transport.nats,
      io.hotshot4j.transport.tcp;
  exports io.hotshot4j.support.internal.transport to
      io.hotshot4j.engine,
      io.hotshot4j.ethereum,
      io.hotshot4j.l1,
      io.hotshot4j.program,
      io.hotshot4j.runtime,
      io.hotshot4j.settlement,
      io.hotshot4j.transport.cdn,
      io.hotshot4j.transport.nats,
      io.hotshot4j.transport.tcp;
  exports io.hotshot4j.support.internal.warmup to
      io.hotshot4j.node,
      io.hotshot4j.program,
      io.hotshot4j.runtime,
      io.hotshot4j.server,
      io.hotshot4j.state,
      io.hotshot4j.storage,
      io.hotshot4j.transport.cdn,
      io.hotshot4j.transport.tcp;
}
