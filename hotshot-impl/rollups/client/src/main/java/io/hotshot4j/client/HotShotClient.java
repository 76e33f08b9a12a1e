package io.hotshot4j.client;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client of one network's HTTP API that does not trust the nodes. It uses one node at a time and
 * switches to the next if that node fails, lies, lags or does not get transactions decided.
 *
 * <p>This class is thread-safe. Methods that query a node block. If the calling thread is
 * interrupted, they throw a {@link ClientException} and leave its interrupt status set.
 */
public final class HotShotClient implements AutoCloseable {
  private final Network network;
  private final List<URI> uris;
  private final Supplier<List<URI>> further;
  private final Connections connections;
  private final ClientTimeouts timeouts;
  private final ClientListener listener;
  private final Optional<String> token;
  private final FailoverList failover;
  private final OverdueWatch overdue;
  private final ProvenHeight heights;
  private final AsyncSubmissions submissions;

  private HotShotClient(
      Network network,
      List<URI> uris,
      Supplier<List<URI>> further,
      Connections connections,
      ClientTimeouts timeouts,
      ClientListener listener,
      Optional<String> token) {
    this.network = network;
    this.uris = uris;
    this.further = further;
    this.connections = connections;
    this.timeouts = timeouts;
    this.listener = listener;
    this.token = token;
    this.failover =
        new FailoverList(
            uris.stream()
                .map(uri -> new NodeConnection(uri, connections, network, timeouts, token))
                .toList(),
            further,
            uri -> new NodeConnection(uri, connections, network, timeouts, Optional.empty()),
            listener,
            System::nanoTime);
    this.overdue =
        new OverdueWatch(
            failover, connections, timeouts, System::nanoTime, connections::executeVerifying);
    this.heights =
        new ProvenHeight(failover, timeouts, connections::executeVerifying, System::nanoTime);
    this.submissions = new AsyncSubmissions(failover, connections, timeouts, overdue);
  }

  /**
   * Creates a client for the network with this genesis.
   *
   * @param nodes the base URLs of one or more nodes, such as {@code http://localhost:20001}, in the
   *     order in which to try them
   * @throws IllegalArgumentException if an address is not an HTTP or HTTPS URL
   */
  public static HotShotClient of(Genesis genesis, List<URI> nodes) {
    return of(genesis, nodes, ClientTimeouts.DEFAULT);
  }

  static HotShotClient of(Genesis genesis, List<URI> nodes, ClientTimeouts timeouts) {
    Network network = new Network(genesis, Network.defaultScheme());
    return new HotShotClient(
        network,
        checked(nodes),
        List::of,
        new Connections(),
        timeouts,
        new ListenerLog(),
        Optional.empty());
  }

  /**
   * Creates a client by fetching the genesis from the nodes and verifying it against this hash.
   *
   * @throws ClientException if no node returns a genesis with this hash. If every node returns
   *     another one, its cause is an {@link IllegalArgumentException}
   * @throws IllegalArgumentException in the same cases as {@link #of}
   */
  public static HotShotClient connect(Hash genesis, List<URI> nodes) {
    List<URI> uris = checked(nodes);
    Connections connections = new Connections();
    try {
      Network network =
          new Network(
              GenesisFetch.run(genesis, uris, connections, ClientTimeouts.DEFAULT),
              Network.defaultScheme());
      return new HotShotClient(
          network,
          uris,
          List::of,
          connections,
          ClientTimeouts.DEFAULT,
          new ListenerLog(),
          Optional.empty());
    } catch (RuntimeException e) {
      connections.close();
      throw e;
    }
  }

