package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.apply.BlockRepair;
import io.hotshot4j.runtime.internal.apply.FinalBlock;
import io.hotshot4j.transport.PeerId;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Asks other members for decided blocks that the own disk does not give back: a sector that cannot
 * be read costs a round trip, not the node. Few are asked for at a time, because whoever needs one
 * waits for it. On the replica thread, where nothing else is said.
 */
final class PeerRepair implements BlockRepair {
  /** How long one member is awaited. */
  private static final long PATIENCE_NANOS = 1_000_000_000L;

  /** After that the node ends after all: what is decided meanwhile waits in memory. */
  private static final long MOST_NANOS = 60 * PATIENCE_NANOS;

  private final NodeContext node;
  private final List<PeerId> others;
  private final boolean dispersed;
  private final ReplicaLoop loop;
  private final Map<BlockHeight, Request> requests = new HashMap<>();
  private int turn;
  private volatile boolean open;

  private record Request(
      BlockHeight height,
      Supplier<Optional<FinalBlock>> again,
      Throwable why,
      long sinceNanos,
      CompletableFuture<FinalBlock> found) {}

  PeerRepair(NodeContext node, ReplicaLoop loop) {
    this.node = node;
    this.others = node.components.otherMembers();
    this.dispersed = node.components.custody().isDispersed();
    this.loop = loop;
  }

  /** Others can be asked from now on. Any thread. */
  void open() {
    open = true;
  }

  @Override
  public CompletableFuture<FinalBlock> get(
      BlockHeight height, Supplier<Optional<FinalBlock>> again, Throwable why) {
    if (!open || others.isEmpty()) {
      return CompletableFuture.failedFuture(why);
    }
    node.reports.trouble(
        "cannot read the block at height " + height + "; requesting it from peers: " + why);
    Request request =
        new Request(height, again, why, node.scheduling.nanoTime(), new CompletableFuture<>());
    loop.execute(
        () -> {
          requests.put(height, request);
          ask(request);
        });
    return request.found();
  }

  private void ask(Request request) {
    if (request.found().isDone()) {
      return;
    }
    long now = node.scheduling.nanoTime();
    Optional<FinalBlock> own = read(request);
    if (own.isPresent()) {
      requests.remove(request.height());
      request.found().complete(own.get());
    } else if (now - request.sinceNanos() >= MOST_NANOS) {
      requests.remove(request.height());
      request.found().completeExceptionally(request.why());
    } else {
      node.outbound.send(Recipients.only(next()), new RangeRequest(request.height()));
      loop.timers().set(now + PATIENCE_NANOS, () -> ask(request));
    }
  }

  private static Optional<FinalBlock> read(Request request) {
    try {
      return request.again().get();
    } catch (UncheckedIOException e) {
      return Optional.empty(); // As before.
    }
  }

  private PeerId next() {
    for (int i = 1; i <= others.size(); i++) {
      int next = (turn + i) % others.size();
      if (node.peers.isPresent(others.get(next))) {
        turn = next;
        return others.get(next);
      }
    }
    turn = (turn + 1) % others.size();
    return others.get(turn);
  }

  /** Whether an input is the answer to such a request, and taken. */
  boolean takes(Input input) {
    if (requests.isEmpty()
        || !(input instanceof Input.Received received)
        || !(received.message().message() instanceof RangeResponse range)
        || range.blocks().isEmpty()) {
      return false;
    }
    Request request = requests.remove(range.blocks().get(0).block().height());
    if (request == null) {
      return false;
    }
    request.found().complete(first(range));
    return true;
  }

  private FinalBlock first(RangeResponse range) {
    RangeResponse.Entry entry = range.blocks().get(0);
    return new FinalBlock(
        entry.block(),
        proofOfFirst(range),
        dispersed ? Optional.empty() : Optional.of(entry.verifiedPayload()));
  }

  /**
   * The proof that came is about the last block; all leaves between belong to that of the first.
   */
  private static CommitProof proofOfFirst(RangeResponse range) {
    CommitProof last = range.proof().orElseThrow();
    List<Leaf> path = new ArrayList<>();
    range.blocks().forEach(entry -> path.add(entry.block().leaf()));
    path.addAll(last.path().subList(1, last.path().size()));
    return path.size() > CommitProof.MAX_PATH
        ? last
        : new CommitProof(path, last.child(), last.childQc());
  }
}
