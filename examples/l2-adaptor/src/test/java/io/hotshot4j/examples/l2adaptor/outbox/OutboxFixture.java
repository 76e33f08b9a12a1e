package io.hotshot4j.examples.l2adaptor.outbox;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.adaptor.internal.SubmitApi;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.Activation;
import io.hotshot4j.examples.l2adaptor.chain.Message;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.examples.l2adaptor.feed.Progress;
import io.hotshot4j.examples.l2adaptor.feed.Skip;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** An outbox without threads, between a fake HotShot, feed, rollup node and clock. */
abstract class OutboxFixture {
  static final Wallet ALICE = new Wallet(1);
  static final Wallet BOB = new Wallet(2);
  static final long CHAIN = Wallet.CHAIN;
  static final long FEE = 100;
  static final BigInteger PLENTY = BigInteger.TEN.pow(18);
  static final Stage ACTIVE =
      Stage.active(new Activation(0, 0, new Terms(EthereumAddress.ZERO, 2)));

  final List<Bytes> envelopes = new ArrayList<>();

  /** The same in short: "a0" is Alice's nonce 0 in envelope 1, and "[a0 b0]" is a bundle. */
  final List<String> submitted = new ArrayList<>();

  private final Map<Bytes, String> names = new HashMap<>();

  /** The number of envelopes that had been submitted whenever the outbox waited for a result. */
  final List<Integer> awaitedAfter = new ArrayList<>();

  /** Envelopes that no node accepts, in the short form. */
  final Set<String> rejected = new HashSet<>();

  boolean down;
  int maxEnvelopeBytes = SubmitApi.MAX_ENVELOPE_BYTES;
  TransactionStatus status = TransactionStatus.UNKNOWN;
  Optional<RuntimeException> statusFailure = Optional.empty();
  Optional<Stage> stage = Optional.of(ACTIVE);
  boolean activates = true;
  int activations;

  // The state of every account.
  long nonce;
  BigInteger balance = PLENTY;
  long baseFee = 1;

  private long seconds;

  Outbox outbox = open(Optional.empty(), Pool.Limits.DEFAULT);

  final Outbox open(Optional<Path> directory, Pool.Limits limits) {
    return new Outbox(
        new FakeHotshot(),
        _ -> state(),
        new FakeFeed(),
        OutboxFile.open(directory),
        limits,
        new Outbox.Host(Runnable::run, () -> {}, () -> TimeUnit.SECONDS.toNanos(seconds), 1));
  }

  private AccountState state() {
    return new AccountState(nonce, balance, BigInteger.valueOf(baseFee), 30_000_000);
  }

  static SignedTransaction alice(long nonce) {
    return ALICE.transfer(nonce, FEE);
  }

  static SignedTransaction bob(long nonce) {
    return BOB.transfer(nonce, FEE);
  }

  static SignedTransaction withData(Wallet wallet, long nonce, int bytes) {
    return wallet.transfer(CHAIN, nonce, FEE, 1_000_000, Bytes.wrap(new byte[bytes]));
  }

  void add(SignedTransaction... transactions) throws OutboxException {
    for (SignedTransaction it : transactions) {
      String who = it.sender().equals(ALICE.address()) ? "a" : "b";
      names.put(it.encoded(), who + it.transaction().nonce());
      outbox.add(it, state());
    }
  }

  OutboxException refused(String why, SignedTransaction transaction) {
    OutboxException refusal = assertThrows(OutboxException.class, () -> add(transaction));
    assertTrue(String.valueOf(refusal.getMessage()).startsWith(why), refusal::getMessage);
    return refusal;
  }

  void executed(SignedTransaction... transactions) {
    ordered(Optional.empty(), transactions);
  }

  void skipped(boolean tooEarly, SignedTransaction... transactions) {
    ordered(Optional.of(new Skip("some reason", tooEarly)), transactions);
  }

  private void ordered(Optional<Skip> skip, SignedTransaction... transactions) {
    for (SignedTransaction transaction : transactions) {
      outbox.ordered(transaction, skip);
    }
    outbox.reached(1);
  }

  void tick(long afterSeconds) {
    seconds += afterSeconds;
    outbox.tick();
  }

  /** Checks what was submitted since the last check. */
  void assertSubmitted(String... expected) {
    assertEquals(List.of(expected), submitted);
    submitted.clear();
  }

  void assertKept(SignedTransaction... expected) {
    for (SignedTransaction transaction : expected) {
      assertEquals(Optional.of(transaction), outbox.find(transaction.hash()));
    }
    assertEquals(expected.length, outbox.size());
  }

  private final class FakeHotshot implements SubmitApi {
    private void submit(Bytes envelope) {
      if (down) {
        throw new IllegalStateException("no node answers");
      }
      assertTrue(envelope.length() <= maxEnvelopeBytes);
      envelopes.add(envelope);
      try {
        submitted.add(
            Message.isOne(envelope)
                ? ((Message.Bundle) Message.decode(envelope))
                    .transactions().stream().map(this::name).collect(joining(" ", "[", "]"))
                : name(Envelope.decode(envelope).transaction()));
      } catch (DecodeException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public CompletableFuture<?> submitAsync(Bytes envelope) {
      submit(envelope);
      boolean isRejected = rejected.contains(submitted.getLast());
      return new CompletableFuture<Boolean>() {
        @Override
        public Boolean get() throws ExecutionException {
          awaitedAfter.add(envelopes.size());
          if (isRejected) {
            throw new ExecutionException(new IllegalStateException("the pool is full"));
          }
          return true;
        }
      };
    }

    private String name(Bytes transaction) {
      return names.getOrDefault(transaction, "?");
    }

    @Override
    public TransactionStatus status(Bytes envelope) {
      if (statusFailure.isPresent()) {
        throw statusFailure.get();
      }
      return status;
    }

    @Override
    public int maxEnvelopeBytes() {
      return maxEnvelopeBytes;
    }
  }

  private final class FakeFeed implements Progress {
    @Override
    public Optional<Stage> stage() {
      return stage;
    }

    @Override
    public boolean activate() {
      activations++;
      return activates;
    }

    @Override
    public String problem() {
      return "";
    }

    @Override
    public long reached() {
      return 0;
    }

    @Override
    public long networkHeight() {
      return 0;
    }

    @Override
    public long head() {
      return 0;
    }

    @Override
    public long lastBlockBelow(long height) {
      return 0;
    }

    @Override
    public void onHead(Runnable listener) {}
  }
}
