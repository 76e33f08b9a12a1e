package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.SignedTransaction;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcErrorException;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ethereum with a light client and a bridge of either kind, in a scheduler's time. It has a block
 * every 12 s and the gas that the contracts' tests measure, and checks no signature or proof.
 */
final class ModelL1 implements Rpc {
  static final Duration SLOT = Duration.ofSeconds(12);

  // Upper limits from the tables in examples/contracts/README.md, for four members.
  private static final long UPDATE_GAS = 98_735;
  private static final long CONFIRM_GAS = 193_357;

  private static final int STATE_BYTES = 7 * 32;
  private static final Map<Bytes, String> FUNCTIONS =
      Stream.of(
              ("genesis() committee() newest() isOpen() withdrawals() age() overdue() next() count() exit() step() window() lightClient() isFinalized("
                      + LightClientContract.STATE
                      + ",uint256)")
                  .split(" ", -1))
          .collect(Collectors.toMap(AbiWriter::selector, name -> name));

  /** The contracts' storage after a block, and the senders of all mined transactions. */
  record Storage(
      List<Bytes> states, List<String> senders, boolean isOpen, long withdrawals, long next) {
    Bytes newest() {
      return states.isEmpty() ? Bytes.wrap(new byte[STATE_BYTES]) : states.get(states.size() - 1);
    }

    long height() {
      return word(newest(), 1);
    }
  }

  private record Sent(String sender, SignedTransaction signed) {}

  /** When each message was sent, in milliseconds. */
  final List<Long> messages = new ArrayList<>();

  final EthereumAddress bridge;
  final EthereumAddress lightClient;
  boolean isBridge = true;
  boolean hasPendingBlock = true;
  boolean revertsAll;
  double lateShare;
  long balance = Long.MAX_VALUE;
  long gas;
  long requests;
  long reverts;
  long confirms;

  /** The confirms that changed nothing. */
  long repeats;

  private final Scheduler time;
  private final BridgeCreation contracts;
  private final LongFunction<BridgeAccess.Account> chain;
  private final List<Storage> blocks = new ArrayList<>();
  private final List<Sent> pool = new ArrayList<>();
  private final Map<String, Object> receipts = new HashMap<>();

  /** {@code chain} gives what a confirm proves for the state at a height. */
  ModelL1(Scheduler time, BridgeCreation contracts, LongFunction<BridgeAccess.Account> chain)
      throws IOException {
    bridge = contracts.bridge();
    lightClient = contracts.lightClient();
    this.time = time;
    this.contracts = contracts;
    this.chain = chain;
    blocks.add(new Storage(List.of(), List.of(), false, 0, 0));
  }

  /** Mines the blocks that are due, and returns the storage after them. */
  Storage latest() {
    while (blocks.size() <= time.nanoTime() / SLOT.toNanos()) {
      Storage storage = blocks.get(blocks.size() - 1);
      while (!pool.isEmpty()) {
        storage = mine(storage, pool.remove(time.random().nextInt(pool.size())));
      }
      blocks.add(storage);
    }
    return blocks.get(blocks.size() - 1);
  }

  /** Replaces the storage in the latest block, as a reorganization or a third party's call does. */
  void replace(Storage storage) {
    blocks.set(blocks.size() - 1, storage);
  }

  /** Returns the data of the transactions that wait to be mined. */
  List<Bytes> pending() {
    latest();
    return pool.stream().map(it -> it.signed().transaction().data()).toList();
  }

  private Storage mine(Storage before, Sent sent) {
    Optional<Storage> result =
        execute(before, sent.signed().transaction().data()).filter(any -> !revertsAll);
    boolean isConfirm = sent.signed().transaction().to().orElseThrow().equals(bridge);
    long used = isConfirm ? CONFIRM_GAS : UPDATE_GAS;
    gas += used;
    confirms += isConfirm ? 1 : 0;
    reverts += result.isEmpty() ? 1 : 0;
    repeats += result.equals(Optional.of(before)) ? 1 : 0;
    String hash = sent.signed().hash().toString();
    receipts.put(
        hash,
        Map.of(
            "transactionHash",
            hash,
            "blockNumber",
            Json.quantity(blocks.size()),
            "gasUsed",
            Json.quantity(used),
            "status",
            result.isEmpty() ? "0x0" : "0x1"));
    Storage it = result.orElse(before);
    return new Storage(
        it.states(), plus(it.senders(), sent.sender()), it.isOpen(), it.withdrawals(), it.next());
  }

  /** Returns the storage after a call of {@code update} or {@code confirm}, unless it reverts. */
  Optional<Storage> execute(Storage it, Bytes call) {
    // The confirm of an EVM chain has a structure, which begins with its offset.
    Bytes state = call.slice(word(call.slice(4, 32), 0) == 32 ? 36 : 4, STATE_BYTES);
    if (call.slice(0, 4).equals(AbiWriter.selector("update" + LightClientContract.ARGUMENTS))) {
      return Optional.of(
              new Storage(
                  plus(it.states(), state), it.senders(), it.isOpen(), it.withdrawals(), it.next()))
          .filter(after -> after.height() > it.height());
    }
    BridgeAccess.Account proved = chain.apply(word(state, 1));
    return Optional.of(
            new Storage(
                it.states(),
                it.senders(),
                true,
                Math.max(it.withdrawals(), proved.withdrawals()),
                Math.max(it.next(), proved.position().orElseThrow().next())))
        .filter(any -> it.states().contains(state));
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    requests++;
    latest();
    int head = Math.max(0, blocks.size() - (time.random().nextDouble() < lateShare ? 2 : 1));
    try {
      Object answer =
          answer(method, Arrays.stream(parameters).map(Objects::requireNonNull).toList(), head);
      return Json.parse(method, Json.write(Collections.singletonList(answer))).items().get(0);
    } catch (RpcException e) {
      throw e;
    } catch (IOException | DecodeException e) {
      throw new AssertionError(e);
    }
  }

