package io.hotshot4j.bench.micro;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.MerkleTree;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Payloads of transactions of one KiB. */
@SuppressWarnings("NullAway.Init") // set by JMH
public class PayloadBenchmark extends Microbenchmark {
  private static final int TRANSACTION_BYTES = 1024;

  /** Transactions in the payload. */
  @Param({"1", "100", "1000"})
  public int transactions;

  private List<Transaction> list;
  private List<Hash> hashes;
  private Payload payload;

  /** Makes the payload. */
  @Setup
  public void prepare() {
    list = IntStream.range(0, transactions).mapToObj(PayloadBenchmark::transaction).toList();
    hashes = list.stream().map(Transaction::hash).toList();
    payload = Payload.of(list);
  }

  static Transaction transaction(int number) {
    return Transaction.of(
        Bytes.wrap(ByteBuffer.allocate(TRANSACTION_BYTES).putInt(number).array()));
  }

  /** Puts transactions together that are hashed already: the leader. */
  @Benchmark
  public Payload encode() {
    return Payload.of(list);
  }

  /** Reads the transactions: everybody else. */
  @Benchmark
  public Payload decode() throws DecodeException {
    return Payload.decode(payload.encoded(), Genesis.DEFAULT_MAX_TRANSACTIONS);
  }

  /** Reads the transactions, hashes each, and computes the root. */
  @Benchmark
  public Hash verify() throws DecodeException {
    return decode().merkleRoot();
  }

  /** The same with the JDK's digest for each transaction. */
  @Benchmark
  public Hash verifyOneByOne() throws DecodeException {
    return MerkleTree.root(decode().transactions().stream().map(Transaction::hash).toList());
  }

  /** The Merkle root over the hashes. A payload would return its cached root. */
  @Benchmark
  public Hash merkleRoot() {
    return MerkleTree.root(hashes);
  }
}
