package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.settlement.types.FinalizedState;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads a {@code StateBridge} in the latest L1 block, and builds its calls. Thread-safe. */
public final class StateBridgeContract extends MessageQueue {
  private volatile @Nullable Terms verified;

  /** The bridge contract's fixed settings, which its CREATE2 address proves. */
  public record Terms(BridgeKind code, Hash genesis, L1Bridge bridge) {}

  /**
   * Thrown if the provider's answers show that the address is not that of a {@code StateBridge}.
   */
  static final class NotGenuineException extends L1Fault {
    private static final long serialVersionUID = 1L;

    NotGenuineException(EthereumAddress address) {
      super(
          Kind.CONTRACT,
          ("the contract at %s is not a StateBridge that was created with this release's code for"
                  + " this L1, so its deployer may be able to take the funds; use the address from %s")
              .formatted(address, L1AdviceNames.ROLLUP_BRIDGE));
    }
  }

  /** Creates a reader for the contract at an address. */
  public StateBridgeContract(Rpc provider, EthereumAddress address) {
    super(provider, address);
  }

  /**
   * Returns the call data that deposits the transaction's value, with {@code data} for the state
   * machine.
   */
  public static Bytes deposit(Bytes data) {
    return new AbiWriter().bytes(data).call("deposit(bytes)");
  }

  static Bytes confirm(FinalizedState state, long slot, BridgeAccess.Account proofs) {
    AbiWriter arguments = new AbiWriter();
    state.words().forEach(arguments::word);
    arguments.number(slot).bytes(proofs.positionProof()).bytes(proofs.accountProof());
    return arguments.call("confirm(" + LightClientContract.STATE + ",uint256,bytes,bytes)");
  }

  /** Returns the call that pays a withdrawal. */
  public static Bytes claim(Claim claim) {
    CanonicalWriter path = new CanonicalWriter(1024);
    claim.path().forEach(path::hash);
    AbiWriter arguments = new AbiWriter().bytes(claim.withdrawal().encoded()).number(claim.count());
    return arguments.bytes(path.toBytes()).call("claim(bytes,uint64,bytes)");
  }

  /**
   * Returns the bridge's fixed settings, or throws if its CREATE2 address does not prove them. They
   * are cached after the first success.
   */
  public Terms terms() throws IOException {
    Terms known = verified;
    if (known == null) {
      try {
        known = contract().provider().fromOne(_ -> readConstants());
      } catch (Contract.Refused e) {
        // The genuine contract's getters never revert. Missing code may only mean a lagging server.
        throw e.hasNoCode() ? e : new NotGenuineException(address());
      }
      verified = known;
    }
    return known;
  }

  /** Returns the chain id of L1, or empty until {@link #terms} has succeeded. Does not block. */
  public OptionalLong chainId() {
    Terms known = verified;
    return known == null ? OptionalLong.empty() : known.code().chainId();
  }

  private Terms readConstants() throws IOException {
    Hash genesis = genesis();
    Bytes lightClient = lightClient().orElse(EthereumAddress.ZERO).bytes();
    Bytes own = address().bytes();
    L1Bridge bridge = new L1Bridge(own, own, lightClient, step(), window(), false);
    BridgeKind code = BridgeKind.state(contract().provider().call("eth_chainId").counter());
    if (!BridgeCreation.isGenuine(code, genesis, bridge)) {
      throw new NotGenuineException(address());
    }
    return new Terms(code, genesis, bridge);
  }

  /** Returns the newest state of the bridge's light client, if it has one. */
  public Optional<AcceptedState> acceptedState() throws IOException {
    Rpc l1 = contract().provider();
    EthereumAddress lightClient = new EthereumAddress(terms().bridge().lightClient());
    return AcceptedState.read(l1, lightClient, terms().genesis(), l1.head());
  }

  /** Throws unless the contract exists. */
  public void requireCode() throws IOException {
    if (!BridgeCreation.exists(contract().provider(), address())) {
      throw contract().noCode("genesis()");
    }
  }

  /** Returns whether the bridge has ever accepted deposits. */
  public boolean isOpen() throws IOException {
    return contract().number("isOpen()") != 0;
  }

  /** Returns the number of withdrawals that the latest Merkle root in the bridge covers. */
  long withdrawals() throws IOException {
    return contract().number("withdrawals()");
  }

  /**
   * Returns the Merkle root that the bridge stores for the first {@code count} withdrawals, or zero
   * if it has none.
   */
  public Hash root(long count) throws IOException {
    return Hash.of(
        contract().read("roots(uint64)", new AbiWriter().number(count), 1).toByteArray());
  }

  /** Returns whether a withdrawal has been claimed. */
  public boolean isPaid(long index) throws IOException {
    return Contract.number(contract().read("paid(uint64)", new AbiWriter().number(index), 1), 0)
        != 0;
  }
}
