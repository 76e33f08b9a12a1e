package io.hotshot4j.examples.ethereum;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.ethereum.EthereumSignature;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Collects what members of a committee sign of a finalized state until contracts accept it. Not
 * thread-safe.
 */
public final class StateCertificate {
  private final FinalizedState state;
  private final EthereumCommittee committee;
  private final Hash signed;
  private final Map<EthereumAddress, EthereumSignature> signatures = new TreeMap<>();

  /**
   * Without a signature.
   *
   * @param genesis hash of the network's genesis
   */
  public StateCertificate(Hash genesis, FinalizedState state, EthereumCommittee committee) {
    this.state = state;
    this.committee = committee;
    this.signed = state.signingHash(genesis);
  }

  /** The state. */
  public FinalizedState state() {
    return state;
  }

  /** Takes a signature; false if it is not that of a member. */
  public boolean add(EthereumSignature signature) {
    Optional<EthereumAddress> member =
        signature.signer(signed).filter(signer -> committee.stakeOf(signer) > 0);
    member.ifPresent(signer -> signatures.put(signer, signature));
    return member.isPresent();
  }

  /** Returns the signatures that were taken, in ascending order of address. */
  public List<EthereumSignature> signatures() {
    return List.copyOf(signatures.values());
  }

  /** Describes the stake that has signed, the stake that is needed and who is missing. */
  public String progress() {
    return committee.progress(signatures.keySet());
  }

  /** Whether contracts accept it. */
  public boolean isComplete() {
    return committee.isQuorum(signatures.keySet());
  }

  /**
   * The arguments of a contract's function that takes state, committee and signatures. Of the
   * signatures, only as many as are needed: each costs gas.
   *
   * @throws IllegalStateException unless it {@link #isComplete}
   */
  public AbiWriter arguments() {
    if (!isComplete()) {
      throw new IllegalStateException("too few members have signed the state at " + state.height());
    }
    List<EthereumAddress> signers = new ArrayList<>(signatures.keySet());
    signers.sort(Comparator.comparing(committee::stakeOf));
    while (committee.isQuorum(signers.subList(1, signers.size()))) {
      signers.remove(0);
    }
    CanonicalWriter list = new CanonicalWriter(EthereumSignature.LENGTH * signers.size());
    signers.stream()
        .sorted()
        .map(signer -> Objects.requireNonNull(signatures.get(signer)))
        .forEach(signature -> list.raw(signature.encoded()));
    Bytes members = committee.encoded();
    return state.write(new AbiWriter()).bytes(members).bytes(list.toBytes());
  }
}
