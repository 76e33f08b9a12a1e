package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends the L1 transactions of one job passed to {@link Sender#pay} or {@link Sender#payFinally},
 * and waits until each is mined. It reports a revert or a cancellation only once that is final.
 */
public final class PaymentRunner {
  /**
   * A precondition that is checked before a transaction is sent. It is skipped when resuming a
   * transaction that L1 already has.
   */
  @FunctionalInterface
  public interface Guard {
    /** Throws if the transaction must not be sent. */
    void check() throws IOException, InterruptedException;
  }

  /** A payment that has been mined, with its transaction if that is known. */
  private record Success(NonceTransactions attempt, Optional<Hash> transaction) {}

  private final PaymentJobs jobs;
  private final Sender sender;
  private final L1Client l1;
  private final String id;

  /** The payments that this job has seen succeed, by their {@link NonceTransactions#firstHash}. */
  private final Map<Hash, Success> own = new LinkedHashMap<>();

  private final List<Hash> reverted = new ArrayList<>();
  private Optional<AtMostOnceCall> current = Optional.empty();

  /** The block that was final when the current run of the job began. */
  private long finalized;

  private long lastBlock;

  PaymentRunner(PaymentJobs jobs, Sender sender, L1Client l1, String id) {
    this.jobs = jobs;
    this.sender = sender;
    this.l1 = l1;
    this.id = id;
  }

  /** Starts a run of the job. */
  void begin(long finalizedBlock) {
    finalized = finalizedBlock;
    lastBlock = 0;
  }

  /** Returns the highest block on which the result of the current run depends. */
  long lastBlock() {
    return lastBlock;
  }

  List<Hash> own() {
    return List.copyOf(own.keySet());
  }

  /** Returns a contract's creation code with its ABI-encoded constructor arguments appended. */
  public static Bytes creation(Bytes code, AbiWriter arguments) {
    return new CanonicalWriter(code.length() + 128).raw(code).raw(arguments.toBytes()).toBytes();
  }

  /**
   * Returns {@code id} if it is a valid payment id of 1 to 256 characters, or throws {@link
   * IllegalArgumentException}.
   */
  public static String requireId(String id) {
    if (id.isEmpty() || id.length() > 256 || !StandardCharsets.UTF_8.newEncoder().canEncode(id)) {
      throw new IllegalArgumentException("a payment id must be a text of 1 to 256 characters");
    }
    return id;
  }

  /** Returns the L1 client through which transactions are sent. */
  public L1Client provider() {
    return l1;
  }

  /** Returns the account that pays. */
  public EthereumAddress address() throws IOException {
    return sender.address();
  }

  /** Deploys a contract from its code and arguments, funds it, and returns its address. */
  public EthereumAddress create(Bytes creation, BigInteger wei)
      throws IOException, InterruptedException {
    Json receipt = send(new Call(Optional.empty(), creation, wei), Optional.empty(), () -> {});
    return new EthereumAddress(receipt.field("contractAddress").bytes(EthereumAddress.LENGTH));
  }

  /** Sends a transaction and returns its receipt, if it succeeds. */
  public Json send(EthereumAddress to, Bytes data) throws IOException, InterruptedException {
    return send(to, data, BigInteger.ZERO);
  }

  /** Sends a transaction with a value and returns its receipt, if it succeeds. */
  public Json send(EthereumAddress to, Bytes data, BigInteger wei)
      throws IOException, InterruptedException {
    return send(new Call(Optional.of(to), data, wei), Optional.empty(), () -> {});
  }

  /**
   * Makes a deposit, unless the bridge's queue shows that it has been made since this payment
   * began. Only a job of {@link Sender#payFinally} may call this. {@code guard} is checked before
   * sending.
   */
  public Deposit.Made deposit(Deposit deposit, Guard guard)
      throws IOException, InterruptedException {
    Call call = deposit.toCall();
    Optional<NonceTransactions> earlier = earlier(call);
    if (earlier.isPresent() && earlier.get().message().isPresent()) {
      Deposit.Made made = earlier.get().message().get();
      if (!isOwn(earlier.get())) {
        tellResuming(earlier.get());
        if (made.transaction().isEmpty()) {
          AtMostOnceCall.secondPayment(sender, l1, earlier.get())
              .ifPresent(it -> sender.tell("warning: " + it));
        }
      }
      take(earlier.get(), made.transaction());
      return made;
    }
    var search = new DepositSearch(l1, jobs.journal(), address(), deposit);
    Json receipt = send(call, Optional.of(search), guard);
    Hash hash = receipt.field("transactionHash").hash();
    var made = new Deposit.Made(deposit.queue().indexIn(receipt), Optional.of(hash));
    if (receipt.field("blockNumber").counter() <= finalized) {
      jobs.journal().assign(call, earlier(call), made);
    }
    return made;
  }

  /** Takes a message that the bridge has recorded under this job's id as the job's deposit. */
  public void adopt(Deposit deposit, long index) throws IOException {
    if (dependOn(deposit.queue().sentAt(index).block())) {
      Optional<NonceTransactions> earlier = earlier(deposit.toCall());
      jobs.journal().assign(deposit.toCall(), earlier, new Deposit.Made(index, Optional.empty()));
    }
  }

  /**
   * Sends an idempotent call that sets a contract's state, and returns its receipt. An identical
   * call of an earlier job is resumed only while its nonce is unused, because the state may have
   * changed since it was mined.
   */
  public Json update(EthereumAddress to, Bytes data) throws IOException, InterruptedException {
    forgetIfMined(new Call(Optional.of(to), data, BigInteger.ZERO));
    return send(to, data);
  }

  /**
   * Sends a call that sets a contract's flag, unless the flag is set already or somebody else sets
   * it first. Returns whether a transaction of this job has set it.
   */
  public boolean ensure(ContractFlag flag, Bytes data) throws IOException, InterruptedException {
    Call call = new Call(Optional.of(flag.contract().address()), data, BigInteger.ZERO);
    forgetIfMined(call);
    if (earlier(call).filter(this::isOwn).isEmpty() && isSet(flag)) {
      return false;
    }
    Guard isUnset =
        () -> {
          if (flag.isSet()) {
            throw new IOException("another transaction has made this call");
          }
        };
    try {
      send(call, Optional.empty(), isUnset);
      return true;
    } catch (IOException e) {
      // The failure may be that of a request, after this job's transaction has set the flag.
      if (current.flatMap(AtMostOnceCall::inDoubt).filter(this::mayHaveSucceeded).isPresent()
          || !isSet(flag)) {
        throw e;
      }
      current = Optional.empty();
      return false;
    }
  }

  private boolean mayHaveSucceeded(NonceTransactions attempt) {
    try {
      return attempt.receipt(l1).isPresent() && !attempt.hasFailed();
    } catch (IOException _) {
      return true;
    }
  }

  /** Returns whether a flag is set. If that is not final yet, neither is the job's result. */
  private boolean isSet(ContractFlag flag) throws IOException {
    boolean isSet = flag.isSet();
    if (isSet && !flag.isFinal()) {
      dependOn(Math.max(l1.head(), finalized + 1));
    }
    return isSet;
  }

  /** Records that the job's result depends on a block, and returns whether that is final. */
  private boolean dependOn(long block) {
    lastBlock = Math.max(lastBlock, block);
    return block <= finalized;
  }

  private void forgetIfMined(Call call) throws IOException {
    Optional<NonceTransactions> earlier = earlier(call);
    if (earlier.isPresent() && !isOwn(earlier.get()) && sender.isUsed(earlier.get().nonce)) {
      jobs.journal().remove(earlier.get());
    }
  }

  private boolean isOwn(NonceTransactions attempt) {
    return own.containsKey(attempt.firstHash());
  }

  /** Returns whether the journal has a resumable payment with this recipient and value. */
  public boolean mayResume(EthereumAddress to, BigInteger wei) throws IOException {
    return earlier(it -> it.to().equals(Optional.of(to)) && it.wei().equals(wei)).isPresent();
  }

  private Optional<NonceTransactions> earlier(Call call) throws IOException {
    return earlier(call::equals);
  }

  private Optional<NonceTransactions> earlier(Predicate<Call> matches) throws IOException {
    if (id.isEmpty()) {
      List<NonceTransactions> recorded = jobs.journal().attempts();
      // Another process may have resumed this job's payment, and removed it from the journal.
      return Stream.of(
              recorded.stream().filter(this::isOwn),
              own.values().stream().map(Success::attempt),
              recorded.stream().filter(it -> !jobs.taken().contains(it.firstHash())))
          .flatMap(Function.identity())
          .filter(it -> it.origin.id().isEmpty() && matches.test(it.call))
          .findFirst();
    }
    Optional<NonceTransactions> named = jobs.journal().withId(id);
    if (named.isPresent() && !matches.test(named.get().call)) {
      throw new IllegalArgumentException(
          "the payment id belongs to the %s, which has other arguments; use a new id"
              .formatted(named.get()));
    }
    return named;
  }

  private Json send(Call call, Optional<DepositSearch> queue, Guard guard)
      throws IOException, InterruptedException {
    Optional<NonceTransactions> earlier = earlier(call);
    var transfer = new AtMostOnceCall(sender, l1, jobs, call, id, queue, guard);
    current = Optional.of(transfer);
    // Until the call succeeds again, it is in doubt: a reorganization may have removed it.
    boolean isOwn = earlier.filter(this::isOwn).isPresent();
    if (isOwn) {
      own.remove(earlier.get().firstHash());
      jobs.taken().remove(earlier.get().firstHash());
    } else if (earlier.isPresent()) {
      tellResuming(earlier.get());
    }
    Json receipt = transfer.run(earlier);
    Hash hash = receipt.field("transactionHash").hash();
    current = Optional.empty();
    if (receipt.field("status").counter() != 1) {
      reverted.add(hash);
      throw new IOException("the transaction reverted" + sender.whyReverted(call));
    }
    take(transfer.inDoubt().orElseThrow(), Optional.of(hash));
    dependOn(receipt.field("blockNumber").counter());
    return receipt;
  }

  private void tellResuming(NonceTransactions earlier) {
    sender.tell("resuming the earlier payment, the %s, instead of paying twice".formatted(earlier));
  }

  private void take(NonceTransactions attempt, Optional<Hash> mined) {
    own.put(attempt.firstHash(), new Success(attempt, mined));
    jobs.taken().add(attempt.firstHash());
  }

  /**
   * Returns the sentences to append to a failure's message, with the hashes of the job's
   * transactions; empty if nothing has been sent.
   *
   * @param needsFinality whether the job was to wait for finality
   * @param where tells the user where a repeat finds the payment
   */
  String hashes(boolean needsFinality, String where) {
    StringBuilder text = new StringBuilder();
    own.values().stream()
        .flatMap(it -> it.transaction().stream())
        .forEach(it -> text.append(". The transaction %s has been mined".formatted(it)));
    boolean isOpen = needsFinality && !text.isEmpty();
    text.append(isOpen ? ", which may not be final yet" : "");
    reverted.forEach(it -> text.append(". The transaction %s has cost only gas".formatted(it)));
    Optional<NonceTransactions> inDoubt = current.flatMap(AtMostOnceCall::inDoubt);
    inDoubt.ifPresent(it ->
        text.append(
            ". The %s may be mined nevertheless, until a finalized block has used that nonce"
                .formatted(it)));
    return isOpen || inDoubt.isPresent()
        ? text + ". To resume it, repeat the payment " + where
        : text.toString();
  }
}
