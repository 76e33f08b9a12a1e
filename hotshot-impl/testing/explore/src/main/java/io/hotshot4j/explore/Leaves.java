package io.hotshot4j.explore;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.CommitRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * All leaves anybody has proposed in any behaviour, numbered; 0 is the genesis leaf. A leaf is
 * known by the view it is proposed in, the view written into it, its parent and its variant. The
 * variant also gives its kind and its epoch.
 */
final class Leaves {
  /** The genesis leaf. */
  static final int GENESIS = 0;

  /** The variant of a leaf that ends the first epoch. Variants 0 and 1 are ordinary leaves. */
  static final int ENDING = 2;

  /** The variant of a closing leaf. */
  static final int CLOSING = 3;

  /** The variant of the first {@link LimitCase}. The others follow it. */
  private static final int LIMIT_CASES = 4;

  private static final List<LimitCase> CASES = List.of(LimitCase.values());

  /** Added to the variant of a leaf of the second epoch. */
  static final int SECOND_EPOCH = LIMIT_CASES + CASES.size();

  private static final int VIEWS = 8;

  private record Name(int view, int claimed, int parent, int variant) {}

  private final Mutant mutant;
  private final Optional<NextEpoch> next;
  private final boolean raises;
  private final Map<Hash, Integer> byHash = new HashMap<>();
  private final List<Name> names = new ArrayList<>();
  private final List<Block> blocks = new ArrayList<>();
  private int[] ids = new int[1 << 12];

  Leaves(Genesis genesis, Mutant mutant, Optional<NextEpoch> next, boolean raises) {
    this.raises = raises;
    this.mutant = mutant;
    this.next = next;
    byHash.put(genesis.block().commitment(), GENESIS);
    names.add(new Name(0, 0, -1, 0));
    blocks.add(genesis.block());
  }

  int id(int view, int claimed, int parent, int variant) {
    int row = ((parent * VIEWS + view) * VIEWS + claimed) * 2 + variant / SECOND_EPOCH;
    int at = row * kinds() + variant % SECOND_EPOCH;
    if (at >= ids.length) {
      ids = Arrays.copyOf(ids, 2 * at);
    }
    if (ids[at] == 0) {
      ids[at] = add(new Name(view, claimed, parent, variant));
    }
    return ids[at];
  }

  /** Returns the number of variants in each epoch. */
  int kinds() {
    return raises ? SECOND_EPOCH : LIMIT_CASES;
  }

  /** Returns the case of the limits that a variant without its epoch stands for, if any. */
  static Optional<LimitCase> limitCase(int kind) {
    return kind < LIMIT_CASES ? Optional.empty() : Optional.of(CASES.get(kind - LIMIT_CASES));
  }

  /** Returns the leaf that has this one's view, parent and epoch, and is a case of the limits. */
  int sibling(int leaf, LimitCase other) {
    return id(
        view(leaf),
        claimedView(leaf),
        parent(leaf),
        variant(leaf) - kind(leaf) + LIMIT_CASES + other.ordinal());
  }

  private int add(Name name) {
    int leaf = names.size();
    names.add(name);
    BlockHeader header = kind(leaf) == CLOSING ? BlockHeader.closing() : ordinary(kind(leaf));
    // A replica that cannot see the end goes on deciding blocks above it.
    if (kind(leaf) == ENDING && mutant != Mutant.CONTENT_ABOVE_THE_END) {
      header =
          header.ending(
              raises ? next.orElseThrow().raisingTo(LimitCase.RAISED) : next.orElseThrow());
    }
    header =
        limitCase(kind(leaf)).map(it -> it.header(epoch(leaf), next.orElseThrow())).orElse(header);
    Block parent =
        epoch(leaf) > epoch(name.parent()) ? asRoot(name.parent()) : block(name.parent());
    blocks.add(
        Block.extending(parent.leaf(), new View(name.claimed()), new Epoch(epoch(leaf)), header));
    byHash.put(block(leaf).commitment(), leaf);
    return leaf;
  }

  private static BlockHeader ordinary(int timestamp) {
    return new BlockHeader(
        Payload.EMPTY.merkleRoot(), 0, 0, Hash.ZERO, timestamp, Hash.ZERO, Bytes.EMPTY);
  }

  /**
   * Returns the block as the second epoch sees it. The real code begins an epoch only on an ending
   * header, so a mutant that begins it on another block gets a copy with such a header.
   */
  Block asRoot(int leaf) {
    boolean copied =
        mutant == Mutant.CONTENT_ABOVE_THE_END && kind(leaf) == ENDING
            || mutant == Mutant.BEGINS_ON_THE_PROOF && kind(leaf) == CLOSING;
    if (!copied) {
      return block(leaf);
    }
    BlockHeader header = ordinary(ENDING).ending(next.orElseThrow());
    Block copy =
        Block.extending(block(parent(leaf)).leaf(), block(leaf).view(), Epoch.FIRST, header);
    byHash.put(copy.commitment(), leaf);
    return copy;
  }

  /** Returns the number of the leaf with this commitment. */
  int of(Hash commitment) {
    return Objects.requireNonNull(byHash.get(commitment));
  }

  /** Returns 1 or 2. */
  int epoch(int leaf) {
    return variant(leaf) < SECOND_EPOCH ? 1 : 2;
  }

  /** Returns the variant without the epoch. */
  int kind(int leaf) {
    return variant(leaf) % SECOND_EPOCH;
  }

  /** The view it is proposed and voted for in. */
  int view(int leaf) {
    return names.get(leaf).view();
  }

  /** The view it says it is of. */
  int claimedView(int leaf) {
    return names.get(leaf).claimed();
  }

  int parent(int leaf) {
    return names.get(leaf).parent();
  }

  int variant(int leaf) {
    return names.get(leaf).variant();
  }

  Block block(int leaf) {
    return blocks.get(leaf);
  }

  /** Whether a leaf is another one or descends from it. */
  boolean extendsLeaf(int leaf, int ancestor) {
    int at = leaf;
    while (at > ancestor) {
      at = parent(at);
    }
    return at == ancestor;
  }

  boolean decides(CommitRule rule, int parent, int child) {
    return rule.decides(block(parent).leaf(), block(child).leaf());
  }

  /** The leaf and its ancestors above genesis, oldest first. */
  List<Integer> pathTo(int leaf) {
    List<Integer> path = new ArrayList<>();
    for (int at = leaf; at != GENESIS; at = parent(at)) {
      path.add(0, at);
    }
    return path;
  }

  /**
   * The views of the leaf and of its ancestors, as in {@code b1-2-4}. In {@code b1e/2-3}, the leaf
   * of view 1 is an ending one, and the second epoch begins at the slash; {@code c} marks a closing
   * leaf, and brackets a {@link LimitCase}.
   */
  String label(int leaf) {
    if (leaf == GENESIS) {
      return "genesis";
    }
    StringBuilder label = new StringBuilder();
    for (int ancestor : pathTo(leaf)) {
      Name name = names.get(ancestor);
      String link = epoch(ancestor) > epoch(name.parent()) ? "/" : "-";
      label.append(label.length() == 0 ? "b" : link).append(name.view());
      int kind = kind(ancestor);
      label.append(
          limitCase(kind)
              .map(it -> "[" + it.label + "]")
              .orElseGet(() -> List.of("", "'", "e", "c").get(kind)));
      label.append(name.view() == name.claimed() ? "" : "(claims view " + name.claimed() + ")");
    }
    return label.toString();
  }
}
