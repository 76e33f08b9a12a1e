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

/**
 * Tracks which members of one epoch have confirmed that they store the certificates for the last
 * blocks of earlier epochs.
 */
final class Receipts {
  private final Hash genesis;
  private final Epoch end;

  /**
   * The members whose receipts count. Those without an Ethereum address cannot sign one, and are
   * left out.
   */
  private final EthereumCommittee members;

  /**
   * For each member, the epoch from which on it stores the certificate of each epoch's last block.
   */
  private final Map<EthereumAddress, Epoch> holds = new HashMap<>();

  private Optional<Receipt> own = Optional.empty();

  /**
   * Creates a tracker without receipts for {@code next}, the committee after the epoch {@code end}.
   */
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
   * Signs and returns a receipt which says that this node stores the certificates of all epochs
   * since {@code from}. Empty if this node is not a member or has signed that receipt before.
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

  /** Counts a receipt if a member has signed it for the epoch that {@link #end} returns. */
  void add(Receipt receipt) {
    receipt
        .signature()
        .signer(Receipt.signingHash(genesis, end, receipt.from()))
        .filter(signer -> members.stakeOf(signer) > 0)
        .ifPresent(
            signer -> holds.merge(signer, receipt.from(), BinaryOperator.minBy(Epoch::compareTo)));
  }

  /**
   * Describes the members that have not confirmed storing the certificates of all epochs since
   * {@code from}, or returns empty if a quorum has.
   */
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
