package io.hotshot4j.l1;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Buffers the unverified signatures on L1 batches that committee members have sent during the last
 * few polls of L1. They are kept because another member may sign a batch before this one has read
 * it. Thread-safe.
 */
final class Mailbox {
  /** The number of L1 polls for which a signature or batch is kept, unless it is seen again. */
  static final int POLLS = 3;

  private final Map<PeerId, Map<BatchSignature, Long>> received = new HashMap<>();
  private long poll;
  private long dropped;
  private boolean hasNews;

  /** Starts the next L1 poll: drops expired signatures, and those of former committee members. */
  synchronized void advance(Committee committee) {
    poll++;
    hasNews = true;
    Set<PeerId> members = new HashSet<>();
    committee.members().forEach(member -> members.add(member.key().toPeerId()));
    received.keySet().retainAll(members);
    for (PeerId member : members) {
      received
          .computeIfAbsent(member, _ -> new LinkedHashMap<>())
          .values()
          .removeIf(seen -> seen + POLLS < poll);
    }
  }

  /**
   * Stores a member's signature, and ignores frames from non-members. If the member has sent more
   * than an honest one can, its oldest signature is dropped.
   */
  synchronized void offer(PeerId from, ByteBuffer frame) {
    Map<BatchSignature, Long> own = received.get(from);
    if (own == null) {
      return;
    }
    try {
      BatchSignature signature = BatchSignature.of(frame);
      if (!signature.signer().toPeerId().equals(from)) {
        throw new DecodeException("a member sends only its own signatures");
      }
      own.remove(signature);
      own.put(signature, poll);
      hasNews = true;
      if (own.size() > POLLS * received.size()) {
        own.remove(own.keySet().iterator().next());
      }
    } catch (DecodeException _) {
      dropped++;
    }
  }

  /** Returns whether an L1 poll has begun or a signature has arrived since the last call. */
  synchronized boolean takeNews() {
    boolean had = hasNews;
    hasNews = false;
    return had;
  }

  synchronized List<BatchSignature> from(PublicKey member) {
    return List.copyOf(received.getOrDefault(member.toPeerId(), Map.of()).keySet());
  }

  /**
   * Drops all buffered signatures of a member that has sent an invalid one, and counts the event.
   */
  synchronized void reject(PublicKey member) {
    dropped++;
    received.computeIfPresent(member.toPeerId(), (_, _) -> new LinkedHashMap<>());
  }

  /** Returns, for each member with a buffered signature, the highest L1 block number it signed. */
  synchronized List<Long> numbers() {
    return received.values().stream()
        .flatMap(
            own -> own.keySet().stream().map(BatchSignature::number).max(Long::compare).stream())
        .toList();
  }

  synchronized long dropped() {
    return dropped;
  }
}