  static List<URI> checked(List<URI> nodes) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("a client needs the address of at least one node");
    }
    for (URI node : nodes) {
      if (!isNodeUrl(node)) {
        throw new IllegalArgumentException(
            "'"
                + NodeUrls.shown(node)
                + "' is not the address of a node, such as http://localhost:20001:"
                + " it needs http or https and a host, and must have no query or fragment");
      }
    }
    return List.copyOf(nodes);
  }

  static boolean isNodeUrl(URI node) {
    boolean isHttp = "http".equals(node.getScheme()) || "https".equals(node.getScheme());
    return isHttp && Http.hasHost(node) && node.getQuery() == null && node.getFragment() == null;
  }

  /**
   * Returns a client that also fails over to a changing list of nodes, such as the validators
   * registered in a staking contract on L1. They never get the {@linkplain #withToken token}. If
   * the list changes while one of them is in use, the client goes on with the list's first entry,
   * so rotating the list keeps any one of them from withholding submissions for long. After a
   * minute among them, the client tries its own nodes again. Both clients share their connections.
   *
   * @param nodes returns the current base URLs without blocking; the client connects to any of them
   *     that is an HTTP or HTTPS URL, so remove those that it must not reach
   */
  public HotShotClient withFurtherNodes(Supplier<List<URI>> nodes) {
    return new HotShotClient(
        network, uris, Objects.requireNonNull(nodes), connections, timeouts, listener, token);
  }

  /** Returns a copy with this listener. They share connections, so closing one closes both. */
  public HotShotClient withListener(ClientListener listener) {
    return new HotShotClient(network, uris, further, connections, timeouts, listener, token);
  }

  /**
   * Returns a copy that sends this bearer token with submissions. Both share their connections, so
   * closing one closes both.
   *
   * @param token a token issued by the operator of the nodes
   * @throws IllegalArgumentException if the token is not printable ASCII without spaces, or is
   *     empty, or if a node's URL is neither HTTPS nor on loopback
   */
  public HotShotClient withToken(String token) {
    Http.requireSafeForToken(uris, "HotShotClient.withPlainTextToken");
    return withPlainTextToken(token);
  }

  /**
   * Like {@link #withToken}, but also sends the token over plain HTTP to other machines. Anyone on
   * the path can read it.
   */
  public HotShotClient withPlainTextToken(String token) {
    if (!token.matches("[!-~]+")) {
      throw new IllegalArgumentException("a token must be printable ASCII without spaces");
    }
    return new HotShotClient(
        network, uris, further, connections, timeouts, listener, Optional.of(token));
  }

  /**
   * Returns a copy that verifies certificates with this scheme, which must be the network's. The
   * default is {@code Ed25519.quorumScheme()}. Closing either client closes both.
   */
  public HotShotClient withQuorumScheme(QuorumScheme scheme) {
    Network other = network.with(Objects.requireNonNull(scheme));
    return new HotShotClient(other, uris, further, connections, timeouts, listener, token);
  }

  /**
   * Returns a copy that accepts only the chain that contains this checkpoint, whatever the
   * committees up to it sign. Closing either client closes both.
   *
   * @param checkpoint from a trusted source, such as {@link #checkpoint} of an earlier run
   */
  public HotShotClient withCheckpoint(Checkpoint checkpoint) {
    return new HotShotClient(
        network.with(checkpoint), uris, further, connections, timeouts, listener, token);
  }

  /**
   * Returns a checkpoint at the latest epoch-ending block that this client has verified, or else
   * the checkpoint that it was given. Store it with a stream's cursor, for {@link #withCheckpoint}
   * after a restart. Does not block.
   */
  public Optional<Checkpoint> checkpoint() {
    return network.latestCheckpoint();
  }

  /**
   * Fetches the end-of-epoch proofs that the current node has and this client lacks, and returns
   * all verified epochs. The result stays current. A node that lags or lies may withhold later
   * epochs, but the epoch of each block that this client has returned is included.
   *
   * @throws ClientException if no node responds
   */
  public EpochHistory epochs() {
    return ask(NodeConnection::epochs);
  }

  /** Returns the network's genesis. */
  public Genesis genesis() {
    return network.genesis();
  }

  /**
   * Submits a transaction and returns its hash. The node proposes it until it is decided.
   * Resubmitting it returns the same hash, and has no effect on a node that remembers it. A later
   * resubmission or a faulty leader can repeat it, so consumers need their own replay protection.
   *
   * <p>Concurrent submissions share requests. A lone submission is sent at once.
   *
   * <p>A node may drop what it has accepted. The client then switches to the next node after about
   * 10 seconds, but it does not submit the transaction again: that is the caller's decision.
   *
   * @param namespace the transaction's namespace, an unsigned number
   * @throws ClientException if no node accepts the transaction
   */
  public Hash submit(long namespace, Bytes payload) {
    Transaction transaction = new NamespacedTransaction(namespace, payload).toTransaction();
    return ask(node -> {
      long sentAt = overdue.now();
      CompletableFuture<Hash> sent = node.submit(transaction);
      try {
        Hash hash = Connections.await(sent);
        overdue.accepted(node, hash, sentAt);
        return hash;
      } finally {
        sent.cancel(true); // Withdraws the transaction after an interrupt.
      }
    });
  }

  /**
   * Submits a transaction like {@link #submit}, without waiting for a node. Pending submissions
   * share requests, and may be ordered differently from the calls. If no node accepts a transaction
   * and a pool was full, it is retried for about 10 seconds.
   *
   * <p>This method blocks while 32 MiB of submissions are pending. Callbacks of the result run on
   * the client's threads and should not block; there, a submission fails instead of waiting for
   * room. Cancelling the result stops failover and retries, but a node may still get the
   * transaction.
   *
   * @param namespace the transaction's namespace, an unsigned number
   * @return the hash, or a {@link ClientException} if no node accepts the transaction, the calling
   *     thread is interrupted, or the client is closed meanwhile
   */
  public CompletableFuture<Hash> submitAsync(long namespace, Bytes payload) {
    requireOpen();
    return submissions.submit(new NamespacedTransaction(namespace, payload).toTransaction());
  }

  /**
   * Returns the status of a transaction. A status of decided is verified; pending and unknown are
   * only the current node's claim. A node that cannot tell yet is skipped.
   *
   * @throws ClientException if no node responds, or none can tell
   * @throws UpgradeRequiredException if a node names a block of an unknown protocol version
   */
  public TransactionStatus status(Hash transaction) {
    TransactionStatus status = ask(node -> node.status(transaction));
    if (status.isDecided()) {
      overdue.decided(transaction);
      heights.proven(status.height());
    }
    return status;
  }

  /**
   * Returns the height of the latest block that a node has proven. It is at least the current
   * node's height, and is compared with that of other nodes. Later blocks may exist. Blocks of an
   * unknown protocol version cannot be verified, so their height is the current node's claim.
   *
   * @throws ClientException if no node proves its height
   */
  public long height() {
    requireOpen();
    Runnable awaitOthers = heights.askOthers();
    ProvenHeight.Report report = ask(heights::ask);
    run(report.node().uri(), awaitOthers);
    return heights.accept(report);
  }

  /**
   * Returns the length of the largest payload that fits into a block of the latest verified epoch.
   * Nodes may accept less. It sends no request, so call {@link #epochs} to learn of raised limits.
   */
  public int maxPayloadBytes() {
    // A block also holds the number of transactions and the length of each.
    return network.finality().epochs().latest().limits().maxBlockBytes()
        - 2 * Integer.BYTES
        - NamespacedTransaction.PREFIX_LENGTH;
  }

  /**
   * Returns the verified block at a height, or throws a {@link ClientException} if no node has it.
   * With a data availability (DA) committee, its header may commit to a payload that turned out to
   * be invalid and is never delivered: see {@link #settled}.
   */
  public Block block(long height) {
    return ask(node -> node.block(height));
  }

  /**
   * Returns a final block in the form that contracts on L1 verify. That is the block itself, unless
   * it is void, meaning that its header commits to a payload that no node delivers: then it is a
   * copy with an empty payload. Only a network with a DA committee has void blocks.
   *
   * @throws ClientException if no node proves either form
   */
  public Block settled(Block block) {
    return network.hasDaCommittee() ? ask(node -> node.settled().entry(block)).form() : block;
  }

  /**
   * Returns the verified Merkle root over all blocks before {@code block}, which members sign at
   * that final block. It is the header's state commitment or, with a DA committee, the root of the
   * tree over the blocks' {@link #settled} forms.
   *
   * @throws ClientException if no node proves it. Without a DA committee, none can for an EVM block
   *     or the empty block of a late leader, whose headers lack the root
   */
  public Hash rootBelow(Block block) {
    if (network.hasDaCommittee()) {
      return ask(node -> node.settled().entry(block)).rootBelow();
    }
    if (block.height().value() > 0) {
      auditPath(block(block.height().value() - 1), block); // Shows that the header has the root.
    }
    return block.header().stateCommitment();
  }

  /**
   * Returns the verified Merkle path from the {@link #settled} form of {@code older} to the
   * {@linkplain #rootBelow root over the blocks before} {@code newer}, as contracts on L1 need it,
   * or throws a {@link ClientException}.
   */
  public List<Hash> auditPath(Block older, Block newer) {
    return ask(node ->
        network.hasDaCommittee()
            ? node.settled().auditPath(older, newer)
            : node.auditPath(older, newer));
  }

  /**
   * Opens a stream of a namespace's transactions.
   *
   * @param namespace an unsigned number
   * @param from the height of the first block: 0 for all blocks, or the cursor of an earlier stream
   */
  public NamespaceStream stream(long namespace, long from) {
    return new NamespaceStream(namespace, from, connections, failover, timeouts, this::verified);
  }

  private void verified(NamespaceBlocks blocks) {
    overdue.decided(blocks.transactions());
    heights.proven(blocks.until() - 1);
  }

  /**
   * Opens a stream of the messages sent to the chain's inbox contract on L1, with their senders. It
   * reads the namespace reserved for them, but ignores blocks whose headers do not record how far
   * the chain has followed L1, because there anyone may have submitted to that namespace. With a DA
   * committee, it also ignores blocks whose headers do not announce a batch of L1 messages. The
   * stream has no messages until the network follows an inbox.
   *
   * @param from the height of the first block: 0 for all blocks, or the cursor of an earlier stream
   */
  public L1MessageStream l1Messages(long from) {
    return new L1MessageStream(stream(L1Entry.NAMESPACE, from), from);
  }

  /** Sends a request to one node after another, and returns the first successful answer. */
  private <T> T ask(Function<NodeConnection, T> question) {
    requireOpen();
    Round round = new Round(failover);
    while (true) {
      try {
        T answer = call(round.node().uri(), () -> question.apply(round.node()));
        round.succeeded();
        return answer;
      } catch (NodeFault e) {
        if (!round.failed(e)) {
          throw round.failure();
        }
      }
    }
  }

  private void requireOpen() {
    if (connections.isClosed()) {
      throw new IllegalStateException("the client is closed");
    }
  }

  /**
   * Makes a blocking call to a node. It throws only a {@link NodeFault} or a {@link
   * ClientException}.
   */
  static <T> T call(URI node, Supplier<T> call) {
    try {
      return call.get();
    } catch (NodeFault e) {
      throw e;
    } catch (RuntimeException e) {
      throw e instanceof CancellationException && Thread.currentThread().isInterrupted()
          ? new ClientException(node, "interrupted during the request", new InterruptedException())
          : unanswered(node, FutureFailures.cause(e));
    }
  }

  /** Like {@link #call}, without a result. */
  static void run(URI node, Runnable call) {
    call(
        node,
        () -> {
          call.run();
          return true;
        });
  }

  /** Returns the exception for a failure that is not the node's fault. */
  static ClientException unanswered(URI node, Throwable cause) {
    return cause instanceof CancellationException
        ? new ClientException(node, "the client was closed during the request", cause)
        : new ClientException(node, "the request failed: " + FailureText.describe(cause), cause);
  }

  /**
   * Cancels all requests, pending submissions and streams of this client, and waits for its threads
   * to end.
   */
  @Override
  public void close() {
    connections.close();
  }
}
