package io.hotshot4j.client;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.light.RangeProof;
import io.hotshot4j.light.TransactionProof;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Sends requests to one node, and verifies the chain data in its responses. Data that fails
 * verification causes a {@link NodeFault}. A request blocks, unless its method returns a future.
 * Thread-safe.
 */
final class NodeConnection {
  /**
   * The size limit of a genesis. One with the largest committee and the longest application data is
   * smaller.
   */
  private static final int GENESIS_BYTES = 2 << 20;

  /**
   * The bytes that a response may have beyond one whole block. They cover up to 1 MiB of other
   * blocks, and a certificate of up to 1 MiB.
   */
  private static final int PROOF_BYTES = 6 << 20;

  static final int SMALL_BYTES = 64 * 1024;
  private static final int MAX_BLOCKS = 10_000;
  private static final String BINARY = "application/octet-stream";

  /**
   * The {@code User-Agent} header of requests. Nodes of release 8 refuse the JDK's default value.
   */
  private static final String USER_AGENT = "hotshot-client/3";

  private final URI uri;
  private final Connections connections;
  private final Network network;
  private final ClientTimeouts timeouts;
  private final Optional<String> token;
  private final SubmitQueue submissions;

  /** Whether the node has returned this network's genesis since it last failed. */
  private volatile boolean isMember;

  /**
   * The latest fetch of end-of-epoch proofs from this node; only one runs at a time. Guarded by
   * this.
   */
  private Future<?> fetching = CompletableFuture.completedFuture(null);

  NodeConnection(
      URI uri,
      Connections connections,
      Network network,
      ClientTimeouts timeouts,
      Optional<String> token) {
    this.uri = uri;
    this.connections = connections;
    this.network = network;
    this.timeouts = timeouts;
    this.token = token;
    this.submissions =
        new SubmitQueue(
            new SubmitRoutes(this::post),
            connections::execute,
            System::nanoTime,
            timeouts.longestPause());
  }

  SettledReads settled() {
    return new SettledReads(this, network, timeouts);
  }

  URI uri() {
    return uri;
  }

  /** Names the node in messages, without the secrets of its URL. */
  @Override
  public String toString() {
    return NodeUrls.shown(uri);
  }

  /**
   * Makes the next request check the node's genesis again. After a failure, another node may answer
   * at this URL.
   */
  void doubt() {
    isMember = false;
  }

  /** Fetches a node's genesis, without checking which network it belongs to. */
  static Genesis genesis(URI uri, Connections connections, Duration timeout) {
    Answer answer = connections.send(request(uri, "config/genesis"), GENESIS_BYTES, timeout);
    return decode(successful(answer), Genesis::decode);
  }

  /**
   * Submits a transaction. It fails with a {@linkplain NodeFault#refusal refusal} if the node says
   * that the transaction itself is at fault.
   */
  CompletableFuture<Hash> submit(Transaction transaction) {
    return submissions.submit(transaction);
  }

  private CompletableFuture<Answer> post(String route, byte[] body) {
    HttpRequest.Builder request =
        request(uri, route)
            .header("Content-Type", BINARY)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    token.ifPresent(known -> request.header("Authorization", "Bearer " + known));
    return CompletableFuture.supplyAsync(
        () -> ask(request, SMALL_BYTES, timeouts.answer()), connections::execute);
  }

  /** Fetches the height of the node's latest block, which is an unverified claim. */
  long height() {
    Answer answer = ask(request(uri, "status/block-height"), SMALL_BYTES, timeouts.answer());
    String height = successful(answer).text().strip();
    if (!height.matches("[0-9]{1,18}")) {
      throw NodeFault.of("the block height is not a number: " + answer.problem());
    }
    return Long.parseLong(height);
  }

  /** Starts {@link #height} in the background. */
  CompletableFuture<Long> heightLater() {
    return CompletableFuture.supplyAsync(this::height, connections::execute);
  }

  /** Fetches a transaction's status, and verifies the proof if it is decided. */
  TransactionStatus status(Hash transaction) {
    Answer answer =
        ask(request(uri, "submit/status/" + transaction), SMALL_BYTES, timeouts.answer());
    return switch (decode(successful(answer), bytes -> new CanonicalReader(bytes).u8())) {
      case 0 -> TransactionStatus.UNKNOWN;
      case 1 -> TransactionStatus.PENDING;
      default -> TransactionStatus.decided(place(transaction));
    };
  }

  /** Fetches and verifies the height at which a transaction was decided. */
  private long place(Hash transaction) {
    Answer answer = askForProof("availability/transaction/hash/" + transaction, timeouts.answer());
    return decode(successful(answer), bytes -> provenPlace(transaction, bytes));
  }

