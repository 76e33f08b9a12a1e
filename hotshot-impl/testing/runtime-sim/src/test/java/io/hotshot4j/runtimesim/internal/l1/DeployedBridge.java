package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@link ModelL1} with Ethereum's timing and a bridge, and a provider that a test controls. */
final class DeployedBridge implements Rpc {
  private static final EthereumAddress THIRD_PARTY = EthereumAddress.parse("0x" + "33".repeat(20));

  final ModelL1 model;
  final ModelProvider provider;
  final EthereumAddress bridge;
  final EthereumAddress lightClient;
  final EthereumAddress table;
  boolean isBridge = true;
  boolean hasPendingBlock = true;

  /** Estimates are too low, so that transactions run out of gas. */
  boolean revertsAll;

  double lateShare;
  long requests;

  private final Scheduler time;
  private long countedFrom;

  DeployedBridge(Scheduler time, BridgeCreation it) throws IOException {
    this.time = time;
    model = new ModelL1(time, Duration.ofSeconds(12), 64, 32);
    model.evm.define("Bridge", EvmBridge::new);
    provider = model.provider("l1", 0);
    lightClient = create(ContractCode.lightClient(it.genesis(), it.epoch(), it.committee()));
    bridge = create(it.kind().creation(it.genesis(), lightClient, it.step(), it.window()));
    Duration second = Duration.ofSeconds(1);
    table = create(StakeTableContract.creation(lightClient, second, 1, 1, THIRD_PARTY, second));
    IntStream.rangeClosed(1, 3).forEach(account -> fund(account, Long.MAX_VALUE));
  }

  static String secret(int account) {
    return "%064x".formatted(account);
  }

  void fund(int account, long wei) {
    model.setBalance(Payer.of(secret(account)).requireKey().address(), BigInteger.valueOf(wei));
  }

  private EthereumAddress create(Bytes code) {
    return new EthereumAddress(
        apply(BridgeCreation.PROXY, Abi.join(Abi.encode(Hash.ZERO), code)).orElseThrow());
  }

  /** Adds a third party's call to the latest block, and returns its output unless it reverts. */
  Optional<Bytes> apply(EthereumAddress to, Bytes data) {
    Execution call =
        model.execution(
            model.latest(),
            model.head(),
            new Message(THIRD_PARTY, Optional.of(to), data, BigInteger.ZERO));
    try {
      Bytes output = call.run();
      replace(call.ledger);
      return Optional.of(output);
    } catch (Revert _) {
      return Optional.empty();
    }
  }

  void replace(Ledger latest) {
    long head = model.head();
    model.blocks.put(head, new ModelL1.Mined(latest, model.receipts(head, head).toList()));
  }

  /** Returns the data of the transactions that wait to be mined. */
  List<Bytes> pending() {
    model.head();
    return model.pool.entries.stream().map(it -> it.message().data()).toList();
  }

  List<FinalizedState> states() {
    return model.latest().states(lightClient);
  }

  long height() {
    return states().isEmpty() ? 0 : states().getLast().height();
  }

  boolean isOpen() {
    return model.latest().isOpen(bridge);
  }

  long withdrawals() {
    return model.latest().withdrawals(bridge);
  }

  long next() {
    return model.latest().next(bridge);
  }

  int messages() {
    return model.latest().messages(bridge).size();
  }

  void resetCounts() {
    countedFrom = model.head() + 1;
  }

  long gas() {
    return counted().mapToLong(ModelL1.Receipt::gas).sum();
  }

  long reverts() {
    return counted().filter(it -> !it.succeeded()).count();
  }

  /** Counts the confirms that changed nothing. */
  long repeats() {
    return counted().filter(it -> it.succeeded() && it.logs().isEmpty()).count();
  }

  private Stream<ModelL1.Receipt> counted() {
    return model.receipts(countedFrom, model.head());
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    requests++;
    if (revertsAll && method.equals("eth_estimateGas")) {
      return Json.of(method, Json.quantity(50_000));
    }
    int lag = time.random().nextDouble() < lateShare ? 1 : 0;
    return !hasPendingBlock && method.equals("eth_call") && "pending".equals(parameters[1])
        ? provider.answer(lag, method, parameters[0], "latest")
        : provider.answer(lag, method, parameters);
  }

  @Override
  public URI server() {
    return provider.server();
  }

  /** The part of Bridge.sol that these tests call. It takes a confirm's header on trust. */
  private final class EvmBridge extends ModelQueue {
    private static final int POSITION_IN_HEADER = 117;
    private static final Map<Bytes, String> FUNCTIONS =
        selectors(
            SIGNATURES
                + " deposit(address) confirm(("
                + LightClientContract.STATE
                + ",uint256,bytes,bytes,bytes))");

    EvmBridge(Abi in, Execution call) {
      super(in, call);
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
        case "exit" -> Abi.encode(isBridge ? call.self : EthereumAddress.ZERO);
        case "deposit" -> {
          Revert.require(next > 0, "NotOpen()");
          yield add(
              call, call.sender(), 0, call.wei().divide(GWEI).longValue(), in.address().bytes());
        }
        case "confirm" -> {
          Abi settled = in.tail();
          long height =
              ModelLightClient.accepted(call, this.lightClient, settled.words(8)).height();
          settled.words(2);
          confirmPosition(
              call, settled.bytes().slice(POSITION_IN_HEADER, L1Position.BYTES), height);
          yield Bytes.EMPTY;
        }
        default -> super.run(function, in, call);
      };
    }
  }
}
