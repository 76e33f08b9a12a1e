package io.hotshot4j.query.internal.db;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.query.DecidedLog.Entry;
import io.hotshot4j.query.internal.db.ChainWriter.Grown;
import io.hotshot4j.query.internal.db.ChainWriter.TreeNode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds older blocks to a query database that began at a snapshot, newest first, as far as the
 * retention policy covers them and the consensus log still has them. Then it rebuilds the {@link
 * BlockTree} over them.
 *
 * <p>The tree cannot be computed backwards from the snapshot, so that needs an earlier tree to
 * start from. Without one, the oldest blocks are served but cannot be proven from later ones.
 *
 * <p>Progress is in the database, so a restart or another sequencer continues the work. Not
 * thread-safe.
 */
public final class Backfill {
  private static final Logger LOG = LoggerFactory.getLogger(Backfill.class);

  /**
   * The key, in the settings table, of the lowest height that the backfill has reached. That height
   * equals the oldest stored height until blocks are pruned, which ends the backfill: pruned blocks
   * must never be added again.
   */
  private static final String FILLED_FROM = "filled_from";

  /**
   * The key, in the settings table, of the height from which the {@link BlockTree} is complete. It
   * is set only if the database began at a snapshot.
   */
  static final String TREE_FROM = "tree_from";

  private static final long NONE = -1;
  private static final int BLOCKS_AT_ONCE = 64;
  private static final long BYTES_AT_ONCE = 4 << 20;
  private static final int NODES_AT_ONCE = 1_024;

  private final QueryDatabase database;
  private final LongFunction<Optional<Entry>> log;
  private final Supplier<Optional<BlockTree>> earlierTree;

  /**
   * The height from which the block tree was complete ({@link #TREE_FROM}) after the last run, or
   * {@link #NONE}. The tree needs no more work while that setting keeps this value.
   */
  private long settled = NONE;

  /** The oldest stored height after the last attempt to add older blocks to the database. */
  private long filled;

  /**
   * Whether the last attempt to add older blocks stopped because the consensus log had no earlier
   * ones. The log may get them later.
   */
  private boolean wantsMore;

  /** The height from which {@link #complete} continues its search for missing payloads. */
  private long completed;

  /**
   * A height above all blocks that this backfill added without their payloads; 0 if no such payload
   * is still missing.
   */
  private long incompleteUntil;

  private record State(Extent extent, boolean isOpen, long treeFrom) {
    static State read(Connection connection) throws SQLException {
      Extent extent = Extent.read(connection);
      return new State(
          extent,
          number(connection, FILLED_FROM) == extent.oldest(),
          number(connection, TREE_FROM));
    }

    long oldest() {
      return extent.oldest();
    }
  }

  /**
   * Creates the backfill of one database.
   *
   * @param log reads the consensus log
   * @param earlierTree the block tree at a height near the start of the log; not trusted
   */
  public Backfill(
      QueryDatabase database,
      LongFunction<Optional<DecidedBlock>> log,
      Supplier<Optional<BlockTree>> earlierTree) {
    this(database, log, _ -> Optional.empty(), earlierTree);
  }

  /**
   * Creates a backfill that also adds blocks whose payloads are missing, read by {@code headers}.
   */
  public Backfill(
      QueryDatabase database,
      LongFunction<Optional<DecidedBlock>> log,
      LongFunction<Optional<Entry>> headers,
      Supplier<Optional<BlockTree>> earlierTree) {
    this.database = database;
    this.log = height -> log.apply(height).map(Backfill::effective).or(() -> headers.apply(height));
    this.earlierTree = earlierTree;
    database.readGate().backfills();
  }

  /**
   * Converts a decided block to an entry, replacing its payload by an empty one if its namespaces
   * are out of order. Such a block can be decided only in a network with a DA committee.
   */
  private static Entry effective(DecidedBlock block) {
    boolean isVoid =
        !block.block().header().vidCommitment().equals(Hash.ZERO)
            && !NamespaceTree.orderError(block.payload()).isEmpty();
    return new Entry(
        block.block(), block.proof(), Optional.of(isVoid ? Payload.EMPTY : block.payload()));
  }

  /** Records that the database begins with a snapshot at this height. */
  static void begin(Connection connection, long height) throws SQLException {
    Schema.putSetting(connection, FILLED_FROM, Long.toString(height + 1));
    Schema.putSetting(connection, TREE_FROM, Long.toString(height));
  }

