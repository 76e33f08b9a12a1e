package io.hotshot4j.runtimesim.internal.l1;

import static io.hotshot4j.runtimesim.internal.l1.Revert.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.settlement.types.FinalizedState;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The additions of StateBridge.sol and BalanceTable.sol to the first version: deposit ids, and an
 * exit.
 */
final class ModelBridgeV2 extends ModelBridge {
  private static final long MAX_DELAY = Duration.ofDays(180).toSeconds();
  private static final long NEVER = -1;
  private static final int PROGRESS = 1024;
  private static final int MAX_TABLE = 214;
  private static final Map<Bytes, String> FUNCTIONS =
      selectors(
          BRIDGE_SIGNATURES
              + " delay() balances() anchor() anchorHeight() anchorTime() held() freezableAt()"
              + " isFrozen() refunded(uint64) escaped(address) depositOf(address,bytes32)"
              + " depositOnce(bytes,bytes32) claimTo(bytes,uint64,bytes,address) freeze()"
              + " refund(uint64) refundTo(uint64,address) escape(address,bytes)"
              + " escapeTo(address,bytes)");

  private record DepositId(EthereumAddress sender, Hash id) {}

  boolean isFrozen;
  long anchorHeight;
  long anchorTime;
  long held;
  List<Ledger.Payment> refunds = List.of();
  List<Ledger.Payment> escapes = List.of();

  private final long delay;
  private final Bytes balances;
  private long waitingSince;
  private Hash anchor = Hash.ZERO;
  private Map<DepositId, Long> depositOf = Map.of();
  private List<EthereumAddress> escaped = List.of();

  private ModelBridgeV2(Abi queue, BigInteger chainId, long delay, Bytes balances, Execution call) {
    super(queue, chainId, call);
    require(
        delay == 0
            ? balances.isEmpty()
            : delay >= call.evm.minDelay.toSeconds()
                && delay <= MAX_DELAY
                && !balances.isEmpty()
                && balances.length() <= MAX_TABLE,
        "InvalidExit()");
    this.delay = delay;
    this.balances = balances;
  }

  static ModelBridgeV2 createV2(Abi in, Execution call) {
    return new ModelBridgeV2(
        new Abi(in.words(4)), in.uint256(), in.uint64(), in.bytesInMemory(), call);
  }

  @Override
  Map<Bytes, String> functions() {
    return FUNCTIONS;
  }

  @Override
  boolean isPayable(String function) {
    return function.equals("depositOnce") || super.isPayable(function);
  }

  @Override
  Bytes run(String function, Abi in, Execution call) {
    return switch (function) {
      case "delay" -> Abi.encode(delay);
      case "balances" -> Abi.encode(balances);
      case "anchor" -> Abi.encode(anchor);
      case "anchorHeight" -> Abi.encode(anchorHeight);
      case "anchorTime" -> Abi.encode(anchorTime);
      case "held" -> Abi.encode(held);
      case "freezableAt" -> Abi.encode(freezableAt());
      case "isFrozen" -> Abi.encode(isFrozen);
      case "refunded" -> Abi.encode(isRefunded(in.uint64()));
      case "escaped" -> Abi.encode(escaped.contains(in.address()));
      case "depositOf" ->
          Abi.encode(depositOf.getOrDefault(new DepositId(in.address(), in.hash()), 0L));
      case "depositOnce" -> depositOnce(call, in.bytes(), new DepositId(call.sender(), in.hash()));
      case "claimTo" -> claimTo(call, in.bytes(), in.uint64(), in.bytes(), in.address());
      case "freeze" -> freeze(call);
      case "refund" -> {
        L1Message deposit = refundable(in.uint64());
        yield refund(call, deposit, new EthereumAddress(deposit.sender()));
      }
      case "refundTo" -> refundTo(call, in.uint64(), in.address());
      case "escape" -> {
        EthereumAddress owner = in.address();
        yield escape(call, owner, owner, in.bytes());
      }
      case "escapeTo" -> escapeTo(call, in.address(), in.bytes());
      default -> super.run(function, in, call);
    };
  }

  /** Returns the time after which it can be frozen, as an unsigned number. */
  long freezableAt() {
    if (delay == 0 || !isOpen) {
      return NEVER;
    }
    return delay
        + oldestUnconfirmedTime().stream()
            .map(sent -> Math.max(waitingSince, Math.min(anchorTime, sent)))
            .findFirst()
            .orElse(anchorTime);
  }

  @Override
  void requireNotFrozen() {
    require(!isFrozen, "Frozen()");
  }

  @Override
  void requireSettling(Execution call) {
    Bytes isLagging = Abi.call("lagOverEscapeHatchThreshold(uint256)", window);
    require(
        call.view(lightClient, isLagging).uint64() == 0 && !Abi.isBelow(freezableAt(), call.time),
        "NotSettling()");
  }

