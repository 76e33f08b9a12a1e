package io.hotshot4j.runtimesim.internal.l1;

import static io.hotshot4j.runtimesim.internal.l1.Revert.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.types.FinalizedState;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The first version of StateBridge.sol, which the second extends, and MerklePaths.sol. */
sealed class ModelBridge extends ModelQueue permits ModelBridgeV2 {
  static final String BRIDGE_SIGNATURES =
      SIGNATURES
          + " chainId() isOpen() withdrawals() roots(uint64) paid(uint64) deposit(bytes)"
          + " claim(bytes,uint64,bytes) confirm("
          + LightClientContract.STATE
          + ",uint256,bytes,bytes)";

  private static final int POSITION_SPACE = 5;
  private static final int POSITION = 76;
  private static final int ACCOUNT_SPACE = 7;
  private static final int ACCOUNT = 48;
  private static final int WITHDRAWAL = 44;
  private static final Map<Bytes, String> FUNCTIONS = selectors(BRIDGE_SIGNATURES);

  boolean isOpen;
  long withdrawals;
  List<Ledger.Payment> payments = List.of();

  private Map<Long, Hash> roots = Map.of();

  ModelBridge(Abi queue, BigInteger chainId, Execution call) {
    super(queue, call);
    require(!lightClient.equals(EthereumAddress.ZERO), "NoLightClient()");
    require(
        chainId.equals(BigInteger.valueOf(ModelL1.CHAIN_ID)),
        "WrongChain(uint256,uint256)",
        chainId,
        ModelL1.CHAIN_ID);
  }

  static ModelBridge create(Abi in, Execution call) {
    return new ModelBridge(new Abi(in.words(4)), in.uint256(), call);
  }

  @Override
  Map<Bytes, String> functions() {
    return FUNCTIONS;
  }

  @Override
  boolean isPayable(String function) {
    return function.equals("deposit");
  }

  @Override
  Bytes run(String function, Abi in, Execution call) {
    return switch (function) {
      case "chainId" -> Abi.encode(ModelL1.CHAIN_ID);
      case "exit" -> Abi.encode(call.self);
      case "isOpen" -> Abi.encode(isOpen);
      case "withdrawals" -> Abi.encode(withdrawals);
      case "roots" -> Abi.encode(root(in.uint64()));
      case "paid" -> Abi.encode(isPaid(in.uint64()));
      case "deposit" -> deposit(call, in.bytes());
      case "confirm" ->
          confirm(call, in.words(ModelLightClient.STATE_WORDS + 1), in.bytes(), in.bytes());
      case "claim" -> {
        Bytes withdrawal = in.bytes();
        yield claim(call, withdrawal, recipient(withdrawal, in.uint64(), in.bytes()));
      }
      default -> super.run(function, in, call);
    };
  }

  private Hash root(long count) {
    return roots.getOrDefault(count, Hash.ZERO);
  }

  private boolean isPaid(long index) {
    return payments.stream().anyMatch(it -> it.index() == index);
  }

  final Bytes deposit(Execution call, Bytes data) {
    BigInteger wei = call.wei();
    require(
        wei.signum() > 0
            && wei.mod(GWEI).signum() == 0
            && call.ledger.balance(call.self).divide(GWEI).bitLength() < Long.SIZE,
        "InvalidAmount(uint256)",
        wei);
    requireData(data);
    requireNotFrozen();
    require(isOpen, "NotOpen()");
    require(!isOverdue(call), "Overdue()");
    requireSettling(call);
    return add(call, call.sender(), 0, wei.divide(GWEI).longValue(), data);
  }

  /** Reverts if the chain has stopped settling, which the first version does not notice. */
  void requireSettling(Execution call) {}

  private Bytes confirm(
      Execution call, Bytes stateAndSlot, Bytes positionProof, Bytes accountProof) {
    requireNotFrozen();
    FinalizedState state = ModelLightClient.accepted(call, lightClient, stateAndSlot);
    Bytes position =
        entry(state, POSITION_SPACE, POSITION, positionProof)
            .orElseThrow(() -> new Revert("NoPosition()"));
    record(call, state, position, accountProof);
    return Bytes.EMPTY;
  }

