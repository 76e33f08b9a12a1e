package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the queue of messages that an inbox and both bridges have, in the latest L1 block. */
public class MessageQueue {
  /** The contract's limit on the step, in blocks. */
  public static final int MAX_STEP = 1024;

  /** The contract's limit on the window. */
  public static final Duration MAX_WINDOW = Duration.ofDays(30);

  /** The default time after which an unconfirmed message stops deposits. */
  public static final Duration WINDOW = Duration.ofHours(12);

  static final Hash SENT = Keccak.hash(Bytes.ofUtf8("Sent(uint64,address,uint64,uint64)"));

  private final Contract contract;

  /** Creates a reader for the contract at an address. */
  public MessageQueue(Rpc provider, EthereumAddress address) {
    contract = new Contract(provider, address);
  }

  /** Returns a step that the contract accepts, or throws {@link IllegalArgumentException}. */
  public static long requireStep(long step) {
    if (step < 1 || step > MAX_STEP) {
      throw new IllegalArgumentException("the step must be 1 to 1,024 blocks, not " + step);
    }
    return step;
  }

  /** Returns a window that the contract accepts, or throws {@link IllegalArgumentException}. */
  public static Duration requireWindow(Duration window) {
    if (window.toSeconds() < 1 || window.compareTo(MAX_WINDOW) > 0) {
      throw new IllegalArgumentException("the window must be 1 s to 30 days, not " + window);
    }
    return window;
  }

  /** Returns the reader for the contract's other functions. */
  public Contract contract() {
    return contract;
  }

  /** Returns the step: members read up to L1 blocks whose numbers are multiples of it. */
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

  /** Returns the hash of the network's genesis. */
  public Hash genesis() throws IOException {
    return contract.hash("genesis()");
  }

  /** Returns the light client's address, if the inbox has one. */
  public Optional<EthereumAddress> lightClient() throws IOException {
    return addressOf("lightClient()");
  }

  /** Returns the exit address, or empty if this is not a bridge. */
  public Optional<EthereumAddress> exit() throws IOException {
    return addressOf("exit()");
  }

  /** Returns the number of messages that have been sent. */
  public long count() throws IOException {
    return contract.number("count()");
  }

  /** Returns the index of the first unconfirmed message. A bridge is closed while this is 0. */
  public long next() throws IOException {
    return contract.number("next()");
  }

  /** Returns the age of the oldest unconfirmed message by L1's clock; zero if there is none. */
  public Duration age() throws IOException {
    return Duration.ofSeconds(contract.number("age()"));
  }

  /** Returns the {@link #age} above which a bridge refuses deposits. */
  public Duration window() throws IOException {
    return Duration.ofSeconds(contract.number("window()"));
  }

  /** Returns whether the {@link #age} is above the {@link #window}. */
  public boolean isOverdue() throws IOException {
    return contract.number("overdue()") != 0;
  }

  /** Returns the index of the message that the transaction with this receipt has sent. */
  public long indexIn(Json receipt) throws IOException {
    for (Json log : receipt.field("logs").items()) {
      List<Json> topics = log.field("topics").items();
      if (log.field("address").bytes().equals(address().bytes())
          && topics.size() > 1
          && topics.get(0).hash().equals(SENT)) {
        return Contract.number(topics.get(1).bytes(Hash.LENGTH), 0);
      }
    }
    throw new IOException(
        "the L1 transaction sent no message; check that " + address() + " is an inbox");
  }

  private Optional<EthereumAddress> addressOf(String function) throws IOException {
    return Optional.of(contract.address(function))
        .filter(found -> !found.equals(EthereumAddress.ZERO));
  }

  /**
   * Returns a member's poll interval if it is 100 ms to a minute, or throws {@link
   * IllegalArgumentException}.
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
