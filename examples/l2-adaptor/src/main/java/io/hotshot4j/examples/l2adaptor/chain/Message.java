package io.hotshot4j.examples.l2adaptor.chain;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The content of an envelope of version 2. Adaptors that know only version 1 skip it. */
public sealed interface Message {
  /** The first byte of the envelope. */
  int VERSION = 2;

  /** Returns the envelope. */
  Bytes encoded();

  /**
   * Transactions that are executed in this order.
   *
   * @param salt any number; it makes a resubmission differ from bytes that HotShot has decided
   * @param transactions the signed transactions, as wallets sent them
   */
  record Bundle(long salt, List<Bytes> transactions) implements Message {
    /** The maximum number of transactions in a bundle. */
    public static final int MAX_TRANSACTIONS = 4096;

    private static final int KIND = 0;

    /** Copies the list and checks its size. */
    public Bundle {
      transactions = List.copyOf(transactions);
      if (transactions.size() > MAX_TRANSACTIONS) {
        throw new IllegalArgumentException(
            transactions.size() + " transactions; a bundle has at most " + MAX_TRANSACTIONS);
      }
    }

    @Override
    public Bytes encoded() {
      CanonicalWriter writer = head(KIND).i64(salt).i32(transactions.size());
      transactions.forEach(writer::bytes);
      return writer.toBytes();
    }

    private static Bundle read(CanonicalReader reader) throws DecodeException {
      long salt = reader.i64();
      List<Bytes> transactions = new ArrayList<>();
      for (int left = reader.count(MAX_TRANSACTIONS, "transactions"); left > 0; left--) {
        transactions.add(reader.bytes(reader.remaining(), "length of a transaction"));
      }
      return new Bundle(salt, transactions);
    }
  }

  /**
   * Makes HotShot decide a block, whose timestamp moves the rollup's time forward.
   *
   * @param salt any number; adaptors that use the same one share a HotShot transaction
   */
  record Heartbeat(long salt) implements Message {
    private static final int KIND = 1;

    @Override
    public Bytes encoded() {
      return head(KIND).i64(salt).toBytes();
    }
  }

  /**
   * Asks for rules 2.
   *
   * @param salt any number, as in a bundle
   * @param terms the rollup's parameters
   * @param approval required if the rollup has had a transaction
   */
  record Activate(long salt, Terms terms, Optional<Approval> approval) implements Message {
    private static final int KIND = 2;

    @Override
    public Bytes encoded() {
      CanonicalWriter writer = terms.write(head(KIND).i64(salt));
      approval.ifPresent(present -> present.write(writer));
      return writer.toBytes();
    }

    private static Activate read(CanonicalReader reader) throws DecodeException {
      return new Activate(
          reader.i64(),
          Terms.read(reader),
          reader.remaining() == 0 ? Optional.empty() : Optional.of(Approval.read(reader)));
    }
  }

  /** Returns whether an envelope claims this version. */
  static boolean isOne(Bytes envelope) {
    return !envelope.isEmpty() && envelope.get(0) == VERSION;
  }

  /** Decodes an envelope of this version. */
  static Message decode(Bytes envelope) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(envelope);
    int version = reader.u8();
    if (version != VERSION) {
      throw new DecodeException("the envelope has version " + version + "; expected " + VERSION);
    }
    int kind = reader.u8();
    Message message =
        switch (kind) {
          case Bundle.KIND -> Bundle.read(reader);
          case Heartbeat.KIND -> new Heartbeat(reader.i64());
          case Activate.KIND -> Activate.read(reader);
          default ->
              throw new DecodeException("the message has kind " + kind + "; expected 0 to 2");
        };
    reader.end();
    return message;
  }

  private static CanonicalWriter head(int kind) {
    return new CanonicalWriter(128).u8(VERSION).u8(kind);
  }
}
