package io.hotshot4j.examples.evmnode.exits;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Item;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Page;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Place;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Request;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.ChainReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Answers a peer's request, from the copies and from the blocks that are still stored. */
record ExitPages(Exits exits) {
  private static final int MAX_BLOCKS = 1024;
  private static final int MAX_READ_BYTES = 8 << 20;

  /** A page exceeds this only if it has a single transfer. */
  private static final int PAGE_BYTES = 256 << 10;

  /** Returns nothing unless both nodes have a tree of the same size. */
  Optional<Page> answer(Request request) throws IOException, DecodeException {
    ChainReader chain = exits.chain();
    long size = Math.min(request.size(), chain.height());
    if (size < Math.max(request.below(), exits.base())) {
      return Optional.empty();
    }
    long oldest = chain.oldest();
    Place from = request.from();
    List<SortedMap<Integer, Exits.Transfer>> blocks = new ArrayList<>();
    long end = from.height();
    long read = 0;
    if (end < oldest) {
      end = Math.min(oldest, request.below());
      for (long number : exits.numbersFrom(from.height())) {
        SortedMap<Integer, Exits.Transfer> kept = exits.kept(number);
        Block block = Exits.blockOf(kept);
        if (block.height().value() >= end
            || blocks.size() == ExitFrame.MAX_ITEMS
            || read > MAX_READ_BYTES) {
          end = Math.min(end, block.height().value());
          break;
        }
        read += kept.values().stream().mapToLong(Exits.Transfer::length).sum();
        blocks.add(kept);
      }
    } else {
      for (;
          end < Math.min(request.below(), from.height() + MAX_BLOCKS) && read <= MAX_READ_BYTES;
          end++) {
        ArchivedBlock block =
            chain.blockAt(end).orElseThrow(() -> new IOException("a block has just been pruned"));
        read += block.block().header().payloadLength();
        blocks.add(Exits.transfersIn(block, request.exit()));
      }
    }
    return Optional.of(page(from, end, size, blocks));
  }

  private Page page(
      Place from, long end, long size, List<SortedMap<Integer, Exits.Transfer>> blocks)
      throws IOException, DecodeException {
    List<Item> items = new ArrayList<>();
    long bytes = 0;
    for (SortedMap<Integer, Exits.Transfer> block : blocks) {
      Optional<BlockProof> path =
          block.isEmpty() ? Optional.empty() : exits.path(Exits.blockOf(block), size);
      for (Map.Entry<Integer, Exits.Transfer> each : block.entrySet()) {
        Place place = new Place(each.getValue().block().height().value(), each.getKey());
        if (path.isPresent() && !place.isBefore(from)) {
          bytes += each.getValue().length();
          if (items.size() == ExitFrame.MAX_ITEMS || (bytes > PAGE_BYTES && !items.isEmpty())) {
            return new Page(from, place, size, items);
          }
          items.add(new Item(each.getValue(), path.get()));
        }
      }
    }
    return new Page(from, new Place(end, 0), size, items);
  }
}