  private long provenPlace(Hash transaction, Bytes answer) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(answer);
    Block block = Block.read(reader);
    CommitProof finality =
        CommitProof.read(
            new CanonicalReader(reader.bytes(reader.remaining(), "length of a commit proof")));
    reader.bytes(reader.remaining(), "length of a transaction");
    if (!TransactionProof.read(reader).verify(transaction, block.header().payloadCommitment())
        || !isFinal(block, Optional.of(finality))
        || network.hasDaCommittee() && !settled().entry(block).form().equals(block)) {
      throw NodeFault.of(
          "the node failed to prove that transaction " + transaction + " is decided");
    }
    return block.height().value();
  }

  boolean isFinal(Block block, Optional<CommitProof> proof) {
    Leaf leaf = block.leaf();
    FinalityVerifier verifier = network.finality();
    Optional<Ancestry> ancestry = evidence(FinalityVerifier.epochAfter(block), leaf.height(), leaf);
    requireWithinLimits(block);
    return ancestry
        .map(known -> known.proof().verify(leaf, known.end()))
        .or(() -> proof.map(it -> verifier.isFinal(leaf, it)))
        .orElseGet(() -> verifier.isGenesis(leaf));
  }

  /** Refuses a block that exceeds the limits of its epoch, which the client must already know. */
  private void requireWithinLimits(Block block) {
    NodeFault.refuse(
        network.finality().epochs().at(block.height()).limits().objectionTo(block.header()));
  }

  /**
   * Fetches and verifies all epochs that the node has, and returns the client's verified epochs.
   */
  EpochHistory epochs() {
    confirmNetwork();
    fetchEnds(EndsFetch.ALL);
    return network.finality().epochs();
  }

  /**
   * Fetches the end-of-epoch proofs that the client needs to know the committee of {@code epoch},
   * as far as the node has them.
   */
  void learn(Epoch epoch) {
    if (!network.finality().knows(epoch)) {
      fetchEnds(epoch);
    }
  }

  void requireKnown(Epoch epoch) {
    if (!network.finality().knows(epoch)) {
      throw NodeFault.of(
          "the node claims epoch %s, but does not prove the end of epoch %s"
              .formatted(epoch, network.finality().epochs().latest().epoch()));
    }
  }

  /**
   * Fetches end-of-epoch proofs up to {@code target}. It first waits for any fetch in progress,
   * which may stop at a lower epoch. Callers share a fetch and its failure, so it has its own
   * thread.
   */
  private void fetchEnds(Epoch target) {
    fetchInProgress().ifPresent(Connections::await);
    Connections.await(startOrJoin(target));
  }

  private synchronized Optional<Future<?>> fetchInProgress() {
    return fetching.isDone() ? Optional.empty() : Optional.of(fetching);
  }

  private synchronized Future<?> startOrJoin(Epoch target) {
    if (network.finality().knows(target)) {
      return CompletableFuture.completedFuture(null);
    }
    if (fetching.isDone()) {
      var fetch =
          new EndsFetch(uri, connections, network.finality(), target, timeouts, System::nanoTime);
      fetching = connections.startVerifying(Executors.callable(fetch::run));
    }
    return fetching;
  }

  /**
   * A node's unverified Merkle proof that a block is an ancestor of the verified block {@code end},
   * usually the last block of an epoch.
   */
  record Ancestry(BlockProof proof, Block end) {}

  /**
   * Fetches the additional proofs needed to verify the blocks of a response: the end-of-epoch
   * proofs up to {@code epoch} and, if {@code last} is below the last block of an ended epoch, the
   * proof that it is an ancestor of that block. The certificate of a former committee does not
   * count.
   *
   * @param first the height of the response's first block
   */
  Optional<Ancestry> evidence(Epoch epoch, BlockHeight first, Leaf last) {
    FinalityVerifier verifier = network.finality();
    learn(epoch);
    network.requireSupported(first);
    requireKnown(epoch);
    return verifier
        .endAbove(last)
        .filter(_ -> !verifier.isGenesis(last))
        .map(end -> new Ancestry(claimedPath(last, end), end));
  }

  private BlockProof claimedPath(Leaf leaf, Block end) {
    Answer answer =
        askForProof("block-state/" + end.height() + "/" + leaf.height(), timeouts.answer());
    return decode(successful(answer), NodeConnection::path);
  }

  /**
   * Fetches and verifies the Merkle path from {@code older} to the root over earlier blocks in the
   * header of {@code newer}.
   */
  List<Hash> auditPath(Block older, Block newer) {
    BlockProof claim = claimedPath(older.leaf(), newer);
    if (!claim.verify(older.leaf(), newer)) {
      throw NodeFault.of("the audit path is false");
    }
    return claim.path();
  }

  /**
   * Fetches and verifies the block at a height. It asks for namespace 0, since the proof of any
   * namespace proves the block.
   */
  Block block(long height) {
    if (network.hasDaCommittee()) {
      return settled().block(height);
    }
    String path = "availability/block/" + height + "/" + (height + 1) + "/namespace/0?wait=0";
    Answer answer = askForProof(path, timeouts.answer());
    return checked(0, height, successful(answer)).contents().getFirst().block();
  }

  /**
   * Decodes the audit path in a response. It skips the two blocks and the commit proof, because the
   * client has its own.
   */
  private static BlockProof path(Bytes answer) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(answer);
    Block.read(reader);
    Block.read(reader);
    reader.bytes(reader.remaining(), "length of a commit proof");
    return BlockProof.read(reader);
  }

  /** Verified blocks with their headers, and the sender and length of the response. */
  record Batch(NamespaceBlocks blocks, List<RangeProof.Content> contents, URI node, int bytes) {}

  /**
   * Fetches one namespace's transactions in a range of blocks.
   *
   * @param from the first height
   * @param wait how long the node may wait for the first block
   * @return as many blocks as it gives at once; none if it has none from that height on
   */
  Optional<Batch> blocks(long namespace, long from, Duration wait) {
    network.requireSupported(height(from));
    if (network.hasDaCommittee()) {
      return settled().blocks(namespace, from, from + MAX_BLOCKS, wait);
    }
    String path =
        "availability/block/%d/%d/namespace/%s?wait=%d"
            .formatted(from, from + MAX_BLOCKS, Long.toUnsignedString(namespace), wait.toMillis());
    Answer answer = askForProof(path, wait.plus(timeouts.answer()));
    return answer.isNotFound("unknown_height")
        ? Optional.empty()
        : Optional.of(checked(namespace, from, successful(answer)));
  }

  static BlockHeight height(long value) {
    return new BlockHeight(Math.min(value, View.MAX_VALUE));
  }

  private Batch checked(long namespace, long from, Answer answer) {
    RangeProof range =
        decode(
            answer,
            bytes -> {
              CanonicalReader reader = new CanonicalReader(bytes);
              RangeProof read = RangeProof.read(reader);
              reader.end();
              return read;
            });
    NodeFault.refuse(
        evidence(range.epoch(), height(from), range.last())
            .map(known -> range.objection(namespace, from, known.proof(), known.end()))
            .orElseGet(() -> range.objection(namespace, from, network.finality())));
    return batch(from, range, answer);
  }

  Batch batch(long from, RangeProof range, Answer answer) {
    List<OrderedTransaction> transactions = new ArrayList<>();
    for (RangeProof.Content content : range.blocks()) {
      requireWithinLimits(content.block());
      int index = 0;
      for (Transaction transaction : content.transactions()) {
        transactions.add(ordered(content.block(), index++, transaction));
      }
    }
    return new Batch(
        new NamespaceBlocks(from, range.until(), transactions),
        range.blocks(),
        uri,
        answer.body().length);
  }

  /**
   * Converts a transaction, and copies its payload so that it does not keep the whole response in
   * memory.
   */
  private static OrderedTransaction ordered(Block block, int index, Transaction transaction) {
    Bytes bytes = transaction.bytes();
    int prefix = NamespacedTransaction.PREFIX_LENGTH;
    return new OrderedTransaction(
        block.height().value(),
        index,
        block.header().timestampMillis(),
        Bytes.wrap(bytes.slice(prefix, bytes.length() - prefix).toByteArray()),
        transaction.hash());
  }

  Answer askForProof(String path, Duration timeout) {
    // The block may be of an epoch with higher limits, which this client learns from the answer.
    return ask(request(uri, path), Genesis.MOST_BLOCK_BYTES + PROOF_BYTES, timeout);
  }

  private Answer ask(HttpRequest.Builder request, int maxBytes, Duration timeout) {
    confirmNetwork();
    return connections.send(request, maxBytes, timeout);
  }

  /** Checks that the node has this network's genesis, unless that is known. */
  private void confirmNetwork() {
    if (!isMember) {
      network.requireSame(genesis(uri, connections, timeouts.answer()));
      isMember = true;
    }
  }

  static HttpRequest.Builder request(URI uri, String path) {
    return Http.request(uri, "/v0/" + path)
        .header("Accept", BINARY)
        .header("User-Agent", USER_AGENT);
  }

  static Answer successful(Answer answer) {
    if (!answer.isSuccess()) {
      throw NodeFault.of(answer.problem());
    }
    return answer;
  }

  interface Decoder<T> {
    T decode(Bytes bytes) throws DecodeException;
  }

  static <T> T decode(Answer answer, Decoder<T> decoder) {
    return decode(Bytes.wrap(answer.body()), decoder);
  }

  static <T> T decode(Bytes bytes, Decoder<T> decoder) {
    try {
      return decoder.decode(bytes);
    } catch (DecodeException e) {
      throw NodeFault.of("the response is malformed: " + e.getMessage());
    }
  }
}
