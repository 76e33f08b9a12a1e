package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the jobs that are passed to a {@link Sender}, one at a time and with the {@link
 * PaymentJournal} locked, and marks their payments complete there. Thread-safe.
 */
final class PaymentJobs {
  private final Sender sender;
  private final L1Client l1;
  private final WalletSettings settings;
  private final FinalityWait finality;

  /**
   * The {@link NonceTransactions#firstHash} of each payment that has been mined, and whose job
   * still runs or is not yet marked complete. An identical call of another job pays again instead
   * of resuming these.
   */
  private final Set<Hash> taken = ConcurrentHashMap.newKeySet();

  private PaymentJournal journal = PaymentJournal.inMemory();
  private boolean hasChosenJournal;

  PaymentJobs(Sender sender, L1Client l1, WalletSettings settings) {
    this.sender = sender;
    this.l1 = l1;
    this.settings = settings;
    this.finality = new FinalityWait(l1, settings.finalityTimeout(), sender::tell);
  }

  /** Returns the journal, which only the running job may use. */
  PaymentJournal journal() {
    return journal;
  }

  FinalityWait finality() {
    return finality;
  }

  Set<Hash> taken() {
    return taken;
  }

  /**
   * Runs a job. Jobs do not nest.
   *
   * @param untilFinal whether to run it again, after a wait in which other jobs may run, until its
   *     result depends only on finalized blocks. The job's calls then resume its transactions
   */
  <T> T run(String id, boolean untilFinal, Sender.Job<T> job)
      throws IOException, InterruptedException {
    if (!id.isEmpty() && settings.journal().isEmpty()) {
      throw new IllegalStateException(
          "a payment id needs a journal, or a restarted program would pay again; add one to the payment options");
    }
    PaymentRunner payment = new PaymentRunner(this, sender, l1, id);
    try {
      // Finality is read before each run, so no reorganization lies between it and the result.
      long finalized = untilFinal ? l1.readFinalized() : Long.MAX_VALUE;
      T result = runOnce(payment, finalized, job);
      while (payment.lastBlock() > finalized) {
        finalized = finality.until(payment.lastBlock(), "the payment is in a block");
        result = runOnce(payment, finalized, job);
      }
      return result;
    } catch (IOException | InterruptedException | RuntimeException e) {
      taken.removeAll(payment.own());
      String sent =
          payment.hashes(
              untilFinal,
              settings.journal().isPresent()
                  ? "with the same journal"
                  : "on the same object, not in a new process");
      if (sent.isEmpty()) {
        throw e;
      }
      if (e instanceof InterruptedException) {
        throw (InterruptedException) new InterruptedException("interrupted" + sent).initCause(e);
      }
      throw new IOException(FailureText.text(e) + sent, e);
    }
  }

  private synchronized <T> T runOnce(PaymentRunner payment, long finalized, Sender.Job<T> job)
      throws IOException, InterruptedException {
    Closeable lock = lockJournal();
    try (lock) {
      payment.begin(finalized);
      T result = job.run(payment);
      List<Hash> own = payment.own();
      if (payment.lastBlock() <= finalized && !own.isEmpty()) {
        if (settings.deferred().isPresent()) {
          settings.deferred().get().accept(() -> completeLater(own));
        } else {
          complete(own);
        }
      }
      return result;
    }
  }

  private Closeable lockJournal() throws IOException, InterruptedException {
    if (settings.journal().isPresent() && !hasChosenJournal) {
      journal = PaymentJournal.in(settings.journal().get(), l1, sender.chainId(), sender.address());
      hasChosenJournal = true;
    }
    return journal.lock(l1.scheduler(), sender::tell);
  }

  private synchronized void completeLater(Collection<Hash> payments)
      throws IOException, InterruptedException {
    Closeable lock = lockJournal();
    try (lock) {
      complete(payments);
    }
  }

  private void complete(Collection<Hash> payments) throws IOException {
    journal.complete(it -> payments.contains(it.firstHash()));
    payments.forEach(taken::remove);
  }
}
