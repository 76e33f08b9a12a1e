package io.hotshot4j.client;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.RangeProof;
import java.util.List;
import java.util.Optional;

/** Finds the L1 messages in consecutive verified blocks, and checks that they follow each other. */
final class L1Sequence {
  private final boolean startsAtGenesis;
  private final boolean hasDaCommittee;
  private Optional<L1Position> position = Optional.empty();

  L1Sequence(long from, boolean hasDaCommittee) {
    this.hasDaCommittee = hasDaCommittee;
    this.startsAtGenesis = from <= 1;
  }

  Optional<L1Position> position() {
    return position;
  }

  /**
   * Processes the next block, and returns the L1 messages that it delivers.
   *
   * @throws DecodeException if the block breaks the rules for delivering L1 messages, for example
   *     by skipping one
   */
  List<OrderedL1Message> add(RangeProof.Content content) throws DecodeException {
    Optional<L1Position> header = L1Position.ofHeader(content.block().header().application());
    if (header.isEmpty()) {
      return List.of(); // The namespace is ordinary data here, which anyone may have submitted.
    }
    List<Transaction> entries = content.transactions();
    // With a DA committee, no voter may have seen the payload of a header that announces nothing.
    boolean hasEntry =
        hasDaCommittee
            ? L1Position.announcesEntry(content.block().header().application())
            : !entries.isEmpty();
    if (!hasEntry) {
      require(position.equals(header) || isStartUnknown(), "its position moves without an entry");
      position = header;
      return List.of();
    }
    require(entries.size() == 1, "it has " + entries.size() + " entries");
    L1Batch batch = L1Entry.of(entries.getFirst()).batch();
    require(batch.position().equals(header.get()), "its entry does not lead to its position");
    long next = position.map(L1Position::next).orElse(0L);
    require(
        batch.first() == next || isStartUnknown(),
        "its entry starts with message %d instead of %d".formatted(batch.first(), next));
    require(
        position.map(known -> known.inbox().equals(batch.inbox())).orElse(true),
        "its entry is from another inbox");
    position = header;
    long height = content.block().height().value();
    return batch.messages().stream()
        .map(message -> new OrderedL1Message(height, batch.block(), message))
        .toList();
  }

  private boolean isStartUnknown() {
    return position.isEmpty() && !startsAtGenesis;
  }

  private static void require(boolean holds, String otherwise) throws DecodeException {
    if (!holds) {
      throw new DecodeException(otherwise);
    }
  }
}
