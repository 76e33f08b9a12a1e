package io.hotshot4j.query.store;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.query.BlockReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.internal.app.SequencerApplication;
import io.hotshot4j.query.internal.db.QueryDatabase;
import java.nio.file.Path;

/** An SQLite database of decided blocks. A node writes to it through {@link #application}. */
public final class QueryStore implements AutoCloseable {
  private final QueryDatabase database;
  private final Application application;

  private QueryStore(QueryDatabase database) {
    this.database = database;
    this.application = new SequencerApplication(database);
  }

  /**
   * Opens the database in a directory, creating both if necessary.
   *
   * @throws QueryException if the directory cannot be used, is already open, or holds another
   *     network's chain
   */
  public static QueryStore open(Path directory, Genesis genesis) {
    QueryDatabase database = QueryDatabase.inDirectory(directory);
    try {
      database.bind(genesis);
    } catch (QueryException e) {
      database.close();
      throw e;
    }
    return new QueryStore(database);
  }

  /**
   * Returns the sequencer's application, for use by one node. It orders namespaced transactions
   * without executing them and stores every decided block in this database.
   */
  public Application application() {
    return application;
  }

  /** Returns the reader of this database. */
  public BlockReader reader() {
    return database.reader();
  }

  /** Finishes pending writes and closes the database. Close the node first. */
  @Override
  public void close() {
    database.close();
  }
}
