package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.TransactionStatus;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The HotShot calls with which an adaptor submits envelopes and checks their status. An envelope is
 * the content of one HotShot transaction in the rollup's namespace.
 */
public interface SubmitApi {
  /**
   * The size limit of one submission to the rollup's namespace. It is half of a sequencer's limit,
   * so that a request in base64 stays below 1 MiB.
   */
  int MAX_ENVELOPE_BYTES = 512 << 10;

  /**
   * Submits bytes as one HotShot transaction in the rollup's namespace. It does not wait for a
   * node, so that several submissions can share a request.
   */
  CompletableFuture<?> submitAsync(Bytes envelope);

  /**
   * Returns the status of the HotShot transaction with this content in the rollup's namespace.
   * Blocks, and throws if no node responds.
   */
  TransactionStatus status(Bytes envelope);

  /**
   * Returns the most bytes that one submission to the rollup's namespace may have. Does not block.
   */
  int maxEnvelopeBytes();

  /** Returns an implementation that submits to a namespace through a HotShot client. */
  static SubmitApi of(HotShotClient client, long namespace) {
    return of(() -> Optional.of(client), namespace);
  }

  /**
   * Returns an implementation that submits to a namespace through a HotShot client that may not be
   * connected yet. Submissions fail while {@code client} returns empty.
   */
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
