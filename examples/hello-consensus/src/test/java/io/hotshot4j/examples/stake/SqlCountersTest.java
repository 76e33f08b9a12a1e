package io.hotshot4j.examples.stake;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.app.ApplicationSimulation;
import io.hotshot4j.testkit.ApplicationTck;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The guide's undecided state over SQL: the application counts how often each transaction occurs.
 */
class SqlCountersTest extends ApplicationTck {
  @Override
  protected Application application() throws SQLException {
    return new Counters();
  }

  @Override
  protected Object state(Application application) {
    return ((Counters) application).select(transaction(0).hash().toString());
  }

  @Test
  @Tag("slow")
  void agreesOnEveryNodeUnderFaults() {
    ApplicationSimulation.of(() -> assertDoesNotThrow(Counters::new)).state(this::state).run();
  }

  private static final class Counters implements Application, AutoCloseable {
    private final Connection sql = DriverManager.getConnection("jdbc:sqlite::memory:");

    Counters() throws SQLException {
      sql.setAutoCommit(false);
      try (var create = sql.createStatement()) {
        create.execute("CREATE TABLE counters (name TEXT PRIMARY KEY, value INTEGER)");
      }
    }

    // snippet:overlay
    record Row(long value, long height) {}

    /** The rows that a block and its undecided ancestors have written. */
    record Overlay(Map<String, Row> rows) {}

    private Overlay execute(Block block, Payload payload, @Nullable Object parent) {
      Map<String, Row> rows = new TreeMap<>(parent instanceof Overlay it ? it.rows() : Map.of());
      long applied = select("height");
      rows.values().removeIf(row -> row.height() <= applied); // The database has these.
      for (Transaction each : payload.transactions()) {
        for (String name : List.of("total", each.hash().toString())) {
          rows.put(name, new Row(read(rows, name) + 1, block.height().value()));
        }
      }
      return new Overlay(rows);
    }

    private long read(Map<String, Row> rows, String name) {
      return rows.containsKey(name) ? rows.get(name).value() : select(name);
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      Overlay after = execute(block.block(), block.payload(), block.parentState().reference());
      return completedStage(Verdict.accept(new StateRef(commitment(after), after)));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      if (block.height().value() > select("height")) {
        store(
            execute(block.block(), block.payload(), null), block.height()); // One SQL transaction.
      }
      return completedStage(null);
    }

    // end:overlay

    private Hash commitment(Overlay after) {
      long total = read(after.rows(), "total");
      return total == 0 ? Hash.ZERO : new CanonicalWriter(8).i64(total).sha256();
    }

    private long select(String name) {
      try (var query = sql.prepareStatement("SELECT value FROM counters WHERE name = ?")) {
        query.setString(1, name);
        var result = query.executeQuery();
        return result.next() ? result.getLong(1) : 0;
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }

    private void store(Overlay after, BlockHeight height) {
      after.rows().put("height", new Row(height.value(), height.value()));
      try (var write = sql.prepareStatement("REPLACE INTO counters VALUES (?, ?)")) {
        for (var row : after.rows().entrySet()) {
          write.setString(1, row.getKey());
          write.setLong(2, row.getValue().value());
          write.executeUpdate();
        }
        sql.commit();
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void close() throws SQLException {
      sql.close();
    }
  }
}
