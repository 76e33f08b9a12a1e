package io.hotshot4j.examples.evmnode.exits;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Item;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Page;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Place;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Request;
import io.hotshot4j.light.TransactionProof;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the transfers in the blocks that this node has skipped. No proof shows that a list is
 * complete, so it reads that of every member. Not thread-safe.
 */
final class ExitFetch {
  private static final Logger LOG = LoggerFactory.getLogger(ExitFetch.class);
  private static final int FIRST_RETRY_TICKS = 10;
  private static final int LAST_RETRY_TICKS = 600;

  private final Exits exits;
  private final ExitExchange.Numbers numbers;
  private final BiConsumer<PeerId, ExitFrame> sender;
  private final Map<PeerId, Cursor> cursors = new HashMap<>();
  private long below;
  private long ticks;

  private record Cursor(Place place, long dueTick, int retryTicks) {
    static Cursor at(Place place) {
      return new Cursor(place, 0, FIRST_RETRY_TICKS);
    }
  }

  ExitFetch(Exits exits, ExitExchange.Numbers numbers, BiConsumer<PeerId, ExitFrame> sender) {
    this.exits = exits;
    this.numbers = numbers;
    this.sender = sender;
  }

  /** Sends the requests that are due to the other members. The chain must follow L1. */
  void tick(Set<PeerId> members) throws IOException, DecodeException {
    ticks++;
    Bytes exit = exits.address().orElse(Bytes.EMPTY);
    if (exit.isEmpty() || members.isEmpty() || !exits.needsFetch()) {
      return;
    }
    if (below == 0 || below < exits.skipped()) {
      below = exits.beginFetch();
      cursors.clear();
    }
    cursors.keySet().retainAll(members);
    for (PeerId member : members) {
      Cursor it = cursors.computeIfAbsent(member, _ -> Cursor.at(Place.FIRST));
      if (it.place().height() < below && it.dueTick() <= ticks) {
        sender.accept(member, new Request(exit, it.place(), below, exits.chain().height()));
        cursors.put(
            member,
            new Cursor(
                it.place(),
                ticks + it.retryTicks(),
                Math.min(2 * it.retryTicks(), LAST_RETRY_TICKS)));
      }
    }
    if (cursors.values().stream().allMatch(it -> it.place().height() >= below)) {
      exits.endFetch(below);
      LOG.info("this node has all members' proofs of withdrawals below block {}", below);
      cursors.clear();
      below = 0;
    }
  }

  /** Stores what is proven. If this throws, the page is requested again later. */
  void onPage(PeerId from, Page page) throws IOException, DecodeException {
    Cursor cursor = cursors.get(from);
    if (cursor == null
        || !cursor.place().equals(page.from())
        || !page.from().isBefore(page.next())
        || page.size() > exits.chain().height()
        || page.size() < exits.base()) {
      return;
    }
    Hash root = exits.chain().treeBelow(page.size()).root();
    for (Item item : page.items()) {
      Block block = item.transfer().block();
      if (!item.path().verify(block.leaf(), page.size(), root)) {
        throw new DecodeException("a block is not in this chain");
      }
      int index = provenIndex(item.transfer());
      // A copy does not prove the number, but its header has the execution block's hash.
      long number =
          numbers
              .of(block.header().stateCommitment())
              .orElseThrow(() -> new IOException("the execution client lacks a block"));
      exits.adopt(number, index, item, page.size());
    }
    cursors.put(from, Cursor.at(page.next()));
  }

  private int provenIndex(Exits.Transfer transfer) throws IOException, DecodeException {
    CanonicalReader in = new CanonicalReader(transfer.proof());
    TransactionProof proof = TransactionProof.read(in);
    in.end();
    Bytes entry = transfer.entry();
    if (entry.length() <= Long.BYTES
        || proof.namespace() != ExecutionBlock.TRANSACTIONS_NAMESPACE
        || !proof.verify(
            Transaction.of(entry).hash(), transfer.block().header().payloadCommitment())
        || !exits
            .address()
            .equals(
                Optional.of(
                    Exits.recipient(entry.slice(Long.BYTES, entry.length() - Long.BYTES))))) {
      throw new DecodeException("an entry is not one of its block's transfers to the exit address");
    }
    return proof.position();
  }
}
