package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.file.DirectoryLock;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Records the L1 payments of one account on one chain, in memory or in a directory, so that an
 * interrupted payment can be resumed. Other processes may share the directory, so use it only while
 * holding {@link #lock}. Not thread-safe.
 */
public final class PaymentJournal {
  private static final int FORMAT = 1;
  private static final String FILE = "payments.json";
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Duration WAIT_FOR_LOCK = Duration.ofMinutes(2);

  /** A payment with an id gets its own file after this many nonces, to keep the main file small. */
  private static final int RECENT_NONCES = 64;

  private final Optional<Path> directory;
  private final List<NonceTransactions> attempts = new ArrayList<>();
  private long next;

  private PaymentJournal(Optional<Path> directory) {
    this.directory = directory;
  }

  static PaymentJournal inMemory() {
    return new PaymentJournal(Optional.empty());
  }

  /**
   * Returns an account's journal under a root directory. Development chains share chain ids, so the
   * directory's name also includes the hash of block 0. If the provider lacks that block, the
   * account's journal with the same chain id is used.
   */
  static PaymentJournal in(Path root, L1Client l1, long chainId, EthereumAddress account)
      throws IOException {
    String prefix = chainId + "-0x" + account.bytes().toHex();
    Path anyChain = root.resolve(prefix);
    Optional<String> start = start(l1);
    if (start.isPresent() && !Files.isDirectory(anyChain)) {
      return new PaymentJournal(Optional.of(root.resolve(prefix + "-" + start.get())));
    }
    List<Path> found = Files.isDirectory(anyChain) ? List.of() : list(root, prefix + "-*");
    if (found.size() > 1) {
      throw new IOException(
          "%s has journals of several chains with the id %d, and %s does not show block 0; use another provider"
              .formatted(root, chainId, l1.server()));
    }
    return new PaymentJournal(Optional.of(found.isEmpty() ? anyChain : found.getFirst()));
  }

  private static Optional<String> start(L1Client l1) throws IOException {
    try {
      Json block = l1.call("eth_getBlockByNumber", "0x0", false);
      return block.isNull()
          ? Optional.empty()
          : Optional.of(block.field("hash").bytes(Hash.LENGTH).slice(0, 8).toHex());
    } catch (RpcErrorException _) {
      return Optional.empty();
    }
  }

  private static List<Path> list(Path root, String glob) throws IOException {
    List<Path> found = new ArrayList<>();
    if (Files.isDirectory(root)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(root, glob)) {
        entries.forEach(found::add);
      }
    }
    return found;
  }

  /** Marks the payment that sent a transaction as complete, in whichever journal has it. */
  public static void complete(Path root, Hash transaction, Scheduler time)
      throws IOException, InterruptedException {
    for (Path each : list(root, "*-0x*")) {
      PaymentJournal journal = new PaymentJournal(Optional.of(each));
      journal.load(each);
      if (journal.attempts.stream().anyMatch(it -> it.has(transaction))) {
        Closeable lock = journal.lock(time, _ -> {});
        try (lock) {
          journal.complete(it -> it.has(transaction));
        }
      }
    }
  }

  /**
   * Locks the journal's directory, waiting up to 2 minutes for other users, and loads its content.
   * Close the result to unlock.
   */
  Closeable lock(Scheduler time, Consumer<String> notices)
      throws IOException, InterruptedException {
    if (directory.isEmpty()) {
      return () -> {};
    }
    Path place = directory.get();
    for (long polls = 0; polls <= WAIT_FOR_LOCK.dividedBy(POLL); polls++) {
      Optional<DirectoryLock> lock;
      try {
        DurableFiles.createDirectories(place);
        PrivateFiles.restrictDirectory(place, FILE, "id-0x", "lock");
        lock = DirectoryLock.tryLock(place, "lock");
      } catch (IOException e) {
        throw unwritable(place, e);
      }
      if (lock.isPresent()) {
        try {
          load(place);
          return lock.get();
        } catch (IOException e) {
          lock.get().close();
          throw e;
        }
      }
      if (polls == 0) {
        notices.accept("waiting for another payment that uses the journal " + place);
      }
      time.sleep(POLL);
    }
    throw new L1Fault(
        L1Fault.Kind.PENDING,
        "another payment of the account still uses the journal %s; try again when it has ended"
            .formatted(place));
  }

  private void load(Path place) throws IOException {
    attempts.clear();
    next = read(place.resolve(FILE), attempts);
  }

  /**
   * Adds the payments in a journal file to {@code into}, and returns the next nonce that the file
   * records; 0 if it does not exist.
   */
  private static long read(Path file, List<NonceTransactions> into) throws IOException {
    try {
      Json content = Json.parse("it", Files.readAllBytes(file));
      if (content.field("format").integer() != FORMAT) {
        throw new JsonException("a later release has written it");
      }
      for (Json entry : content.field("payments").items()) {
        into.add(NonceTransactions.of(entry));
      }
      return content.field("next").integer();
    } catch (NoSuchFileException _) {
      return 0;
    } catch (IOException e) {
      throw new IOException(
          ("cannot read the journal %s: %s. Remove it only when you have checked the account's"
                  + " pending and latest transactions")
              .formatted(file, FailureText.text(e)),
          e);
    }
  }

  List<NonceTransactions> attempts() {
    return List.copyOf(attempts);
  }

  /** Returns the payment with this caller-chosen id, even if it has moved to a file of its own. */
  Optional<NonceTransactions> withId(String id) throws IOException {
    Predicate<NonceTransactions> hasId = it -> it.origin.id().equals(id);
    if (directory.isPresent() && attempts.stream().noneMatch(hasId)) {
      read(fileOf(directory.get(), id), attempts);
    }
    return attempts.stream().filter(hasId).findFirst();
  }

  private static Path fileOf(Path place, String id) {
    return place.resolve("id-" + Sha256.hash(Bytes.ofUtf8(id)) + ".json");
  }

  /** Returns the nonce after the highest that a provider has shown as pooled or mined. */
  long next() {
    return next;
  }

  /** Adds or updates a payment's transactions, and saves the journal durably. */
  void put(NonceTransactions attempt) throws IOException {
    List<NonceTransactions> before = attempts();
    if (!attempts.contains(attempt)) {
      attempt.predecessor().ifPresent(attempts::remove);
      attempts.add(attempt);
    }
    for (NonceTransactions other : attempts) {
      if (other.nonce == attempt.nonce && !other.equals(attempt)) {
        other.exclude(attempt);
        attempt.exclude(other);
      }
    }
    try {
      save();
    } catch (IOException e) {
      attempts.clear();
      attempts.addAll(before);
      throw e;
    }
  }

  /**
   * Records that a message in a finalized block is the deposit that a call was to make, and so not
   * that of any other payment. Saves the journal.
   *
   * @param owner the deposit's attempt; empty if another journal has it
   */
  void assign(Call call, Optional<NonceTransactions> owner, Deposit.Made message)
      throws IOException {
    owner.ifPresent(it -> it.assign(message));
    for (NonceTransactions other : attempts) {
      if (other.paysLike(call) && other.message().isEmpty()) {
        other.excludeMessage(message.index());
      }
    }
    save();
  }

  /**
   * Records that a provider has shown a transaction with this nonce as pooled or mined. It is saved
   * with the journal's next change.
   */
  void seen(long nonce) {
    next = Math.max(next, nonce + 1);
  }

  /**
   * Resets the account's next nonce to {@code nonce}, because no provider shows a transaction with
   * that or a higher nonce any more.
   */
  void restartAt(long nonce) {
    next = nonce;
  }

  /**
   * Removes a payment's transactions once they can no longer take effect, and saves the journal.
   */
  void remove(NonceTransactions attempt) throws IOException {
    if (attempts.remove(attempt)) {
      save();
    }
  }

  /**
   * Removes the matching payments, whose caller knows the result. Payments with an id are kept, and
   * old ones move to files of their own, unless they must still learn of other deposits.
   */
  void complete(Predicate<NonceTransactions> which) throws IOException {
    attempts.removeIf(which.and(it -> it.origin.id().isEmpty()));
    for (NonceTransactions it : attempts()) {
      if (directory.isPresent()
          && !it.origin.id().isEmpty()
          && !it.awaitsMessage()
          && it.nonce + RECENT_NONCES < next) {
        write(fileOf(directory.get(), it.origin.id()), List.of(it));
        attempts.remove(it);
      }
    }
    save();
  }

  private void save() throws IOException {
    if (directory.isPresent()) {
      write(directory.get().resolve(FILE), attempts);
    }
  }

  private void write(Path file, List<NonceTransactions> content) throws IOException {
    List<?> entries = content.stream().map(NonceTransactions::toJson).toList();
    byte[] bytes = Json.write(Map.of("format", FORMAT, "next", next, "payments", entries));
    try {
      DurableFiles.rewrite(file, out -> out.write(bytes));
    } catch (IOException e) {
      throw unwritable(file, e);
    }
  }

  private static IOException unwritable(Path path, IOException cause) {
    return new IOException(
        "cannot write the journal %s: %s".formatted(path, FailureText.describe(cause)), cause);
  }
}
