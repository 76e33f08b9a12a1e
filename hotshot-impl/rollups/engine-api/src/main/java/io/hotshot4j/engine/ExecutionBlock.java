package io.hotshot4j.engine;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.internal.relay.RawTransactions;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An Ethereum block, as the payload of a HotShot block carries it. Immutable. */
public final class ExecutionBlock {
  /** The namespace of the payload's first entry, which holds the block's hash and header fields. */
  public static final long FIELDS_NAMESPACE = 1;

  /** The namespace of the signed transactions, one in each entry. */
  public static final long TRANSACTIONS_NAMESPACE = 2;

  /** The namespace of the execution requests (EIP-7685), one type in each entry. */
  public static final long REQUESTS_NAMESPACE = 3;

  private final Fields fields;
  private final List<Bytes> transactions;
  private final List<Bytes> requests;
  private final List<Hash> blobHashes;
  private final Optional<L1Entry> l1Entry;

  ExecutionBlock(Fields fields, List<Bytes> transactions, List<Bytes> requests)
      throws DecodeException {
    this.fields = fields;
    this.l1Entry = Optional.empty();
    this.transactions = List.copyOf(transactions);
    this.requests = List.copyOf(requests);
    List<Hash> blobs = new ArrayList<>();
    for (Bytes transaction : transactions) {
      RawTransactions.requireEnvelope(transaction);
      blobs.addAll(RawTransactions.blobHashes(transaction));
    }
    this.blobHashes = List.copyOf(blobs);
    // The block's hash does not cover empty requests, so they would give it a second encoding.
    int previous = -1;
    for (Bytes request : requests) {
      if (request.length() < 2 || Byte.toUnsignedInt(request.get(0)) <= previous) {
        throw new DecodeException("execution requests must have data, and ascending types");
      }
      previous = Byte.toUnsignedInt(request.get(0));
    }
  }

  private ExecutionBlock(ExecutionBlock block, Optional<L1Entry> l1Entry) {
    this.fields = block.fields;
    this.transactions = block.transactions;
    this.requests = block.requests;
    this.blobHashes = block.blobHashes;
    this.l1Entry = l1Entry;
  }

  ExecutionBlock with(Optional<L1Entry> entry) {
    return new ExecutionBlock(this, entry);
  }

  /**
   * Returns the execution block in a payload, or empty if the payload is empty.
   *
   * @throws DecodeException if the payload has other content
   */
  public static Optional<ExecutionBlock> of(Payload payload) throws DecodeException {
    List<Transaction> entries = payload.transactions();
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    String orderError = NamespaceTree.orderError(payload);
    if (!orderError.isEmpty()) {
      throw new DecodeException(orderError);
    }
    NamespacedTransaction first = NamespacedTransaction.of(entries.getFirst());
    if (first.namespace() != FIELDS_NAMESPACE) {
      throw new DecodeException("the payload does not start with an execution block's fields");
    }
    List<Bytes> transactions = new ArrayList<>();
    List<Bytes> requests = new ArrayList<>();
    Transaction last = entries.getLast();
    Optional<L1Entry> l1Entry =
        L1Entry.isIn(last) ? Optional.of(L1Entry.of(last)) : Optional.empty();
    for (Transaction each : entries.subList(1, entries.size() - (l1Entry.isPresent() ? 1 : 0))) {
      NamespacedTransaction entry = NamespacedTransaction.of(each);
      if (entry.namespace() == TRANSACTIONS_NAMESPACE) {
        transactions.add(entry.payload());
      } else if (entry.namespace() == REQUESTS_NAMESPACE) {
        requests.add(entry.payload());
      } else {
        throw new DecodeException(
            "only transactions, requests and one L1 entry may follow the fields, but an entry has namespace "
                + Long.toUnsignedString(entry.namespace()));
      }
    }
    return Optional.of(
        new ExecutionBlock(Fields.decode(first.payload()), transactions, requests).with(l1Entry));
  }

  /** Returns the canonical HotShot payload that encodes this block. */
  public Payload toPayload() {
    List<Transaction> entries = new ArrayList<>();
    entries.add(entry(FIELDS_NAMESPACE, fields.encoded()));
    transactions.forEach(raw -> entries.add(entry(TRANSACTIONS_NAMESPACE, raw)));
    requests.forEach(request -> entries.add(entry(REQUESTS_NAMESPACE, request)));
    l1Entry.ifPresent(last -> entries.add(last.toTransaction()));
    return Payload.of(entries);
  }

  static Transaction entry(long namespace, Bytes content) {
    return new NamespacedTransaction(namespace, content).toTransaction();
  }

  /** Returns the block's hash, which is the state commitment of its HotShot block. */
  public Hash hash() {
    return fields.hash();
  }

  /** Returns the hash of the previous execution block. */
  public Hash parentHash() {
    return fields.parentHash();
  }

  /** Returns the block's number. It is lower than the HotShot height, which counts empty blocks. */
  public long number() {
    return fields.number();
  }

  /** Returns the block's Unix time in seconds. */
  public long timestamp() {
    return fields.attributes().timestamp();
  }

  /** Returns the 20 bytes of the address that receives the fees. */
  public Bytes feeRecipient() {
    return fields.attributes().feeRecipient();
  }

  /** Returns the root of the Ethereum state after the block. */
  public Hash stateRoot() {
    return fields.stateRoot();
  }

  /** Returns the signed transactions, in order. */
  public List<Bytes> transactions() {
    return transactions;
  }

  /**
   * Returns the signed batch of L1 messages that the block delivers, if any. The batch's deposits
   * are minted as the block's withdrawals (EIP-4895).
   */
  public Optional<L1Entry> l1Entry() {
    return l1Entry;
  }

  Fields fields() {
    return fields;
  }

  List<Bytes> requests() {
    return requests;
  }

  List<Hash> blobHashes() {
    return blobHashes;
  }

  BlockId id() {
    return new BlockId(number(), hash());
  }

  @Override
  public String toString() {
    return "execution " + id();
  }
}
