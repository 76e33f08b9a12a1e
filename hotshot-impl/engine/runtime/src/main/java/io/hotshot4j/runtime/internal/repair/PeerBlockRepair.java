package io.hotshot4j.runtime.internal.repair;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.application.FinalBlock;
import io.hotshot4j.runtime.internal.blocklog.BlockLogWriter;
import io.hotshot4j.runtime.internal.blocksearch.BlockSearch;
import io.hotshot4j.runtime.internal.blocksearch.FetchedBlockChainCheck;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.loop.ComponentNotification;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.range.BlockProofDeriver;
import io.hotshot4j.runtime.internal.range.RangeFetchSession;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gets decided blocks that the storage cannot read from other members, or has a snapshot take their
 * place if the members have pruned them. Runs on the replica thread. The answers are verified on
 * another lane, so that a supplier cannot delay this node's votes.
 */
public final class PeerBlockRepair {
  /**
   * The interval, in ticks, at which the local read is retried, because the storage error may be
   * transient.
   */
  private static final int TICKS_PER_READ = 2;

  private final NodeContext node;
  private final ReplicaLoop loop;
  private final BlockLogReader log;
  private final List<Request> requests = new ArrayList<>();
  private final SnapshotSync sync;
  private final BlockLogWriter logWriter;
  private @Nullable Lane lane;

  /**
   * The last range of blocks that a peer has supplied. It is kept because damage often covers
   * consecutive blocks.
   */
  private @Nullable RangeResponse latest;

  /**
   * How many blocks at the start of the last fetched range are verified to belong to the decided
   * chain.
   */
  private int confirmed;

  /** The commit proofs derived from {@code latest}, by index in that range. */
  private final Map<Integer, CommitProof> proofs = new HashMap<>();

  private record Request(
      ComponentNotification.BlockUnreadable wanted,
      BlockSearch search,
      FetchedBlockChainCheck chainCheck) {}

  public PeerBlockRepair(
      NodeContext node,
      ReplicaLoop loop,
      BlockLogReader log,
      SnapshotSync sync,
      BlockLogWriter logWriter) {
    this.log = log;
    this.sync = sync;
    this.logWriter = logWriter;
    this.node = node;
    this.loop = loop;
  }

  /** Starts the search for a block. */
  public void begin(ComponentNotification.BlockUnreadable wanted) {
    Runnable wake = () -> loop.execute(() -> List.copyOf(requests).forEach(this::poll));
    var search =
        new BlockSearch(
            node.net().ranges(), node::sources, wanted.height(), true, node.nanoTime(), wake);
    Request request = new Request(wanted, search, FetchedBlockChainCheck.of(node, log));
    requests.add(request);
    tick(request, 0);
  }

  private void tick(Request request, int ticks) {
    if (ticks % TICKS_PER_READ == 0 && isOpen(request)) {
      read(request).ifPresent(block -> complete(request, block));
    }
    poll(request);
    if (!isOpen(request)) {
      return;
    }
    BlockSearch search = request.search();
    long now = node.nanoTime();
    if (request.wanted().essential() && search.isSnapshotDue(now)) {
      sync.replace(search.height, request.wanted().found());
    }
    if (search.isOverdue(now) && !(request.wanted().essential() && sync.isUnderway())) {
      end(request);
      request.wanted().found().completeExceptionally(search.failure(request.wanted().why()));
    } else {
      loop.after(RangeFetchSession.TICK_NANOS, () -> tick(request, ticks + 1));
    }
  }

  /**
   * Returns whether a request is still open. First ends the request if its requester has continued
   * without the block, or if a snapshot has replaced a block that the node needed to continue.
   */
  private boolean isOpen(Request request) {
    if (request.wanted().found().isDone()
        || request.wanted().essential()
            && !request.search().height.isAfter(sync.restoredHeight())) {
      end(request);
    }
    return requests.contains(request);
  }

  private void poll(Request request) {
    if (isOpen(request) && !completeFromLatest(request)) {
      onLane(() -> {
        for (RangeFetchSession.Answer answer : request.search().poll(node.nanoTime())) {
          loop.execute(() -> onVerified(request, answer));
        }
      });
    }
  }

  private void onVerified(Request request, RangeFetchSession.Answer answer) {
    int count = isOpen(request) ? request.chainCheck().count(answer.supplier(), answer.range()) : 0;
    if (count > 0) {
      latest = answer.range();
      confirmed = count;
      proofs.clear();
      completeFromLatest(request);
    }
    List.copyOf(requests).forEach(this::poll);
  }

  private boolean completeFromLatest(Request request) {
    Optional<FinalBlock> block = supplied(request.search().height);
    block.ifPresent(it -> complete(request, it));
    return block.isPresent();
  }

  private void complete(Request request, FinalBlock block) {
    end(request);
    request.wanted().found().complete(block);
  }

  private void end(Request request) {
    requests.remove(request);
    onLane(request.search()::close);
  }

  /**
   * Runs a task on the executor that verifies peers' answers. It is created on first use, because
   * most nodes never repair a block.
   */
  private void onLane(Runnable task) {
    lane = lane == null ? node.lane("repair") : lane;
    lane.execute(task);
  }

  private static Optional<FinalBlock> read(Request request) {
    try {
      return request.wanted().again().get();
    } catch (UncheckedIOException _) {
      return Optional.empty(); // The first failure has been reported.
    }
  }

  /** Whether a request has outlasted its time limit, and waits only for a snapshot. */
  public boolean isOverdue() {
    return !requests.isEmpty()
        && requests.stream()
            .anyMatch(request ->
                request.wanted().essential() && request.search().isOverdue(node.nanoTime()));
  }

  /**
   * Returns the block at this height from the verified part of the last range fetched from a peer,
   * if it is there, and rewrites it in the log.
   */
  private Optional<FinalBlock> supplied(BlockHeight height) {
    RangeResponse range = latest;
    if (range == null) {
      return Optional.empty();
    }
    long index = height.value() - range.blocks().getFirst().block().height().value();
    if (index < 0 || index >= confirmed) {
      return Optional.empty();
    }
    RangeResponse.Entry entry = range.blocks().get((int) index);
    Optional<Payload> payload =
        node.components().assignment().isDispersed()
            ? Optional.empty()
            : Optional.of(entry.verifiedPayload());
    Optional<FinalBlock> block =
        proofOf(range, (int) index).map(proof -> new FinalBlock(entry.block(), proof, payload));
    block.ifPresent(logWriter::rewrite);
    return block;
  }

  /**
   * Returns a commit proof for the block at this index of a range, if one can be derived. Prefers a
   * proof that leads to the next intact block of the log, because no supplier can pad such a proof.
   */
  private Optional<CommitProof> proofOf(RangeResponse range, int index) {
    if (proofs.containsKey(index)) {
      return Optional.of(proofs.get(index));
    }
    BlockHeight next = range.blocks().get(index).block().height().next();
    Optional<CommitProof> proof = Optional.empty();
    if (!log.isDamaged(next)) {
      proof =
          log.readable(next)
              .map(it -> BlockProofDeriver.shortest(range, index, it.record().block(), it.proof()));
    } else if (index + 1 < confirmed) {
      Block child = range.blocks().get(index + 1).block();
      proof =
          proofOf(range, index + 1).map(it -> BlockProofDeriver.shortest(range, index, child, it));
    }
    proof = proof.or(() -> BlockProofDeriver.of(range, index));
    proof.ifPresent(it -> proofs.put(index, it));
    return proof;
  }
}
