package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.support.internal.time.Scheduler;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Ethereum in a scheduler's time. It has no task: each method first mines the blocks that are due,
 * and an empty block costs nothing. Thread-safe, and it never waits.
 */
public final class ModelL1 {
  /** That of anvil. */
  public static final long CHAIN_ID = 31_337;

  /** A mined transaction, with its gas price in wei. */
  record Receipt(
      Pool.Entry transaction,
      long block,
      boolean succeeded,
      long gas,
      BigInteger price,
      List<Execution.Log> logs) {}

  record Mined(Ledger ledger, List<Receipt> receipts) {}

  final Evm evm = new Evm();
  final Pool pool = new Pool();
  final int finalityBlocks;
  BigInteger baseFee = ModelContract.GWEI;

  /** Block 0, and the blocks that have transactions. */
  final NavigableMap<Long, Mined> blocks =
      new TreeMap<>(Map.of(0L, new Mined(new Ledger(), List.of())));

  private final Scheduler time;
  private final long slotSeconds;
  private final int finalityStep;

  /** The times of block 0 and of the blocks that follow missed slots. */
  private final NavigableMap<Long, Long> times = new TreeMap<>();

  /** From each block on, what makes the hashes and the order of transactions unique to a fork. */
  private final NavigableMap<Long, Long> forks = new TreeMap<>(Map.of(0L, 0L));

  private long head;
  private long finalized;
  private long stalledUntilMillis;
  private long unsigned;

  /**
   * Starts a chain whose accounts are empty.
   *
   * @param finalityBlocks how far the finalized block is at least below the head; 64 on Ethereum
   * @param finalityStep how many blocks become final at once; 32 on Ethereum
   */
  public ModelL1(Scheduler time, Duration blockTime, int finalityBlocks, int finalityStep) {
    if (blockTime.toSeconds() < 1
        || blockTime.toNanosPart() != 0
        || finalityBlocks < 0
        || finalityStep < 1) {
      throw new IllegalArgumentException(
          ("L1 needs a block time of whole seconds, finality after 0 or more blocks, and a step of"
                  + " at least 1, not %s, %d and %d")
              .formatted(blockTime, finalityBlocks, finalityStep));
    }
    this.time = time;
    this.slotSeconds = blockTime.toSeconds();
    this.finalityBlocks = finalityBlocks;
    this.finalityStep = finalityStep;
    times.put(0L, time.currentTimeMillis() / 1000);
  }

  /** Returns a new provider, whose host is named after it, and whose faults follow a seed. */
  public ModelProvider provider(String name, long seed) {
    return new ModelProvider(this, time, name, seed);
  }

  /** Returns the number of the latest block. */
  public synchronized long head() {
    long now = time.currentTimeMillis();
    long late = now / 1000 - timeOf(head + 1);
    if (late >= 0) {
      // Whatever the first block leaves in the pool cannot be mined in the others either.
      Mined block = nextBlock();
      if (!block.receipts().isEmpty()) {
        blocks.put(head + 1, block);
        block.receipts().forEach(it -> pool.entries.remove(it.transaction()));
      }
      pool.entries.removeIf(it -> !isAffordable(it, block.ledger()));
      head += 1 + late / slotSeconds;
    }
    if (now >= stalledUntilMillis) {
      finalized = finalityOf(head);
    }
    return head;
  }

  /** Returns the number of the finalized block. */
  public synchronized long finalized() {
    return finalizedAt(head());
  }

  /** Returns the ledger after the latest block. */
  public synchronized Ledger latest() {
    return ledgerAt(head());
  }

  /** Returns the ledger after the finalized block. */
  public synchronized Ledger finalizedLedger() {
    return ledgerAt(finalized());
  }

  /** Sets an account's balance, by adding the same amount in all blocks. */
  public synchronized void setBalance(EthereumAddress owner, BigInteger wei) {
    latest().setBalance(owner, wei);
  }

  /** Puts a contract wallet at an address, in all blocks. */
  public synchronized void addWallet(EthereumAddress address, boolean takesEther) {
    blocks.replaceAll((_, it) ->
        new Mined(it.ledger().with(address, new ModelWallet(takesEther)), it.receipts()));
  }

  /** Sets the base fee, which starts at 1 gwei. Transactions with a lower cap wait in the pool. */
  public synchronized void setBaseFee(long wei) {
    head();
    baseFee = BigInteger.valueOf(wei);
  }

  /** Lets bridges have a delay that the real contract refuses, so that few blocks fill it. */
  public synchronized void allowDelay(Duration shortest) {
    evm.minDelay = shortest;
  }

  /** Finalizes no block for a time. */
  public synchronized void stallFinality(Duration length) {
    head();
    stalledUntilMillis = time.currentTimeMillis() + length.toMillis();
  }

  /** Delays the next block, as missed slots do. */
  public synchronized void delayBlock(Duration delay) {
    long next = head() + 1;
    times.put(next, timeOf(next) + delay.toSeconds());
  }

