package io.hotshot4j.core.tree;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The last decided block and the known undecided blocks above it, whose ancestors may be missing.
 * Also tracks payloads that arrived before their blocks.
 */
public final class LeafTree {
  private final int capacity;
  private final PayloadKey.Kind kept;
  private final Map<Hash, Entry> entries = new LinkedHashMap<>();
  private final Map<PayloadKey, View> payloads = new TreeMap<>();
  private Block decided;
  private View settled;
  private Optional<Entry> conflict = Optional.empty();

  /**
   * Creates a tree rooted at a decided block.
   *
   * @param settled the view of the latest block that was decided by the commit rule itself, not as
   *     an ancestor
   * @param capacity the maximum number of blocks kept without a known path to the decided one
   * @param kept the payload data that this node stores
   */
  public LeafTree(Block decided, View settled, int capacity, PayloadKey.Kind kept) {
    this.decided = decided;
    this.settled = settled;
    this.capacity = capacity;
    this.kept = kept;
  }

  /** Returns the last decided block. */
  public Block decided() {
    return decided;
  }

  /** Returns the entry of an undecided block, if known. */
  public Optional<Entry> find(Hash leaf) {
    return Optional.ofNullable(entries.get(leaf));
  }

  /** Returns the last decided block or an undecided block with this commitment, if known. */
  public Optional<Block> block(Hash leaf) {
    return leaf.equals(decided.commitment()) ? Optional.of(decided) : find(leaf).map(Entry::block);
  }

  /** Returns all undecided blocks, in insertion order. */
  public List<Entry> entries() {
    return new ArrayList<>(entries.values());
  }

  /** Returns the undecided blocks that satisfy a condition. */
  public List<Entry> entries(Predicate<Entry> condition) {
    List<Entry> found = new ArrayList<>();
    for (Entry entry : entries.values()) {
      if (condition.test(entry)) {
        found.add(entry);
      }
    }
    return found;
  }

  /**
   * Adds a block, unless it is already known or its view is not after the decided block's.
   *
   * @return the new entry, or empty if nothing was added
   */
  public Optional<Entry> insert(Block block, QuorumCertificate justify) {
    if (!block.view().isAfter(decided.view()) || entries.containsKey(block.commitment())) {
      return Optional.empty();
    }
    if (entries.size() >= capacity) {
      forgetDetached();
    }
    Entry entry = new Entry(block, justify);
    entries.put(block.commitment(), entry);
    certify(justify);
    for (Entry child : entries.values()) {
      if (child.justify().leaf().equals(block.commitment())) {
        certify(entry, child.justify());
      }
    }
    if (block.header().payloadLength() == 0 || payloads.containsKey(kept.of(block.header()))) {
      entry.holdPayload();
    }
    return Optional.of(entry);
  }

  /** Records a block's certificate. Does nothing if the block is unknown. */
  public void certify(QuorumCertificate qc) {
    find(qc.leaf()).ifPresent(entry -> certify(entry, qc));
  }

  private void certify(Entry entry, QuorumCertificate qc) {
    if (entry.certify(qc) && isConflict(entry) && pathTo(entry) instanceof Path.Abandoned) {
      conflict = Optional.of(entry);
    }
  }

  private boolean isConflict(Entry abandoned) {
    return conflict.isEmpty()
        && abandoned.certificate().isPresent()
        && abandoned.block().view().isAfter(settled);
  }

  /**
   * Returns a certified block that proves a fork, if any: its view is after that of the latest
   * block to satisfy the commit rule, yet it does not descend from the decided block. One can exist
   * only if at least a third of the stake is Byzantine.
   */
  public Optional<Entry> conflict() {
    return conflict;
  }

  /**
   * Records that a payload, or this node's share of it, is held.
   *
   * @param view the view that the payload is for
   * @return the blocks that were waiting for it
   */
  public List<Entry> payloadHeld(View view, PayloadKey key) {
    if (!view.isAfter(decided.view())) {
      return List.of(); // The caller has already evicted the payload.
    }
    payloads.merge(key, view, View::max);
    List<Entry> completed = new ArrayList<>();
    for (Entry entry : entries.values()) {
      if (!entry.payloadHeld() && kept.of(entry.block().header()).equals(key)) {
        entry.holdPayload();
        completed.add(entry);
      }
    }
    return completed;
  }

  /** Returns the number of undecided blocks. */
  public int size() {
    return entries.size();
  }

