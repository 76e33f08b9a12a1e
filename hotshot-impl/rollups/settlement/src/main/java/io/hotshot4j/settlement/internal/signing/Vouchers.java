package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.settlement.types.FinalizedState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the signatures with which members of later epochs vouch for the root at an epoch's last
 * block, while that block lacks its certificate. A member that must sign the block, but has skipped
 * that part of its {@link OwnTree}, learns the root from them. Not thread-safe.
 */
final class Vouchers {
  private final OwnChain chain;
  private final Map<Epoch, EthereumSignature> own = new HashMap<>();

  /**
   * For each ended epoch, the root that each member has most recently signed for its last block.
   */
  private final Map<Epoch, Map<EthereumAddress, Hash>> roots = new HashMap<>();

  Vouchers(OwnChain chain) {
    this.chain = chain;
  }

  boolean lacksOwn(Epoch end) {
    return chain.tree().isPresent() && !own.containsKey(end);
  }

  void setOwn(Epoch end, EthereumSignature signature) {
    own.put(end, signature);
  }

  /**
   * Returns {@code signatures}, followed by this node's own signature on the epoch's last block if
   * it has vouched for that.
   */
  List<EthereumSignature> after(Epoch end, List<EthereumSignature> signatures) {
    return Stream.concat(signatures.stream(), Stream.ofNullable(own.get(end))).toList();
  }

  /** Returns whether any of the signatures on a state is by {@code signer}. */
  boolean isSignedBy(
      EthereumAddress signer, FinalizedState state, List<EthereumSignature> signatures) {
    Hash signed = state.signingHash(chain.genesis());
    return signatures.stream().anyMatch(it -> it.signer(signed).equals(Optional.of(signer)));
  }

  /**
   * Counts the last signature in a peer's list, which is that peer's own if it vouches for the
   * state. Returns whether current members with more than a third of the stake have now signed the
   * state.
   */
  boolean add(FinalizedState state, List<EthereumSignature> signatures) {
    Optional<EthereumCommittee> current = chain.committees().apply(chain.epochs().latest().epoch());
    if (chain.tree().isEmpty() || current.isEmpty() || signatures.isEmpty()) {
      return false;
    }
    Map<EthereumAddress, Hash> signed =
        roots.computeIfAbsent(new Epoch(state.epoch()), _ -> new HashMap<>());
    signatures
        .getLast()
        .signer(state.signingHash(chain.genesis()))
        .filter(signer -> current.get().stakeOf(signer) > 0)
        .ifPresent(signer -> signed.put(signer, state.blocks()));
    return current
        .get()
        .hasHonest(
            signed.keySet().stream()
                .filter(signer -> Objects.equals(signed.get(signer), state.blocks()))
                .toList());
  }

  void forget(Epoch end) {
    own.remove(end);
    roots.remove(end);
  }
}
