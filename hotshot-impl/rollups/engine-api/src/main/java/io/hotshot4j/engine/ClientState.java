package io.hotshot4j.engine;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.EngineApi.ForkChoice;
import io.hotshot4j.engine.EngineApi.Status;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.math.BigInteger;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Tracks and advances the fork choice that the execution client has confirmed with VALID. The head
 * never moves to an ancestor of a confirmed head that is still wanted, and {@code safe} and {@code
 * finalized} never move back. Used on the {@link Worker} thread.
 */
final class ClientState {
  private static final Status EXECUTED = new Status("VALID", Optional.empty(), "");

  private final EngineApi api;
  private final ForkSchedule forks;
  private final ClockGuard clockGuard;

  /**
   * The execution block on which the network builds its first block. Its number is 0 until it has
   * been found in the execution client's chain.
   */
  private volatile BlockId anchor;

  /**
   * The hash of block 0 of the last execution client that had the network's starting block; empty
   * until one had it.
   */
  private Optional<Hash> genesisHash = Optional.empty();

  private volatile ForkChoice confirmed;

  /**
   * The fork choice that the client last reported. Its {@code safe} and {@code finalized} blocks
   * are lower limits, even if the client is busy and does not confirm them.
   */
  private ForkChoice claimed;

  /**
   * Signals that the execution client is permanently unusable, for example because it is on another
   * chain. Retrying does not help.
   */
  static sealed class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final RuntimeException reason;

    Refusal(RuntimeException reason) {
      super(reason.getMessage(), reason);
      this.reason = reason;
    }

