package io.hotshot4j.runtime.internal.commit;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.apply.FinalBlock;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.loop.LoopEvent;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.repair.BlockSearches;
import io.hotshot4j.runtime.internal.repair.Confirmation;
import io.hotshot4j.runtime.internal.repair.RangeProofs;
import io.hotshot4j.transport.PeerId;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gets decided blocks that the storage cannot read from other members, or has a snapshot take their
 * place if the members have pruned them. On the replica thread.
 */
public final class PeerRepair {
  private final NodeContext node;
  private final ReplicaLoop loop;
  private final BlockLog log;
  private final BlockSearches searches;
  private final List<Request> requests = new ArrayList<>();
  private final SnapshotSync sync;
  private final Decisions decisions;

  /** The last range that was supplied, because damage often covers consecutive blocks. */
  private @Nullable RangeResponse latest;

  /** How many blocks at its start are confirmed. */
  private int confirmed;

  /** The proofs that have been derived from it, by index. */
  private final Map<Integer, CommitProof> proofs = new HashMap<>();

  private record Request(
      LoopEvent.BlockUnreadable wanted, BlockSearches.Search search, Confirmation confirmation) {}

  public PeerRepair(
      NodeContext node, ReplicaLoop loop, BlockLog log, SnapshotSync sync, Decisions decisions) {
    this.log = log;
    this.sync = sync;
    this.decisions = decisions;
    this.node = node;
    this.loop = loop;
    this.searches = BlockSearches.of(node);
  }

  /** Starts the search for a block. */
  public void begin(LoopEvent.BlockUnreadable wanted) {
    BlockSearches.Search search = searches.begin(wanted.height(), node.nanoTime());
    Request request = new Request(wanted, search, Confirmation.of(node, log));
    requests.add(request);
    round(request);
  }

  private void round(Request request) {
    if (request.wanted().found().isDone()) {
      return;
    }
    BlockSearches.Search search = request.search();
    if (!search.height.isAfter(sync.restoredHeight())) {
      requests.remove(request); // The requester has continued from the snapshot.
      return;
    }
    Optional<FinalBlock> block = read(request).or(() -> supplied(search.height));
    if (block.isPresent()) {
      complete(request, block.get());
      return;
    }
    long now = node.nanoTime();
    if (request.wanted().essential() && search.isSnapshotDue(now)) {
      sync.replace(search.height, request.wanted().found());
    }
    if (search.isOverdue(now) && !(request.wanted().essential() && sync.isUnderway())) {
      requests.remove(request);
      request.wanted().found().completeExceptionally(search.failure(request.wanted().why()));
    } else {
      loop.timers().set(search.round(now), () -> round(request));
    }
  }

  private void complete(Request request, FinalBlock block) {
    requests.remove(request);
    request.wanted().found().complete(block);
  }

  private static Optional<FinalBlock> read(Request request) {
    try {
      return request.wanted().again().get();
    } catch (UncheckedIOException e) {
      return Optional.empty(); // The first failure has been reported.
    }
  }

  /** Whether a request has outlasted its time limit, and waits only for a snapshot. */
  public boolean isOverdue() {
    return !requests.isEmpty()
        && requests.stream()
            .anyMatch(
                request ->
                    request.wanted().essential() && request.search().isOverdue(node.nanoTime()));
  }

  /** Returns whether an input supplies a requested block, and is therefore consumed. */
  public boolean takes(Input input) {
    if (requests.isEmpty()
        || !(input instanceof Input.Received received)
        || !(received.message().message() instanceof RangeResponse range)) {
      return false;
    }
    PeerId from = received.message().from();
    if (range.blocks().isEmpty()) {
      requests.forEach(request -> request.search().onEmpty(from, range.decided()));
      return false; // It does not say which request it answers, and may be for the replica.
    }
    BlockHeight height = range.blocks().get(0).block().height();
    List<Request> answered =
        requests.stream().filter(request -> request.search().height.equals(height)).toList();
    if (answered.isEmpty()) {
      return false;
    }
    int count = answered.get(0).confirmation().count(from, range);
    if (count == 0) {
      return true;
    }
    searches.onSupplied(from);
    latest = range;
    confirmed = count;
    proofs.clear();
    FinalBlock block = supplied(height).orElseThrow();
    answered.forEach(request -> complete(request, block));
    return true;
  }

  /** Takes a block from the latest range, and stores it again. */
  private Optional<FinalBlock> supplied(BlockHeight height) {
    RangeResponse range = latest;
    if (range == null) {
      return Optional.empty();
    }
    long index = height.value() - range.blocks().get(0).block().height().value();
    if (index < 0 || index >= confirmed) {
      return Optional.empty();
    }
    RangeResponse.Entry entry = range.blocks().get((int) index);
    FinalBlock block =
        new FinalBlock(
            entry.block(),
            proofOf(range, (int) index),
            node.components().custody().isDispersed()
                ? Optional.empty()
                : Optional.of(entry.verifiedPayload()));
    decisions.rewrite(block);
    return Optional.of(block);
  }

  /** Prefers a proof that leads to the next intact block of the log, which no supplier can pad. */
  private CommitProof proofOf(RangeResponse range, int index) {
    CommitProof proof = proofs.get(index);
    if (proof != null) {
      return proof;
    }
    BlockHeight next = range.blocks().get(index).block().height().next();
    if (!log.isDamaged(next)) {
      proof =
          log.readable(next)
              .map(
                  child ->
                      RangeProofs.shortest(range, index, child.record().block(), child.proof()))
              .orElseGet(() -> RangeProofs.of(range, index));
    } else if (index + 1 < confirmed) {
      proof =
          RangeProofs.shortest(
              range, index, range.blocks().get(index + 1).block(), proofOf(range, index + 1));
    } else {
      proof = RangeProofs.of(range, index);
    }
    proofs.put(index, proof);
    return proof;
  }
}
