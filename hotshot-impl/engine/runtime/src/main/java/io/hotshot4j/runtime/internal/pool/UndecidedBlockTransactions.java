package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tracks the transactions of each undecided block. Not thread-safe. */
final class UndecidedBlockTransactions {
  /**
   * The maximum number of tracked blocks, which is enough for any chain that makes progress. Beyond
   * it, a leader treats the payloads of its chain as missing.
   */
  private static final int MAX_BLOCKS = 64;

  private final Map<Hash, Node> nodes = new HashMap<>();

  static final class Node {
    private final Block block;
    private final List<Transaction> transactions;
    private @Nullable RecentlyDecidedHashes hashes;

    /**
     * The pool's entries for this block's transactions, collected while the block kept them from
     * being proposed again. Some may have left the pool since.
     */
    private final List<PendingTransaction> pooled = new ArrayList<>();

    private long linkedBytes;

    /** Whether this block keeps its transactions from counting as proposable. */
    private boolean counted = true;

    /** Whether its transactions are known. If not, the list is empty. */
    private final boolean seen;

    Node(Block block, @Nullable List<Transaction> transactions) {
      this.block = block;
      this.seen = transactions != null;
      this.transactions = transactions == null ? List.of() : transactions;
    }

    /**
     * Finds, records and returns the block's transactions that are in the pool, or none if the
     * block no longer keeps them from being proposed. Called once.
     */
    List<PendingTransaction> link(Map<Hash, PendingTransaction> pool) {
      for (int i = 0; counted && i < transactions.size() && !pool.isEmpty(); i++) {
        PendingTransaction known = pool.get(transactions.get(i).hash());
        if (known != null) {
          pooled.add(known);
        }
      }
      return pooled;
    }

    /**
     * Stops this block from keeping its transactions unproposable, and returns how many pooled
     * transactions are now in no block.
     */
    int release() {
      int released = 0;
      for (PendingTransaction known : counted ? pooled : List.<PendingTransaction>of()) {
        released += !known.removed && --known.inBlocks == 0 ? 1 : 0;
      }
      counted = false;
      return released;
    }

    /**
     * Records that a newly pooled transaction is in this block. Occasionally purges removed
     * entries, so that a transaction that is repeatedly evicted and forwarded does not accumulate.
     */
    private void link(PendingTransaction added) {
      linkedBytes += Payload.encodedLength(added.transaction);
      if (linkedBytes > block.header().payloadLength()) {
        linkedBytes = 0;
        pooled.removeIf(each -> each.removed);
      }
      pooled.add(added);
    }

    /** Returns whether the block contains a transaction. Builds the lookup table on first use. */
    boolean contains(Hash transaction) {
      if (hashes == null) {
        hashes = RecentlyDecidedHashes.of(transactions);
      }
      return hashes.contains(transaction);
    }
  }

  /**
   * Adds a block, whose transactions may be unknown, and returns its node. Returns null if the
   * block is already tracked or the limit is reached.
   */
  @Nullable Node add(Block block, @Nullable List<Transaction> transactions) {
    if (nodes.size() >= MAX_BLOCKS) {
      return null;
    }
    Node node = new Node(block, transactions);
    return nodes.putIfAbsent(block.commitment(), node) == null ? node : null;
  }

  /**
   * Records the transactions of a block that was added without them, and returns its new node, or
   * null if there is no such block.
   */
  @Nullable Node complete(Block block, List<Transaction> transactions) {
    Node unseen = nodes.get(block.commitment());
    if (unseen == null || unseen.seen) {
      return null;
    }
    Node node = new Node(block, transactions);
    node.counted = unseen.counted;
    nodes.put(block.commitment(), node);
    return node;
  }

  /** Returns the undecided blocks of a leaf's chain that are known to have transactions. */
  List<Node> ancestors(Block leaf, long decided) {
    return chain(leaf, decided).stream().filter(node -> !node.transactions.isEmpty()).toList();
  }

  /**
   * Returns whether the transactions are known of a block and of all its ancestors above the
   * decided height.
   */
  boolean areSeen(Block leaf, long decided) {
    return areTracked(leaf, decided) && unseen(leaf, decided).isEmpty();
  }

  /** Returns whether a block and all its ancestors above the decided height are tracked. */
  boolean areTracked(Block leaf, long decided) {
    return chain(leaf, decided).size() >= leaf.height().value() - decided;
  }

  /** Returns the undecided blocks of a leaf's chain whose payloads are missing. */
  List<Block> unseen(Block leaf, long decided) {
    return chain(leaf, decided).stream().filter(node -> !node.seen).map(it -> it.block).toList();
  }

  /** Returns a block and its ancestors above the decided height, as far as they are tracked. */
  private List<Node> chain(Block leaf, long decided) {
    List<Node> path = new ArrayList<>();
    for (Node node = nodes.get(leaf.commitment());
        node != null && node.block.height().value() > decided;
        node = nodes.get(node.block.leaf().parent())) {
      path.add(node);
    }
    return path;
  }

  /** Whether one of these blocks contains a transaction. */
  static boolean isIn(List<Node> blocks, PendingTransaction each) {
    for (Node block : blocks) {
      if ((each.inBlocks > 0 || !block.counted) && block.contains(each.transaction.hash())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Links a newly pooled transaction to the undecided blocks that contain it and still keep it from
   * being proposed, and returns their number.
   */
  int link(PendingTransaction added) {
    int count = 0;
    for (Node node : nodes.values()) {
      if (node.counted && node.contains(added.transaction.hash())) {
        node.link(added);
        count++;
      }
    }
    return count;
  }

  /**
   * Returns the pool's entries for a payload's transactions. Reuses the list of the block that has
   * this payload, if there is one.
   */
  @SuppressWarnings("ReferenceEquality")
  static List<PendingTransaction> pooled(
      List<Transaction> payload, List<Node> blocks, Map<Hash, PendingTransaction> pool) {
    for (Node block : blocks) {
      if (block.counted && block.transactions == payload) {
        return block.pooled;
      }
    }
    return payload.stream().map(each -> pool.get(each.hash())).filter(Objects::nonNull).toList();
  }

  /** The blocks of a view. */
  List<Node> ofView(View view) {
    return nodes.values().stream().filter(node -> node.block.view().equals(view)).toList();
  }

  /** Removes and returns the blocks up to a decided view, on the decided chain or abandoned. */
  List<Node> removeUpTo(View decided) {
    List<Node> over =
        nodes.values().stream().filter(node -> !node.block.view().isAfter(decided)).toList();
    over.forEach(node -> nodes.remove(node.block.commitment()));
    return over;
  }
}
