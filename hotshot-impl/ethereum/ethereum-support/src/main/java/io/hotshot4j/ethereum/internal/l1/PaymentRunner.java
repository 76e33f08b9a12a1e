package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.Closeable;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Sends the L1 transactions of a job passed to {@link Sender#pay}, and waits until each is mined.
 * It locks the {@link PaymentJournal} during the job, and marks the job's payments complete there.
 */
public final class PaymentRunner {
  /**
   * A precondition that is checked before a transaction is sent. It is skipped when resuming a
   * transaction that L1 already has.
   */
  @FunctionalInterface
  public interface Guard {
    /** Throws if the transaction must not be sent. */
    void check() throws IOException;
  }

  private final Sender sender;
  private final L1Client l1;
  private final WalletSettings settings;

  /**
   * The {@link NonceTransactions#firstHash} of each payment that has succeeded but is not yet
   * marked complete in the journal. An identical call pays again instead of resuming these.
   */
  private final List<Hash> returned = new ArrayList<>();

  private PaymentJournal journal = PaymentJournal.inMemory();
  private boolean hasChosenJournal;

  // These fields describe the job that is running.
  private final List<String> mined = new ArrayList<>();
  private Optional<AtMostOnceCall> current = Optional.empty();
  private String id = "";

  PaymentRunner(Sender sender, L1Client l1, WalletSettings settings) {
    this.sender = sender;
    this.l1 = l1;
    this.settings = settings;
  }

  PaymentJournal journal() {
    return journal;
  }

  /** Runs a job while the journal is locked. Jobs do not nest. */
  <T> T run(String id, Sender.Job<T> job) throws IOException, InterruptedException {
    Closeable lock = lockJournal();
    this.id = id;
    mined.clear();
    current = Optional.empty();
    int before = returned.size();
    try (lock) {
      T result = job.run(this);
      if (returned.size() > before) {
        if (settings.deferred().isPresent()) {
          settings.deferred().get().accept(this::completeLater);
        } else {
          complete();
        }
      }
      return result;
    } catch (IOException | InterruptedException | RuntimeException e) {
      returned.subList(Math.min(before, returned.size()), returned.size()).clear();
      String sent = hashes();
      if (sent.isEmpty()) {
        throw e;
      }
      if (e instanceof InterruptedException) {
        throw (InterruptedException) new InterruptedException("interrupted" + sent).initCause(e);
      }
      throw new IOException(FailureText.text(e) + sent, e);
    }
  }

  private Closeable lockJournal() throws IOException, InterruptedException {
    if (settings.journal().isPresent() && !hasChosenJournal) {
      journal = PaymentJournal.in(settings.journal().get(), l1, sender.chainId(), address());
      hasChosenJournal = true;
    }
    return journal.lock(l1.scheduler(), sender::tell);
  }

  private void completeLater() throws IOException, InterruptedException {
    if (!returned.isEmpty()) {
      Closeable lock = lockJournal();
      try (lock) {
        complete();
      }
    }
  }

  private void complete() throws IOException {
    journal.complete(it -> returned.contains(it.firstHash()));
    returned.clear();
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
   * Sends a transaction that adds a message to an inbox or bridge contract, and returns its receipt
   * if it succeeds. {@code guard} is checked before sending.
   */
  public Json enqueue(MessageQueue queue, Bytes data, BigInteger wei, Guard guard)
      throws IOException, InterruptedException {
    Call call = new Call(Optional.of(queue.address()), data, wei);
    return send(call, Optional.of(MessageQueue.SENT), guard);
  }

  /**
   * Sends an idempotent call that sets a contract's state, and returns its receipt. An identical
   * earlier call is resumed only while its nonce is unused, because the state may have changed
   * since it was mined.
   */
  public Json update(EthereumAddress to, Bytes data) throws IOException, InterruptedException {
    Optional<NonceTransactions> earlier = earlier(new Call(Optional.of(to), data, BigInteger.ZERO));
    if (earlier.isPresent() && sender.isUsed(earlier.get().nonce)) {
      journal.remove(earlier.get());
    }
    return send(to, data);
  }

  /** Returns whether the journal has a resumable payment with this recipient and value. */
  public boolean mayResume(EthereumAddress to, BigInteger wei) throws IOException {
    return earlier(it -> it.to().equals(Optional.of(to)) && it.wei().equals(wei)).isPresent();
  }

  /** Returns whether sending this call would resume a payment in the journal instead of paying. */
  public boolean resumes(EthereumAddress to, Bytes data, BigInteger wei) throws IOException {
    return earlier(new Call(Optional.of(to), data, wei)).isPresent();
  }

  private Optional<NonceTransactions> earlier(Call call) throws IOException {
    return earlier(call::equals);
  }

  private Optional<NonceTransactions> earlier(Predicate<Call> matches) throws IOException {
    if (id.isEmpty()) {
      return journal.attempts().stream()
          .filter(it -> it.origin.id().isEmpty() && matches.test(it.call))
          .filter(it -> !returned.contains(it.firstHash()))
          .findFirst();
    }
    Optional<NonceTransactions> named = journal.withId(id);
    if (named.isPresent() && !matches.test(named.get().call)) {
      throw new IllegalArgumentException(
          "the payment id belongs to the %s, which has other arguments; use a new id"
              .formatted(named.get()));
    }
    return named;
  }

  private Json send(Call call, Optional<Hash> event, Guard guard)
      throws IOException, InterruptedException {
    AtMostOnceCall transfer = new AtMostOnceCall(sender, l1, journal, call, id, event, guard);
    current = Optional.of(transfer);
    Json receipt = transfer.run(earlier(call));
    Hash hash = receipt.field("transactionHash").hash();
    boolean hasSucceeded = receipt.field("status").counter() == 1;
    current = Optional.empty();
    mined.add(
        ". The transaction " + hash + (hasSucceeded ? " has been mined" : " has cost only gas"));
    if (!hasSucceeded) {
      throw new IOException("the transaction reverted" + sender.whyReverted(call));
    }
    returned.add(transfer.inDoubt().orElseThrow().firstHash());
    return receipt;
  }

  /**
   * Returns the sentences to append to a failure's message, with the hashes of the job's
   * transactions; empty if nothing has been sent.
   */
  private String hashes() {
    String doubt =
        ". The %s may be mined nevertheless, until a finalized block has used that nonce. To resume it, repeat the payment %s";
    String where =
        settings.journal().isPresent()
            ? "with the same journal"
            : "on the same object, not in a new process";
    return String.join("", mined)
        + current.flatMap(AtMostOnceCall::inDoubt).map(it -> doubt.formatted(it, where)).orElse("");
  }
}