  /** Returns the number of tracked payloads, which arrived before or with their blocks. */
  public int payloads() {
    return payloads.size();
  }

  /**
   * Evicts uncertified blocks from before this view; each failed view can leave one. An evicted
   * block that is certified later is fetched again.
   */
  public void forgetUncertifiedBefore(View view) {
    entries
        .values()
        .removeIf(entry -> entry.certificate().isEmpty() && view.isAfter(entry.block().view()));
  }

  /**
   * Evicts the middle half of the blocks without a path to the decided one. They accumulate in a
   * lagging node, which receives new blocks and fetches ancestors from the top down. The highest
   * show how far it has to go, and the lowest will connect first. Connected blocks are never
   * evicted here, because each needed a quorum.
   */
  private void forgetDetached() {
    Set<Hash> attached = new TreeSet<>();
    List<Hash> detached = new ArrayList<>();
    for (Entry entry : ascending()) {
      Hash parent = entry.block().leaf().parent();
      if (parent.equals(decided.commitment()) || attached.contains(parent)) {
        attached.add(entry.commitment());
      } else {
        detached.add(entry.commitment());
      }
    }
    if (detached.size() >= capacity) {
      detached.subList(detached.size() / 4, detached.size() * 3 / 4).forEach(entries::remove);
    }
  }

  private List<Entry> ascending() {
    List<Entry> ascending = entries();
    ascending.sort(Comparator.comparing(entry -> entry.block().view()));
    return ascending;
  }

  /** Evicts payloads without a block that are more than {@code memory} views old. */
  public void forgetPayloads(View current, int memory) {
    payloads.values().removeIf(view -> current.value() - view.value() > memory);
  }

  /** Records that a payload or share was evicted before its block arrived. */
  public void payloadDropped(BlockHeader header) {
    payloads.remove(kept.of(header));
  }

  /** Records that a block's payload is no longer held. */
  public void payloadLost(Hash leaf) {
    find(leaf)
        .ifPresent(entry -> {
          entry.losePayload();
          payloads.remove(kept.of(entry.block().header()));
        });
  }

  /** Returns the path from the decided block to this one. */
  public Path pathTo(Entry top) {
    List<Entry> path = new ArrayList<>();
    Entry entry = top;
    while (true) {
      path.add(entry);
      Hash parent = entry.block().leaf().parent();
      if (parent.equals(decided.commitment())) {
        Collections.reverse(path);
        return new Path.Complete(path);
      }
      if (passesBy(entry)) {
        return new Path.Abandoned();
      }
      Entry next = entries.get(parent);
      if (next == null) {
        BlockHeight height = new BlockHeight(entry.block().height().value() - 1);
        return new Path.Missing(parent, height, entry.justify());
      }
      entry = next;
    }
  }

  /**
   * Whether a block that is not a child of the decided block cannot descend from it either, because
   * its height or its parent's view is too low.
   */
  private boolean passesBy(Entry entry) {
    return entry.block().height().value() <= decided.height().value() + 1
        || !entry.justify().view().isAfter(decided.view());
  }

  /** Returns whether a block or one of its known undecided ancestors contains transactions. */
  public boolean hasUndecidedTransactions(Hash leaf) {
    for (Entry entry = entries.get(leaf);
        entry != null;
        entry = entries.get(entry.block().leaf().parent())) {
      if (entry.block().header().transactionCount() > 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Makes a block the last decided one, and evicts all blocks that can no longer be decided.
   *
   * @param directly the view of the block (this one or a descendant) that satisfied the commit rule
   *     itself. Every certified block of a later view descends from it; blocks between the two
   *     views may be certified and still be abandoned
   */
  public void decide(Block block, View directly) {
    decided = block;
    settled = directly;
    entries.values().removeIf(entry -> !entry.block().view().isAfter(block.view()));
    forgetAbandoned();
    payloads.values().removeIf(view -> !view.isAfter(block.view()));
  }

  /** Evicts the blocks that cannot be decided. Parents come first, so one pass is enough. */
  private void forgetAbandoned() {
    Set<Hash> abandoned = new TreeSet<>();
    for (Entry entry : ascending()) {
      Hash parent = entry.block().leaf().parent();
      if (!parent.equals(decided.commitment()) && (passesBy(entry) || abandoned.contains(parent))) {
        abandoned.add(entry.commitment());
        if (isConflict(entry)) {
          conflict = Optional.of(entry);
        }
      }
    }
    abandoned.forEach(entries::remove);
  }
}
