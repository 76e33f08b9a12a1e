package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The HotShot calls that an outbox makes. An envelope is an entry of the rollup's namespace. */
public interface SubmitApi {
  /**
   * The size limit of an envelope. It is half of a sequencer's limit, so that a request in base64
   * stays below 1 MiB.
   */
  int MAX_ENVELOPE_BYTES = 512 << 10;

  /** Submits an envelope without waiting for a node, so that several can share a request. */
  CompletableFuture<?> submitAsync(Bytes envelope);

  /** Returns the status of an envelope. Blocks, and throws if no node responds. */
  TransactionStatus status(Bytes envelope);

  /** Returns the size of the largest envelope that may be submitted. Does not block. */
  int maxEnvelopeBytes();

  /** Returns the calls for a namespace of a client's network. */
  static SubmitApi of(HotShotClient client, long namespace) {
    return of(() -> Optional.of(client), namespace);
  }

  /** Returns the calls for a client that may not be connected yet. Until then, submissions fail. */
  static SubmitApi of(Supplier<Optional<HotShotClient>> client, long namespace) {
    return new SubmitApi() {
      private HotShotClient connected() {
        return client
            .get()
            .orElseThrow(() -> new IllegalStateException("HotShot is not connected"));
      }

      @Override
      public CompletableFuture<?> submitAsync(Bytes envelope) {
        return connected().submitAsync(namespace, envelope);
      }

      @Override
      public TransactionStatus status(Bytes envelope) {
        return connected()
            .status(new NamespacedTransaction(namespace, envelope).toTransaction().hash());
      }

      @Override
      public int maxEnvelopeBytes() {
        return client
            .get()
            .map(it -> Math.min(MAX_ENVELOPE_BYTES, it.maxPayloadBytes()))
            .orElse(MAX_ENVELOPE_BYTES);
      }
    };
  }
}
