package io.hotshot4j.l1.internal;

import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Rules;
import io.hotshot4j.l1.L1Source;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The logic for including messages from L1 in one block, shared by all kinds of chain: the space
 * that an {@link L1Entry} needs, the entry that a leader proposes, and its validation (rules I1 to
 * I4 of {@link L1Rules}). Each kind of chain encodes entries and positions itself.
 *
 * @param parent how far the chain had read L1 after the parent block; empty before the first batch
 * @param committee the members of the block's epoch
 */
public record L1Step(Optional<L1Position> parent, Committee committee, boolean endsEpoch) {
  /** The transaction count and byte size of the smallest payload that holds an {@link L1Entry}. */
  public record Size(int transactions, int bytes) {
    /** Returns the size of a payload with these transactions. */
    public static Size of(List<Transaction> all) {
      return new Size(
          all.size(), Integer.BYTES + all.stream().mapToInt(Payload::encodedLength).sum());
    }

    /** Returns whether the block that is being built has this much space. */
    public boolean fits(BuildContext block) {
      return transactions <= block.maxTransactions() && bytes <= block.maxPayloadBytes();
    }
  }

  /**
   * Throws unless these limits allow blocks large enough for the largest {@link L1Entry}, because a
   * signed batch of L1 messages cannot be split.
   */
  public static void requireCapacity(
      BlockLimits limits, Size largest, Function<String, RuntimeException> refusal) {
    if (limits.maxTransactions() < largest.transactions || limits.maxBlockBytes() < largest.bytes) {
      throw refusal.apply(
          ("following L1 needs larger blocks: the network allows %d transactions and %d bytes, but"
                  + " the largest batch from L1 needs %d and %d; start the node without an inbox or"
                  + " bridge, or raise the limits of a block first")
              .formatted(
                  limits.maxTransactions(),
                  limits.maxBlockBytes(),
                  largest.transactions,
                  largest.bytes));
    }
  }

  /**
   * Returns the signed batch of L1 messages that a leader should put into this block if it
   * {@linkplain Size#fits fits}; empty if there is none or the block ends its epoch.
   */
  public Optional<L1Entry> choose(L1Source source) {
    return endsEpoch ? Optional.empty() : source.entry(parent, committee);
  }

  /**
   * Returns how far the chain has read L1 after a block: the position that the block's entry leads
   * to, or the parent's if the block has no entry.
   */
  public static Optional<L1Position> after(Optional<L1Entry> entry, Optional<L1Position> parent) {
    return entry.map(it -> it.batch().position()).or(() -> parent);
  }

  /**
   * Returns why a block must not have this many {@link L1Entry} items, or empty if it may: at most
   * one is allowed, and none in an epoch's last block. The check needs neither the entries nor any
   * state.
   */
  public static Optional<String> objectionToCount(int entries, boolean endsEpoch) {
    return entries > 1 || entries == 1 && endsEpoch
        ? Optional.of("a block has at most one L1 entry, and none if it ends its epoch (I4)")
        : Optional.empty();
  }

  /** Returns why the block must not have this entry, or empty if it may. */
  public Optional<String> objectionTo(L1Entry entry, L1Rules rules) {
    return objectionToCount(1, endsEpoch).or(() -> rules.objectionTo(entry, parent, committee));
  }
}
