package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One attempt at an L1 call: the transactions that make it with one nonce, and differ only in their
 * fees. L1 mines at most one of them.
 *
 * <p>Ethereum clients do not agree on how they refuse a transaction, so the outcome is read from
 * the account's nonce and the provider's transaction pool.
 */
final class NonceTransactions {
  private static final String SEND = "eth_sendRawTransaction";

  /** Records each new transaction before it is sent. If this throws, it is not sent. */
  @FunctionalInterface
  interface Recorder {
    void beforeSending(Hash hash) throws IOException;
  }

  /**
   * The payment for which a nonce was chosen, and when it was chosen.
   *
   * @param id the caller's id for the payment; may be empty
   * @param block a block in which the nonce was unused
   * @param seconds the local clock, in Unix seconds
   */
  record Origin(String id, long block, long seconds) {}

  /**
   * The L1 block at which a deposit's first attempt began. Earlier messages are not this payment.
   *
   * @param seconds that block's time; {@link Long#MAX_VALUE} if an earlier release has not recorded
   *     it
   */
  record Start(long block, long seconds) {}

  private record Offer(Hash hash, Fees fees) {}

  final Call call;
  final long nonce;
  final long gas;
  final Origin origin;

  /** The transactions that were sent to a provider, accepted or not, newest first. */
  private final Deque<Offer> sent = new ArrayDeque<>();

  /** Transactions with this nonce that belong to other payments. */
  private final Set<Hash> others = new LinkedHashSet<>();

  /** For a deposit, the indices of equal messages that belong to other payments. */
  private final Set<Long> otherMessages = new LinkedHashSet<>();

  private Optional<Start> start = Optional.empty();
  private Optional<Deposit.Made> message = Optional.empty();
  private Optional<NonceTransactions> predecessor = Optional.empty();
  private Optional<Fees> pooled;
  private boolean wasAccepted;
  private boolean mayBePooled;
  private boolean hasFailed;
  private String refusal = "";
  private boolean isOutbid;

  /**
   * Creates an instance with no transaction sent yet. {@code pooled} holds the fees of an earlier
   * pending transaction with the same nonce, which the new ones must outbid.
   */
  NonceTransactions(Call call, long nonce, long gas, Origin origin, Optional<Fees> pooled) {
    this.call = call;
    this.nonce = nonce;
    this.gas = gas;
    this.origin = origin;
    this.pooled = pooled;
  }

  /** Returns the fees of the last transaction with this nonce that a mempool accepted, if any. */
  Optional<Fees> pooled() {
    return pooled;
  }

  boolean wasAccepted() {
    return wasAccepted;
  }

  /**
   * Returns whether a transaction may be in a provider's pool; false if every one was refused.
   * False only lets the sender give up sooner, and does not prove that none will be mined.
   */
  boolean mayBePooled() {
    return mayBePooled;
  }

  boolean wasOffered() {
    return !sent.isEmpty();
  }

  /** Returns the hash of the first transaction sent, which identifies this set of transactions. */
  Hash firstHash() {
    return sent.getLast().hash();
  }

  Fees firstFees() {
    return sent.getLast().fees();
  }

  Fees lastFees() {
    return sent.getFirst().fees();
  }

  boolean has(Hash hash) {
    return sent.stream().anyMatch(it -> it.hash().equals(hash));
  }

  /** Adds a transaction that the account's owner sent for the same call, such as a speed-up. */
  void adopt(Hash hash) {
    sent.addFirst(new Offer(hash, lastFees()));
  }

  /**
   * Records that the transactions of {@code other}, which has the same nonce, belong to a different
   * payment.
   */
  void exclude(NonceTransactions other) {
    other.sent.forEach(it -> others.add(it.hash()));
  }

  void exclude(Hash hash) {
    others.add(hash);
  }

  boolean excludes(Hash hash) {
    return others.contains(hash);
  }

  Set<Hash> otherTransactions() {
    return Set.copyOf(others);
  }

  /** Returns whether a call sends the same amount to the same address as this one. */
  boolean paysLike(Call other) {
    return call.to().equals(other.to()) && call.wei().equals(other.wei());
  }

