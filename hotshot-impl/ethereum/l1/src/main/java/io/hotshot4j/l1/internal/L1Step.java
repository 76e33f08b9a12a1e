package io.hotshot4j.l1.internal;

import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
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
 * The L1 logic for one block that all kinds of chain share: the space that an entry needs, the
 * entry that a leader proposes, and its validation (rules I1 to I4). Each kind of chain encodes
 * entries and positions itself.
 *
 * @param parent the position after the block's parent; empty before the first batch
 * @param committee the members of the block's epoch
 */
public record L1Step(Optional<L1Position> parent, Committee committee, boolean endsEpoch) {
  /** The size of the smallest payload that has an entry. */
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

  /** Throws unless blocks have space for the largest entry, because a batch cannot be split. */
  public static void requireCapacity(
      Genesis genesis, Size largest, Function<String, RuntimeException> refusal) {
    if (genesis.maxTransactions() < largest.transactions
        || genesis.maxBlockBytes() < largest.bytes) {
      throw refusal.apply(
          ("following L1 needs larger blocks: the genesis allows %d transactions and %d bytes, but"
                  + " the largest batch from L1 needs %d and %d; start the node without an inbox or"
                  + " bridge, or create a network with larger blocks")
              .formatted(
                  genesis.maxTransactions(),
                  genesis.maxBlockBytes(),
                  largest.transactions,
                  largest.bytes));
    }
  }

  /** Returns the entry that a leader proposes if it {@linkplain Size#fits fits}. */
  public Optional<L1Entry> choose(L1Source source) {
    return endsEpoch ? Optional.empty() : source.entry(parent, committee);
  }

  /** Returns the position after a block. */
  public static Optional<L1Position> after(Optional<L1Entry> entry, Optional<L1Position> parent) {
    return entry.map(it -> it.batch().position()).or(() -> parent);
  }

  /**
   * Returns why a block must not have this number of entries, or empty if it may. The check needs
   * neither the entries nor any state.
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
