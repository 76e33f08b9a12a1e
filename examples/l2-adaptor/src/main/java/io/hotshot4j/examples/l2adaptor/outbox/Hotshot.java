package io.hotshot4j.examples.l2adaptor.outbox;

import io.hotshot4j.adaptor.internal.outbox.Submitter;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.TransactionStatus;
import java.util.concurrent.CompletableFuture;

/**
 * The HotShot calls that an outbox makes. Unless stated otherwise, they block, and throw if no node
 * responds.
 */
public interface Hotshot extends Submitter {
  /** The largest envelope on any network. */
  int MAX_ENVELOPE_BYTES = Submitter.MAX_BYTES;

  /** Submits an envelope. */
  void submit(Bytes envelope);

  /** Submits an envelope without waiting for a node, so that several can share a request. */
  @Override
  default CompletableFuture<?> submitAsync(Bytes envelope) {
    return CompletableFuture.runAsync(() -> submit(envelope), Runnable::run);
  }

  /** Returns the status of an envelope. */
  @Override
  TransactionStatus status(Bytes envelope);

  /** Returns the size of the largest envelope that may be submitted. Does not block. */
  @Override
  default int maxEnvelopeBytes() {
    return MAX_ENVELOPE_BYTES;
  }

  /** Returns the calls for a namespace of a client's network. */
  static Hotshot of(HotShotClient client, long namespace) {
    Submitter submitter = Submitter.of(client, namespace);
    return new Hotshot() {
      @Override
      public void submit(Bytes envelope) {
        client.submit(namespace, envelope);
      }

      @Override
      public CompletableFuture<?> submitAsync(Bytes envelope) {
        return submitter.submitAsync(envelope);
      }

      @Override
      public TransactionStatus status(Bytes envelope) {
        return submitter.status(envelope);
      }

      @Override
      public int maxEnvelopeBytes() {
        return submitter.maxEnvelopeBytes();
      }
    };
  }
}
