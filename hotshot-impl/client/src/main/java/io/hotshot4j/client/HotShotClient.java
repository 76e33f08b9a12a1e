package io.hotshot4j.client;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.NamespacedTransaction;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * A user of one network through the HTTP API of its nodes, none of which it trusts. It asks one of
 * them, and the next one after that fails, lies or lags.
 *
 * <p>Threads: any. A method that asks a node waits for it; if the thread is interrupted meanwhile,
 * it fails with a {@link ClientException} and the thread stays interrupted.
 */
public final class HotShotClient implements AutoCloseable {
  private final Network network;
  private final List<URI> uris;
  private final Connections connections;
  private final Pace pace;
  private final ClientListener listener;
  private final Optional<String> token;
  private final Ring ring;

  private HotShotClient(
      Network network,
      List<URI> uris,
      Connections connections,
      Pace pace,
      ClientListener listener,
      Optional<String> token) {
    this.network = network;
    this.uris = uris;
    this.connections = connections;
    this.pace = pace;
    this.listener = listener;
    this.token = token;
    this.ring =
        new Ring(
            uris.stream().map(uri -> new Node(uri, connections, network, pace, token)).toList(),
            listener);
  }

  /**
   * A client of the network with a genesis.
   *
   * @param nodes where nodes serve their API, such as {@code http://localhost:20001}; one or more,
   *     the first one is asked first
   * @throws IllegalArgumentException if a committee keeps the payloads of that network, or if a
   *     node is no HTTP address
   */
  public static HotShotClient of(Genesis genesis, List<URI> nodes) {
    return of(genesis, nodes, Pace.DEFAULT);
  }

  static HotShotClient of(Genesis genesis, List<URI> nodes, Pace pace) {
    Network network = new Network(genesis, Network.defaultScheme());
    return new HotShotClient(
        network, checked(nodes), new Connections(), pace, new ListenerLog(), Optional.empty());
  }

  /**
   * Fetches the genesis from a node and believes it if it has this hash.
   *
   * @throws ClientException if no node has such a genesis
   * @throws IllegalArgumentException as {@link #of} does
   */
  public static HotShotClient connect(Hash genesis, List<URI> nodes) {
    List<URI> uris = checked(nodes);
    Connections connections = new Connections();
    try {
      Network network = new Network(fetch(genesis, uris, connections), Network.defaultScheme());
      return new HotShotClient(
          network, uris, connections, Pace.DEFAULT, new ListenerLog(), Optional.empty());
    } catch (RuntimeException e) {
      connections.close();
      throw e;
    }
  }

  private static Genesis fetch(Hash wanted, List<URI> uris, Connections connections) {
    List<String> problems = new ArrayList<>();
    NodeFault last = NodeFault.of("not asked");
    for (URI uri : uris) {
      try {
        Genesis found = await(uri, Node.genesis(uri, connections, Pace.DEFAULT.answer()));
        if (found.hash().equals(wanted)) {
          return found;
        }
        last = NodeFault.of("its genesis is " + found.hash() + ", not " + wanted);
      } catch (NodeFault e) {
        last = e;
      }
      problems.add(uri + ": " + last.reason());
    }
    URI asked = uris.get(uris.size() - 1);
    throw new ClientException(
        asked, "no node gives the genesis " + wanted + ": " + String.join("; ", problems), last);
  }

