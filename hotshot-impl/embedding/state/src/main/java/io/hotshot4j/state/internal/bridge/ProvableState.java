package io.hotshot4j.state.internal.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.state.internal.exec.BridgeLedger;
import io.hotshot4j.state.internal.exec.ReadOnlyStateView;
import io.hotshot4j.state.internal.exec.StateKeyProofFactory;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.machine.StateView;
import java.util.stream.Stream;

/** Proves the entries and the withdrawals of one state, in the forms that a bridge on L1 takes. */
public final class ProvableState {
  private final Trie trie;
  private final BridgeLedger account;

  /** Wraps a view that the library has created, and is valid as long as that. */
  public ProvableState(StateView state) {
    trie = ((ReadOnlyStateView) state).trie();
    account = BridgeLedger.of(trie);
  }

  public Hash commitment() {
    return trie.commitment();
  }

  /** Returns the encoded {@code StateProof} of one of the application's keys. */
  public Bytes proof(Bytes key) {
    return StateKeyProofFactory.of(trie, key).write(new CanonicalWriter(4096)).toBytes();
  }

  /** Returns the number of withdrawals. */
  public long withdrawals() {
    return account.count();
  }

  /** Returns each address that has a withdrawal, lazily. */
  public Stream<Bytes> recipients() {
    return account.recipients();
  }

  /** Returns the withdrawals to an address, lazily. */
  public Stream<Withdrawal> withdrawalsTo(Bytes to) {
    return account.withdrawals(to, 0);
  }

  /** Returns the claim of a withdrawal against the root of all withdrawals. */
  public Claim claim(Withdrawal withdrawal) {
    return account.claim(withdrawal.index(), account.count());
  }
}
