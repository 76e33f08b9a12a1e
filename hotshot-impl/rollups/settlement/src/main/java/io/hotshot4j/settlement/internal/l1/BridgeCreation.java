package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.CreationGas;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.l1.ParentChain;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.l1.L1Bridge;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Computes the addresses of a bridge contract and its light client, and deploys them. Both are made
 * with CREATE2 (EIP-1014), so their addresses prove their code and arguments. Anyone may create
 * them, with the same result.
 *
 * @param epoch the light client's first epoch
 * @param committee the hash of that epoch's committee
 */
public record BridgeCreation(
    BridgeKind kind, Hash genesis, Epoch epoch, Hash committee, long step, Duration window) {
  /**
   * The address of the well-known CREATE2 deployment proxy. Its input is a salt and creation code.
   */
  public static final EthereumAddress PROXY =
      EthereumAddress.parse("0x4e59b44847b379578588920ca78fbf26c0b4956c");

  private static final Hash SALT = Hash.ZERO;
  private static final EthereumAddress SHA_256 = EthereumAddress.parse("0x%040x".formatted(2));

  /**
   * Creation code that sends its ether to the bridge by self-destructing, and reverts unless the
   * bridge has the expected balance. It is: PUSH20 bridge, DUP1, BALANCE, PUSH32 balance, EQ, PUSH1
   * 64, JUMPI, PUSH1 0, DUP1, REVERT, JUMPDEST, SELFDESTRUCT.
   */
  private static final String FUNDING = "73%s80317f%064x14604057600080fd5bff";

  /** Returns the light client's address. */
  public EthereumAddress lightClient() throws IOException {
    return addressOf(ContractCode.lightClient(genesis, epoch, committee));
  }

  /** Returns the bridge's address. */
  public EthereumAddress bridge() throws IOException {
    return addressOf(bridgeCode());
  }

  /**
   * Returns whether a bridge has the CREATE2 address of this contract, or of an earlier version,
   * with its settings.
   */
  public static boolean isGenuine(BridgeKind kind, Hash genesis, L1Bridge bridge)
      throws IOException {
    EthereumAddress lightClient = new EthereumAddress(bridge.lightClient());
    for (BridgeKind version : kind.versions()) {
      Bytes code = version.creation(genesis, lightClient, bridge.step(), bridge.window());
      if (addressOf(code).bytes().equals(bridge.address())) {
        return true;
      }
    }
    return false;
  }

  /** Returns this creation, and then those of the bridge's earlier versions. */
  List<BridgeCreation> versions() {
    return kind.versions().stream()
        .map(it -> new BridgeCreation(it, genesis, epoch, committee, step, window))
        .toList();
  }

  /** Returns the one of the {@link #versions} whose bridge has this address, if there is one. */
  public Optional<BridgeCreation> versionAt(Bytes address) throws IOException {
    for (BridgeCreation version : versions()) {
      if (version.bridge().bytes().equals(address)) {
        return Optional.of(version);
      }
    }
    return Optional.empty();
  }

  /** Returns whether there is a contract at an address. */
  public static boolean exists(Rpc l1, EthereumAddress address) throws IOException {
    return !l1.call("eth_getCode", address.toString(), "latest").bytes().isEmpty();
  }

  /** Throws unless L1 has the deployment {@link #PROXY}, and is a chain that members can follow. */
  static void requireUsable(Rpc l1) throws IOException {
    if (!exists(l1, PROXY)) {
      throw new IOException(
          ("L1 lacks the deterministic deployment proxy at %s, without which members cannot verify"
                  + " a bridge; deploy that first")
              .formatted(PROXY));
    }
    ParentChain.requireFollowable(l1);
  }

  /** Deploys the light client and the bridge, unless they exist. It does not fund the bridge. */
  public void create(PaymentRunner payment) throws IOException, InterruptedException {
    Rpc l1 = payment.provider();
    requireUsable(l1);
    if (!exists(l1, lightClient())) {
      requireGasForBridge(l1, payment.address());
      create(payment, "LightClient", ContractCode.lightClient(genesis, epoch, committee));
    }
    if (!exists(l1, bridge())) {
      create(payment, kind.contract(), bridgeCode());
    }
  }

  /**
   * Checks that there is enough gas to create the bridge, by simulating that before its light
   * client exists. The constructor only calls the light client's {@code genesis()}, so the SHA-256
   * precompile takes its place, and the precompile's answer is passed as the genesis. The salt is
   * the latest block's hash, so that nobody can have taken the address.
   */
  private void requireGasForBridge(Rpc l1, EthereumAddress payer) throws IOException {
    Hash salt = L1Header.read(l1, "latest").hash();
    Hash answer = Sha256.hash(AbiWriter.selector("genesis()"));
    Bytes input = input(salt, kind.creation(answer, SHA_256, step, window));
    CreationGas.require(l1, payer, kind.contract(), Optional.of(PROXY), input);
  }

  /**
   * Deploys a new contract through the {@link #PROXY}, and throws if its address then has no code.
   */
  static void create(PaymentRunner payment, String contract, Bytes code)
      throws IOException, InterruptedException {
    String mined;
    try {
      mined = payment.send(PROXY, input(SALT, code)).field("blockNumber").text();
    } catch (IOException e) {
      throw CreationGas.explain(contract, e);
    }
    EthereumAddress address = addressOf(code);
    if (payment.provider().call("eth_getCode", address.toString(), mined).bytes().isEmpty()) {
      throw new IOException(
          "the proxy %s has not created %s; check the provider".formatted(PROXY, address));
    }
  }

  private static Bytes input(Hash salt, Bytes code) {
    return new CanonicalWriter(Hash.LENGTH + code.length()).hash(salt).raw(code).toBytes();
  }

  /**
   * Adds ether to the existing bridge, without minting any on the chain. The bridge refuses plain
   * transfers, so the ether comes from a contract that destroys itself while it is created.
   *
   * @param balance what the bridge had; nothing is paid if that has changed
   */
  public void fund(PaymentRunner payment, BigInteger balance, BigInteger wei)
      throws IOException, InterruptedException {
    try {
      payment.create(Bytes.ofHex(FUNDING.formatted(bridge().bytes().toHex(), balance)), wei);
    } catch (IOException e) {
      throw new IOException(
          "cannot fund the bridge, whose balance may have changed; repeat the command: "
              + e.getMessage(),
          e);
    }
  }

  private Bytes bridgeCode() throws IOException {
    return kind.creation(genesis, lightClient(), step, window);
  }

  static EthereumAddress addressOf(Bytes code) {
    CanonicalWriter preimage = new CanonicalWriter(128).u8(0xff).raw(PROXY.bytes());
    Hash hash = Keccak.hash(preimage.hash(SALT).hash(Keccak.hash(code)).toBytes());
    return Contract.addressAt(Bytes.wrap(hash.toByteArray()), 0);
  }
}
