package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.tree.Entry;
import io.hotshot4j.core.tree.Path;
import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/**
 * Fetches blocks from observers between a forced rejoin and the first vote, because all members may
 * have lost them (L7f). In a forced rejoin, a member that every quorum needs resumes without its
 * safety record. Blocks are fetched only by hash, from the locked block down to its ancestors. An
 * observer's range of blocks is used only to raise the lock, because it may be from a branch that
 * an earlier forced rejoin abandoned. Dispersed payloads are retrieved only from members, so their
 * blocks are not fetched here.
 */
final class RejoinObserverBlockFetcher {
  /**
   * The maximum number of observers that are tracked. Only the latest are kept, because anyone can
   * create observer keys.
   */
  private static final int MAX_OBSERVERS = 32;

  /** For this long after the start, the first vote waits for the observers' answers. */
  private static final long VOTE_DELAY_NANOS = 2_000_000_000L;

  private final ReplicaState state;
  private final PeersToAskForBlocks suppliers;
  private final QuorumCertificateHandler certifier;

  /** When each observer may be asked next, in the order in which they appeared. */
  private final SequencedMap<PeerId, Long> dueNanos = new LinkedHashMap<>();

  /** The observers that have yet to prove their last decided block. */
  private final Set<PeerId> unanswered = new TreeSet<>();

  private boolean hasAsked;
  private long startNanos;

  RejoinObserverBlockFetcher(
      ReplicaState state, PeersToAskForBlocks suppliers, QuorumCertificateHandler certifier) {
    this.state = state;
    this.suppliers = suppliers;
    this.certifier = certifier;
  }

  void onStarted() {
    startNanos = state.now;
  }

  private boolean isActive() {
    return state.isRegainingLock()
        && state.record.lastVote().isEmpty()
        && !state.dispersed()
        && !state.ending.isKnown();
  }

  /**
   * Returns whether a timeout certificate is known for a view above any in which this member may
   * have signed before it lost its safety record. A quorum has then reported its locks since the
   * loss, so this member's lock is at least as high.
   */
  private boolean knowsMembersLocks() {
    return state.record.highTc().filter(tc -> tc.view().isAfter(state.record.floor())).isPresent();
  }

  /**
   * Requests decided blocks from an observer that has connected or sent certificates, or stops
   * tracking one that has disconnected.
   */
  void onPeer(PeerId peer, boolean present) {
    if (!present) {
      forget(peer);
    } else if (isActive() && suppliers.indexOf(peer) < 0 && !dueNanos.containsKey(peer)) {
      dueNanos.put(peer, state.now);
      unanswered.add(peer);
      if (dueNanos.size() > MAX_OBSERVERS) {
        forget(dueNanos.firstEntry().getKey());
      }
      ask(peer, new RangeRequest(state.tree.decided().height().next()));
    }
  }

  private void forget(PeerId peer) {
    dueNanos.remove(peer);
    unanswered.remove(peer);
  }

  /**
   * Returns whether the first vote should wait for observers that have not answered yet. Voting
   * would abandon any blocks that only they have.
   */
  boolean delaysVote() {
    return !unanswered.isEmpty() && state.now - startNanos < VOTE_DELAY_NANOS && isActive();
  }

  /** Handles a message if it is an observer's answer, and returns whether it was one. */
  boolean takes(PeerId from, Message message) {
    boolean hasBlocks = message instanceof RangeResponse || message instanceof BlockResponse;
    if (!hasAsked || !hasBlocks || suppliers.indexOf(from) >= 0) {
      return false;
    }
    switch (message) {
      case BlockResponse response -> onBlock(from, response);
      case RangeResponse range when isActive() -> onRange(from, range);
      case ViewMessage _,
          Certificates _,
          PayloadMessage _,
          RequestMessage _,
          ResponseMessage _ -> {}
    }
    return true;
  }

  /** Learns the certificate that proves an observer's last decided block, or asks for it. */
  private void onRange(PeerId from, RangeResponse range) {
    List<RangeResponse.Entry> blocks = range.blocks();
    if (!blocks.isEmpty() && range.decided().isAfter(blocks.getLast().block().height())) {
      ask(from, new RangeRequest(range.decided()));
      return;
    }
    unanswered.remove(from);
    range
        .proof()
        .flatMap(CommitProof::quorumCertificate)
        .filter(qc -> qc.view().isAfter(state.record.highQc().view()))
        .ifPresent(certifier::learn);
  }

  private void onBlock(PeerId from, BlockResponse response) {
    Block block = response.block();
    long gap = block.height().value() - state.tree.decided().height().value();
    if (wanted().equals(Optional.of(block.commitment()))
        && gap < Limits.DETACHED_BLOCKS
        && state.insert(block, response.justify()).isPresent()) {
      if (block.header().payloadLength() > 0) {
        state.markAvailable(block.view(), block.header());
      }
      certifier.learn(response.justify());
      dueNanos.replace(from, state.now); // That observer probably has the parent too.
    }
  }

  /** Requests the next missing block from each observer that is due. */
  void consider() {
    if (!dueNanos.isEmpty()) {
      wanted().ifPresent(this::request);
    }
  }

  private void request(Hash leaf) {
    for (Map.Entry<PeerId, Long> observer : dueNanos.entrySet()) {
      if (state.now - observer.getValue() >= 0) {
        observer.setValue(state.now + BlockRangePrefetcher.ANSWER_NANOS);
        ask(observer.getKey(), new BlockRequest(leaf, true));
      }
    }
  }

  private void ask(PeerId observer, Message request) {
    hasAsked = true;
    state.send(Recipients.only(observer), request);
  }

  /** Returns the highest unknown block up to the lock, if it may be taken from an observer. */
  private Optional<Hash> wanted() {
    if (!isActive() || !knowsMembersLocks()) {
      return Optional.empty();
    }
    Hash lock = state.record.highQc().leaf();
    Optional<Entry> top = state.tree.find(lock);
    if (top.isEmpty()) {
      return Optional.of(lock).filter(leaf -> state.tree.block(leaf).isEmpty());
    }
    return state.tree.pathTo(top.get()) instanceof Path.Missing gap
        ? Optional.of(gap.leaf())
        : Optional.empty();
  }
}
