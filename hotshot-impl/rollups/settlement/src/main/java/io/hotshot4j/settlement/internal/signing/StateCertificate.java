package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.settlement.types.FinalizedState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects a committee's signatures on a finalized state until they are a quorum, which L1
 * contracts accept. Not thread-safe.
 */
public final class StateCertificate {
  private final FinalizedState state;
  private final EthereumCommittee committee;
  private final Hash signed;
  private final Map<EthereumAddress, EthereumSignature> signatures = new TreeMap<>();

  /** The cached result of {@link #progress()}, because formatting each address costs a hash. */
  private @Nullable String progress;

  /**
   * Creates a certificate without signatures.
   *
   * @param genesis the hash of the network's genesis
   */
  public StateCertificate(Hash genesis, FinalizedState state, EthereumCommittee committee) {
    this.state = state;
    this.committee = committee;
    this.signed = state.signingHash(genesis);
  }

  /** Returns the state that the members sign. */
  public FinalizedState state() {
    return state;
  }

  /** Adds a signature, or returns false if it is not a member's. */
  public boolean add(EthereumSignature signature) {
    Optional<EthereumAddress> member =
        signature.signer(signed).filter(signer -> committee.stakeOf(signer) > 0);
    member.ifPresent(signer -> signatures.put(signer, signature));
    progress = null;
    return member.isPresent();
  }

  /** Returns the signatures that were added, in ascending order of address. */
  public List<EthereumSignature> signatures() {
    return List.copyOf(signatures.values());
  }

  /** Describes the stake that has signed, the stake that is needed and who is missing. */
  public String progress() {
    if (progress == null) {
      progress = committee.progress(signatures.keySet());
    }
    return progress;
  }

  boolean isSignedBy(EthereumAddress member) {
    return signatures.containsKey(member);
  }

  /** Returns whether the signers have more than a third of the stake, so that one is honest. */
  boolean hasHonestSigner() {
    return committee.hasHonest(signatures.keySet());
  }

  /** Returns whether the signers are a quorum, so that contracts accept this certificate. */
  public boolean isComplete() {
    return committee.isQuorum(signatures.keySet());
  }

  /**
   * Returns the state, committee and signatures as arguments of a contract's function. Each
   * signature costs gas, so surplus ones are left out.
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
      signers.removeFirst();
    }
    CanonicalWriter list = new CanonicalWriter(EthereumSignature.LENGTH * signers.size());
    signers.stream()
        .sorted()
        .map(signer -> Objects.requireNonNull(signatures.get(signer)))
        .forEach(signature -> list.raw(signature.encoded()));
    Bytes members = committee.encoded();
    AbiWriter arguments = new AbiWriter();
    state.words().forEach(arguments::word);
    return arguments.bytes(members).bytes(list.toBytes());
  }
}