  /**
   * Returns whether blocks below the oldest stored one may still be added: the database began at a
   * snapshot, and has pruned nothing since.
   */
  static boolean isOpen(Connection connection) throws SQLException {
    return State.read(connection).isOpen();
  }

  /**
   * Adds all older blocks that the consensus log can supply to the query database, and warns once
   * about those that it cannot.
   *
   * @param lastDecided the highest height in the log
   * @return the height below which the database needs no block of the log
   */
  public long run(long lastDecided) {
    long openings = database.readGate().openings();
    State state = state();
    if (state.treeFrom() > lastDecided) {
      return 0; // Another sequencer's snapshot is ahead of this node's log.
    }
    if (state.treeFrom() != settled
        || state.isOpen()
            && (state.oldest() != filled || wantsMore && log.apply(filled - 1).isPresent())) {
      database.readGate().reopen(); // Another sequencer may have begun the database.
      openings++;
      long before = state.oldest();
      state = fill(state);
      filled = state.oldest();
      if (state.oldest() < before) {
        LOG.info("restored blocks {} to {} to the query database", state.oldest(), before - 1);
      }
      settled = state.treeFrom() > state.oldest() ? link(state) : state.treeFrom();
      database.housekeeping().onRestored();
    }
    database.readGate().restored(openings);
    complete();
    return settled == NONE ? 0 : state.oldest();
  }

  /**
   * Reads the backfill's progress. This runs every second, so it does not take the lock that the
   * writers of a shared database wait for.
   */
  private State state() {
    return database.housekeeping().read(State::read);
  }

  private <T> T change(SerialTransactions.Changes<T> changes) {
    return database
        .housekeeping()
        .onWriter(() -> database.change("cannot restore blocks to the query database", changes));
  }

  // ---------------------------------------------------------------- blocks

  private State fill(State first) {
    State state = first;
    wantsMore = false;
    boolean takesAll = database.housekeeping().hasCopier();
    while (state.isOpen() && state.oldest() > 1 && (takesAll || isCovered(state.oldest(), state))) {
      List<Entry> blocks = below(state.oldest());
      if (blocks.isEmpty()) {
        wantsMore = true;
        if (isCovered(state.oldest() - 1, state)) {
          LOG.warn(
              "this node serves blocks only from height {} on, fewer than it should retain:"
                  + " its consensus log has no earlier ones. If clients need older blocks, import"
                  + " them from another node into a new directory",
              state.oldest());
        }
        break;
      }
      if (blocks.stream().anyMatch(block -> block.payload().isEmpty())) {
        incompleteUntil = Math.max(incompleteUntil, state.oldest());
      }
      state = change(connection -> insert(connection, blocks));
    }
    return state;
  }

  /**
   * Copies some missing payloads from the consensus log into the database. The consensus engine
   * itself delivers only those that were missing when it started.
   */
  private void complete() {
    for (int i = 0; i < BLOCKS_AT_ONCE && incompleteUntil > 0; i++) {
      Optional<Long> missing = database.reader().firstMissing(completed, incompleteUntil);
      if (missing.isEmpty()) {
        incompleteUntil = completed == 0 ? 0 : incompleteUntil;
        completed = 0;
        return;
      }
      long height = missing.get();
      completed = height + 1;
      log.apply(height)
          .flatMap(Entry::payload)
          .ifPresent(payload -> database.addPayload(height, payload).toCompletableFuture().join());
    }
  }

  private boolean isCovered(long height, State state) {
    return database.housekeeping().cutoff(height, state.extent().height()) == height;
  }

  private List<Entry> below(long height) {
    List<Entry> blocks = new ArrayList<>();
    long bytes = 0;
    for (long at = height - 1;
        at > 0 && blocks.size() < BLOCKS_AT_ONCE && bytes < BYTES_AT_ONCE;
        at--) {
      Optional<Entry> block = log.apply(at);
      if (block.isEmpty()) {
        break;
      }
      blocks.add(block.get());
      bytes += block.get().block().header().payloadLength();
    }
    return blocks;
  }

