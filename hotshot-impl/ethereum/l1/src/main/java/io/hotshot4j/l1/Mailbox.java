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
 * The batch signatures that current members have sent during the last polls, unverified. They are
 * kept because another member may sign a batch before this one does. Thread-safe.
 */
final class Mailbox {
  /** For how many polls a signature or a batch is kept unless it is repeated. */
  static final int POLLS = 3;

  private final Map<PeerId, Map<BatchSignature, Long>> received = new HashMap<>();
  private long poll;
  private long dropped;
  private boolean hasNews;

  /** Begins a poll: forgets old signatures, and those of former members. */
  synchronized void advance(Committee committee) {
    poll++;
    hasNews = true;
    Set<PeerId> members = new HashSet<>();
    committee.members().forEach(member -> members.add(member.key().toPeerId()));
    received.keySet().retainAll(members);
    for (PeerId member : members) {
      received
          .computeIfAbsent(member, ignored -> new LinkedHashMap<>())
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
    } catch (DecodeException e) {
      dropped++;
    }
  }

  /** Returns whether a poll has begun or a signature has arrived since the last call. */
  synchronized boolean takeNews() {
    boolean had = hasNews;
    hasNews = false;
    return had;
  }

  synchronized List<BatchSignature> from(PublicKey member) {
    return List.copyOf(received.getOrDefault(member.toPeerId(), Map.of()).keySet());
  }

  /** Forgets everything from a member that has sent an invalid signature. */
  synchronized void reject(PublicKey member) {
    dropped++;
    received.computeIfPresent(member.toPeerId(), (peer, own) -> new LinkedHashMap<>());
  }

  /** Returns the highest L1 block number that each member has signed. */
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
