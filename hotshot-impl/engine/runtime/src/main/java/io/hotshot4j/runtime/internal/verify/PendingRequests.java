package io.hotshot4j.runtime.internal.verify;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * This node's outstanding requests, except those for ranges. Unrequested answers are dropped before
 * verification, so that a peer cannot fill the memory with forged blocks.
 */
public final class PendingRequests {
  private static final int CAPACITY = 256;

  /**
   * A request to one peer for one block. Requests are tracked per peer, so that one peer's answer
   * without the payload does not exclude the others' answers. A request for the block alone may
   * overlap with one for its payload, and each admits an answer.
   */
  private record SentRequest(PeerId peer, Hash leaf, boolean withPayload) {}

  // Guarded by this.
  private final Map<SentRequest, Boolean> blocks = new Bounded<>();
  private final Map<PeerId, Integer> shares = new Bounded<>();
  private Optional<Hash> nonce = Optional.empty();

  /** Records an outgoing request. */
  public synchronized void onRequest(PeerId to, Message request) {
    switch (request) {
      case BlockRequest block ->
          blocks.put(new SentRequest(to, block.leaf(), block.withPayload()), true);
      case ShareRequest _ -> shares.merge(to, 1, Integer::sum);
      case ViewMessage _,
          Certificates _,
          PayloadMessage _,
          RequestMessage _,
          ResponseMessage _ -> {}
    }
  }

  /**
   * Records an outgoing request, to one peer or to all, for the reports of the members' latest
   * views that this node needs to rejoin.
   */
  public synchronized void onReportRequest(ReportRequest request) {
    nonce = Optional.of(request.nonce());
  }

  /** Returns whether a share answers a request. Each request admits one share. */
  synchronized boolean admitsShare(PeerId from) {
    boolean asked = shares.containsKey(from);
    shares.computeIfPresent(from, (_, count) -> count > 1 ? count - 1 : null);
    return asked;
  }

  /**
   * Returns whether a message may be processed: a block response or a member's report for a rejoin
   * must match an outstanding request, and any other message is admitted.
   */
  synchronized boolean admits(PeerId from, Message message) {
    return switch (message) {
      case BlockResponse response -> {
        Hash leaf = response.block().commitment();
        yield blocks.containsKey(new SentRequest(from, leaf, false))
            || blocks.containsKey(new SentRequest(from, leaf, true));
      }
      case Report report -> nonce.equals(Optional.of(report.nonce()));
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          true;
    };
  }

  /** Ends a request at its first verified answer, so that copies cannot fill the memory. */
  synchronized void answered(PeerId from, BlockResponse response) {
    Hash leaf = response.block().commitment();
    if (blocks.remove(new SentRequest(from, leaf, false)) == null
        || !response.payload().isEmpty()) {
      blocks.remove(new SentRequest(from, leaf, true));
    }
  }

  private static final class Bounded<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1L;

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
      return size() > CAPACITY;
    }
  }
}
