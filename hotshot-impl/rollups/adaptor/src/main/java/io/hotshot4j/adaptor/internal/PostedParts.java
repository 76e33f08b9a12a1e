package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.LogSearch;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * Reads back the transaction data that a rollup's operator has posted to its L1 contract. The
 * contract's events go to a temporary file first, and none is used until together they match the
 * running hash (accumulator) that the contract keeps. Not thread-safe.
 */
public final class PostedParts implements AutoCloseable {
  private static final Hash FORCED =
      Keccak.hash(Bytes.ofUtf8("Forced(uint64,uint64,uint32,bytes)"));
  private static final int WORD = Hash.LENGTH;

  /**
   * The number of consecutive failures of the L1 provider at which a download gives up. It is high
   * so that a long download survives an outage.
   */
  private static final int MAX_FAILURES = 20;

  /**
   * How many times the last L1 events are read again if the events do not match the contract's
   * running hash of all posted data. A provider's back end that lags may leave out the last block's
   * events without an error.
   */
  private static final int MAX_REREADS = 6;

  private final FileChannel file;
  private final DataOutputStream out;
  private Hash sum = Hash.of(new byte[WORD]);
  private long parts;

  /** Receives the data that was posted to L1, one part of a HotShot block's data at a time. */
  public interface Consumer {
    /**
     * Receives one posted part of the data of the HotShot block at {@code height}. Calls are in the
     * order of the blocks.
     */
    void accept(long height, Bytes part) throws IOException;
  }

  private PostedParts() throws IOException {
    file =
        FileChannel.open(
            Files.createTempFile("hotshot-adaptor", ".batches"),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
  }

  /**
   * Downloads all transaction data that has been posted to a rollup contract, and verifies it
   * against the contract's running hash.
   *
   * @param pause how much longer to wait after each consecutive failure of the provider
   */
  public static PostedParts download(Rpc provider, EthereumAddress rollup, Duration pause)
      throws IOException, InterruptedException {
    Contract contract = new Contract(provider, rollup);
    if (Identity.operator(contract).isEmpty()) {
      throw new IOException(
          rollup + " is a phase 2 contract, which holds no transactions: run an adaptor instead");
    }
    PostedParts blocks = new PostedParts();
    try {
      blocks.fill(contract, pause);
      return blocks;
    } catch (IOException | InterruptedException | RuntimeException e) {
      blocks.close();
      throw e;
    }
  }

  private void fill(Contract contract, Duration pause) throws IOException, InterruptedException {
    long from = Contract.number(contract.read("deployedAt()", 1), 0);
    long last = contract.provider().call("eth_blockNumber").counter();
    Hash accumulator =
        Hash.of(
            contract.read(Json.quantity(last), "accumulator()", new AbiWriter(), 1).toByteArray());
    int added = 0; // Counts events since block "from" that are already in the file.
    for (int rereads = 0; rereads <= MAX_REREADS && !sum.equals(accumulator); rereads++) {
      Thread.sleep(pause.toMillis() * rereads);
      LogSearch search = LogSearch.oldestFirst(contract, List.of(FORCED), from, last);
      while (search.hasNext() && !sum.equals(accumulator)) {
        List<Json> events = next(search, pause);
        for (; added < events.size() && !sum.equals(accumulator); added++) {
          add(events.get(added));
        }
        if (search.hasNext()) {
          added -= Math.min(added, events.size());
          from = search.lowestUnread();
        }
      }
    }
    if (!sum.equals(accumulator)) {
      throw new IOException(
          "the events do not match the contract's accumulator: the provider omits or alters some,"
              + " or L1 was reorganised meanwhile");
    }
    out.flush();
  }

  private static List<Json> next(LogSearch search, Duration pause)
      throws IOException, InterruptedException {
    for (int failures = 1; ; failures++) {
      try {
        return search.next();
      } catch (IOException e) {
        if (failures == MAX_FAILURES) {
          throw new IOException(
              "cannot get the events of L1 block %d: %s"
                  .formatted(search.lowestUnread(), FailureText.text(e)),
              e);
        }
        Thread.sleep(pause.toMillis() * failures);
      }
    }
  }

  /**
   * Appends the block data in a {@code Forced} event to the temporary file, and updates the running
   * hash. The event's data is the HotShot height, the number of this part of the block's data, an
   * offset, a length and the part's bytes.
   */
  private void add(Json event) throws IOException {
    Bytes words;
    try {
      words = event.field("data").bytes();
    } catch (IOException _) {
      words = Bytes.EMPTY;
    }
    if (words.length() < 4 * WORD || Contract.number(words, 3) > words.length() - 4 * WORD) {
      throw new IOException("the provider returned a malformed event");
    }
    long height = Contract.number(words, 0);
    Bytes part = words.slice(4 * WORD, (int) Contract.number(words, 3));
    AbiWriter link = new AbiWriter().word(sum).number(height).number(Contract.number(words, 1));
    sum = Keccak.hash(link.word(Keccak.hash(part)).toBytes());
    out.writeLong(height);
    out.writeInt(part.length());
    out.write(part.toByteArray());
    parts++;
  }

  /**
   * Passes each downloaded part of a HotShot block's data to {@code consumer}, in the order in
   * which they were posted.
   */
  public void forEach(Consumer consumer) throws IOException {
    DataInputStream in =
        new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0))));

    for (long i = 0; i < parts; i++) {
      long height = in.readLong();
      consumer.accept(height, Bytes.wrap(in.readNBytes(in.readInt())));
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