  /** Marks this as an attempt of a deposit that began at {@code first}. */
  void startAt(Start first) {
    start = Optional.of(first);
  }

  Start start() {
    return start.orElse(new Start(origin.block(), Long.MAX_VALUE));
  }

  /** Returns whether this is a deposit whose message is not known for good. */
  boolean awaitsMessage() {
    return start.isPresent() && message.isEmpty();
  }

  /** Returns the message in a finalized block that is this deposit, once that is known. */
  Optional<Deposit.Made> message() {
    return message;
  }

  void assign(Deposit.Made made) {
    message = Optional.of(made);
  }

  List<Long> otherMessages() {
    return List.copyOf(otherMessages);
  }

  void excludeMessage(long index) {
    otherMessages.add(index);
  }

  /** Makes this the next attempt of a payment whose {@code earlier} one has lost its nonce. */
  void succeed(NonceTransactions earlier) {
    predecessor = Optional.of(earlier);
    others.addAll(earlier.others);
    otherMessages.addAll(earlier.otherMessages);
  }

  /** Returns the attempt that this one replaces in the journal, if any. */
  Optional<NonceTransactions> predecessor() {
    return predecessor;
  }

  /** Returns whether a revert or cancellation of this call has been reported to the caller. */
  boolean hasFailed() {
    return hasFailed;
  }

  void markFailed() {
    hasFailed = true;
  }

  /**
   * Returns the reason that a provider gave when it first rejected one of these transactions, or an
   * empty string.
   */
  String refusal() {
    return refusal;
  }

  /**
   * Returns whether the last transaction to be rejected was rejected because the provider's mempool
   * has another one with the same nonce.
   */
  boolean isOutbid() {
    return isOutbid;
  }

  /**
   * Signs and sends a transaction with these fees, and returns whether the provider accepted it or
   * already has it.
   */
  boolean offer(Rpc l1, EthereumKey key, long chainId, Fees fees, Recorder recorder)
      throws IOException {
    SignedTransaction transaction =
        new EthereumTransaction(
                EthereumTransaction.Type.DYNAMIC_FEE,
                chainId,
                nonce,
                fees.tip(),
                fees.cap(),
                gas,
                call.to(),
                call.wei(),
                call.data(),
                List.of())
            .sign(key);
    Hash hash = transaction.hash();
    if (!has(hash)) {
      sent.addFirst(new Offer(hash, fees));
      try {
        recorder.beforeSending(hash);
      } catch (IOException e) {
        sent.removeFirst();
        throw e;
      }
    }
    try {
      l1.call(SEND, "0x" + transaction.encoded().toHex());
    } catch (RpcException e) {
      if (!(e instanceof RpcErrorException error) || !L1Client.isAnswer(SEND, e)) {
        mayBePooled = true; // A gateway may fail after it has forwarded the transaction.
        throw e;
      }
      mayBePooled |= e.mayHaveArrived() || error.mentions("already (known|imported)|^known tr");
      if (lookUp(l1, "eth_getTransactionByHash", hash).isEmpty()) {
        refusal = refusal.isEmpty() ? Json.excerpt(error.reason()) : refusal;
        isOutbid = error.mentions("replac");
        return false;
      }
    }
    accept(fees);
    return true;
  }

  private void accept(Fees fees) {
    wasAccepted = true;
    mayBePooled = true;
    pooled = Optional.of(fees);
  }

  /**
   * Returns whether the provider knows one of the sent transactions, and if so records that
   * transaction as accepted.
   */
  boolean isKnown(Rpc l1) throws IOException {
    for (Offer offer : sent) {
      if (lookUp(l1, "eth_getTransactionByHash", offer.hash()).isPresent()) {
        accept(offer.fees());
        return true;
      }
    }
    return false;
  }

  Optional<Json> receipt(Rpc l1) throws IOException {
    for (Offer offer : sent) {
      Optional<Json> receipt = receipt(l1, offer.hash());
      if (receipt.isPresent()) {
        return receipt;
      }
    }
    return Optional.empty();
  }

