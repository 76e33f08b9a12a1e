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
 * Submits a rollup's pending envelopes (HotShot transactions in its namespace), and submits them
 * again if a node has lost them. It makes the calls that block, so that the outbox, which queues
 * the envelopes, is never locked while it waits for HotShot. Thread-safe.
 *
 * @param sender runs the submissions
 */
public record EnvelopeSubmitter<E extends InFlightEnvelopes.PendingEnvelope>(
    SubmitApi hotshot, Steps<E> outbox, Executor sender) {
  private static final Logger LOG = LoggerFactory.getLogger(EnvelopeSubmitter.class);

  /**
   * The operations that the submitter needs from the queue of pending transactions (the outbox).
   * Each runs under the lock that guards the outbox's {@link InFlightEnvelopes}.
   */
  public interface Steps<E extends InFlightEnvelopes.PendingEnvelope> {
    /**
     * Takes the queued transactions that are ready to be submitted, and returns them as one batch.
     */
    SubmitBatch<E> nextBatch();

    /**
     * Runs {@code step} on the outbox's {@link InFlightEnvelopes}, under the outbox's lock. The
     * step must not block.
     */
    void update(Consumer<InFlightEnvelopes<E>> step);
  }

  /**
   * Starts a background task that submits batches of queued transactions to HotShot until none is
   * ready.
   */
  void start() {
    try {
      sender.execute(this::submitAll);
    } catch (RejectedExecutionException _) {
      LOG.debug("shutting down; the transactions remain in the outbox");
    }
  }

  /**
   * Submits batches to HotShot until none is left. Transactions that become ready during one batch
   * share the next.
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

  /**
   * Asks HotShot for the status of each submission that is {@linkplain InFlightEnvelopes#overdue
   * overdue}, and resubmits the undecided ones. This method blocks.
   */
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
