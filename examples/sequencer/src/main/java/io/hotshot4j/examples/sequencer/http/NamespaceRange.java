package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespaceTable;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.RangeProof;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.NamespaceReader;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Serves the transactions of one namespace (a rollup's ID) in a range of blocks, with one finality
 * proof for the whole range. A client that is up to date can long-poll for the next block, which
 * holds no thread.
 */
final class NamespaceRange {
  /** The size limit of a response. The block that reaches the limit is still included. */
  static final int ENOUGH_BYTES = 1 << 20;

  /** The most bytes read from storage for one response, however few of them are sent. */
  private static final int ENOUGH_READ = 32 << 20;

  /**
   * The longest time that a client may long-poll for the next block. It is below the timeouts of
   * proxies.
   */
  private static final int MAX_WAIT_MILLIS = 10_000;

  private final Chain chain;
  private final Handler answer;

  /**
   * Creates the route.
   *
   * @param large limits concurrent responses that read a whole payload
   */
  NamespaceRange(Chain chain, Throttle large) {
    this.chain = chain;
    this.answer = large.around(this::answer);
  }

  void register(RoutesConfig routes, String base) {
    routes.get(base + "/availability/block/{from}/{until}/namespace/{namespace}", this::range);
  }

  /** The requested namespace and range of block heights; {@code until} is exclusive. */
  record Span(long from, long until, long namespace) {
    static Span of(Context context) {
      long from = Parameters.height(context, "from");
      long until = Parameters.height(context, "until");
      long namespace = Parameters.namespace(context);
      if (from >= until) {
        throw ApiError.badRequest(
            "invalid_range",
            "the range from " + from + " until " + until + " (exclusive) must not be empty");
      }
      return new Span(from, until, namespace);
    }
  }

  static Duration waitOf(Context context) {
    return Duration.ofMillis(Parameters.query(context, "wait", MAX_WAIT_MILLIS));
  }

  private void range(Context context) throws Exception {
    long from = Span.of(context).from();
    Duration wait = waitOf(context);
    if (wait.isZero() || chain.reader().height() >= from) {
      answer.handle(context);
    } else {
      Deferred request = Deferred.of(context);
      context.future(() -> request.arrival(chain, from, wait).thenRun(() -> request.run(answer)));
    }
  }

  /**
   * Returns the proof of a namespace's transactions in the range, as far as the blocks are stored
   * and fit one response. A block with an invalid payload (a void block) is proven as empty instead
   * of ending the range.
   */
  RangeProof throughVoidBlocks(Span span) {
    List<RangeProof.Content> blocks = readStored(span, true);
    if (blocks.isEmpty()) {
      throw chain.unknown(span.from());
    }
    return finish(blocks);
  }

  private void answer(Context context) throws IOException {
    List<RangeProof.Content> blocks = read(Span.of(context));
    RangeProof proof = finish(blocks);
    if (Binary.isWanted(context)) {
      Binary.write(context, proof.write(new CanonicalWriter(ENOUGH_BYTES)).toBytes());
    } else {
      Json.write(context, ProofShapes.RangeAnswer.of(proof, chain.epochs()));
    }
  }

  private List<RangeProof.Content> read(Span span) {
    long from = span.from();
    List<RangeProof.Content> blocks = readStored(span, false);
    if (blocks.isEmpty()) {
      chain.provable(chain.block(from)); // Throws the reason, unless it has just arrived.
      blocks = readStored(span, false);
    }
    if (blocks.isEmpty()) {
      throw chain.unknown(from);
    }
    return blocks;
  }

  private List<RangeProof.Content> readStored(Span span, boolean throughVoid) {
    long from = span.from();
    long until = span.until();
    chain.requireKept(from, until);
    List<RangeProof.Content> blocks = new ArrayList<>();
    Budget budget = new Budget();
    for (long next = from; next < until && budget.isLeft(); next = from + blocks.size()) {
      List<NamespaceReader.Indexed> part = chain.reader().namespaces().read(next, until);
      if (!addTo(blocks, part, span.namespace(), throughVoid, budget)) {
        break;
      }
    }

    return blocks;
  }

  /** Counts the size of a response, and the bytes read to build it. */
  private static final class Budget {
    private int bytes;
    private int read;

    boolean isLeft() {
      return bytes < ENOUGH_BYTES && read < ENOUGH_READ;
    }
  }

  /** Appends blocks from {@code part}, and returns whether the caller should read further ones. */
  private boolean addTo(
      List<RangeProof.Content> blocks,
      List<NamespaceReader.Indexed> part,
      long namespace,
      boolean throughVoid,
      Budget budget) {
    for (NamespaceReader.Indexed block : part) {
      Optional<NamespaceTable> table =
          throughVoid ? block.table().or(() -> emptyIfVoid(block)) : block.table();
      if (table.isEmpty() || !budget.isLeft()) {
        return false;
      }
      List<Transaction> transactions = chain.reader().namespaces().transactions(block, namespace);
      RangeProof.Content content =
          new RangeProof.Content(block.block(), table.get().prove(namespace), transactions);
      blocks.add(content);
      budget.bytes += content.encodedLength();
      if (block.block().header().end().isPresent()) {
        return false; // A client that cannot verify the next epoch still gets all of this one.
      }
      budget.read += block.bytesRead() + (transactions.isEmpty() ? 0 : payloadLength(block));
    }
    return !part.isEmpty();
  }

  private Optional<NamespaceTable> emptyIfVoid(NamespaceReader.Indexed block) {
    return chain.reader().firstMissing(block.height(), block.height() + 1).isPresent()
        ? Optional.empty()
        : Optional.of(NamespaceTree.of(Payload.EMPTY).table());
  }

  private static int payloadLength(NamespaceReader.Indexed block) {
    return block.block().header().payloadLength();
  }

  /**
   * Builds the range's proof from the blocks, the later leaves up to the first that has a commit
   * proof of its own, and that commit proof.
   */
  private RangeProof finish(List<RangeProof.Content> blocks) {
    Leaf last = blocks.getLast().block().leaf();
    List<Leaf> above = new ArrayList<>();
    ArchivedBlock block = chain.block(last.height().value());
    Optional<CommitProof> proof = block.proof();
    // An ending block may lack a proof of its own, but clients have the end of its epoch.
    boolean isEnd = block.block().header().end().isPresent();
    while (!isEnd && proof.isPresent() && !proof.get().isAbout(block.block().commitment())) {
      block = chain.block(block.height() + 1);
      above.add(block.block().leaf());
      proof = block.proof();
    }
    return new RangeProof(blocks, above, proof);
  }
}
