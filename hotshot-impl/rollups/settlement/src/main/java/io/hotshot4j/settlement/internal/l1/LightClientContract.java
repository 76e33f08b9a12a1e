package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.io.IOException;
import java.util.Optional;

/** Reads a {@code LightClient} contract. L1 blocks are named by a tag or a hex number. */
public record LightClientContract(Contract contract) {
  /** The Solidity ABI type of a finalized state, for function signatures. */
  public static final String STATE = "(uint64,uint64,bytes32,bytes32,uint64,uint64,bytes32)";

  /** The ABI parameter list of the functions that take a state, a committee and its signatures. */
  public static final String ARGUMENTS = "(" + STATE + ",bytes,bytes)";

  /**
   * The newest state that the contract has accepted. Before the first, all but the epoch is zero.
   *
   * @param epoch the epoch whose committee signs the next state
   * @param blocks the root that members signed: the state commitment, or that of the Merkle tree of
   *     earlier blocks
   */
  public record Newest(long epoch, long height, long timestampMillis, Hash blocks) {}

  /** Creates a reader for the contract at an address. */
  public LightClientContract(Rpc provider, EthereumAddress address) {
    this(new Contract(provider, address));
  }

  /** Returns the light client that a contract names with its function {@code lightClient()}. */
  public static LightClientContract usedBy(Rpc provider, EthereumAddress user) throws IOException {
    return new LightClientContract(provider, new Contract(provider, user).address("lightClient()"));
  }

  /** Returns the contract's address. */
  public EthereumAddress address() {
    return contract.address();
  }

  /** Throws unless this is a light client of the network with this genesis hash. */
  public void requireGenesis(Hash genesis) throws IOException {
    Hash found = contract.hash("genesis()");
    if (!found.equals(genesis)) {
      throw new L1Fault(
          L1Fault.Kind.CONTRACT,
          ("the light client %s belongs to the network with genesis %s, not %s; use the contracts"
                  + " that were deployed for this network")
              .formatted(address(), found, genesis));
    }
  }

  /** Returns the newest state in an L1 block, or empty if the contract does not exist there yet. */
  public Optional<Newest> newest(String block) throws IOException {
    Optional<Bytes> words = contract.readAt(block, "newest()", new AbiWriter(), 4);
    return words.isEmpty() ? Optional.empty() : Optional.of(newest(words.get()));
  }

  /** Like {@link #newest(String)}, for a contract that must exist. */
  public Newest requireNewest(String block) throws IOException {
    return newest(contract.read(block, "newest()", new AbiWriter(), 4));
  }

  private static Newest newest(Bytes words) throws IOException {
    return new Newest(
        Contract.number(words, 0),
        Contract.number(words, 1),
        Contract.number(words, 2),
        hashAt(words, 3));
  }

  /** Returns the hash of the committee that signs the next state, as of an L1 block. */
  public Hash committee(String block) throws IOException {
    return hashAt(contract.read(block, "committee()", new AbiWriter(), 1), 0);
  }

  /**
   * Returns the {@code update} call that posts a state with a quorum's signatures. {@code
   * moreWaits} says whether further calls are waiting to be sent.
   */
  public Batches.Batch update(AbiWriter certificate, boolean moreWaits) {
    return new Batches.Batch(
        certificate.call("update" + ARGUMENTS), moreWaits, Optional.of(address()));
  }

  private static Hash hashAt(Bytes words, int index) {
    return Hash.of(words.slice(index * Hash.LENGTH, Hash.LENGTH).toByteArray());
  }
}
