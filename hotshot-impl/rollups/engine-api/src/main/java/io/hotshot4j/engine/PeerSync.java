package io.hotshot4j.engine;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.EngineApi.ForkChoice;
import io.hotshot4j.engine.EngineApi.Status;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.support.internal.json.JsonException;
import java.util.Optional;

/**
 * Makes the execution client fetch from its own peers the blocks that the node cannot send. It
 * gives the client only a decided hash, against which the client verifies all that it downloads.
 * Used on the {@link Worker} thread.
 */
final class PeerSync {
  /**
   * The number of sync requests after which the block to sync to is sent to the execution client
   * again, because a restarted client forgets it.
   */
  private static final int ATTEMPTS_PER_PAYLOAD = 20;

  private final EngineApi api;
  private final Optional<JsonRpc> eth;
  private final ForkSchedule forks;
  private final boolean finalizesOnSettlement;

  /** Whether the operator expects the client to get blocks from peers. */
  final boolean isEnabled;

  /** The hash that the client is syncing to. */
  private Optional<Hash> target = Optional.empty();

  private int attempts;

  /**
   * Signals that the client is syncing from its peers. It is not usable yet, but decided blocks
   * need not wait for it.
   */
  static final class Underway extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Underway(String message) {
      super(message, null, false, false);
    }
  }

  PeerSync(
      EngineApi api,
      Optional<JsonRpc> eth,
      ForkSchedule forks,
      boolean finalizesOnSettlement,
      boolean isEnabled) {
    this.isEnabled = isEnabled;
    this.api = api;
    this.eth = eth;
    this.forks = forks;
    this.finalizesOnSettlement = finalizesOnSettlement;
  }

  /**
   * Returns whether the client is still syncing. While it downloads a state, it may have blocks
   * that it cannot execute on, and a fork choice that names one would disturb it.
   */
  boolean isBusy() throws JsonException {
    return target.isPresent() && api.isSyncing();
  }

  /** Records that the client has every decided block. */
  void onSynchronized() {
    target = Optional.empty();
  }

  /**
   * Tells the execution client to sync from its peers to the latest decided block, which has this
   * hash.
   *
   * @param block the block with that hash, if the node has it
   * @param lack what the client lacks
   * @return the exception to throw
   */
  Underway request(Hash hash, Optional<ExecutionBlock> block, String lack) throws JsonException {
    attempts = target.equals(Optional.of(hash)) ? attempts + 1 : 0;
    if (block.isPresent() && attempts % ATTEMPTS_PER_PAYLOAD == 0) {
      // Some clients do not sync to a hash without its block.
      api.newPayload(block.get(), forks.at(block.get().timestamp()));
    }
    BlockId head = new BlockId(0, hash);
    BlockId finalized = finalizesOnSettlement ? new BlockId(0, Hash.ZERO) : head;
    Status status = api.choose(new ForkChoice(head, head, finalized));
    target = Optional.of(hash).filter(_ -> !status.isValid());
    return new Underway(
        "the execution client must sync from its peers to %s, because %s. %s"
            .formatted(block.map(Object::toString).orElse("block " + hash), lack, outlook(status)));
  }

  private String outlook(Status status) {
    if (status.isInvalid()) {
      return "It answers %s: compare its version and genesis file with the other clients'"
          .formatted(status);
    }
    Optional<Long> peers = peers();
    return peers.equals(Optional.of(0L))
        ? "It has no peers: add the other nodes' clients as static peers, or restore a recent copy of its data"
        : "If it makes no progress, see its log and check its peers (%s)"
            .formatted(peers.map(count -> count + " connected").orElse("number unknown"));
  }

  /** Returns whether syncing from peers is enabled, and the client reports at least one peer. */
  boolean hasPeers() {
    return isEnabled && peers().orElse(0L) > 0;
  }

  /**
   * Returns the execution client's peer count, or empty if it is unavailable. This uses the public
   * JSON-RPC port, because the Engine API's port does not report it.
   */
  private Optional<Long> peers() {
    try {
      return eth.isEmpty()
          ? Optional.empty()
          : Optional.of(eth.get().call("net_peerCount").counter());
    } catch (JsonException _) {
      return Optional.empty();
    }
  }
}
