package io.hotshot4j.query.internal.db;

import io.hotshot4j.query.PayloadLog;
import io.hotshot4j.support.internal.jdbc.DatabaseAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The open resources of a query database, which is in memory, in a directory or on a PostgreSQL
 * server.
 *
 * @param place the database's name in messages
 * @param file its files, if it is in a directory
 * @param server checks a server and creates its tables; empty for an embedded database
 */
record Backend(
    String place,
    SerialTransactions serialTransactions,
    PayloadStore payloads,
    Optional<DatabaseFile> file,
    Optional<Runnable> server) {

  static Backend inMemory() {
    SerialTransactions serialTransactions =
        new SerialTransactions(DatabaseFile.inMemory(), new SqliteDialect(Optional.empty()));
    return new Backend(
        "memory", serialTransactions, PayloadStore.inTables(), Optional.empty(), Optional.empty());
  }

  static Backend inDirectory(Path directory, Optional<PayloadLog> log, FileIndex.Tuning tuning) {
    DatabaseFile pool = DatabaseFile.inDirectory(directory);
    SerialTransactions serialTransactions =
        new SerialTransactions(pool, new SqliteDialect(Optional.of(pool.damage)));
    try {
      return new Backend(
          directory.toString(),
          serialTransactions,
          PayloadStore.inFiles(directory, serialTransactions, log, tuning),
          Optional.of(pool),
          Optional.empty());
    } catch (RuntimeException e) {
      pool.close();
      throw e;
    }
  }

  static Backend onServer(DatabaseAddress address) {
    Dialect dialect = new PostgresDialect(address.toString());
    return new Backend(
        address.toString(),
        new SerialTransactions(Pool.of(DatabaseServer.pool(address)), dialect),
        PayloadStore.inTables(),
        Optional.empty(),
        Optional.of(() -> DatabaseServer.prepare(address, dialect)));
  }
}