  /**
   * Replaces up to so many of the latest blocks with empty ones, but no finalized block.
   *
   * @param drops whether their transactions are lost; if not, they are mined again in a new order
   */
  public synchronized void reorganize(int depth, RandomGenerator random, boolean drops) {
    long first = Math.max(head() - depth, finalized) + 1;
    if (!drops) {
      pool.entries.addAll(0, receipts(first, head).map(Receipt::transaction).toList());
    }
    blocks.tailMap(first).clear();
    forks.tailMap(first).clear();
    forks.put(first, random.nextLong());
  }

  /**
   * Has a third party make a call without a fee in the next block, before all signed transactions.
   *
   * @return false if it would revert in the latest block, and is therefore not sent
   */
  public synchronized boolean transact(
      EthereumAddress from, EthereumAddress to, Bytes data, BigInteger wei) {
    Message message = new Message(from, Optional.of(to), data, wei);
    return succeeds(execution(latest(), head, message))
        && pool.entries.add(
            new Pool.Entry(Abi.hashAt(Abi.encode(++unsigned), 0), message, Optional.empty()));
  }

  long finalizedAt(long block) {
    return Math.min(finalized, finalityOf(block));
  }

  private long finalityOf(long block) {
    return Math.max(0, block - finalityBlocks) / finalityStep * finalityStep;
  }

  long timeOf(long block) {
    Map.Entry<Long, Long> start = floor(times, block);
    return start.getValue() + (block - start.getKey()) * slotSeconds;
  }

  Hash hashOf(long block) {
    return Hash.of(
        ByteBuffer.allocate(Hash.LENGTH)
            .putLong(~block)
            .putLong(floor(forks, block).getValue())
            .array());
  }

  Ledger ledgerAt(long block) {
    return floor(blocks, block).getValue().ledger();
  }

  private static <T> Map.Entry<Long, T> floor(NavigableMap<Long, T> map, long block) {
    return Objects.requireNonNull(map.floorEntry(block));
  }

  /** Returns the receipts of an inclusive range of blocks. */
  Stream<Receipt> receipts(long from, long to) {
    return blocks.subMap(from, Math.max(from, to + 1)).values().stream()
        .flatMap(it -> it.receipts().stream());
  }

  Execution execution(Ledger ledger, long block, Message message) {
    return new Execution(evm, ledger, block, timeOf(block), message);
  }

  /** Returns the block that the pool would make now. */
  Mined nextBlock() {
    long fork = floor(forks, head + 1).getValue();
    List<Pool.Entry> waiting = new ArrayList<>(pool.entries);
    waiting.sort(
        Comparator.comparingLong(
            it -> it.signed().isEmpty() ? Long.MIN_VALUE : it.hash().prefix() ^ fork));
    Mined block = new Mined(ledgerAt(head), List.of());
    for (int i = 0; i < waiting.size(); ) {
      if (isReady(waiting.get(i), block.ledger())) {
        block = include(block, waiting.remove(i));
        i = 0;
      } else {
        i++;
      }
    }
    return block;
  }

  private boolean isReady(Pool.Entry entry, Ledger ledger) {
    long nonce = ledger.nonce(entry.message().from());
    return isAffordable(entry, ledger)
        && entry
            .signed()
            .map(it -> it.nonce() == nonce && it.maxFee().compareTo(baseFee) >= 0)
            .orElse(true);
  }

  private static boolean isAffordable(Pool.Entry entry, Ledger ledger) {
    BigInteger cost = entry.signed().map(EthereumTransaction::upfrontCost).orElse(BigInteger.ZERO);
    return cost.compareTo(ledger.balance(entry.message().from())) <= 0;
  }

  private Mined include(Mined block, Pool.Entry entry) {
    Message message = entry.message();
    long gas =
        Math.min(
            message.gas(),
            entry.signed().map(EthereumTransaction::gasLimit).orElse(Long.MAX_VALUE));
    BigInteger price =
        entry
            .signed()
            .map(it -> it.maxFee().min(baseFee.add(it.maxPriorityFee())))
            .orElse(BigInteger.ZERO);
    Execution call = execution(block.ledger(), head + 1, message);
    boolean succeeded = gas == message.gas() && succeeds(call);
    Ledger ledger = succeeded ? call.ledger : block.ledger();
    if (entry.signed().isPresent()) {
      ledger = ledger.charge(message.from(), price.multiply(BigInteger.valueOf(gas)));
    }
    Receipt receipt =
        new Receipt(entry, head + 1, succeeded, gas, price, succeeded ? call.logs : List.of());
    return new Mined(ledger, ModelContract.plus(block.receipts(), receipt));
  }

  static boolean succeeds(Execution call) {
    try {
      call.run();
      return true;
    } catch (Revert _) {
      return false;
    }
  }
}
