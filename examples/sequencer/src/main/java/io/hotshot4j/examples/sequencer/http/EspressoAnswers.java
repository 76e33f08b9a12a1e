package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.NamespaceEntry;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.NamespaceReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Converts stored blocks to the Espresso sequencer's JSON formats ({@link EspressoShapes}). */
record EspressoAnswers(Chain chain, BlockAnswers own, NodeGateway node) {
  /**
   * The size limit for the namespace tables (indexes of each payload's namespaces) in a response
   * that lists the headers of a time span. The list is cut off once it is reached.
   */
  private static final int WINDOW_TABLE_BYTES = 1 << 20;

  /** Returns the length of the chain in blocks, counting the genesis block. */
  long blockCount() {
    long latest = chain.reader().height();
    return latest == 0 && chain.reader().headerAt(0).isEmpty() ? 0 : latest + 1;
  }

  EspressoShapes.Header header(ArchivedBlock block) {
    return EspressoShapes.Header.of(
        block.block(), new EspressoShapes.Table(table(block)), epochOf(block), l1(block));
  }

  private Optional<L1Block> l1(ArchivedBlock block) {
    return new L1Positions(chain.reader()).after(block.block()).map(L1Position::block);
  }

  /**
   * Returns the list of a block's namespaces and their end offsets, in Espresso's encoding. Reads
   * the payload only if the block has several namespaces, or one that exceeds 32 bits.
   */
  private byte[] table(ArchivedBlock block) {
    int count = block.block().header().transactionCount();
    List<NamespaceEntry> entries = count == 0 ? List.of() : entries(block);
    if (entries.size() == 1 && EspressoEncoding.fitsTable(entries.getFirst().namespace())) {
      return EspressoEncoding.table(
          entries.getFirst().namespace(), count, block.block().header().payloadLength());
    }
    return EspressoEncoding.table(
        EspressoEncoding.byNamespace(entries.isEmpty() ? List.of() : transactions(block)));
  }

  private List<NamespaceEntry> entries(ArchivedBlock block) {
    return own.indexed(block).table().map(NamespaceTable::entries).orElse(List.of());
  }

  EspressoShapes.Window window(HeaderWindow.Span span) {
    List<EspressoShapes.Header> window = new ArrayList<>();
    long next = span.first();
    // Two headers at least, for clients that continue from the last one that they got.
    for (int bytes = 0;
        next < span.limit() && (bytes < WINDOW_TABLE_BYTES || window.size() < 2);
        next++) {
      EspressoShapes.Header header = header(chain.block(next));
      window.add(header);
      bytes += header.nsTable().bytes().length;
    }
    return new EspressoShapes.Window(
        window,
        chain.reader().blockAt(span.first() - 1).map(this::header).orElse(null),
        next < span.end() || next > span.latest() ? null : header(chain.block(next)));
  }

  EspressoShapes.BlockAnswer block(ArchivedBlock block) {
    return EspressoShapes.BlockAnswer.of(
        block.block(), transactions(block), epochOf(block), l1(block));
  }

  EspressoShapes.PayloadAnswer payload(ArchivedBlock block) {
    return EspressoShapes.PayloadAnswer.of(block.block(), transactions(block));
  }

  EspressoShapes.TransactionAnswer transaction(ArchivedBlock block, int index) {
    List<Transaction> all = transactions(block);
    Chain.requireIndex(block.height(), index, all.size());
    long namespace = NamespacedTransaction.namespaceOf(all.get(index));
    int first = index;
    while (first > 0 && NamespacedTransaction.namespaceOf(all.get(first - 1)) == namespace) {
      first--;
    }
    return EspressoShapes.TransactionAnswer.of(block.block(), all.get(index), index, index - first);
  }

  /** Returns every transaction of a block, in Espresso's JSON format. */
  Stream<EspressoShapes.TransactionAnswer> each(ArchivedBlock block) {
    List<Transaction> all = transactions(block);
    List<Stream<EspressoShapes.TransactionAnswer>> runs = new ArrayList<>();
    int first = 0;
    for (NamespaceEntry entry : entries(block)) {
      runs.add(each(block, all.subList(first, first + entry.count()), first));
      first += entry.count();
    }
    return runs.stream().flatMap(run -> run);
  }

  /** Returns a block's transactions in one namespace. Reads the payload only if there are any. */
  Stream<EspressoShapes.TransactionAnswer> each(ArchivedBlock block, long namespace) {
    NamespaceReader.Indexed indexed = own.indexed(block);
    return indexed.table().flatMap(table -> table.run(namespace)).stream()
        .flatMap(run ->
            each(block, chain.reader().namespaces().transactions(indexed, namespace), run.first()));
  }

  private static Stream<EspressoShapes.TransactionAnswer> each(
      ArchivedBlock block, List<Transaction> run, int first) {
    return IntStream.range(0, run.size())
        .mapToObj(
            at -> EspressoShapes.TransactionAnswer.of(block.block(), run.get(at), first + at, at));
  }

  private List<Transaction> transactions(ArchivedBlock block) {
    return chain.payload(block).transactions();
  }

  private Membership epochOf(ArchivedBlock block) {
    return chain.epochs().membership(block.block().leaf().epoch()).orElseThrow(node::notStarted);
  }
}
