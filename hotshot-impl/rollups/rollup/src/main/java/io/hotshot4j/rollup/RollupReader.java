package io.hotshot4j.rollup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.QueryResult;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Query;
import io.hotshot4j.state.typed.Table;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks a rollup's nodes about the state from some height on, with the failover of its {@link
 * RollupClient}. Each result says whether it is proven. Methods block, and throw a {@link
 * RequestException} if no node answers. Thread-safe.
 */
public final class RollupReader {
  /**
   * The most pages that one search for past calls reads. A search of a node's stored call outcomes
   * takes about 32 pages for each 256 MiB.
   */
  private static final int MAX_PAGES = 1_024;

  /** What has become of a deposit. */
  public enum DepositStatus {
    /** The state machine has not received the deposit yet. */
    PENDING,
    /** The state machine has accepted the deposit. */
    CREDITED,
    /** The state machine has refused the deposit, and its sender can claim it back on L1. */
    REFUNDED
  }

  private final RollupClient client;
  private final NodeRotation nodes;
  private final Agreement agreement;
  private final BlockHeight atLeast;

  RollupReader(RollupClient client, NodeRotation nodes, Agreement agreement, BlockHeight atLeast) {
    this.client = client;
    this.nodes = nodes;
    this.agreement = agreement;
    this.atLeast = atLeast;
  }

  /** Reads an entry of one of the state machine's tables, and verifies its proof. */
  public <K, V> QueryResult<Optional<V>> get(Table<K, V> table, K key) throws InterruptedException {
    RollupClient.Proven proven = client.prove(table.storeKey(key), atLeast);
    return new QueryResult<>(
        proven.value().map(table.values()::decode), proven.block().height(), true);
  }

  /** Reads a page of one of the state machine's tables, if the nodes expose it. It has no proof. */
  public <K, V> QueryResult<Scan.Page<K, V>> scan(Scan<K, V> scan) throws InterruptedException {
    return ask(
        path("tables/" + scan.table.name(), scan.parameters()),
        page -> Answers.rows(scan.table, page));
  }

  /**
   * Runs one of the queries that the rollup's program declares at a node. The answer has no proof.
   */
  public <A> QueryResult<A> query(Query<A> query) throws InterruptedException {
    @SuppressWarnings("unchecked") // It is the class of a Query<A>.
    var type = (Class<Query<A>>) query.getClass();
    Codec<A> answers = Codec.ofAnswer(type);
    String path =
        path(
            "queries/" + type.getSimpleName(), Map.of("args", Codec.of(type).encode(query).utf8()));
    return ask(path, response -> Answers.value(answers, response.field("value")));
  }

  /**
   * Simulates a call of the state machine at a node, without signing or submitting it. The state
   * can change before the real call runs.
   *
   * @throws RequestException as the call would fail, and never in doubt
   */
  public QueryResult<Applied<String>> simulate(Account caller, String call)
      throws InterruptedException {
    String path = path("simulations", Map.of("account", caller.toString()));
    return nodes.first(
        false,
        node -> Answers.unproven(nodes.post(node, path, Bytes.ofUtf8(call)), Submission::applied));
  }

  /**
   * Lists an account's calls that a node retains, the newest first. The page is empty only at the
   * end.
   *
   * @param cursor that of the previous page, or empty for the first
   * @param limit from 1 to 1,000
   */
  public QueryResult<CallPage> history(Account account, Optional<String> cursor, int limit)
      throws InterruptedException {
    return search(Map.of("account", account.toString(), "limit", Integer.toString(limit)), cursor);
  }

  /**
   * Looks up a request by its {@linkplain Request#id id}. If the page has no call, the request has
   * not run yet, or has run before {@link CallPage#oldest}.
   */
  public QueryResult<CallPage> request(Hash id) throws InterruptedException {
    return search(Map.of("id", id.toString()), Optional.empty());
  }

  private QueryResult<CallPage> search(Map<String, String> subject, Optional<String> first)
      throws InterruptedException {
    Map<String, String> parameters = new TreeMap<>(subject);
    Optional<String> cursor = first;
    for (int i = 0; i < MAX_PAGES; i++) {
      cursor.ifPresent(it -> parameters.put("from", it));
      QueryResult<CallPage> page = ask(path("calls", parameters), Answers::calls);
      cursor = page.value().next();
      if (cursor.isEmpty() || !page.value().calls().isEmpty()) {
        return page;
      }
    }
    throw new RequestException(
        RequestException.Reason.UNAVAILABLE,
        false,
        "the search has not ended after " + MAX_PAGES + " pages");
  }

  /**
   * Returns the status of a deposit, on which {@linkplain RollupClient.Builder#agreeingNodes enough
   * nodes} agree.
   */
  public QueryResult<DepositStatus> deposit(long index) throws InterruptedException {
    String path = path("deposits", Map.of("index", Long.toString(index)));
    Map<URI, DepositStatus> reports = new HashMap<>();
    return nodes.first(
        false,
        node -> {
          var result =
              Answers.unproven(
                  nodes.get(node, path), it -> Answers.status(DepositStatus.class, it));
          reports.put(node, result.value());
          int needed = agreement.onFailure();
          if (Collections.frequency(reports.values(), result.value()) < needed) {
            throw new NodeRotation.Unconfirmed(
                "too few other nodes report the deposit as " + result.value());
          }
          return result;
        });
  }

  private <T> QueryResult<T> ask(String path, Answers.Reader<T> reader)
      throws InterruptedException {
    return nodes.first(false, node -> Answers.unproven(nodes.get(node, path), reader));
  }

  private String path(String route, Map<String, String> parameters) {
    StringBuilder path = new StringBuilder("/v0/" + route + "?consistency=at_least:" + atLeast);
    parameters.forEach((name, value) ->
        path.append('&').append(name).append('=').append(URLEncoder.encode(value, UTF_8)));
    return path.toString();
  }
}
