package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the queue of L1-to-HotShot messages in an inbox or bridge contract, at the latest block.
 */
public class MessageQueue {
  /** The largest {@link #step}, in L1 blocks, with which an inbox contract can be deployed. */
  public static final int MAX_STEP = 1024;

  /** The longest {@link #window} (confirmation deadline) that an inbox contract accepts. */
  public static final Duration MAX_WINDOW = Duration.ofDays(30);

  /**
   * The default time after which a bridge refuses deposits if the delivery of a message has not
   * been proven to it.
   */
  public static final Duration WINDOW = Duration.ofHours(12);

  /** The shortest time without a confirmation after which a bridge can be frozen. */
  public static final Duration MIN_DELAY = Duration.ofDays(14);

  /** The longest such time that a bridge accepts. */
  public static final Duration MAX_DELAY = Duration.ofDays(180);

  private static final Hash SENT = Keccak.hash(Bytes.ofUtf8("Sent(uint64,address,uint64,uint64)"));

  private static final String READ = "read(uint64,uint64)";
  private static final int WORD = 32;
  private static final int MAX_DATA_BYTES = 4096;

  private final Contract contract;

  /** A message of the queue, without its namespace. */
  public record Entry(long index, EthereumAddress sender, long gwei, Bytes data) {}

  /** The number and the time, in Unix seconds, of the L1 block in which a message was sent. */
  public record Place(long block, long seconds) {}

  /** Creates a reader for the contract at an address. */
  public MessageQueue(Rpc provider, EthereumAddress address) {
    contract = new Contract(provider, address);
  }

  /**
   * Returns {@code step} if it is a valid {@link #step} of 1 to 1,024 L1 blocks, or throws {@link
   * IllegalArgumentException}.
   */
  public static long requireStep(long step) {
    if (step < 1 || step > MAX_STEP) {
      throw new IllegalArgumentException("the step must be 1 to 1,024 blocks, not " + step);
    }
    return step;
  }

  /**
   * Returns {@code window} if it is a valid {@link #window} (confirmation deadline) of 1 s to 30
   * days, or throws {@link IllegalArgumentException}.
   */
  public static Duration requireWindow(Duration window) {
    if (window.toSeconds() < 1 || window.compareTo(MAX_WINDOW) > 0) {
      throw new IllegalArgumentException("the window must be 1 s to 30 days, not " + window);
    }
    return window;
  }

  /** Returns the underlying contract, for calling functions that this class does not wrap. */
  public Contract contract() {
    return contract;
  }

  /**
   * Returns the granularity, in L1 blocks, at which committee members read the queue: they read
   * only up to block numbers that are multiples of it.
   */
  public long step() throws IOException {
    long step = contract.number("step()");
    if (step == 0) {
      throw Contract.malformed(contract.provider().server(), "step()", "the step is 0");
    }
    return step;
  }

  /** Returns the contract's address. */
  public EthereumAddress address() {
    return contract.address();
  }

  /** Returns the genesis hash of the HotShot network that the contract belongs to. */
  public Hash genesis() throws IOException {
    return contract.hash("genesis()");
  }

  /** Returns the address of the light client contract that verifies delivery proofs, if any. */
  public Optional<EthereumAddress> lightClient() throws IOException {
    return addressOf("lightClient()");
  }

  /**
   * Returns the result of the contract's {@code exit()}, or empty if it is not a bridge. For an EVM
   * chain, that is the address on the chain to which users send coins to withdraw them to L1. A
   * state machine's bridge returns its own address.
   */
  public Optional<EthereumAddress> exit() throws IOException {
    return addressOf("exit()");
  }

  /** Returns the number of messages that have ever been added to the queue. */
  public long count() throws IOException {
    return contract.number("count()");
  }

  /**
   * Returns the index of the first message whose delivery has not been proven to the contract. A
   * bridge is closed to deposits while this is 0.
   */
  public long next() throws IOException {
    return contract.number("next()");
  }

  /**
   * Returns the age, by L1's clock, of the oldest message whose delivery has not been proven to the
   * contract; zero if there is none.
   */
  public Duration age() throws IOException {
    return Duration.ofSeconds(contract.number("age()"));
  }

  /**
   * Returns how long a message may wait for proof of its delivery before a bridge refuses deposits.
   */
  public Duration window() throws IOException {
    return Duration.ofSeconds(contract.number("window()"));
  }

  /** Returns whether a message has waited longer than {@link #window} for proof of its delivery. */
  public boolean isOverdue() throws IOException {
    return contract.number("overdue()") != 0;
  }