  /** Records a state whose position is proven. */
  void record(Execution call, FinalizedState state, Bytes position, Bytes accountProof) {
    open(call, state.height());
    confirmPosition(call, position, state.height());
    storeRoot(call, account(state, accountProof));
  }

  final void open(Execution call, long height) {
    if (!isOpen) {
      isOpen = true;
      call.emit("Opened(uint64)", 0, height);
    }
  }

  static Bytes account(FinalizedState state, Bytes proof) {
    return entry(state, ACCOUNT_SPACE, ACCOUNT, proof).orElse(Abi.zeros(ACCOUNT));
  }

  static long withdrawalsIn(Bytes account) {
    return account.slice(8, 8).toLong();
  }

  final void storeRoot(Execution call, Bytes account) {
    long count = withdrawalsIn(account);
    if (count != 0 && root(count).equals(Hash.ZERO)) {
      roots = with(roots, count, Abi.hashAt(account, 16));
      withdrawals = Abi.isBelow(withdrawals, count) ? count : withdrawals;
      call.emit("RootStored(uint64,bytes32)", 1, count, root(count));
    }
  }

  private static Optional<Bytes> entry(FinalizedState state, int space, int length, Bytes proof) {
    Optional<Bytes> value =
        StateProofs.verify(state.blocks(), Bytes.wrap(new byte[] {(byte) space}), proof);
    require(value.map(Bytes::length).orElse(length) == length, "UnknownFormat(uint8)", space);
    return value;
  }

  /** Returns the recipient of a withdrawal, and reverts unless it is in a confirmed state. */
  final EthereumAddress recipient(Bytes withdrawal, long count, Bytes path) {
    require(!root(count).equals(Hash.ZERO), "UnknownRoot(uint64)", count);
    require(withdrawal.length() == WITHDRAWAL && path.length() % Abi.WORD == 0, "NotWithdrawn()");
    long index = withdrawal.slice(0, 8).toLong();
    Hash commitment =
        CanonicalWriter.tagged("hotshot4j/withdrawal", WITHDRAWAL).raw(withdrawal).sha256();
    Hash leaf = new CanonicalWriter(33).u8(0).hash(commitment).sha256();
    require(
        Abi.isBelow(index, count) && leadsTo(root(count), leaf, index, count - 1, path),
        "NotWithdrawn()");
    return Abi.addressAt(withdrawal, 8);
  }

  final Bytes claim(Execution call, Bytes withdrawal, EthereumAddress to) {
    long index = withdrawal.slice(0, 8).toLong();
    require(!isPaid(index), "AlreadyClaimed(uint64)", index);
    long gwei = withdrawal.slice(28, 8).toLong();
    payments = plus(payments, new Ledger.Payment(index, to, gwei));
    call.emit("Claimed(uint64,address,uint64)", 2, index, to, gwei);
    return pay(call, to, gwei);
  }

  static Bytes pay(Execution call, EthereumAddress to, long gwei) {
    BigInteger wei = Abi.unsigned(gwei).multiply(GWEI);
    require(call.pay(to, wei), "PaymentFailed(address,uint256)", to, wei);
    return Bytes.EMPTY;
  }

  /** Follows an audit path from the node at an index of a level whose last index is given. */
  private static boolean leadsTo(Hash root, Hash node, long index, long last, Bytes path) {
    if (last == 0 || path.isEmpty()) {
      return last == 0 && path.isEmpty() && node.equals(root);
    }
    boolean isLeft = (index & 1) == 0;
    if (isLeft && index == last) {
      return leadsTo(root, node, index >>> 1, last >>> 1, path);
    }
    Hash sibling = Abi.hashAt(path, 0);
    Hash parent =
        new CanonicalWriter(65)
            .u8(1)
            .hash(isLeft ? node : sibling)
            .hash(isLeft ? sibling : node)
            .sha256();
    return leadsTo(root, parent, index >>> 1, last >>> 1, Abi.from(path, Abi.WORD));
  }
}
