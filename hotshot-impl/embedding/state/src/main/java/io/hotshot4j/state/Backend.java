package io.hotshot4j.state;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.state.internal.backend.JdbcBackend;
import io.hotshot4j.state.internal.backend.MemoryBackend;
import java.util.Objects;
import javax.sql.DataSource;

/**
 * The backends that come with the library. Each node needs its own.
 *
 * <p><b>Flushes.</b> The node writes the state, its history and its receipts once the changes take
 * 96 MiB of heap with JDBC (at most a sixteenth of the heap), or 2 MiB with another backend. Blocks
 * wait if the previous flush is still unwritten then. It also flushes after 5 s, or up to 15 s if
 * that size is above 32 MiB, after a second without a block if the changes are few, for a snapshot,
 * and when it closes. Closing abandons the flush after 5 s. The log is not pruned above the last
 * flush.
 *
 * <p>A flush is durable with SQLite in a file, unless {@code synchronous} is {@code OFF}, or {@code
 * journal_mode} is {@code OFF} or {@code MEMORY}. PostgreSQL needs {@code fsync}, {@code
 * full_page_writes} and logged tables, whatever {@code synchronous_commit} is, and a server with
 * standbys must commit synchronously on a standby. With H2 or in memory, no flush is durable.
 *
 * <p><b>Tables.</b> The head table ({@code id, height, commitment, head}) has one row, for the last
 * flush. The records table ({@code id, content}) has the nodes of the trie. Both are in the
 * connection's current schema. They change in one transaction, which requires the head to be the
 * one that this node last saw. If the connection breaks during a commit, the head shows whether the
 * commit took place. A node's own state at height 0 is replaced, whatever its genesis.
 *
 * <p><b>Connections.</b> The backend borrows a pooled connection for each call, and returns it with
 * the same settings. Without a pool, it keeps its connections until the node closes. It aborts a
 * connection to a read-only PostgreSQL server, so that the pool opens another, unless the data
 * source has only that one. A silent PostgreSQL connection counts as broken after its {@code
 * socketTimeout}, or else 60 s. With a URL, each step of the handshake has 5 s. The backend cannot
 * end a handshake on a pool's own thread, nor a blocked send with TLS. SQLite writes only to its
 * database's directory, once its driver has extracted its library.
 *
 * <p><b>Outages.</b> While the database is unreachable, read-only, full or locked, the pool is
 * exhausted or rights are missing, a running node retries at least twice a second, and warns every
 * minute. Messages omit the parameters of the URL. The node votes until it needs a stored record or
 * has two unwritten flushes. Pending calls and reads wait within their time limits. A start retries
 * connection failures, locks and a read-only PostgreSQL, and fails at once for other causes, such
 * as a wrong password.
 *
 * <p>If a failover has lost commits, the node restarts its engine, and pending calls fail as {@code
 * UNAVAILABLE}. A node that was given its {@link StateBuilder#storage} cannot open that again, so
 * it stops and must be started again. A missing or damaged record fails the query that reads it,
 * and stops the node only if a decided block needs it.
 */
public final class Backend {
  private static final String PREFIX = "hotshot_state_";

  private Backend() {}

  /** Keeps the state on the heap. A restart rebuilds it from the node's snapshot and blocks. */
  public static StateBackend memory() {
    return new MemoryBackend();
  }

  /**
   * Keeps the state in SQLite, H2 or PostgreSQL, in the tables {@code hotshot_state_head} and
   * {@code hotshot_state_records}, which are created when the node starts. A running node waits for
   * the end of any outage, and its start waits for a minute.
   *
   * @param source pooled or not; the backend does not close it. Its connections must not take part
   *     in the application's transactions
   */
  public static StateBackend jdbc(DataSource source) {
    return jdbc(source, PREFIX);
  }

  /**
   * Like {@link #jdbc(DataSource)}, with other table names, so that nodes can share a database.
   *
   * @param tablePrefix replaces {@code hotshot_state_}: a lowercase letter, followed by up to 39
   *     lowercase letters, digits and underscores
   * @throws IllegalArgumentException if the prefix has another form
   */
  public static StateBackend jdbc(DataSource source, String tablePrefix) {
    return JdbcBackend.of(Objects.requireNonNull(source, "source"), tablePrefix);
  }

  /**
   * Like {@link #jdbc(DataSource)}, with a URL such as {@code jdbc:sqlite:state.db}.
   *
   * @throws IllegalArgumentException if the URL is malformed or its driver is missing
   */
  public static StateBackend jdbc(String url) {
    return JdbcBackend.of(Objects.requireNonNull(url, "url"), PREFIX);
  }
}
