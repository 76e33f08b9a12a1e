package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.settlement.types.FinalizedState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@code StateBridge} in the latest L1 block, and builds its calls. The first version
 * refuses all that concerns the anchor, the exit or the ids of deposits, so check {@link #terms}
 * first. Thread-safe.
 */
public final class StateBridgeContract extends MessageQueue {
  /** The limit on a time that a provider reports, which keeps arithmetic from overflowing. */
  private static final long MAX_SECONDS = 1L << 40;

  private volatile @Nullable Terms verified;

  /** The bridge contract's fixed settings, which its CREATE2 address proves. */
  public record Terms(BridgeKind code, Hash genesis, L1Bridge bridge) {
    /** Returns the terms of the exit from a halted chain, or empty if the bridge has none. */
    public Optional<ExitTerms> exit() {
      return code.exit();
    }
  }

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

  /** Like {@link #deposit}, but the call reverts if its sender has used this id. */
  public static Bytes depositOnce(Bytes data, Hash id) {
    return new AbiWriter().bytes(data).word(id).call("depositOnce(bytes,bytes32)");
  }

  static Bytes confirm(FinalizedState state, long slot, BridgeAccess.Account proofs) {
    AbiWriter arguments = new AbiWriter();
    state.words().forEach(arguments::word);
    arguments.number(slot).bytes(proofs.positionProof()).bytes(proofs.accountProof());
    return arguments.call("confirm(" + LightClientContract.STATE + ",uint256,bytes,bytes)");
  }

  /** Returns the call that pays a withdrawal. */
  public static Bytes claim(Claim claim) {
    return arguments(claim).call("claim(bytes,uint64,bytes)");
  }

  /** Returns the call with which a withdrawal's recipient has it paid to another address. */
  public static Bytes claimTo(Claim claim, EthereumAddress to) {
    return arguments(claim).address(to).call("claimTo(bytes,uint64,bytes,address)");
  }

  private static AbiWriter arguments(Claim claim) {
    CanonicalWriter path = new CanonicalWriter(1024);
    claim.path().forEach(path::hash);
    AbiWriter arguments = new AbiWriter().bytes(claim.withdrawal().encoded()).number(claim.count());
    return arguments.bytes(path.toBytes());
  }

  /** Returns the call that freezes the bridge. */
  public static Bytes freeze() {
    return new AbiWriter().call("freeze()");
  }

  /** Returns the call that returns an undelivered deposit to its sender, after a freeze. */
  public static Bytes refund(long index) {
    return new AbiWriter().number(index).call("refund(uint64)");
  }

  /** Returns the call with which a deposit's sender has it refunded to another address. */
  public static Bytes refundTo(long index, EthereumAddress to) {
    return new AbiWriter().number(index).address(to).call("refundTo(uint64,address)");
  }

  /**
   * Returns the call that pays an owner's balance, after a freeze.
   *
   * @param proof the encoded {@code StateProof} of the owner's entry at the anchor
   */
  public static Bytes escape(EthereumAddress owner, Bytes proof) {
    return new AbiWriter().address(owner).bytes(proof).call("escape(address,bytes)");
  }

  /** Returns the call with which an owner has its balance paid to another address. */
  public static Bytes escapeTo(EthereumAddress to, Bytes proof) {
    return new AbiWriter().address(to).bytes(proof).call("escapeTo(address,bytes)");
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

  /** Returns the fixed settings, or empty until {@link #terms} has succeeded. Does not block. */
  public Optional<Terms> knownTerms() {
    return Optional.ofNullable(verified);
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
    long chainId = contract().provider().call("eth_chainId").counter();
    // The address decides the version, so that no provider can hide an exit by refusing a call.
    BridgeKind first = BridgeKind.state(chainId).v1();
    if (BridgeCreation.isGenuine(first, genesis, bridge)) {
      return new Terms(first, genesis, bridge);
    }
    BridgeKind code = BridgeKind.state(chainId, readExit());
    if (!BridgeCreation.isGenuine(code, genesis, bridge)) {
      throw new NotGenuineException(address());
    }
    return new Terms(code, genesis, bridge);
  }

  private Optional<ExitTerms> readExit() throws IOException {
    Duration delay = Duration.ofSeconds(contract().number("delay()"));
    return delay.isZero()
        ? Optional.empty()
        : Optional.of(new ExitTerms(delay, contract().bytes("balances()")));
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

  /** Returns the index of the deposit that a sender has made with an id, if there is one. */
  public OptionalLong depositOf(EthereumAddress sender, Hash id) throws IOException {
    long known = number("depositOf(address,bytes32)", new AbiWriter().address(sender).word(id));
    return known == 0 ? OptionalLong.empty() : OptionalLong.of(known - 1);
  }

  /** Returns the commitment of the highest confirmed state, or zero if the bridge is not open. */
  public Hash anchor() throws IOException {
    return contract().hash("anchor()");
  }

  /** Returns the height of the {@link #anchor}, or 0. */
  public long anchorHeight() throws IOException {
    return contract().number("anchorHeight()");
  }

  /** Returns the time from which the bridge counts its delay, in seconds. */
  long anchorTime() throws IOException {
    return contract().number("anchorTime()");
  }

  /** Returns the time of L1's latest block, in seconds. */
  static long l1Seconds(Rpc l1) throws IOException {
    return Math.min(L1Header.read(l1, "latest").timeSeconds(), MAX_SECONDS);
  }

  /** Returns the gwei that the machine holds at the {@link #anchor}, less all escapes. */
  public long held() throws IOException {
    return contract().number("held()");
  }

  /**
   * Returns the L1 time after which anyone can freeze the bridge; empty if it is not open or has no
   * exit.
   */
  public Optional<Instant> freezableAt() throws IOException {
    Bytes word = contract().read("freezableAt()", 1);
    return word.slice(Hash.LENGTH - Long.BYTES, Long.BYTES).toLong() == -1
        ? Optional.empty()
        : Optional.of(Instant.ofEpochSecond(Math.min(Contract.number(word, 0), MAX_SECONDS)));
  }

  /** Returns whether the bridge has been frozen. */
  public boolean isFrozen() throws IOException {
    return contract().number("isFrozen()") != 0;
  }

  private long number(String function, AbiWriter arguments) throws IOException {
    return Contract.number(contract().read(function, arguments, 1), 0);
  }
}
