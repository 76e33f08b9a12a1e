package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.state.internal.trie.Trie;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The L1 bridge's account in the state: the ether that the state machine holds, and the Merkle tree
 * of its withdrawals. Nothing here counts against work limits.
 */
public final class BridgeLedger {
  private static final Bytes ZERO_ADDRESS = Bytes.wrap(new byte[20]);
  private static final Bytes KEY = KeySpace.ACCOUNT.prefix();
  private static final Bytes ABSENT = encode(0, BlockTree.EMPTY);

  private final WriteOverlay state;

  BridgeLedger(WriteOverlay state) {
    this.state = state;
  }

  /** Returns the account in a state, for the current thread. */
  public static BridgeLedger of(Trie state) {
    return new BridgeLedger(new WriteOverlay(state));
  }

  /** Returns how many gwei the machine may still withdraw. */
  long held() {
    return stored().slice(0, Long.BYTES).toLong();
  }

  /** Returns the number of withdrawals. */
  public long count() {
    return stored().slice(Long.BYTES, Long.BYTES).toLong();
  }

  private Bytes stored() {
    return state.get(KEY).orElse(ABSENT);
  }

  private static Bytes encode(long held, BlockTree tree) {
    return new CanonicalWriter(48).i64(held).i64(tree.size()).hash(tree.root()).toBytes();
  }

  /** Adds a deposit from L1 to the balance that the state machine may withdraw (bridge rule W1). */
  void credit(long gwei) {
    long held = held() + gwei;
    if (held < 0) {
      throw new ArithmeticException("the machine cannot hold more than 2^63 - 1 gwei");
    }
    Bytes rest = stored().slice(Long.BYTES, Long.BYTES + Hash.LENGTH);
    state.setAll(Map.of(KEY, new CanonicalWriter(48).i64(held).raw(rest).toBytes()));
  }

  /**
   * Appends a withdrawal that refunds a failed deposit to its sender (rule W2). The deposit's
   * credit must already have been undone.
   */
  Withdrawal refund(L1Message deposit) {
    OptionalLong message = OptionalLong.of(deposit.index());
    return append(new Withdrawal(count(), deposit.sender(), deposit.gwei(), message), held());
  }

  /** Returns whether this is the address of the bridge that the chain follows. */
  boolean isBridge(Bytes to) {
    return L1ProgressTable.position(state).filter(at -> at.inbox().equals(to)).isPresent();
  }

  /** Deducts an amount from the balance and appends a withdrawal of it (rule W3). */
  Withdrawal withdraw(Bytes to, long gwei) {
    if (address(to).equals(ZERO_ADDRESS)) {
      throw new IllegalArgumentException("cannot withdraw to the zero address, which nobody owns");
    }
    long held = held();
    if (gwei < 1 || gwei > held) {
      throw new IllegalArgumentException(
          "cannot withdraw %d gwei: the amount must be at least 1, and the machine holds %d"
              .formatted(gwei, held));
    }
    return append(new Withdrawal(count(), to, gwei, OptionalLong.empty()), held - gwei);
  }

  private Withdrawal append(Withdrawal next, long held) {
    Map<Bytes, Bytes> writes = new HashMap<>();
    BlockTree tree =
        BlockTree.of(next.index(), this::subtree)
            .append(
                next.commitment(),
                (level, index, root) ->
                    writes.put(subtreeKey(level, index), Bytes.wrap(root.toByteArray())));
    writes.put(KeySpace.WITHDRAWALS.key(Bytes.ofLong(next.index())), next.encoded());
    writes.put(recipientKey(next.to(), next.index()), Bytes.EMPTY);
    writes.put(KEY, encode(held, tree));
    state.setAll(writes);
    return next;
  }

  /** Returns the withdrawals to an address from an index on, lazily and in order. */
  public Stream<Withdrawal> withdrawals(Bytes to, long fromIndex) {
    if (fromIndex < 0) {
      throw new IllegalArgumentException("an index must not be negative: " + fromIndex);
    }
    Bytes prefix = KeySpace.RECIPIENTS.key(address(to));
    return state
        .scan(prefix, recipientKey(to, fromIndex))
        .map(entry -> withdrawal(entry.getKey().slice(prefix.length(), Long.BYTES).toLong()));
  }

  /** Returns each address that has a withdrawal, lazily and in order. */
  public Stream<Bytes> recipients() {
    return Stream.iterate(
            firstRecipient(KeySpace.RECIPIENTS.prefix()),
            Optional::isPresent,
            last ->
                firstRecipient(recipientKey(last.orElseThrow(), -1))) // -1 sorts above all indexes.
        .map(Optional::orElseThrow);
  }

  private Optional<Bytes> firstRecipient(Bytes from) {
    Bytes prefix = KeySpace.RECIPIENTS.prefix();
    return state
        .scan(prefix, from)
        .findFirst()
        .map(entry -> entry.getKey().slice(prefix.length(), ZERO_ADDRESS.length()));
  }

  /**
   * Returns the withdrawal with this index and its Merkle path in the tree of the first {@code
   * count} withdrawals. The count must be above the index, and at most the current number of
   * withdrawals.
   */
  public Claim claim(long index, long count) {
    return new Claim(withdrawal(index), count, BlockTree.path(index, count, this::subtree));
  }

  private Withdrawal withdrawal(long index) {
    Bytes stored = state.get(KeySpace.WITHDRAWALS.key(Bytes.ofLong(index))).orElseThrow();
    try {
      return Withdrawal.read(new CanonicalReader(stored));
    } catch (DecodeException e) {
      throw new IllegalStateException("the state has a malformed withdrawal " + index, e);
    }
  }

  private Hash subtree(int level, long index) {
    return level == 0
        ? BlockTree.leafHash(withdrawal(index).commitment())
        : Hash.of(state.get(subtreeKey(level, index)).orElseThrow().toByteArray());
  }

  private static Bytes subtreeKey(int level, long index) {
    return KeySpace.SUBTREES.key(new CanonicalWriter(9).u8(level).i64(index).toBytes());
  }

  private static Bytes recipientKey(Bytes to, long index) {
    return KeySpace.RECIPIENTS.key(new CanonicalWriter(28).raw(to).i64(index).toBytes());
  }

  private static Bytes address(Bytes to) {
    if (to.length() != ZERO_ADDRESS.length()) {
      throw new IllegalArgumentException("an address on L1 has 20 bytes, not " + to.length());
    }
    return to;
  }
}
