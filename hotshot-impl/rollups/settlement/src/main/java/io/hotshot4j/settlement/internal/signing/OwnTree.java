package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.node.internal.SettlementTreeFiles;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * This node's Merkle tree of decided blocks, whose root members sign for L1 in a network with a
 * data availability committee. It appends a block once the node has stored its payload, or evidence
 * that it has no valid one. It skips blocks only by adopting a tree that a quorum has certified. An
 * instance lasts until the engine stops. See doc/spec/committee.md. Thread-safe.
 */
public final class OwnTree {
  /** The most blocks that one call of {@link #grow} reads. */
  private static final int STEP = 32;

  /**
   * The number of blocks between two saves of the tree, and so the most to reread after a crash.
   */
  private static final int SAVE_EVERY = 256;

  /**
   * The node's store of decided blocks. Its methods throw an {@link UncheckedIOException} for a
   * damaged block.
   */
  public interface Log {
    /** Returns the decided block at a height, whether or not its payload is known to be valid. */
    Optional<Block> block(long height);

    /**
     * Returns the decided block at a height if its payload is stored, or its empty replacement
     * ({@link PayloadVerifier#standIn}) if there is evidence that it has no valid payload.
     */
    Optional<Block> settled(long height);
  }

  final Log log;
  private final EpochHistory epochs;
  private final SettlementTreeFiles files;
  private final TreeCertifier certifier = new TreeCertifier();
  private boolean isClosed;
  private volatile OptionalLong start = OptionalLong.empty();

  private volatile Optional<CertifiedSettlementTree> certified = Optional.empty();

  /** Creates the tree from its files. */
  public OwnTree(SettlementTreeFiles files, EpochHistory epochs, Log log) {
    this.files = files;
    this.epochs = epochs;
    this.log = log;
  }

  /** Returns the first height of protocol version 3, where the tree begins, once that is known. */
  private OptionalLong start() {
    if (start.isEmpty() && epochs.latest().hasSettlementTree()) {
      Membership first =
          Stream.iterate(Epoch.FIRST, Epoch::next)
              .map(epoch -> epochs.membership(epoch).orElseThrow())
              .filter(Membership::hasSettlementTree)
              .findFirst()
              .orElseThrow();
      start =
          OptionalLong.of(
              first.epoch().equals(Epoch.FIRST) ? 0 : first.root().height().value() + 1);
    }
    return start;
  }

  /** Returns the lowest height that the tree has or will have; empty before protocol version 3. */
  public OptionalLong first() {
    return start().stream().map(height -> Math.max(height, files.first())).findAny();
  }

  /** Returns whether a height is at or above the tree's {@link #first} height. */
  public boolean covers(long height) {
    return height >= first().orElse(Long.MAX_VALUE);
  }

  /**
   * Returns the height of the next block to append: the lowest whose payload is not yet known to be
   * valid or invalid.
   */
  public long size() {
    return Math.max(files.size(), start().orElse(0));
  }

  /**
   * Drops, when the node starts, the entries that do not match its stored blocks, because a chain
   * that was restored from a backup may continue with other blocks.
   */
  public synchronized void resume(long lastDecided) {
    files.truncate(lastDecided + 1);
    long last = files.size() - 1;
    Optional<Block> block = files.entry(last).flatMap(_ -> readable(log::block, last));
    if (block.isPresent() && settled(block.get()).isEmpty()) {
      files.reset(BlockTree.EMPTY);
    }
  }

  /** Appends entries for some of the next blocks, and returns whether more may be available. */
  public synchronized boolean grow() {
    if (isClosed || start().isEmpty()) {
      return false;
    }
    if (files.size() < start.getAsLong()) {
      files.reset(BlockTree.of(start.getAsLong(), (level, _) -> blank(level)));
    }
    for (int i = 0; i < STEP; i++) {
      long height = files.size();
      Optional<Block> next =
          height == 0
              ? Optional.of(epochs.latest().genesis().block())
              : readable(log::settled, height);
      if (next.isEmpty()) {
        Optional<CertifiedSettlementTree> later =
            certified.filter(it -> it.height() >= height && isPruned(height));
        later.ifPresent(this::adopt);
        return later.isPresent();
      }
      files.append(height, next.get().commitment());
      if ((height + 1) % SAVE_EVERY == 0) {
        files.save();
      }
    }
    return true;
  }

