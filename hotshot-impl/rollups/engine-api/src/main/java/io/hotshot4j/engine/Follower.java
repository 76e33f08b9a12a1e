package io.hotshot4j.engine;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.EngineApi.Status;
import io.hotshot4j.ethereum.internal.http.RpcException;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the execution client on the decided chain. A client can restart or be replaced between any
 * two calls, so every unexpected answer leads to the same procedure, {@link #synchronize}. Used on
 * the {@link Worker} thread.
 */
final class Follower {
  private static final Logger LOG = LoggerFactory.getLogger(Follower.class);

  private final ClientState client;
  private final DecidedChain chain;
  private final PeerSync peers;
  private final InstantSource clock;
  private final Consumer<String> progress;

  /**
   * The proposed blocks that the execution client has executed ahead of their decision, by hash.
   */
  private final Map<Hash, EmbeddedExecutionBlock> executed = new HashMap<>();

  /** The latest block that L1 has settled; empty if blocks are finalized when they are decided. */
  private Optional<BlockId> settled;

  /** The latest decided execution block; null until the node or the client has told it. */
  private volatile @Nullable Tip tip;

  private BlockHeight height = BlockHeight.GENESIS;

  /** The state commitment of the latest snapshot, whose block the node may not have stored yet. */
  private Optional<Hash> restored = Optional.empty();

  /** The decided block that the client has rejected once during synchronization. */
  private Optional<BlockId> rejected = Optional.empty();

  /**
   * Creates a follower that has not talked to the client yet.
   *
   * @param progress receives a message for each block while the client is catching up
   */
  Follower(
      ClientState client,
      DecidedChain chain,
      PeerSync peers,
      boolean finalizesOnSettlement,
      InstantSource clock,
      Consumer<String> progress) {
    this.client = client;
    this.chain = chain;
    this.peers = peers;
    this.clock = clock;
    this.progress = progress;
    this.settled =
        finalizesOnSettlement ? Optional.of(client.confirmed().finalized()) : Optional.empty();
  }

  /** Returns the latest decided execution block, if it is known. Any thread. */
  Optional<Tip> tip() {
    return Optional.ofNullable(tip);
  }

  /** Returns the height of the latest HotShot block that has been recorded as decided. */
  BlockHeight height() {
    return height;
  }

  /**
   * Returns the execution block with this hash, if it is the latest decided one or a later one that
   * the client has executed.
   */
  Optional<Tip> find(Hash hash) {
    return tip()
        .filter(decided -> decided.id().hash().equals(hash))
        .or(() -> Optional.ofNullable(executed.get(hash)).map(EmbeddedExecutionBlock::tip));
  }

  /** Records that the blocks up to a height are decided, without telling the client. */
  void record(BlockHeight decided, Optional<EmbeddedExecutionBlock> embedded) {
    height = decided;
    embedded.ifPresent(latest -> tip = latest.tip());
    Optional<Hash> kept = embedded.map(latest -> latest.block().hash());
    executed
        .values()
        .removeIf(each ->
            !each.carrier().height().isAfter(decided)
                && !kept.equals(Optional.of(each.block().hash())));
  }

  /**
   * Skips ahead to a decided block, such as that of a snapshot, without the blocks in between. The
   * caller must then call {@link #synchronize}.
   */
  void skipTo(Block decided) {
    record(decided.height(), Optional.empty());
    restored = Optional.of(decided.header().stateCommitment());
    tip = null;
  }

  /**
   * Makes a newly decided block the execution client's {@code safe} block, after executing it if
   * necessary. Call {@link #record} first.
   */
  void announce(EmbeddedExecutionBlock decided) throws JsonException {
    EmbeddedExecutionBlock validated = executed.remove(decided.block().hash());
    Status status =
        validated != null && decided.number() > client.confirmed().safe().number()
            ? advance(decided.block().id())
            : send(decided, false);
    require(status, decided);
  }

  /**
   * Makes the latest execution block at or below a HotShot height that L1 has settled the client's
   * {@code finalized} block. The height must already be recorded as decided.
   */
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
   * Checks that the execution client is on this network's chain, finds its latest block, and sends
   * it the decided blocks that it lacks.
   *
   * @throws PeerSync.Underway if the node lacks those blocks, so that the client must sync from its
   *     peers
   */
  void synchronize() throws JsonException {
    if (tip == null) {
      tip = chain.upTo(height).map(EmbeddedExecutionBlock::tip).orElse(null);
    }
    Tip anchor = identify();
    if (tip == null) {
      Hash decided = decidedHash();
      tip = decided.equals(anchor.id().hash()) ? anchor : client.canonical(decided).orElse(null);
    }
    Tip target = tip;
    BlockId latest = client.latest();
    if (target == null || peers.isBusy()) {
      throw syncFromPeers(latest);
    }
    if (target.isCarried()) {
      catchUp(latest, anchor.id().number() + 1, target);
    } else if (target.id().equals(anchor.id())) {
      client.locate(latest);
    } else {
      confirm(latest, target.id());
    }
    peers.onSynchronized();
  }

  /**
   * Throws if the execution client belongs to another chain; a client that does not answer passes.
   * Called at startup, before the node's blocks can be read.
   */
  void checkClient(BlockHeight lastDecided) {
    try {
      client.identify(clock.instant().getEpochSecond());
    } catch (ClientState.MissingAnchor e) {
      // The client may still sync the anchor from its peers. If the node has blocks, they show
      // later whether it can.
      if (!peers.isEnabled || lastDecided.equals(BlockHeight.GENESIS) && !peers.hasPeers()) {
        throw e.reason();
      }
    } catch (ClientState.Refusal e) {
      throw e.reason();
    } catch (JsonException e) {
      LOG.debug("starting without the execution client: {}", e.getMessage());
    }
  }

  /**
   * Checks the execution client's chain, and returns the block on which the network starts. A
   * client without that block is told to sync if its chain may end below it, and is otherwise
   * refused.
   */
  private Tip identify() throws JsonException {
    try {
      return client.identify(clock.instant().getEpochSecond());
    } catch (ClientState.MissingAnchor e) {
      if (e.isForeign || !peers.isEnabled) {
        throw e;
      }
      if (client.latest().number() >= highestAnchor()) {
        // Ask again: this refuses the client, unless it has just imported the anchor.
        return client.identify(clock.instant().getEpochSecond());
      }
      throw syncFromPeers(e.lack);
    }
  }

  /**
   * Returns an upper bound on the number of the execution block on which the network starts. The
   * genesis gives only that block's hash.
   */
  private long highestAnchor() {
    if (client.isIdentified()) {
      return client.anchor().number();
    }
    Optional<Tip> stored = tip().filter(Tip::isCarried);
    if (stored.isPresent()) {
      return chain.numbered(0, stored.get()).number() - 1;
    }
    // A new client looks the same as one of another chain, so set no limit. Without peers, it
    // cannot be used anyway.
    boolean isPruned = height.value() > 0 && !chain.has(1);
    return isPruned || peers.hasPeers() ? Long.MAX_VALUE : 0;
  }

  private Hash decidedHash() {
    return tip()
        .map(known -> known.id().hash())
        .or(() -> restored)
        .orElseGet(() ->
            height.value() == 0
                ? client.anchor().hash()
                : chain.block(height.value()).block().header().stateCommitment());
  }

  private PeerSync.Underway syncFromPeers(BlockId latest) throws JsonException {
    return syncFromPeers(
        "it is at block %d and this node does not have the blocks that it needs"
            .formatted(latest.number()));
  }

  private PeerSync.Underway syncFromPeers(String lack) throws JsonException {
    Optional<EmbeddedExecutionBlock> stored = tip().flatMap(known -> chain.upTo(known.height()));
    return peers.request(decidedHash(), stored.map(EmbeddedExecutionBlock::block), lack);
  }

  /** Checks that the client has executed a decided block that the node does not have. */
  private void confirm(BlockId latest, BlockId decided) throws JsonException {
    if (client.canonical(decided.hash()).isEmpty()) {
      throw syncFromPeers(latest);
    }
    client.locate(latest);
    if (!advance(decided).isValid() || client.confirmed().safe().number() < decided.number()) {
      throw syncFromPeers(latest);
    }
  }

  private void catchUp(BlockId latest, long first, Tip target) throws JsonException {
    long start = Math.max(first, Math.min(latest.number(), target.id().number()));
    EmbeddedExecutionBlock block = chain.numbered(start, target);
    if (block.number() > Math.max(first, latest.number() + 1)) {
      throw syncFromPeers(latest);
    }
    client.locate(latest);
    Status status = send(block, block.number() == first);
    for (long step = 1; !status.isValid() && block.number() > first; step *= 2) {
      EmbeddedExecutionBlock lower = chain.numbered(Math.max(first, block.number() - step), target);
      if (lower.number() == block.number()) {
        if (status.isInvalid()) {
          break;
        }
        throw syncFromPeers(latest);
      }
      block = lower;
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

  /** Has the client execute a decided block and mark it {@code safe}. */
  private Status send(EmbeddedExecutionBlock decided, boolean hasParent) throws JsonException {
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
   * Throws unless the client has answered VALID for a decided block. The client is known to be on
   * this chain and to have the parent, so a second INVALID shows that it has diverged. One is not
   * enough, because some clients answer INVALID to a fault of their own.
   */
  private void requireExecuted(Status status, EmbeddedExecutionBlock decided) throws JsonException {
    if (status.isInvalid()) {
      if (rejected.equals(Optional.of(decided.block().id()))) {
        throw client.diverged(decided, client.rejection(status), Optional.empty());
      }
      rejected = Optional.of(decided.block().id());
    } else if (status.isValid() && rejected.equals(Optional.of(decided.block().id()))) {
      rejected = Optional.empty();
    }
    if (!status.isValid() && !status.isInvalid() && peers.hasPeers()) {
      // Besu executes no payload while a peer is more than five blocks ahead.
      throw syncFromPeers("it answers %s for %s".formatted(status, decided.block()));
    }
    require(status, decided);
  }

  private static void require(Status status, EmbeddedExecutionBlock block) throws JsonException {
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
  Status execute(EmbeddedExecutionBlock proposed) throws JsonException {
    return remember(proposed, client.execute(proposed.block()));
  }

  /** Executes a proposed block after its undecided ancestors, on a synchronized client. */
  Status executeWithAncestors(EmbeddedExecutionBlock proposed) throws JsonException {
    Deque<EmbeddedExecutionBlock> ancestors = new ArrayDeque<>();
    long decided = Objects.requireNonNull(tip).id().number();
    for (EmbeddedExecutionBlock at = executed.get(proposed.block().parentHash());
        at != null && at.number() > decided;
        at = executed.get(at.block().parentHash())) {
      ancestors.push(at);
    }
    for (EmbeddedExecutionBlock ancestor : ancestors) {
      require(client.executeOnParent(ancestor.block()), ancestor);
    }
    return remember(proposed, client.executeOnParent(proposed.block()));
  }

  private Status remember(EmbeddedExecutionBlock block, Status status) {
    if (status.isValid()) {
      executed.put(block.block().hash(), block);
    }
    return status;
  }
}