  private Bytes depositOnce(Execution call, Bytes data, DepositId id) {
    long known = depositOf.getOrDefault(id, 0L);
    require(known == 0, "AlreadyDeposited(uint64)", known - 1);
    Bytes index = deposit(call, data);
    depositOf = with(depositOf, id, new Abi(index).uint64() + 1);
    return index;
  }

  @Override
  void record(Execution call, FinalizedState state, Bytes position, Bytes accountProof) {
    long delivered = delivered(call, position);
    Bytes account = account(state, accountProof);
    long withdrawn = withdrawalsIn(account);
    boolean isHigher = Abi.isBelow(anchorHeight, state.height());
    require(
        isHigher
            ? !Abi.isBelow(delivered, next) && !Abi.isBelow(withdrawn, withdrawals)
            : !Abi.isBelow(next, delivered) && !Abi.isBelow(withdrawals, withdrawn),
        "ContradictsAnchor(uint64)",
        anchorHeight);
    if (isHigher) {
      long time = Math.min(call.time, Long.divideUnsigned(state.timestampMillis(), 1000));
      anchorTime = isOpen ? Math.max(anchorTime, time) : call.time;
      if (!isOpen || delivered / PROGRESS > next / PROGRESS) {
        waitingSince = anchorTime;
      }
      anchor = state.blocks();
      anchorHeight = state.height();
      held = account.slice(0, Long.BYTES).toLong();
      open(call, anchorHeight);
      confirmPosition(call, position, anchorHeight);
    }
    storeRoot(call, account);
  }

  private Bytes claimTo(
      Execution call, Bytes withdrawal, long count, Bytes path, EthereumAddress to) {
    return claim(call, withdrawal, directed(call, recipient(withdrawal, count, path), to));
  }

  private Bytes freeze(Execution call) {
    requireNotFrozen();
    require(Abi.isBelow(freezableAt(), call.time), "NotFreezable(uint64)", freezableAt());
    isFrozen = true;
    call.emit("Froze(uint64)", 0, anchorHeight);
    return Bytes.EMPTY;
  }

  private boolean isRefunded(long index) {
    return refunds.stream().anyMatch(it -> it.index() == index);
  }

  private L1Message refundable(long index) {
    require(isFrozen, "NotFrozen()");
    return messages().stream()
        .skip(next)
        .filter(it -> it.index() == index && it.gwei() > 0 && !isRefunded(index))
        .findFirst()
        .orElseThrow(() -> new Revert("NothingDue()"));
  }

  private Bytes refundTo(Execution call, long index, EthereumAddress to) {
    L1Message deposit = refundable(index);
    return refund(call, deposit, directed(call, new EthereumAddress(deposit.sender()), to));
  }

  private Bytes refund(Execution call, L1Message deposit, EthereumAddress to) {
    refunds = plus(refunds, new Ledger.Payment(deposit.index(), to, deposit.gwei()));
    call.emit("Refunded(uint64,address,uint64)", 2, deposit.index(), to, deposit.gwei());
    return pay(call, to, deposit.gwei());
  }

  private Bytes escapeTo(Execution call, EthereumAddress to, Bytes proof) {
    return escape(call, call.sender(), directed(call, call.sender(), to), proof);
  }

  private Bytes escape(Execution call, EthereumAddress owner, EthereumAddress to, Bytes proof) {
    require(isFrozen, "NotFrozen()");
    require(!escaped.contains(owner), "NothingDue()");
    Bytes key = Abi.join(Abi.zeros(1), balances, Bytes.ofUtf8("0x" + owner.bytes().toHex()));
    long balance = StateProofs.verify(anchor, key, proof).map(ModelBridgeV2::number).orElse(0L);
    long gwei = Abi.isBelow(held, balance) ? held : balance;
    require(gwei != 0, "NothingDue()");
    escapes = plus(escapes, new Ledger.Payment(escaped.size(), to, gwei));
    escaped = plus(escaped, owner);
    held -= gwei;
    call.emit("Escaped(address,address,uint64)", 2, owner, to, gwei);
    return pay(call, to, gwei);
  }

  /** Reads a decimal number in quotes. */
  private static long number(Bytes value) {
    String text = new String(value.toByteArray(), StandardCharsets.ISO_8859_1);
    require(text.matches("\"[0-9]{1,19}\""), "MalformedBalance()");
    long number = Long.parseUnsignedLong(text, 1, text.length() - 1, 10);
    require(number >= 0, "MalformedBalance()");
    return number;
  }

  private static EthereumAddress directed(
      Execution call, EthereumAddress payee, EthereumAddress to) {
    require(call.sender().equals(payee), "NotPayee(address)", payee);
    require(!to.equals(EthereumAddress.ZERO), "NoRecipient()");
    return to;
  }
}
