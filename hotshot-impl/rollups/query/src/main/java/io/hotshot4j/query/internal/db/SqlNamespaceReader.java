package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.query.NamespaceReader;
import io.hotshot4j.query.QueryException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads each block's {@link NamespaceTable} from the query database. For a block that an earlier
 * release stored without one, it computes the table from the payload and stores it.
 */
public final class SqlNamespaceReader implements NamespaceReader {
  /**
   * The approximate limit on the memory, in bytes, of the blocks that one call of {@link #read}
   * returns.
   */
  private static final int PART_BYTES = 4 << 20;

  private static final String SELECT =
      "SELECT blocks.header, blocks.leaf, blocks.payload_state, namespaces.entries FROM blocks"
          + " LEFT JOIN namespaces ON namespaces.height = blocks.height"
          + " WHERE blocks.height >= ? AND blocks.height < ? ORDER BY blocks.height";

  private final SqlChainReader chain;
  private final Consumer<Map<Long, NamespaceTable>> completion;

  /**
   * Creates a reader.
   *
   * @param completion stores the namespace tables that were missing and had to be computed
   */
  SqlNamespaceReader(SqlChainReader chain, Consumer<Map<Long, NamespaceTable>> completion) {
    this.chain = chain;
    this.completion = completion;
  }

  private record Row(Block block, PayloadState state, Optional<Bytes> entries) {
    static Row read(ResultSet row) throws SQLException {
      return new Row(
          ChainWriter.decode(row),
          PayloadState.values()[row.getInt(3)],
          SqlChainReader.bytes(row, 4));
    }

    boolean isIncomplete() {
      return state == PayloadState.HELD && entries.isEmpty();
    }

    int bytes() {
      return isIncomplete()
          ? block.header().payloadLength() + 512
          : entries.map(Bytes::length).orElse(0) + block.header().application().length() + 512;
    }
  }

  @Override
  public List<Indexed> read(long from, long until) {
    int[] bytes = {0};
    List<Row> rows =
        chain.some(SELECT, Row::read, row -> (bytes[0] += row.bytes()) < PART_BYTES, from, until);
    Map<Long, NamespaceTable> made = new LinkedHashMap<>();
    List<Indexed> blocks = new ArrayList<>();
    for (Row row : rows) {
      long height = row.block().height().value();
      if (row.isIncomplete()) {
        made.put(height, NamespaceTree.of(payload(height)).table());
      }
      blocks.add(
          new Indexed(
              row.block(),
              row.state() == PayloadState.HELD
                  ? Optional.of(
                      row.entries()
                          .map(SqlNamespaceReader::decode)
                          .orElseGet(() -> made.get(height)))
                  : Optional.empty(),
              row.bytes()));
    }
    if (!made.isEmpty()) {
      completion.accept(made);
    }
    return blocks;
  }

  @Override
  public List<Transaction> transactions(Indexed block, long namespace) {
    return block
        .table()
        .flatMap(table -> table.run(namespace))
        .map(run ->
            payload(block.height())
                .transactions()
                .subList(run.first(), run.first() + run.count())
                .stream()
                .map(Transaction::detached) // Copy, to free the whole payload.
                .toList())
        .orElse(List.of());
  }

  /** Returns the payload of a stored block, or throws if it is missing. */
  Payload payload(long height) {
    Bytes encoded =
        chain
            .payloadAt(height)
            .orElseThrow(
                () -> new QueryException("the payload of block " + height + " is missing"));
    return PayloadStore.decode(height, encoded);
  }

  static NamespaceTable decode(Bytes entries) {
    try {
      return NamespaceTable.read(new CanonicalReader(entries));
    } catch (DecodeException e) {
      throw new QueryException("a block's namespace table in the query database is damaged", e);
    }
  }
}
