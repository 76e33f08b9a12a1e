package io.hotshot4j.adaptor.internal;

import io.hotshot4j.client.TransactionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits an outbox's envelopes, and submits them again if a node has lost them. It makes the calls
 * that block, so that the outbox is never locked while it waits for HotShot. Thread-safe.
 *
 * @param sender runs the submissions
 */
public record EnvelopeSubmitter<E extends InFlightEnvelopes.PendingEnvelope>(
    SubmitApi hotshot, Steps<E> outbox, Executor sender) {
  private static final Logger LOG = LoggerFactory.getLogger(EnvelopeSubmitter.class);

  /** The steps that an outbox applies atomically to its {@link InFlightEnvelopes}. */
  public interface Steps<E extends InFlightEnvelopes.PendingEnvelope> {
    /** Packs the transactions that are ready. */
    SubmitBatch<E> nextBatch();

    /** Applies a step that does not block. */
    void update(Consumer<InFlightEnvelopes<E>> step);
  }

  /** Submits batches in the background, until one is empty. */
  void start() {
    try {
      sender.execute(this::submitAll);
    } catch (RejectedExecutionException e) {
      LOG.debug("shutting down; the transactions remain in the outbox");
    }
  }

  /**
   * Submits batches until none is left. Envelopes that become ready during one batch share the
   * next.
   */
  private void submitAll() {
    for (SubmitBatch<E> batch = outbox.nextBatch(); !batch.isEmpty(); batch = outbox.nextBatch()) {
      submit(batch);
    }
  }

  private void submit(SubmitBatch<E> batch) {
    Map<E, Throwable> failures = batch.submit(hotshot);
    outbox.update(inFlight -> inFlight.submitted(failures));
  }

  /** Asks HotShot for the status of overdue envelopes, and resubmits the undecided ones. Blocks. */
  public void check() {
    List<E> overdue = new ArrayList<>();
    outbox.update(inFlight -> overdue.addAll(inFlight.overdue()));
    SubmitBatch<E> again = new SubmitBatch<>();
    try {
      for (E entry : overdue) {
        // Restart each timer just before asking, so that an envelope whose status request always
        // fails does not stay first.
        outbox.update(inFlight -> inFlight.asking(entry));
        TransactionStatus status = hotshot.status(entry.envelope());
        if (status.isDecided()) {
          outbox.update(inFlight -> inFlight.decided(entry, status.height()));
        } else {
          outbox.update(inFlight -> inFlight.undecided(entry));
          again.add(entry); // The node may have lost it, or the client has left that node.
        }
      }
    } finally {
      if (!again.isEmpty()) {
        submit(again);
      }
    }
  }
}
