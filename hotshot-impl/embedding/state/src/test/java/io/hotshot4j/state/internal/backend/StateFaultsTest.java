package io.hotshot4j.state.internal.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.query.DatabaseFaultsTest;
import io.hotshot4j.state.Backend;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.postgresql.ds.PGSimpleDataSource;

/** The state's backend, on a URL and on a host's data sources. */
@Tag("slow")
class StateFaultsTest extends DatabaseFaultsTest {
  @Override
  protected List<Named<Kind>> kinds() {
    return List.of(
        Named.of("URL", (url, seconds) -> new Node(Backend.jdbc(timed(url, seconds)), () -> {})),
        Named.of("data source", (url, seconds) -> new Node(on(source(url), seconds), () -> {})),
        Named.of("pool", StateFaultsTest::onPool));
  }

  private static String timed(String url, int seconds) {
    return url + "&socketTimeout=" + seconds;
  }

  private static DataSource source(String url) {
    PGSimpleDataSource source = new PGSimpleDataSource();
    source.setUrl(url);
    return source;
  }

  private static StateBackend on(DataSource source, int seconds) {
    JdbcConnections connections =
        new JdbcConnections(source::getConnection, "test", 1000 * seconds);
    return new JdbcBackend(connections, "hotshot_state_", new TransientFailureRetries());
  }

  /** A pool connects on its own thread, so only its own timeout can end a handshake. */
  private static Client onPool(String url, int seconds) throws IOException {
    HikariDataSource pool = new HikariDataSource();
    pool.setDataSource(source(timed(url, seconds)));
    pool.setMaximumPoolSize(1);
    pool.setAutoCommit(false);
    pool.setValidationTimeout(1000L * seconds);
    pool.setInitializationFailTimeout(-1);
    return new Node(on(pool, seconds), pool::close);
  }

  private static final class Node implements Client, BackendOutageRetrier.Waiter {
    private static final int RECORDS = 3;

    private final BackendOutageRetrier outage = new BackendOutageRetrier();
    private final StateBackend database;
    private final RetryingBackend backend;
    private final Runnable onClose;
    private volatile boolean isOver;
    private long number;
    private Map<Long, Bytes> records = Map.of();

    Node(StateBackend database, Runnable onClose) throws IOException {
      this.database = database;
      this.onClose = onClose;
      var shared = new RetryingBackend.Shared(database, outage, Bytes::toLong);
      backend = new RetryingBackend(shared, this, () -> isOver = true);
      backend.head();
      backend.onOpened();
    }

    @Override
    public CompletableFuture<?> append(int bytes) {
      long first = ++number * RECORDS;
      records = new HashMap<>();
      for (long id = first; id < first + RECORDS; id++) {
        records.put(id, Bytes.wrap(new byte[bytes / RECORDS]));
      }
      StateBackend.Update update = Updates.of(number, records, new Range(0, first - 1));
      return CompletableFuture.runAsync(() -> write(update), task -> new Thread(task).start());
    }

    private void write(StateBackend.Update update) {
      try {
        backend.read(List.of(0L));
        backend.write(update);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public Optional<String> trouble() {
      return outage.reason(Duration.ZERO);
    }

    @Override
    public boolean isComplete() {
      List<Long> ids =
          LongStream.range(-RECORDS, RECORDS).mapToObj(i -> number * RECORDS + i).toList();
      try {
        assertEquals(Updates.head(number), backend.head());
        assertEquals(records, backend.read(ids));
        return true;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public boolean isOver() {
      return isOver;
    }

    @Override
    public long timeoutNanos() {
      return BackendOutageRetrier.UNLIMITED;
    }

    @Override
    public void close() {
      isOver = true;
      database.close();
      onClose.run();
    }
  }

  @Override
  protected Class<?> embeddedWorkload() {
    return StateFaultsTest.class;
  }

  /** Fills the gaps between stored records, so that each statement changes many existing pages. */
  public static void main(String[] arguments) throws IOException {
    for (String journal : List.of("WAL", "DELETE")) {
      String url = "jdbc:sqlite:" + Path.of(arguments[0], journal) + "?journal_mode=" + journal;
      try (StateBackend backend = Backend.jdbc(url)) {
        backend.head();
        backend.write(Updates.of(1, spread(0)));
        backend.writeDurably(Updates.of(2, spread(1)));
        Range[] scattered =
            spread(0).keySet().stream().map(id -> new Range(id, id)).toArray(Range[]::new);
        backend.write(Updates.of(3, spread(2), scattered));
        backend.write(Updates.of(4, Map.of(), new Range(0, Long.MAX_VALUE)));
      }
    }
  }

  private static Map<Long, Bytes> spread(int offset) {
    Map<Long, Bytes> records = new HashMap<>();
    LongStream.range(0, 1000).forEach(i -> records.put(3 * i + offset, Bytes.wrap(new byte[2000])));
    return records;
  }
}