  private @Nullable Object answer(String method, List<?> given, int head)
      throws IOException, DecodeException {
    String first =
        given.isEmpty()
            ? ""
            : String.valueOf(
                given.get(0) instanceof Map<?, ?> call ? call.get("data") : given.get(0));
    String tag = given.isEmpty() ? "" : given.get(given.size() - 1).toString();
    return switch (method) {
      case "eth_chainId" -> Json.quantity(FakeBridge.CHAIN_ID);
      case "eth_blockNumber" -> Json.quantity(head);
      case "eth_gasPrice", "eth_maxPriorityFeePerGas" -> "0x100";
      case "eth_getBalance" -> Json.quantity(balance);
      case "eth_getBlockByNumber" ->
          number(first, head) > head ? null : header(number(first, head));
      case "eth_getTransactionCount" ->
          Json.quantity(
              at(tag, head).senders().stream().filter(first::equals).count()
                  + pool.stream()
                      .filter(it -> tag.equals("pending") && it.sender().equals(first))
                      .count());
      case "eth_getStorageAt" -> "0x%016x%048x".formatted(at(tag, head).states().size(), 0);
      case "eth_call" -> "0x" + view(at(tag, head), Bytes.ofHex(first)).toBytes().toHex();
      case "eth_getTransactionReceipt", "eth_getTransactionByHash" -> receipts.get(first);
      case "eth_estimateGas" -> {
        if (execute(at(tag, head), Bytes.ofHex(first)).isEmpty()) {
          throw error(3, "execution reverted");
        }
        yield Json.quantity(CONFIRM_GAS);
      }
      case "eth_sendRawTransaction" -> accept(SignedTransaction.decode(Bytes.ofHex(first)));
      default -> throw new AssertionError(method);
    };
  }

  private String accept(SignedTransaction signed) throws IOException {
    String sender = signed.sender().toString();
    if (signed.transaction().nonce() < Collections.frequency(latest().senders(), sender)) {
      throw error(-32_000, "nonce too low");
    }
    pool.removeIf(it -> it.sender().equals(sender));
    pool.add(new Sent(sender, signed));
    return signed.hash().toString();
  }

  private Map<String, String> header(int number) {
    long start = time.currentTimeMillis() / 1000 - time.nanoTime() / 1_000_000_000;
    return Map.of(
        "number",
        Json.quantity(number),
        "hash",
        "0x%064x".formatted(number),
        "timestamp",
        Json.quantity(start + number * SLOT.toSeconds()),
        "baseFeePerGas",
        "0x100");
  }

  private static int number(String tag, int head) {
    return tag.startsWith("0x") ? Integer.decode(tag) : head;
  }

  private Storage at(String tag, int head) throws IOException {
    if (number(tag, head) > head) {
      throw error(-32_000, "header not found");
    }
    Storage storage = blocks.get(number(tag, head));
    if (tag.equals("pending") && hasPendingBlock) {
      for (Sent sent : pool) {
        storage = execute(storage, sent.signed().transaction().data()).orElse(storage);
      }
    }
    return storage;
  }

  Duration age(Storage it) {
    return Duration.ofMillis(
        it.next() < messages.size() ? time.currentTimeMillis() - messages.get((int) it.next()) : 0);
  }

  private AbiWriter view(Storage it, Bytes call) {
    AbiWriter out = new AbiWriter();
    return switch (Objects.requireNonNull(FUNCTIONS.get(call.slice(0, 4)))) {
      case "genesis()" -> out.word(contracts.genesis());
      case "committee()" -> out.word(contracts.committee());
      case "lightClient()" -> out.address(lightClient);
      case "exit()" -> out.address(isBridge ? bridge : EthereumAddress.ZERO);
      case "step()" -> out.number(contracts.step());
      case "window()" -> out.number(contracts.window().toSeconds());
      case "isOpen()" -> out.number(it.isOpen() ? 1 : 0);
      case "withdrawals()" -> out.number(it.withdrawals());
      case "next()" -> out.number(it.next());
      case "count()" -> out.number(messages.size());
      case "age()" -> out.number(age(it).toSeconds());
      case "overdue()" -> out.number(age(it).compareTo(contracts.window()) > 0 ? 1 : 0);
      case "newest()" ->
          out.number(Math.max(1, word(it.newest(), 5)))
              .number(it.height())
              .number(word(it.newest(), 4))
              .word(Hash.of(it.newest().slice(96, 32).toByteArray()));
      default ->
          out.number(
              it.states().indexOf(call.slice(4, STATE_BYTES))
                      == word(call.slice(4 + STATE_BYTES, 32), 0)
                  ? 1
                  : 0);
    };
  }

  private static RpcErrorException error(int code, String reason) throws IOException {
    return new RpcErrorException(reason, code, reason, Json.parse("data", Json.write("0x")));
  }

  private static long word(Bytes words, int index) {
    return words.slice(32 * index + 24, 8).toLong();
  }

  private static <T> List<T> plus(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  @Override
  public URI server() {
    return URI.create("http://l1.invalid");
  }
}
