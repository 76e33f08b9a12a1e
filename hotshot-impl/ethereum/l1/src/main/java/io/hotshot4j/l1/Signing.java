package io.hotshot4j.l1;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Signs the L1 batches that this member reads, and collects the other members' signatures on them.
 * It has no thread and no clock. One thread polls and collects, and any thread may call {@link
 * #entry} or {@link #status}.
 */
final class Signing {
  private static final Duration SIGNER_TIMEOUT = Duration.ofSeconds(10);

  /**
   * The number of L1 polls in which a new batch gets no quorum of signatures, after which the
   * provider's cached answers are no longer used.
   */
  private static final int USUAL_POLLS = 4;

  /**
   * The number of L1 polls after which a batch that a quorum has signed but no block includes is
   * reported as a problem. Cached inbox settings and batches are also discarded this often.
   */
  private static final int POLLS_UNTIL_OVERDUE = 15;

  private static final String NOT_INCLUDED =
      "a quorum has signed the next batch, but no block has it; check that blocks are decided, that"
          + " they have space for a batch, and the leaders' logs";

  private final BatchReader reader;
  private final Mailbox mailbox;
  private final SigningDomain domain;
  private final CryptoSuite crypto;
  private final Scheduler scheduler;
  private final Consumer<ByteBuffer> broadcast;
  private final SignedBatches signed = new SignedBatches();

  private Optional<L1Position> polled = Optional.empty();

  /**
   * The number of polls that read a new batch without a quorum signing one, since the chain's
   * {@link L1Position} last changed.
   */
  private int waited;

  /**
   * The number of consecutive L1 polls in which a quorum had signed the next batch, but no decided
   * block had included it.
   */
  private int ignored;

  private int polls;

  private volatile long undelivered;
  private volatile long malformed;
  private volatile boolean signs;
  private volatile Optional<String> problem = Optional.empty();

  Signing(
      BatchReader reader,
      Mailbox mailbox,
      SigningDomain domain,
      CryptoSuite crypto,
      Scheduler scheduler,
      Consumer<ByteBuffer> broadcast) {
    this.reader = reader;
    this.mailbox = mailbox;
    this.domain = domain;
    this.crypto = crypto;
    this.scheduler = scheduler;
    this.broadcast = broadcast;
  }

  /** Reads L1, and signs and broadcasts batches if this node is a member. */
  void poll(Optional<L1Position> position, Committee committee) throws InterruptedException {
    boolean moved = !position.equals(polled);
    boolean hasQuorum = entry(position, committee).isPresent();
    waited = moved || hasQuorum ? 0 : waited;
    ignored = moved || !hasQuorum ? 0 : ignored + 1;
    if (++polls % POLLS_UNTIL_OVERDUE == 0) {
      reader.doubt();
    }
    polled = position;
    mailbox.advance(committee);
    PublicKey self = crypto.signer().publicKey();
    try {
      boolean isMember = committee.indexOf(self).isPresent();
      BatchReader.Reading reading =
          reader.poll(
              position, mailbox.numbers(), isMember, problem.isEmpty() && waited < USUAL_POLLS);
      if (isMember) {
        List<L1Batch> batches = reading.batches();
        sign(batches, committee);
        // Count only a batch that advances the position. One that does not is signed too, but only
        // to show that this member is reading L1.
        waited += L1Rules.objectionTo(batches.getFirst(), position).isEmpty() ? 1 : 0;
      }
      signs = isMember;
      undelivered = reading.undelivered();
      problem = ignored < POLLS_UNTIL_OVERDUE ? Optional.empty() : Optional.of(NOT_INCLUDED);
    } catch (IOException e) {
      malformed = malformed + (Provider.isMalformed(e) ? 1 : 0);
      fail(e);
    }
  }

  /** Records a failure, which {@link #status} reports until the next poll of L1 succeeds. */
  void fail(Exception failure) {
    fail(FailureText.text(failure));
  }

  void fail(String cause) {
    signs = false;
    problem = Optional.of(cause);
  }

  /**
   * Returns the message counts of the batches that this member may sign: that of the batch for its
   * own latest L1 block, and one more count for each poll without a quorum after the second.
   * Without this limit, a faulty member could get batches for old L1 blocks signed, so that a
   * faulty leader could deliver fewer messages.
   */
  private List<Integer> allowedLengths(List<L1Batch> batches) {
    int own = batches.getFirst().messages().size();
    return batches.stream()
        .map(batch -> batch.messages().size())
        .filter(length -> length > 0 || own == 0)
        .distinct()
        .limit(Math.max(1, waited))
        .toList();
  }

  private void sign(List<L1Batch> batches, Committee committee)
      throws IOException, InterruptedException {
    List<Integer> allowed = allowedLengths(batches);
    PublicKey self = crypto.signer().publicKey();
    signed.advance(committee);
    Map<Hash, BatchSignature> before = signed.by(self);
    for (L1Batch batch : batches) {
      if (allowed.contains(batch.messages().size())) {
        Hash hash = batch.hash();
        BatchSignature own = before.get(hash);
        Signature signature = own == null ? signature(hash) : own.signature();
        signed.keep(hash, batch);
        signed.add(new BatchSignature(self, batch.block().number(), hash, signature));
      }
    }
    signed.by(self).values().forEach(own -> broadcast.accept(own.toFrame()));
  }

  private Signature signature(Hash batch) throws IOException, InterruptedException {
    try {
      return scheduler.await(
          crypto.signer().sign(L1Batch.statement(domain, batch)).toCompletableFuture(),
          SIGNER_TIMEOUT);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the node's signer did not sign the batch: " + FailureText.describe(e));
    }
  }

  /** Verifies and stores the signatures that others have sent for batches this member signed. */
  void collect(Committee committee) {
    if (!mailbox.takeNews()) {
      return;
    }
    for (Member member : committee.members()) {
      for (BatchSignature received : mailbox.from(member.key())) {
        if (signed.wants(received)) {
          Statement statement = L1Batch.statement(domain, received.batch());
          if (!crypto.verifier().verify(member.key(), statement, received.signature())) {
            mailbox.reject(member.key());
            break;
          }
          signed.add(received);
        }
      }
    }
  }

  Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
    return signed.entry(parent, committee);
  }

  L1Status status(Optional<L1Position> position) {
    List<PublicKey> missing = signs ? signed.missing() : List.of();
    return new L1Status(position, undelivered, missing, malformed + mailbox.dropped(), problem);
  }
}
