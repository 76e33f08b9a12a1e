package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.exec.BlockRun;
import io.hotshot4j.state.internal.exec.JvmFailure;
import io.hotshot4j.state.internal.exec.Layer;
import io.hotshot4j.state.internal.store.Lru;
import io.hotshot4j.state.internal.wire.Envelope;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the requests and calls of this node's blocks. */
final class Drafting<R> {
  private final Signatures signatures;
  private final Quarantine quarantine;

  /** Requests that could not run. They are tried last, so that they cannot crowd out others. */
  private final Lru<Hash, Boolean> passedOver = new Lru<>(32_768, any -> 1);

  /**
   * An executed block.
   *
   * @param skipped the calls of the last request that were not executed
   */
  record Draft<R>(Payload payload, Bytes skipped, Layer<R> layer) {}

  Drafting(Signatures signatures, Quarantine quarantine) {
    this.signatures = signatures;
    this.quarantine = quarantine;
  }

  /** Executes pending requests until the block is full or the time is up. */
  Draft<R> draft(Supplier<BlockRun<R>> begin, List<Transaction> pending, BooleanSupplier isTimeUp)
      throws DecodeException {
    Map<Boolean, List<Transaction>> isNew =
        pending.stream()
            .collect(Collectors.partitioningBy(each -> passedOver.get(each.hash()) == null));
    Job job = new Job(begin, isTimeUp);
    for (Transaction each : Stream.of(true, false).map(isNew::get).flatMap(List::stream).toList()) {
      Envelope request = signatures.open(each);
      if (quarantine.admits(request, job.run.height()) && !job.offer(request)) {
        break;
      }
    }
    Payload payload = Payload.of(job.taken.stream().map(Envelope::encoded).toList());
    return new Draft<>(payload, Bytes.wrap(job.skipped.toByteArray()), job.run.finish());
  }

  private final class Job {
    final List<Envelope> taken = new ArrayList<>();
    final BitSet skipped = new BitSet();
    final Supplier<BlockRun<R>> begin;
    final BooleanSupplier isTimeUp;
    BlockRun<R> run;

    /** The index of the call that runs, or has run last. */
    int running;

    Job(Supplier<BlockRun<R>> begin, BooleanSupplier isTimeUp) {
      this.begin = begin;
      this.isTimeUp = isTimeUp;
      this.run = begin.get();
    }

    /** Takes a request if it can run, and returns whether the block has room for more. */
    boolean offer(Envelope request) {
      boolean isSuspect = quarantine.isSuspect(request);
      if (!run.hasRoomFor(request) || isSuspect && !taken.isEmpty()) {
        return true;
      }
      if (execute(request)) {
        taken.add(request);
        quarantine.onProposed(request);
      } else {
        skipped.clear();
        passedOver.put(request.encoded().hash(), true);
      }
      return (!isSuspect || taken.isEmpty()) && skipped.isEmpty() && !isTimeUp.getAsBoolean();
    }

    /** A call that the JVM fails on is skipped, and comes back in a request without the others. */
    private boolean execute(Envelope request) {
      while (true) {
        running = -1;
        try {
          return run.add(request, this::skips).isEmpty();
        } catch (JvmFailure e) {
          run = begin.get(); // The failure may have interrupted a write.
          taken.forEach(each -> run.add(each, call -> false));
          boolean isFirst = skipped.isEmpty();
          skipped.set(running);
          if (skipped.cardinality() == request.calls().size()
              || !isFirst && isTimeUp.getAsBoolean()) {
            quarantine.onFailure(request, e);
            return false;
          }
        }
      }
    }

    private boolean skips(int call) {
      if (skipped.get(call) || running >= 0 && isTimeUp.getAsBoolean()) {
        skipped.set(call);
        return true;
      }
      running = call;
      return false;
    }
  }
}