  private State insert(Connection connection, List<Entry> blocks) throws SQLException {
    State state = State.read(connection);
    if (!state.isOpen() || state.oldest() != blocks.getFirst().block().height().value() + 1) {
      return state;
    }
    // The block of the snapshot is there already, but without its proof and payload.
    Sql.update(connection, "DELETE FROM blocks WHERE height = ?", state.oldest() - 1);
    for (Entry block : blocks) {
      Bytes proof = block.proof().write(new CanonicalWriter(1024)).toBytes();
      if (block.payload().isPresent()) {
        database.payloads.insert(
            connection, block.block(), Optional.of(proof), block.payload().get());
      } else {
        ChainWriter.insertHeader(connection, block.block(), Optional.of(proof));
      }
    }
    long oldest = state.oldest() - blocks.size();
    Pruning.keepOldest(connection, oldest);
    SqlSecondHashes.rewind(connection, oldest);
    Schema.putSetting(connection, FILLED_FROM, Long.toString(oldest));
    return State.read(connection);
  }

  // ---------------------------------------------------------------- the block tree

  /**
   * Rebuilds the {@link BlockTree} over the older blocks that the backfill has added. Returns the
   * height from which the tree is now complete, or {@link #NONE} if a block was pruned meanwhile.
   */
  private long link(State state) {
    long oldest = state.oldest();
    BlockTree known = database.reader().treeBelow(state.treeFrom());
    BlockTree start =
        oldest == 1
            ? BlockTree.EMPTY
            : earlierTree
                .get()
                .flatMap(tree -> verified(tree, oldest, known))
                .orElseGet(() -> prefix(known, oldest));
    BlockTree tree = start;
    while (tree.size() < known.size()) {
      List<TreeNode> nodes = new ArrayList<>();
      while (tree.size() < known.size() && nodes.size() < NODES_AT_ONCE) {
        Optional<Block> next = header(tree.size() + 1);
        if (next.isEmpty()) {
          return NONE; // Pruned meanwhile: the next call starts higher.
        }
        Grown grown = Grown.of(tree, next.get());
        nodes.addAll(grown.completed());
        tree = grown.tree();
      }
      change(connection -> Pruning.insertNodes(connection, nodes));
    }
    change(connection -> {
      if (number(connection, TREE_FROM) == state.treeFrom()) {
        Pruning.insertNodes(connection, Pruning.peaks(start));
        Schema.putSetting(connection, TREE_FROM, Long.toString(start.size()));
      }
      return start;
    });
    if (start.size() > oldest) {
      LOG.warn(
          "blocks {} to {} are served without block tree proofs and state signatures: the"
              + " data directory has no block tree for them. Clients can get these proofs from"
              + " another node",
          oldest,
          start.size() - 1);
    }
    return start.size();
  }

  /**
   * Extends an untrusted earlier block tree up to the oldest stored block, and returns the result
   * if it is genuine. To check that, it appends further blocks until the root matches a header or
   * the {@code known} tree.
   */
  private Optional<BlockTree> verified(BlockTree earlier, long oldest, BlockTree known) {
    Optional<BlockTree> atOldest = Optional.empty();
    BlockTree tree = earlier;
    while (tree.size() < known.size()) {
      Optional<Block> next = header(tree.size() + 1);
      if (next.isEmpty()) {
        break;
      }
      if (atOldest.isEmpty() && tree.size() >= oldest) {
        atOldest = Optional.of(tree);
      }
      tree = tree.append(next.get().leaf().parent());
      if (atOldest.isPresent() && tree.root().equals(next.get().header().stateCommitment())) {
        return atOldest;
      }
    }
    return tree.root().equals(known.root()) ? atOldest : Optional.empty();
  }

  /**
   * Returns the smallest prefix of {@code tree} that has at least {@code min} blocks and whose
   * peaks (roots of complete subtrees) are all peaks of {@code tree}.
   */
  private static BlockTree prefix(BlockTree tree, long min) {
    long size = tree.size();
    while (size > 0 && size - Long.lowestOneBit(size) >= min) {
      size -= Long.lowestOneBit(size);
    }
    return BlockTree.ofPeaks(size, tree.peaks().subList(0, Long.bitCount(size)));
  }

  private Optional<Block> header(long height) {
    return database.reader().headerAt(height).or(() -> log.apply(height).map(Entry::block));
  }

  private static long number(Connection connection, String setting) throws SQLException {
    return Schema.number(connection, setting).orElse(0L);
  }
}