  /** Returns where a message was sent, which must exist. */
  public Place sentAt(long index) throws IOException {
    Bytes words = contract.read("sentAt(uint64)", new AbiWriter().number(index), 2);
    return new Place(Contract.number(words, 0), Contract.number(words, 1));
  }

  /**
   * Returns the contract's encoding of up to 16 messages from index {@code first} on, which were
   * sent in blocks up to {@code until}. A provider that lacks that block answers with a revert.
   */
  public Bytes page(long first, long until) throws IOException {
    Bytes result = contract.call("latest", READ, new AbiWriter().number(first).number(until));
    if (result.isEmpty()) {
      throw contract.noCode(READ);
    }
    try {
      CanonicalReader reader = new CanonicalReader(result);
      long offset = Contract.number(reader.raw(WORD), 0);
      long length = Contract.number(reader.raw(WORD), 0);
      if (offset != WORD || length > reader.remaining()) {
        throw new DecodeException("it is not a byte string");
      }
      Bytes content = reader.raw((int) length);
      reader.raw(Math.floorMod(-length, WORD));
      reader.end();
      return content;
    } catch (DecodeException e) {
      throw malformedPage(e);
    }
  }

  /** Returns the exception for a {@link #page} that cannot be decoded. */
  public IOException malformedPage(DecodeException cause) {
    return Contract.malformed(contract.provider().server(), READ, FailureText.text(cause));
  }

  /**
   * Returns the messages of one sender from index {@code first} on, which were sent in blocks up to
   * {@code until}. It takes a request for each 16 messages of all senders.
   */
  public List<Entry> sentBy(EthereumAddress sender, long first, long until) throws IOException {
    List<Entry> found = new ArrayList<>();
    for (var page = entries(first, until);
        !page.isEmpty();
        page = entries(page.getLast().index() + 1, until)) {
      page.stream().filter(it -> it.sender().equals(sender)).forEach(found::add);
    }
    return found;
  }

  /** Returns the messages of one {@link #page}. */
  public List<Entry> entries(long first, long until) throws IOException {
    try {
      CanonicalReader page = new CanonicalReader(page(first, until));
      List<Entry> entries = new ArrayList<>();
      for (int count = page.u8(); entries.size() < count; ) {
        EthereumAddress sender = new EthereumAddress(page.raw(EthereumAddress.LENGTH));
        page.i64(); // The namespace.
        long index = first + entries.size();
        entries.add(new Entry(index, sender, page.i64(), page.bytes(MAX_DATA_BYTES, "a message")));
      }
      return entries;
    } catch (DecodeException e) {
      throw malformedPage(e);
    }
  }

  /** Returns the index of the message that the transaction with this receipt has sent. */
  public long indexIn(Json receipt) throws IOException {
    return indicesIn(receipt).stream()
        .findFirst()
        .orElseThrow(() ->
            new IOException(
                "the L1 transaction sent no message; check that " + address() + " is an inbox"));
  }

  List<Long> indicesIn(Json receipt) throws IOException {
    List<Long> indices = new ArrayList<>();
    for (Json log : receipt.field("logs").items()) {
      List<Json> topics = log.field("topics").items();
      if (log.field("address").bytes().equals(address().bytes())
          && topics.size() > 1
          && topics.get(0).hash().equals(SENT)) {
        indices.add(Contract.number(topics.get(1).bytes(Hash.LENGTH), 0));
      }
    }
    return indices;
  }

  /** Returns the hash of the transaction that has sent a message, from the provider's logs. */
  public Hash transactionOf(long index) throws IOException {
    long block = sentAt(index).block();
    Hash topic = Hash.of(new AbiWriter().number(index).toBytes().toByteArray());
    List<Json> logs = LogSearch.oldestFirst(contract, List.of(SENT, topic), block, block).all();
    if (logs.isEmpty()) {
      throw new IOException(
          "the deposit is message %d, but %s lacks the logs of its block, %d; use another provider"
              .formatted(index, contract.provider().server(), block));
    }
    return logs.getFirst().field("transactionHash").hash();
  }

  private Optional<EthereumAddress> addressOf(String function) throws IOException {
    return Optional.of(contract.address(function))
        .filter(found -> !found.equals(EthereumAddress.ZERO));
  }

  /**
   * Returns {@code period} if it is a valid interval for polling L1, 100 ms to a minute, or throws
   * {@link IllegalArgumentException}.
   */
  public static Duration requirePollInterval(Duration period) {
    if (period.compareTo(Duration.ofMillis(100)) < 0
        || period.compareTo(Duration.ofMinutes(1)) > 0) {
      throw new IllegalArgumentException(
          "the poll interval must be 100 ms to 1 minute, not " + period);
    }
    return period;
  }
}