  private static List<URI> checked(List<URI> nodes) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("a client needs the address of one node or more");
    }
    for (URI node : nodes) {
      boolean isHttp = "http".equals(node.getScheme()) || "https".equals(node.getScheme());
      if (!isHttp || node.getHost() == null || node.getQuery() != null) {
        throw new IllegalArgumentException(
            "'" + node + "' is not the address of a node, such as http://localhost:20001");
      }
    }
    return List.copyOf(nodes);
  }

  /**
   * The same client with a listener of its own. They share their connections: closing one closes
   * both.
   */
  public HotShotClient withListener(ClientListener listener) {
    return new HotShotClient(network, uris, connections, pace, listener, token);
  }

  /**
   * The same client for nodes that take transactions only from who has a token. They share their
   * connections: closing one closes both. Send a token over https only.
   *
   * @param token from the operator of the nodes
   * @throws IllegalArgumentException if it is empty or has characters that no token has
   */
  public HotShotClient withToken(String token) {
    if (!token.matches("[!-~]+")) {
      throw new IllegalArgumentException("a token is printable ASCII without spaces");
    }
    return new HotShotClient(network, uris, connections, pace, listener, Optional.of(token));
  }

  /**
   * Returns a copy that verifies certificates with this scheme, which must be the network's. The
   * default is {@code Ed25519.quorumScheme()}. Closing either client closes both.
   */
  public HotShotClient withQuorumScheme(QuorumScheme scheme) {
    Network other = new Network(genesis(), Objects.requireNonNull(scheme));
    return new HotShotClient(other, uris, connections, pace, listener, token);
  }

  /** What the network is. */
  public Genesis genesis() {
    return network.genesis();
  }

  /**
   * Submits a transaction, which its node then proposes until it is decided. Submitting it again
   * does no harm and gives the same hash.
   *
   * @param namespace whose it is, an unsigned number
   * @throws ClientException if no node takes it
   */
  public Hash submit(long namespace, Bytes payload) {
    Transaction transaction = new NamespacedTransaction(namespace, payload).toTransaction();
    return ask(node -> node.submit(transaction));
  }

  /**
   * What has become of a transaction. That it is decided is checked; that it is pending or unknown
   * is what the node in use says.
   *
   * @throws ClientException if no node answers
   */
  public TransactionStatus status(Hash transaction) {
    return ask(node -> node.status(transaction));
  }

  /**
   * Height of the last block that the node in use has, as it says.
   *
   * @throws ClientException if no node answers
   */
  public long height() {
    return ask(Node::height);
  }

  /**
   * What a namespace has from a height on.
   *
   * @param namespace an unsigned number
   * @param from height of the first block, 0 for all; or the cursor of an earlier stream
   */
  public NamespaceStream stream(long namespace, long from) {
    return new NamespaceStream(namespace, from, connections, ring, pace);
  }

  /** Asks one node after the other. Who refuses what the next one takes is left, too. */
  private <T> T ask(Function<Node, CompletableFuture<T>> question) {
    if (connections.isClosed()) {
      throw new IllegalStateException("the client is closed");
    }
    List<Node> order = ring.inOrder();
    NodeFault last = NodeFault.of("not asked");
    for (int i = 0; i < order.size(); i++) {
      Node node = order.get(i);
      try {
        T answer = await(node.uri(), question.apply(node));
        if (i > 0 && last.isRefusal()) {
          ring.leave(order.get(i - 1), node, last.reason() + ", and " + node.uri() + " does not");
        }
        return answer;
      } catch (NodeFault e) {
        last = e;
        if (!e.isRefusal()) {
          ring.leave(node, e.reason());
        }
      }
    }
    throw new ClientException(order.get(order.size() - 1).uri(), last.reason(), last);
  }

  private static <T> T await(URI node, CompletableFuture<T> answer) {
    try {
      return answer.get();
    } catch (InterruptedException e) {
      answer.cancel(true);
      Thread.currentThread().interrupt();
      throw new ClientException(node, "interrupted while it was asked", e);
    } catch (CancellationException e) {
      throw new ClientException(node, "the client was closed while it was asked", e);
    } catch (ExecutionException e) {
      Throwable cause = Connections.cause(e);
      if (cause instanceof NodeFault fault) {
        throw fault;
      }
      throw new ClientException(node, "asking it failed: " + cause, cause);
    }
  }

  /** Ends all requests and streams of this client, and returns when its threads have ended. */
  @Override
  public void close() {
    connections.close();
  }
}
