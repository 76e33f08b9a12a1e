package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.KeyRecovery;
import io.hotshot4j.ethereum.internal.types.RecoveringVerifier;
import io.hotshot4j.ethereum.internal.types.SignerCache;
import io.hotshot4j.ethereum.internal.types.TypedData;
import io.hotshot4j.state.internal.app.RequestAdmission.AdmissionState;
import io.hotshot4j.state.internal.store.LruCache;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decodes each request and verifies its signature once, for the pool and the block. Any thread. */
public final class RequestSignatureCache {
  /**
   * The number of verified requests to cache, which takes about 33 MB. It exceeds the sum of a
   * node's own requests, the forwarded ones and those of a few blocks.
   */
  static final int REMEMBERED = 163_840;

  /** The heap for decoded requests that wait for a block: about 20,000 transfers. */
  private static final long DECODED_BYTES = 16 << 20;

  /** The size of a batch, which takes one or two milliseconds. */
  private static final int PER_TASK = 64;

  /** Ethereum signatures are slower, and gain nothing from a batch. */
  private static final int WALLETS_PER_TASK = 8;

  private static final long WALLET_BYTES =
      Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 64);

  private final Verifier clients;
  private final KeyRecovery wallets;
  private final SigningDomain domain;
  private final TypedData.Domain walletDomain;
  private final Consumer<SignedRequest> onVerified;
  private final LruCache<Hash, AdmissionState> valid = new LruCache<>(REMEMBERED, _ -> 1);

  /** The short requests that are verified and not applied yet. */
  private final LruCache<Hash, SignedRequest> decoded =
      new LruCache<>(
          DECODED_BYTES, it -> 500 + it.encoded().bytes().length() + 64 * it.calls().size());

  /** The requests that are being verified. A second thread waits for the first one's result. */
  private final Map<Hash, CompletableFuture<Void>> running = new ConcurrentHashMap<>();

  RequestSignatureCache(Genesis genesis, Verifier verifier, Consumer<SignedRequest> onVerified) {
    this.onVerified = onVerified;
    this.domain = genesis.domain();
    this.walletDomain = TypedData.Domain.of(domain.genesis());
    this.clients = verifier.forClients();
    this.wallets =
        verifier instanceof RecoveringVerifier own
            ? own.recovery()
            : new SignerCache((int) (WALLET_BYTES / SignerCache.BYTES_PER_ACCOUNT));
  }

  /** Returns the request in a transaction, if its client has signed it for this network. */
  public SignedRequest open(Transaction transaction) throws DecodeException {
    SignedRequest request = decode(transaction);
    verify(request);
    return request;
  }

  /** Returns the request in a transaction, without verifying it. */
  SignedRequest decode(Transaction transaction) throws DecodeException {
    SignedRequest waiting = decoded.get(transaction.hash());
    if (waiting != null) {
      return waiting;
    }
    AdmissionState known = standing(transaction);
    return known != null
        ? SignedRequest.decodeAgain(transaction, known.id())
        : SignedRequest.decode(transaction);
  }

  /** Keeps only the summaries of a block's requests, which retries need. */
  void onApplied(Payload payload) {
    for (Transaction each : payload.transactions()) {
      decoded.remove(each.hash());
      AdmissionState known = standing(each);
      if (known != null) {
        known.forgetCheck();
      }
    }
  }

  /** Throws unless the client has signed a request for this network. */
  public void verify(SignedRequest request) throws DecodeException {
    if (standing(request.encoded()) == null && !verifyAll(List.of(request))) {
      throw new DecodeException(
          request + " is not signed by its client for the network " + domain.genesis());
    }
  }

  /** Verifies requests together, which is faster, and returns whether all are signed. */
  public boolean verifyAll(List<SignedRequest> requests) {
    boolean areSigned = true;
    for (List<SignedRequest> batch : batches(requests, SignedRequest::isEthereum)) {
      areSigned &= verifyBatch(batch);
    }
    return areSigned;
  }

  /** Splits requests into the batches that one thread verifies at a time. */
  static <T> List<List<T>> batches(List<T> requests, Predicate<T> isEthereum) {
    List<List<T>> batches = new ArrayList<>();
    for (int from = 0, until = 0; from < requests.size(); from = until) {
      for (int size = 0; size < PER_TASK && until < requests.size(); until++) {
        size += isEthereum.test(requests.get(until)) ? PER_TASK / WALLETS_PER_TASK : 1;
      }
      batches.add(requests.subList(from, until));
    }
    return batches;
  }

  /**
   * Verifies a batch of requests, waits for those that another thread is already verifying, and
   * returns whether all are signed. A voter may have to wait for a batch, so it must be short.
   */
  private boolean verifyBatch(List<SignedRequest> requests) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    List<SignedRequest> own = new ArrayList<>();
    List<SignedRequest> elsewhere = new ArrayList<>();
    boolean areSigned;
    try {
      for (SignedRequest each : requests) {
        if (standing(each.encoded()) == null) {
          (running.putIfAbsent(each.encoded().hash(), done) == null ? own : elsewhere).add(each);
        }
      }
      areSigned = verifyNew(own);
    } finally {
      own.forEach(each -> running.remove(each.encoded().hash()));
      done.complete(null);
    }
    elsewhere.forEach(each -> running.getOrDefault(each.encoded().hash(), done).join());
    return verifyNew(elsewhere) && areSigned;
  }

  private boolean verifyNew(List<SignedRequest> candidates) {
    // Another thread may have finished some of them meanwhile.
    List<SignedRequest> requests =
        candidates.stream().filter(each -> standing(each.encoded()) == null).toList();
    List<Claim> claims =
        requests.stream()
            .filter(each -> !each.isEthereum())
            .map(each -> each.claim(domain))
            .toList();
    BitSet confirmed = claims.isEmpty() ? new BitSet() : clients.verifyAll(claims);
    int claim = 0;
    boolean areSigned = true;
    for (SignedRequest request : requests) {
      if (request.isEthereum()
          ? Eip712RequestCodec.isSigned(walletDomain, request, wallets)
          : confirmed.get(claim++)) {
        if (request.isShort()) {
          decoded.put(request.encoded().hash(), request);
        }
        valid.put(request.encoded().hash(), new AdmissionState(request));
        onVerified.accept(request);
      } else {
        areSigned = false;
      }
    }
    return areSigned;
  }

  /**
   * Returns the cached summary of a request whose signature has been verified, or null if the
   * request is not in the cache.
   */
  @Nullable AdmissionState standing(Transaction request) {
    return valid.get(request.hash());
  }

  /** Returns tasks that verify the new requests of a block, and stop at an invalid one. */
  List<Runnable> verifications(List<Transaction> requests) {
    List<Transaction> unknown = requests.stream().filter(each -> standing(each) == null).toList();
    AtomicBoolean isInvalid = new AtomicBoolean();
    List<Runnable> tasks = new ArrayList<>();
    for (List<Transaction> some : batches(unknown, Eip712RequestCodec::matches)) {
      tasks.add(() -> openAll(some, isInvalid));
    }
    return tasks;
  }

  private void openAll(List<Transaction> requests, AtomicBoolean isInvalid) {
    try {
      List<SignedRequest> decoded = new ArrayList<>();
      for (int i = 0; i < requests.size() && !isInvalid.get(); i++) {
        decoded.add(SignedRequest.decode(requests.get(i)));
      }
      if (!verifyAll(decoded)) {
        isInvalid.set(true);
      }
    } catch (DecodeException _) {
      isInvalid.set(true); // The validation reports it.
    }
  }
}
