package io.hotshot4j.l1;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The batches of L1 messages that this member has signed recently, with all members' verified
 * signatures on them. Thread-safe.
 */
final class SignedBatches {
  /** The number of L1 polls without a valid signature after which a member is reported missing. */
  private static final int POLLS_UNTIL_MISSING = 5;

  private static final Comparator<L1Batch> PROGRESS =
      Comparator.<L1Batch>comparingInt(batch -> batch.messages().size())
          .thenComparingLong(batch -> batch.block().number());

  private static final class Signed {
    final L1Batch batch;
    final Map<PublicKey, Signature> signatures = new HashMap<>();
    long poll;

    Signed(L1Batch batch) {
      this.batch = batch;
    }

    Optional<L1Entry> entry(Committee committee) {
      SortedMap<Integer, Signature> quorum = new TreeMap<>();
      long stake = 0;
      for (int i = 0; i < committee.size() && stake < committee.quorum(); i++) {
        Signature signature = signatures.get(committee.member(i).key());
        if (signature != null) {
          quorum.put(i, signature);
          stake += committee.member(i).stake();
        }
      }
      return stake < committee.quorum()
          ? Optional.empty()
          : Optional.of(new L1Entry(batch, quorum));
    }
  }

  private final Map<Hash, Signed> signed = new HashMap<>();

  /**
   * For each member, the number of the last L1 poll in which it sent a valid signature, or else of
   * the poll in which it joined the committee.
   */
  private final Map<PublicKey, Long> heard = new LinkedHashMap<>();

  private long poll;

  /**
   * Starts the next L1 poll: drops the batches that were not read in the last few polls, and
   * updates the set of members whose signatures are expected.
   */
  synchronized void advance(Committee committee) {
    poll++;
    signed.values().removeIf(old -> old.poll + Mailbox.POLLS <= poll);
    heard.keySet().removeIf(key -> committee.indexOf(key).isEmpty());
    committee.members().forEach(member -> heard.putIfAbsent(member.key(), poll));
  }

  synchronized void keep(Hash hash, L1Batch batch) {
    signed.computeIfAbsent(hash, _ -> new Signed(batch)).poll = poll;
  }

  /**
   * Returns whether a signature should be verified: its batch is known here and has none from that
   * signer yet. A repeat of a stored signature keeps the signer from being reported missing.
   */
  synchronized boolean wants(BatchSignature signature) {
    Signed known = signed.get(signature.batch());
    if (known != null && signature.signature().equals(known.signatures.get(signature.signer()))) {
      heard.replace(signature.signer(), poll);
    }
    return known != null && !known.signatures.containsKey(signature.signer());
  }

  /** Adds a verified signature. */
  synchronized void add(BatchSignature signature) {
    Signed known = signed.get(signature.batch());
    if (known != null) {
      known.signatures.put(signature.signer(), signature.signature());
      heard.replace(signature.signer(), poll);
    }
  }

  /** Returns a member's signatures on the stored batches, by batch hash. */
  synchronized Map<Hash, BatchSignature> by(PublicKey member) {
    Map<Hash, BatchSignature> all = new HashMap<>();
    signed.forEach((hash, known) -> {
      Signature signature = known.signatures.get(member);
      if (signature != null) {
        all.put(hash, new BatchSignature(member, known.batch.block().number(), hash, signature));
      }
    });
    return all;
  }

  /**
   * Returns, of the batches that a quorum has signed and that may follow {@code parent}, the one
   * with the most messages; empty if there is none.
   */
  synchronized Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
    return signed.values().stream()
        .filter(known -> L1Rules.objectionTo(known.batch, parent).isEmpty())
        .flatMap(known -> known.entry(committee).stream())
        .max(Comparator.comparing(L1Entry::batch, PROGRESS));
  }

  synchronized List<PublicKey> missing() {
    return heard.entrySet().stream()
        .filter(last -> last.getValue() + POLLS_UNTIL_MISSING <= poll)
        .map(Map.Entry::getKey)
        .toList();
  }
}
