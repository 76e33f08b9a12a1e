package io.hotshot4j.engine;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.EngineApi.Status;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.json.JsonException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the client on the decided chain. A client can restart or be replaced between any two calls,
 * so every unexpected answer leads to the same procedure, {@link #synchronize}. On the worker
 * thread.
 */
final class Follower {
  private final ClientState client;
  private final DecidedChain chain;
  private final InstantSource clock;
  private final Consumer<String> progress;

  /** The blocks above the tip that the client has executed, by hash. */
  private final Map<Hash, Carried> executed = new HashMap<>();

  /** What L1 has settled; empty if blocks are finalized when they are decided. */
  private Optional<BlockId> settled;

  /** The latest decided execution block; null until the client has told the anchor. */
  private volatile @Nullable Tip tip;

  private BlockHeight height = BlockHeight.GENESIS;

  /** The decided block that the client has rejected once during synchronization. */
  private Optional<BlockId> rejected = Optional.empty();

  /**
   * Creates a follower that has not talked to the client yet.
   *
   * @param progress told before each block that a client that is behind has to catch up on
   */
  Follower(
      ClientState client,
      DecidedChain chain,
      boolean finalizesOnSettlement,
      InstantSource clock,
      Consumer<String> progress) {
    this.client = client;
    this.chain = chain;
    this.clock = clock;
    this.progress = progress;
    this.settled =
        finalizesOnSettlement ? Optional.of(client.confirmed().finalized()) : Optional.empty();
  }

  /** Returns the latest decided execution block, if it is known. Any thread. */
  Optional<Tip> tip() {
    return Optional.ofNullable(tip);
  }

  /** Returns the highest HotShot block that is recorded. */
  BlockHeight height() {
    return height;
  }

  /** Returns the decided tip, or the executed block above it, that has a hash. */
  Optional<Tip> find(Hash hash) {
    return tip()
        .filter(decided -> decided.id().hash().equals(hash))
        .or(() -> Optional.ofNullable(executed.get(hash)).map(Carried::tip));
  }

  /** Records that the blocks up to a height are decided, without telling the client. */
  void record(BlockHeight decided, Optional<Carried> carried) {
    height = decided;
    carried.ifPresent(latest -> tip = latest.tip());
    Optional<Hash> kept = carried.map(latest -> latest.block().hash());
    executed
        .values()
        .removeIf(
            each ->
                !each.carrier().height().isAfter(decided)
                    && !kept.equals(Optional.of(each.block().hash())));
  }

  /** Executes the block that was just recorded, if necessary, and makes it safe. */
  void announce(Carried decided) throws JsonException {
    Carried validated = executed.remove(decided.block().hash());
    Status status =
        validated != null && decided.number() > client.confirmed().safe().number()
            ? advance(decided.block().id())
            : send(decided, false);
    require(status, decided);
  }

  /** Finalizes the latest execution block up to a recorded height. */
  void settle(BlockHeight settledHeight) throws JsonException {
    Optional<BlockId> block = chain.upTo(settledHeight).map(found -> found.block().id());
    if (settled.isPresent() && block.isPresent() && block.get().number() > settled.get().number()) {
      settled = block;
      Status status = advance(Objects.requireNonNull(tip).id());
      if (!status.isValid()) {
        throw new RpcException("the client answers " + status + " to finalizing " + block.get());
      }
    }
  }

  /**
   * Identifies the client, finds out where it is, and sends it the decided blocks that it lacks.
   */
  void synchronize() throws JsonException {
    Tip anchor = client.identify(clock.instant().getEpochSecond());
    if (tip == null) {
      tip = chain.upTo(height).map(Carried::tip).orElse(anchor);
    }
    Tip target = tip;
    long latest = client.locate();
    long first = anchor.id().number() + 1;
    if (target.id().number() < first) {
      return;
    }
    Carried block = chain.numbered(Math.max(first, Math.min(latest, target.id().number())), target);
    Status status = send(block, block.number() == first);
    for (long step = 1; !status.isValid() && block.number() > first; step *= 2) {
      block = chain.numbered(Math.max(first, block.number() - step), target);
      status = send(block, block.number() == first);
    }
    requireExecuted(status, block);
    while (block.number() < target.id().number()) {
      block = chain.after(block);
      if (block.number() < target.id().number()) {
        progress.accept(
            "the execution client is catching up: block %d of %d"
                .formatted(block.number(), target.id().number()));
      }
      requireExecuted(send(block, true), block);
    }
  }

  /** Executes a decided block and makes it safe. */
  private Status send(Carried decided, boolean hasParent) throws JsonException {
    if (!client.hasPassed(decided)) {
      Status status =
          hasParent ? client.executeOnParent(decided.block()) : client.execute(decided.block());
      if (!status.isValid()) {
        return status;
      }
    }
    return advance(decided.block().id());
  }

  private Status advance(BlockId safe) throws JsonException {
    return client.advance(safe, settled.filter(l1 -> l1.number() < safe.number()).orElse(safe));
  }

  /**
   * The client is identified and has the parent, so a rejection shows that it has diverged. One is
   * not enough, because some clients answer INVALID to a fault of their own.
   */
  private void requireExecuted(Status status, Carried decided) throws JsonException {
    if (status.isInvalid()) {
      if (rejected.equals(Optional.of(decided.block().id()))) {
        throw client.diverged(decided, client.rejection(status), Optional.empty());
      }
      rejected = Optional.of(decided.block().id());
    } else if (status.isValid() && rejected.equals(Optional.of(decided.block().id()))) {
      rejected = Optional.empty();
    }
    require(status, decided);
  }

  private static void require(Status status, Carried block) throws JsonException {
    if (!status.isValid()) {
      throw new RpcException(
          "the client answers %s for %s%s"
              .formatted(
                  status,
                  block.block(),
                  status.name().equals("SYNCING")
                      ? "; if that lasts, set its sync mode to full"
                      : ""));
    }
  }

  /** Executes a proposed block. */
  Status execute(Carried proposed) throws JsonException {
    return remember(proposed, client.execute(proposed.block()));
  }

  /** Executes a proposed block after its undecided ancestors, on a synchronized client. */
  Status executeWithAncestors(Carried proposed) throws JsonException {
    Deque<Carried> ancestors = new ArrayDeque<>();
    long decided = Objects.requireNonNull(tip).id().number();
    for (Carried at = executed.get(proposed.block().parentHash());
        at != null && at.number() > decided;
        at = executed.get(at.block().parentHash())) {
      ancestors.push(at);
    }
    for (Carried ancestor : ancestors) {
      require(client.executeOnParent(ancestor.block()), ancestor);
    }
    return remember(proposed, client.executeOnParent(proposed.block()));
  }

  private Status remember(Carried block, Status status) {
    if (status.isValid()) {
      executed.put(block.block().hash(), block);
    }
    return status;
  }
}