  /** Returns the root of a complete subtree whose entries are all zero. */
  private static Hash blank(int level) {
    Hash root = BlockTree.leafHash(Hash.ZERO);
    for (int i = 0; i < level; i++) {
      root = MerklePath.root(root, 0, 2, List.of(root)).orElseThrow();
    }
    return root;
  }

  /**
   * Reads a block, and treats a damaged one as missing. The engine reports and repairs the damage.
   */
  static Optional<Block> readable(LongFunction<Optional<Block>> blocks, long height) {
    try {
      return blocks.apply(height);
    } catch (UncheckedIOException _) {
      return Optional.empty();
    }
  }

  /**
   * Grows the tree on the calling thread if it is only a few blocks short of {@code size}, instead
   * of waiting for the background task.
   */
  private void reach(long size) {
    if (files.size() < size && size - size() <= STEP) {
      grow();
    }
  }

  /**
   * Returns a decided block or its empty replacement (see {@link #forms}), whichever is in the
   * tree.
   */
  public Optional<Block> settled(Block decided) {
    reach(decided.height().value() + 1);
    return files
        .entry(decided.height().value())
        .flatMap(entry ->
            forms(decided).stream().filter(form -> form.commitment().equals(entry)).findFirst());
  }

  /**
   * Returns the forms in which a contract may know a block: the block itself and, if its payload
   * was dispersed as shares, the empty block that replaces it if they yield no valid payload.
   */
  public static List<Block> forms(Block block) {
    return block.header().vidCommitment().equals(Hash.ZERO)
        ? List.of(block)
        : List.of(block, PayloadVerifier.standIn(block));
  }

  /** Returns the tree of the entries below a height. */
  public Optional<BlockTree> below(long height) {
    reach(height);
    return covers(height) ? files.below(height) : Optional.empty();
  }

  /**
   * Returns the Merkle path of the block at {@code height} in the tree of the blocks below {@code
   * until}.
   */
  public Optional<List<Hash>> path(long height, long until) {
    reach(until);
    return files.path(height, until);
  }

  /** Returns the network's epochs. */
  public EpochHistory epochs() {
    return epochs;
  }

  /** Returns the object that collects a quorum's signatures on this tree. */
  public TreeCertifier certifier() {
    return certifier;
  }

  /** Stops appending blocks, because the engine's next start opens the same files. */
  public synchronized void close() {
    isClosed = true;
  }

  /**
   * Returns the lowest height that the node must not prune, because the tree may need to read that
   * block again. Does not block.
   */
  public OptionalLong neededFrom() {
    return certified.map(it -> OptionalLong.of(it.height())).orElseGet(this::start);
  }

  Optional<CertifiedSettlementTree> certified() {
    return certified;
  }

  /**
   * Remembers a verified, quorum-signed tree, from which this tree continues if the node lacks the
   * blocks below it.
   */
  public synchronized void remember(CertifiedSettlementTree tree) {
    certified = certified.filter(it -> it.height() > tree.height()).or(() -> Optional.of(tree));
  }

  /**
   * Replaces this tree with a verified, quorum-signed one, unless this tree already contains it.
   * The blocks below its height may then be pruned.
   */
  public synchronized void adopt(CertifiedSettlementTree tree) {
    long height = tree.height();
    Hash entry = tree.certificate().leaf();
    Optional<Hash> root = files.below(height + 1).map(BlockTree::root);
    if (height >= files.first() && !root.equals(Optional.of(tree.below().append(entry).root()))) {
      files.reset(tree.below());
      files.append(height, entry);
    }
    files.save();
    remember(tree);
    files.prune(last -> last < height && isPruned(last));
  }

  private boolean isPruned(long height) {
    try {
      return log.block(height).isEmpty();
    } catch (UncheckedIOException _) {
      return false;
    }
  }
}