  /** Like {@link #receipt(Rpc)}, but a reorganization may have removed the receipt's block. */
  Optional<Json> uncheckedReceipt(Rpc l1) throws IOException {
    for (Offer offer : sent) {
      Optional<Json> receipt = lookUp(l1, "eth_getTransactionReceipt", offer.hash());
      if (receipt.isPresent() && receipt.get().field("blockNumber").isText()) {
        return receipt;
      }
    }
    return Optional.empty();
  }

  /** Returns a transaction's receipt, if the provider shows it as mined in its chain. */
  static Optional<Json> receipt(Rpc l1, Hash hash) throws IOException {
    Optional<Json> receipt = lookUp(l1, "eth_getTransactionReceipt", hash);
    return receipt.isPresent() && Receipts.isCanonical(l1, receipt.get())
        ? receipt
        : Optional.empty();
  }

  /**
   * Looks up a transaction or receipt by hash. An error counts as not found, because Geth returns
   * one for an unknown hash while it builds its index.
   */
  private static Optional<Json> lookUp(Rpc l1, String method, Hash hash) throws IOException {
    try {
      return Optional.of(l1.call(method, hash.toString())).filter(Json::isObject);
    } catch (RpcErrorException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the call, nonce and sent transactions as a JSON entry of the {@link PaymentJournal}.
   */
  Map<String, Object> toJson() {
    Map<String, Object> entry =
        new TreeMap<>(
            Map.of(
                "id", origin.id(),
                "block", origin.block(),
                "seconds", origin.seconds(),
                "call", call.toJson(),
                "nonce", nonce,
                "gas", gas,
                "sent", sent.stream().map(NonceTransactions::toJson).toList(),
                "others", others.stream().map(Hash::toString).toList(),
                "failed", hasFailed));
    start.ifPresent(it -> entry.put("start", Map.of("block", it.block(), "seconds", it.seconds())));
    message.ifPresent(it -> entry.put("message", it.index()));
    message.flatMap(Deposit.Made::transaction).ifPresent(it -> entry.put("mined", it.toString()));
    if (!otherMessages.isEmpty()) {
      entry.put("otherMessages", otherMessages());
    }
    return entry;
  }

  private static Map<String, String> toJson(Offer offer) {
    return Map.of(
        "hash", offer.hash().toString(),
        "tip", "0x" + offer.fees().tip().toString(16),
        "cap", "0x" + offer.fees().cap().toString(16));
  }

  static NonceTransactions of(Json entry) throws JsonException {
    NonceTransactions attempt =
        new NonceTransactions(
            Call.of(entry.field("call")),
            entry.field("nonce").integer(),
            entry.field("gas").integer(),
            new Origin(
                entry.field("id").text(),
                entry.field("block").integer(),
                entry.field("seconds").integer()),
            Optional.empty());
    for (Json offer : entry.field("sent").items()) {
      Fees fees = new Fees(offer.field("tip").quantity(), offer.field("cap").quantity());
      attempt.sent.addLast(new Offer(offer.field("hash").hash(), fees));
    }
    if (!attempt.wasOffered()) {
      throw new JsonException("a payment has no transaction");
    }
    for (Json other : entry.field("others").items()) {
      attempt.others.add(other.hash());
    }
    attempt.hasFailed = entry.field("failed").isTrue();
    attempt.readDeposit(entry);
    return attempt;
  }

  /** Reads the fields that only a deposit has, and that the journals of earlier releases lack. */
  private void readDeposit(Json entry) throws JsonException {
    if (entry.has("start")) {
      Json first = entry.field("start");
      startAt(new Start(first.field("block").integer(), first.field("seconds").integer()));
    }
    if (entry.has("message")) {
      Optional<Hash> mined =
          entry.has("mined") ? Optional.of(entry.field("mined").hash()) : Optional.empty();
      assign(new Deposit.Made(entry.field("message").integer(), mined));
    }
    if (entry.has("otherMessages")) {
      for (Json index : entry.field("otherMessages").items()) {
        excludeMessage(index.integer());
      }
    }
  }

  @Override
  public String toString() {
    return "transaction with nonce %d and the hash %s"
        .formatted(
            nonce,
            sent.stream().map(it -> it.hash().toString()).collect(Collectors.joining(" or ")));
  }
}