    RuntimeException reason() {
      return reason;
    }
  }

  /**
   * Signals that the execution client lacks the block on which the network starts. The client is
   * refused unless the caller finds that it may still sync that block.
   */
  static final class MissingAnchor extends Refusal {
    private static final long serialVersionUID = 1L;

    /** A description of what the client lacks, for messages. */
    final String lack;

    /**
     * Whether the execution client is on another chain: its block 0 differs from that of an earlier
     * client that had the network's starting block.
     */
    final boolean isForeign;

    MissingAnchor(Refusal refusal, String lack, boolean isForeign) {
      super(refusal.reason());
      this.lack = lack;
      this.isForeign = isForeign;
    }
  }

  ClientState(EngineApi api, ForkSchedule forks, Hash anchorHash, InstantSource clock) {
    this.clockGuard = new ClockGuard(clock);
    this.api = api;
    this.forks = forks;
    this.anchor = new BlockId(0, anchorHash);
    this.confirmed = new ForkChoice(anchor, anchor, anchor);
    this.claimed = confirmed;
  }

  /** Returns the last fork choice that the execution client answered with VALID. Thread-safe. */
  ForkChoice confirmed() {
    return confirmed;
  }

  /**
   * Returns the execution block on which the network starts. Its number is 0 until it has been
   * found in the execution client's chain. Thread-safe.
   */
  BlockId anchor() {
    return anchor;
  }

  /**
   * Returns whether the network's starting block has been found in an execution client's chain
   * since this node started.
   */
  boolean isIdentified() {
    return genesisHash.isPresent();
  }

  /**
   * Checks that the execution client is on this network's chain and has the Engine API methods of
   * the current fork. Returns the execution block on which the network starts.
   */
  Tip identify(long nowSeconds) throws JsonException {
    Fork fork = forks.at(nowSeconds);
    List<String> missing = api.missingMethods(fork);
    Tip first = findAnchor();
    if (!first.id().equals(anchor)) {
      anchor = first.id();
      confirmed = new ForkChoice(anchor, anchor, anchor);
      claimed = confirmed;
    }
    if (!missing.isEmpty()) {
      throw new RpcException(
          "the execution client at %s lacks %s, which the fork %s needs; upgrade it"
              .formatted(api, String.join(" and ", missing), fork));
    }
    if (nowSeconds < forks.cancunSeconds()) {
      throw new RpcException(
          "no block can be built before Cancun begins at "
              + forks.cancunSeconds()
              + "; wait until then");
    }
    return first;
  }

  private Tip findAnchor() throws JsonException {
    Tip genesis = api.genesis();
    Tip found = genesis.id().hash().equals(anchor.hash()) ? genesis : laterAnchor(genesis);
    if (api.hasDifficulty(found.id().number() + 1)) {
      throw refusal(
          ("has blocks of another consensus algorithm above the network's first, %s. Stop that"
                  + " algorithm, and write a new genesis with its last block as the anchor")
              .formatted(found.id()));
    }
    if (found.id().number() > 0 && forks.terminalDifficulty.signum() > 0) {
      requireTerminal(found.id());
    }
    genesisHash = Optional.of(genesis.id().hash());
    return found;
  }

  /**
   * Refuses a client that has not reached the terminal total difficulty at the network's first
   * block. Besu would apply the earlier algorithm's rules to the next block, and build none.
   */
  private void requireTerminal(BlockId first) throws JsonException {
    Optional<BigInteger> total = api.totalDifficulty(first.hash());
    if (total.isPresent() && total.get().compareTo(forks.terminalDifficulty) < 0) {
      throw refusal(
          ("has not ended its earlier consensus algorithm at the network's first block, %s. Change"
                  + " 'terminalTotalDifficulty' in the execution genesis from %s to %s, and restart"
                  + " the client and the node")
              .formatted(first, forks.terminalDifficulty, total.get()));
    }
  }

  private Tip laterAnchor(Tip genesis) throws JsonException {
    Optional<Tip> found = canonical(anchor.hash());
    if (found.isEmpty()) {
      Hash first = genesis.id().hash();
      String lack =
          "its genesis block is %s, and its chain lacks the network's first block, %s"
              .formatted(first, anchor.hash());
      throw new MissingAnchor(
          refusal(
              ("belongs to another chain: %s. Initialize it with the network's execution genesis. If"
                      + " the network continues an earlier chain, also sync it up to that block, or"
                      + " connect it to peers that have it")
                  .formatted(lack)),
          lack + " (unless the network continues an earlier chain, it has the wrong genesis)",
          !genesisHash.orElse(first).equals(first));
    }
    return found.get();
  }

  /**
   * Returns the block with this hash if it is on the execution client's canonical chain. The result
   * does not identify the HotShot block that carries it.
   */
  Optional<Tip> canonical(Hash hash) throws JsonException {
    Optional<Tip> found = hash.equals(anchor.hash()) ? api.anchor(hash) : api.decided(hash);
    return found.isPresent()
            && api.block(Json.quantity(found.get().id().number())).equals(found.map(Tip::id))
        ? found
        : Optional.empty();
  }

  private Refusal refusal(String what) {
    return new Refusal(new EngineException("the execution client at " + api + " " + what));
  }

  /** Returns the client's latest block, which it may not have executed. */
  BlockId latest() throws JsonException {
    return api.block("latest").orElse(anchor);
  }

  /**
   * Reads the execution client's {@code safe} and {@code finalized} blocks, and sends them back as
   * a fork choice with {@code latest} as the head. That choice counts as confirmed only if the
   * client answers VALID.
   */
  void locate(BlockId latest) throws JsonException {
    BlockId finalized = marked("finalized", marks().finalized());
    BlockId safe = marked("safe", marks().safe());
    BlockId lowest = upTo(latest, finalized, anchor);
    claimed = new ForkChoice(latest, upTo(latest, safe, lowest), lowest);
    if (!choose(claimed).isValid()) {
      confirmed = new ForkChoice(anchor, anchor, anchor);
    }
  }

  /**
   * Returns the client's block with a label, "safe" or "finalized", or else {@code lastKnown}. It
   * asks twice, because a transient error looks like a missing label and must not move the label
   * back.
   */
  private BlockId marked(String label, BlockId lastKnown) throws JsonException {
    Optional<BlockId> first = api.marked(label);
    return first.isPresent() ? first.get() : api.marked(label).orElse(lastKnown);
  }

  /**
   * Returns {@code marked} if it lies between {@code lowest} and {@code latest}, or else {@code
   * lowest}. A client that has lost its last blocks may still name one of them.
   */
  private static BlockId upTo(BlockId latest, BlockId marked, BlockId lowest) {
    return marked.number() <= latest.number() && marked.number() >= lowest.number()
        ? marked
        : lowest;
  }

  /** Has the client execute a block. */
  Status execute(ExecutionBlock block) throws JsonException {
    Status status = api.newPayload(block, forks.at(block.timestamp()));
    clockGuard.requireVerdict(block, status);
    return status;
  }

  /**
   * Has the execution client execute a block whose parent is certified and executed. If the answer
   * is neither VALID nor INVALID, it may move the head to the parent and try again, because some
   * clients execute only on top of their head.
   */
  Status executeOnParent(ExecutionBlock block) throws JsonException {
    Status status = execute(block);
    BlockId parent = new BlockId(block.number() - 1, block.parentHash());
    boolean movesHead =
        !status.isValid()
            && !status.isInvalid()
            && !parent.equals(confirmed.head())
            && parent.number() >= marks().safe().number();
    return movesHead && choose(marks().withHead(parent)).isValid() ? execute(block) : status;
  }

  /**
   * Returns whether the execution client's {@code safe} block is already at or above a decided
   * block. Throws if the client then has a different block at that number.
   */
  boolean hasPassed(EmbeddedExecutionBlock decided) throws JsonException {
    if (decided.number() > confirmed.safe().number()) {
      return false;
    }
    Hash expected = decided.block().hash();
    Hash actual =
        api.block(Json.quantity(decided.number()))
            .orElseThrow(() -> new RpcException("the client has lost block " + decided.number()))
            .hash();
    if (!actual.equals(expected)) {
      throw diverged(decided, "has finalized " + actual + " at that number", Optional.of(actual));
    }
    return true;
  }

  /**
   * Makes an executed block the execution client's {@code safe} block. The head stays if it
   * descends from that block.
   *
   * @param finalized the block to finalize, unless a higher one is finalized already
   */
  Status advance(BlockId safe, BlockId finalized) throws JsonException {
    ForkChoice floor = marks();
    if (safe.number() < floor.safe().number()) {
      return EXECUTED;
    }
    ForkChoice choice = new ForkChoice(safe, safe, highest(floor.finalized(), finalized));
    boolean keepsHead =
        confirmed.head().number() > safe.number()
            && api.block(Json.quantity(safe.number())).equals(Optional.of(safe));
    return choose(keepsHead ? choice.withHead(confirmed.head()) : choice);
  }

  /**
   * Returns the confirmed head, and the highest blocks that the client has as safe and finalized.
   */
  private ForkChoice marks() {
    return new ForkChoice(
        confirmed.head(),
        highest(confirmed.safe(), claimed.safe()),
        highest(confirmed.finalized(), claimed.finalized()));
  }

  private static BlockId highest(BlockId one, BlockId other) {
    return other.number() > one.number() ? other : one;
  }

  /**
   * Has the execution client start to build on {@code parent}, which must be its {@code safe}
   * block, and returns the payload ID.
   */
  Bytes startBuilding(BlockId parent, Attributes attributes, List<Withdrawal> withdrawals)
      throws JsonException {
    if (!parent.equals(marks().safe())) {
      throw new RpcException("the client is ahead of the node, at " + marks().safe());
    }
    ForkChoice choice = marks().withHead(parent);
    if (!choice.equals(confirmed)) {
      choose(choice); // A separate call: a client that refuses to build may keep its head.
    }
    return api.startBuilding(choice, attributes, withdrawals);
  }

  private Status choose(ForkChoice choice) throws JsonException {
    Status status = api.choose(choice);
    if (status.isValid()) {
      confirmed = choice;
    }
    return status;
  }

  /**
   * Describes an INVALID answer for a message, naming the execution client's latest valid block.
   */
  String rejection(Status status) {
    Hash latest =
        status
            .latestValid()
            .filter(hash -> !hash.equals(Hash.ZERO))
            .orElse(confirmed.head().hash());
    return "answers " + status + "; its latest valid block is " + latest;
  }

  Refusal diverged(EmbeddedExecutionBlock decided, String what, Optional<Hash> actual) {
    String message =
        ("The execution client has diverged: the network decided %s at height %s, but the client at"
                + " %s %s. Check that it runs the same version and genesis as the other members'"
                + " clients. Then restart both. If that does not help, move its data aside and keep the consensus"
                + " storage")
            .formatted(decided.block(), decided.carrier().height(), api, what);
    return new Refusal(
        new DivergenceException(
            message, decided.carrier().height(), decided.block().hash(), actual));
  }
}
