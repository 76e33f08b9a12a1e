package io.hotshot4j.examples.evmnode.kinds;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * What a faulty leader adds to an honest block. Its messages mint nothing and have no copies, so
 * the block breaks at most one rule.
 *
 * @param rule I1 to I4, {@link #VALID} or {@link #HEADER}
 * @param position what the header names
 * @param entries the encoded entries
 */
record Forgery(String rule, String name, Optional<L1Position> position, List<Bytes> entries) {
  static final String VALID = "valid";

  /** The header names a wrong position, in those formats that have one there. */
  static final String HEADER = "header";

  static final Bytes INBOX = Bytes.ofHex("1b".repeat(20));

  static L1Block block(long number) {
    return new L1Block(number, Hash.ZERO, 12 * number);
  }

  static L1Entry signed(L1Batch batch, Genesis genesis, List<Signer> signers) {
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (Signer signer : signers) {
      signatures.put(
          signatures.size(), Replica.join(signer.sign(batch.statement(genesis.domain()))));
    }
    return new L1Entry(batch, signatures);
  }

  private static L1Batch batch(L1Block block, long first, int count) {
    return new L1Batch(
        INBOX,
        block,
        first,
        LongStream.range(first, first + count)
            .mapToObj(index -> new L1Message(index, INBOX, L1Entry.NAMESPACE, 0, INBOX))
            .toList());
  }

  private static Forgery of(String rule, String name, L1Entry entry) {
    return new Forgery(rule, name, Optional.of(entry.batch().position()), List.of(entry.encoded()));
  }

  /**
   * Returns the blocks to try after a position.
   *
   * @param quorum the first three of the epoch's four members
   * @param others those of another epoch
   */
  static List<Forgery> after(
      Optional<L1Position> parent,
      boolean ends,
      Genesis genesis,
      List<Signer> quorum,
      List<Signer> others) {
    Function<L1Batch, L1Entry> sign = batch -> signed(batch, genesis, quorum);
    long next = parent.map(L1Position::next).orElse(0L);
    L1Block later = block(100);
    L1Batch batch = batch(later, next, 1);
    L1Entry good = sign.apply(batch);
    Bytes encoded = good.encoded();
    Optional<L1Position> moved = Optional.of(batch.position());
    List<Forgery> all = new ArrayList<>();
    all.add(new Forgery(VALID, "no entry", parent, List.of()));
    all.add(of(ends ? "I4" : VALID, "one message", good));
    if (ends) {
      return all;
    }
    L1Entry full = sign.apply(batch(later, next, 16));
    all.add(of(VALID, "16 messages", full));
    all.add(of(VALID, "no message", sign.apply(batch(later, next, 0))));

    SortedMap<Integer, Signature> nonMember = new TreeMap<>(good.signatures());
    nonMember.put(4, Objects.requireNonNull(nonMember.get(0)));
    SortedMap<Integer, Signature> surplus = new TreeMap<>(good.signatures());
    surplus.put(3, Objects.requireNonNull(surplus.get(0)));
    all.add(of("I1", "too little stake", new L1Entry(batch, good.signatures().headMap(2))));
    all.add(of("I1", "another batch", new L1Entry(batch, full.signatures())));
    all.add(of("I1", "another epoch", signed(batch, genesis, others)));
    all.add(of("I1", "another network", signed(batch, genesis.withMaxTransactions(99), quorum)));
    all.add(of("I1", "not a member", new L1Entry(batch, nonMember)));
    all.add(of("I1", "false surplus signature", new L1Entry(batch, surplus)));
    all.add(new Forgery("I1", "descending signers", moved, List.of(swapLastSigners(encoded))));
    all.add(of("I2", "gap", sign.apply(batch(later, next + 1, 1))));
    all.add(new Forgery("I4", "two entries", moved, List.of(encoded, encoded)));
    all.add(new Forgery("I4", "truncated", moved, List.of(encoded.slice(0, encoded.length() - 1))));
    all.add(
        new Forgery(
            "I4",
            "17 messages",
            Optional.of(new L1Position(INBOX, later, next + 17)),
            List.of(oversized(full, genesis, quorum))));
    all.add(new Forgery(HEADER, "moves without an entry", moved, List.of()));
    if (parent.isPresent()) {
      L1Block same = parent.get().block();
      L1Block fork = new L1Block(same.number(), genesis.hash(), 12 * same.number());
      all.add(of(VALID, "same L1 block", sign.apply(batch(same, next, 1))));
      all.add(of("I2", "replay", sign.apply(batch(later, next - 1, 1))));
      all.add(of("I2", "from the start", sign.apply(batch(later, 0, 1))));
      all.add(
          of(
              "I2",
              "another inbox",
              sign.apply(new L1Batch(Bytes.wrap(new byte[20]), later, next, List.of()))));
      all.add(of("I3", "lower L1 block", sign.apply(batch(block(same.number() - 1), next, 1))));
      all.add(of("I3", "forked L1 block", sign.apply(batch(fork, next, 1))));
      all.add(of("I3", "no progress", sign.apply(batch(same, next, 0))));
      all.add(new Forgery(HEADER, "stays with an entry", parent, List.of(encoded)));
      all.add(new Forgery(HEADER, "omitted", Optional.empty(), List.of()));
    }
    return all;
  }

  private static Bytes swapLastSigners(Bytes entry) {
    int each = Integer.BYTES + 64;
    int at = entry.length() - 2 * each;
    return new CanonicalWriter(512)
        .raw(entry.slice(0, at))
        .raw(entry.slice(at + each, each))
        .raw(entry.slice(at, each))
        .toBytes();
  }

  /** Repeats a message of a full batch, which {@link L1Batch} refuses, and signs the result. */
  private static Bytes oversized(L1Entry full, Genesis genesis, List<Signer> quorum) {
    Bytes unsigned = new L1Entry(full.batch(), new TreeMap<>()).encoded();
    int start = L1Position.BYTES + 1;
    Bytes messages = unsigned.slice(start, unsigned.length() - start - Integer.BYTES);
    Bytes batch =
        new CanonicalWriter(1024)
            .raw(unsigned.slice(0, L1Position.BYTES))
            .u8(17)
            .raw(messages)
            .raw(messages.slice(0, messages.length() / 16))
            .toBytes();
    Hash hash = CanonicalWriter.tagged("hotshot4j/l1-batch", 1024).raw(batch).sha256();
    Statement statement = Statement.approval(genesis.domain(), Epoch.FIRST, hash);
    CanonicalWriter entry = new CanonicalWriter(1024).raw(batch).i32(quorum.size());
    for (int i = 0; i < quorum.size(); i++) {
      entry.i32(i).raw(Replica.join(quorum.get(i).sign(statement)).encoded());
    }
    return entry.toBytes();
  }
}
