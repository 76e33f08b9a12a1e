package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.settlement.internal.signing.Message.Receipt;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Tracks which members of one epoch have stored the certificates of earlier ends. */
final class Receipts {
  private final Hash genesis;
  private final Epoch end;

  /** Members without an address cannot sign a receipt, so they do not count. */
  private final EthereumCommittee members;

  /** For each member, the epoch from which it has stored the certificates of all ends. */
  private final Map<EthereumAddress, Epoch> holds = new HashMap<>();

  private Optional<Receipt> own = Optional.empty();

  /** Starts with no receipts from the committee that follows this end. */
  Receipts(Hash genesis, Epoch end, EthereumCommittee next) {
    this.genesis = genesis;
    this.end = end;
    this.members = next.signers();
  }

  Epoch end() {
    return end;
  }

  Optional<Receipt> own() {
    return own;
  }

  /**
   * Signs and returns a receipt for the ends since {@code from}. Empty if this node is not a member
   * or has signed that receipt before.
   */
  Optional<Receipt> sign(EthereumKey key, Epoch from) {
    if (members.stakeOf(key.address()) == 0
        || own.filter(it -> it.from().equals(from)).isPresent()) {
      return Optional.empty();
    }
    holds.put(key.address(), from);
    own = Optional.of(new Receipt(end, from, key.sign(Receipt.signingHash(genesis, end, from))));
    return own;
  }

  /** Counts a receipt if a member has signed it for this end. */
  void add(Receipt receipt) {
    receipt
        .signature()
        .signer(Receipt.signingHash(genesis, end, receipt.from()))
        .filter(signer -> members.stakeOf(signer) > 0)
        .ifPresent(
            signer -> holds.merge(signer, receipt.from(), BinaryOperator.minBy(Epoch::compareTo)));
  }

  /** Returns who is missing, or empty if a quorum has all certificates from this epoch on. */
  Optional<String> missing(Epoch from) {
    Set<EthereumAddress> holders =
        holds.entrySet().stream()
            .filter(holder -> holder.getValue().compareTo(from) <= 0)
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    return members.stakes().isEmpty() || members.isQuorum(holders)
        ? Optional.empty()
        : Optional.of(members.progress(holders));
  }
}
