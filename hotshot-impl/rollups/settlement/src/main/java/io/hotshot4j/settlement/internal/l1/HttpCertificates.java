package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.settlement.internal.signing.Certificates;
import io.hotshot4j.settlement.internal.signing.StateCertificate;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks the HTTP API of sequencers for signatures of finalized states. No node is trusted: a
 * committee is checked against the hash in the contract, and signatures against that committee. Not
 * thread-safe.
 */
public final class HttpCertificates implements Certificates, AutoCloseable {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

  /**
   * How long to wait for a node before also asking the next. With the request timeout, this keeps
   * at most 20 requests in flight.
   */
  private static final Duration HEAD_START = Duration.ofMillis(250);

  /** The size limit for a response: enough for the addresses and signatures of 4,096 members. */
  private static final int MAX_ANSWER = 2 << 20;

  private static final int MAX_PROBLEMS = 10;
  private static final String EPOCH = "/v0/state-signature/epoch/";

  private final Genesis genesis;

  /**
   * The order in which nodes are asked. One that fails or is late moves to the end, so that it does
   * not delay each request.
   */
  private final List<URI> order = new ArrayList<>();

  private final Supplier<List<URI>> nodes;
  private final ExecutorService threads = new DaemonThreads().virtual("hotshot-settlement-request");

  private final Http http = new Http("hotshot-settlement-http", MAX_ANSWER);
  private Optional<EthereumCommittee> known = Optional.empty();

  /** Parses one node's response, and returns the result once the responses so far complete it. */
  private interface Reading<T> {
    Optional<T> read(Json response) throws IOException, DecodeException;
  }

  /**
   * Creates a client that fetches a network's state signatures from its nodes.
   *
   * @param nodes gives API URLs, which must include a quorum of the current members
   */
  public HttpCertificates(Genesis genesis, Supplier<List<URI>> nodes) {
    this.genesis = genesis;
    this.nodes = nodes;
  }

  /**
   * Returns the hash of the committee with which a light client may start in a verified epoch.
   *
   * @throws IllegalArgumentException if too few of its members have Ethereum addresses
   */
  public Hash committee(Membership membership) throws IOException {
    return Committees.hashOf(members(membership), membership.epoch());
  }

  /** Returns an epoch's committee as Ethereum addresses and stakes, from the genesis or a node. */
  public EthereumCommittee members(Membership membership) throws IOException {
    return committee(new Signers(membership.epoch().value(), Committees.hashOf(membership)));
  }

  /**
   * Returns an epoch's committee from the cache, the genesis or a node. The first epoch's is never
   * fetched.
   */
  private EthereumCommittee committee(Signers signers) throws IOException {
    if (known.filter(it -> it.hash().equals(signers.committee())).isEmpty()) {
      known =
          Optional.of(
              signers.epoch() == Epoch.FIRST.value() ? Committees.first(genesis) : fetch(signers));
    }
    return known.orElseThrow();
  }

  private EthereumCommittee fetch(Signers signers) throws IOException {
    return ask(
        EPOCH + signers.epoch(),
        response -> {
          EthereumCommittee committee = committeeIn(response);
          if (!committee.hash().equals(signers.committee())) {
            throw new IOException("it returned a committee with another hash");
          }
          return Optional.of(committee);
        },
        () ->
            "no node in %s returns the committee of epoch %d; add a current member's URL"
                .formatted(L1AdviceNames.NODE_URLS, signers.epoch()));
  }

  /**
   * Returns a source of signatures that tries {@code first}, and asks the sequencers only for what
   * that lacks.
   */
  public Certificates after(Certificates first) {
    return new Certificates() {
      @Override
      public AbiWriter at(Signers signers, long height) throws IOException, InterruptedException {
        try {
          return first.at(signers, height);
        } catch (IOException e) {
          Tally tally = new Tally(signers);
          if (e instanceof IncompleteException partial) {
            tally.certificates.put(partial.certificate().state(), partial.certificate());
          }
          return complete(tally, height);
        }
      }

      @Override
      public AbiWriter atEnd(Signers signers) throws IOException {
        try {
          return first.atEnd(signers);
        } catch (IOException _) {
          return HttpCertificates.this.atEnd(signers);
        }
      }
    };
  }

  @Override
  public AbiWriter at(Signers signers, long height) throws IOException {
    return complete(new Tally(signers), height);
  }

  /**
   * Asks the nodes for their signatures on the state at a height until the tally has a quorum. Each
   * member signs on request.
   */
  private AbiWriter complete(Tally tally, long height) throws IOException {
    return ask(
        "/v0/state-signature/block/" + height,
        response -> {
          FinalizedState state = state(response.field("state"));
          if (state.height() != height) {
            throw new IOException("it returned the state of another block");
          }
          return tally.add(state, List.of(response.field("signature")));
        },
        () ->
            ("too few of the members in %s have signed block %d of epoch %d (%s). If"
                    + " the members have changed, add the new ones' URLs to %1$s and"
                    + " restart this program")
                .formatted(L1AdviceNames.NODE_URLS, height, tally.epoch, tally.progress()));
  }

  /**
   * Fetches a quorum's signatures on an epoch's last block. One answer can be enough, because every
   * node stores the whole certificate.
   */
  @Override
  public AbiWriter atEnd(Signers signers) throws IOException {
    Tally tally = new Tally(signers);
    return ask(
        EPOCH + signers.epoch(),
        response -> {
          Json end = response.field("end");
          if (!end.isObject()) {
            throw new IOException("it does not know the end yet");
          }
          FinalizedState state = state(end.field("state"));
          if (state.nextEpoch() != signers.epoch() + 1) {
            throw new IOException("it returned a state that does not end the epoch");
          }
          return tally.add(state, end.field("signatures").items());
        },
        () ->
            ("epoch %d has ended, but the nodes in %s lack its members' signatures on"
                    + " the end (%s). If this lasts, start those members again")
                .formatted(signers.epoch(), L1AdviceNames.NODE_URLS, tally.progress()));
  }

  /**
   * Sends a GET request to one node after another, without waiting for slow ones, until {@code
   * reading} returns a result.
   */
  private <T> T ask(String path, Reading<T> reading, Supplier<String> failure) throws IOException {
    List<URI> current = nodes.get();
    order.retainAll(current);
    current.stream().filter(node -> !order.contains(node)).forEach(order::add);
    Deque<URI> waiting = new ArrayDeque<>(order);
    CompletionService<Json> responses = new ExecutorCompletionService<>(threads);
    Map<Future<Json>, URI> asked = new LinkedHashMap<>();
    List<String> problems = new ArrayList<>();
    try {
      while (!waiting.isEmpty() || !asked.isEmpty()) {
        URI next = waiting.poll();
        if (next != null) {
          asked.put(responses.submit(() -> http.getJson(next, path, REQUEST_TIMEOUT)), next);
        }
        Future<Json> response = responses.poll(HEAD_START.toMillis(), TimeUnit.MILLISECONDS);
        if (response == null) {
          continue;
        }
        URI node = Objects.requireNonNull(asked.remove(response));
        try {
          Optional<T> result = reading.read(body(response));
          if (result.isPresent()) {
            return result.get();
          }
        } catch (IOException | DecodeException | IllegalArgumentException e) {
          problems.add(Http.origin(node) + ": " + FailureText.text(e));
          demote(node);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      problems.add("interrupted");
    } catch (RejectedExecutionException _) {
      problems.add("the connection is closed");
    } finally {
      asked.keySet().forEach(late -> late.cancel(true));
      asked.values().forEach(this::demote);
    }
    String shown = problems.stream().limit(MAX_PROBLEMS).collect(Collectors.joining("; "));
    throw new IOException(failure.get() + (problems.isEmpty() ? "" : ". " + shown));
  }

  private static Json body(Future<Json> response) throws IOException, InterruptedException {
    try {
      return response.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException known ? known : new IOException(e.getCause());
    }
  }

  private void demote(URI node) {
    order.remove(node);
    order.add(node);
  }

  /** Returns the committee of an epoch according to one node, unverified. */
  static EthereumCommittee committeeAt(Http http, URI node, long epoch) throws IOException {
    return committeeIn(http.getJson(node, EPOCH + epoch, REQUEST_TIMEOUT));
  }

  private static EthereumCommittee committeeIn(Json response) throws IOException {
    SortedMap<EthereumAddress, Long> stakes = new TreeMap<>();
    for (Json seat : response.field("committee").items()) {
      stakes.put(
          EthereumAddress.parse(seat.field("address").text()), seat.field("stake").integer());
    }
    return new EthereumCommittee(stakes);
  }

  private static FinalizedState state(Json state) throws IOException {
    return new FinalizedState(
        state.field("epoch").integer(),
        state.field("height").integer(),
        state.field("leaf").hash(),
        state.field("blocks").hash(),
        state.field("timestamp_millis").integer(),
        state.field("next_epoch").integer(),
        state.field("next_committee").hash());
  }

  @Override
  public void close() {
    http.close();
    threads.shutdownNow();
  }

  /**
   * Counts signatures for each state separately, because a faulty node may return a false state.
   */
  private final class Tally {
    private final long epoch;
    private final EthereumCommittee committee;
    private final Map<FinalizedState, StateCertificate> certificates = new HashMap<>();

    Tally(Signers signers) throws IOException {
      this.epoch = signers.epoch();
      this.committee = committee(signers);
    }

    Optional<AbiWriter> add(FinalizedState state, List<Json> signatures)
        throws IOException, DecodeException {
      if (state.epoch() != epoch) {
        throw new IOException("it returned a state of epoch " + state.epoch());
      }
      if (signatures.size() > committee.stakes().size()) {
        throw new IOException("it returned more signatures than there are members");
      }
      StateCertificate certificate =
          certificates.computeIfAbsent(
              state, one -> new StateCertificate(genesis.hash(), one, committee));
      for (Json signature : signatures) {
        if (!certificate.add(EthereumSignature.decode(signature.bytes()))) {
          throw new IOException("it returned no valid signature");
        }
      }
      return Optional.of(certificate)
          .filter(StateCertificate::isComplete)
          .map(StateCertificate::arguments);
    }

    String progress() {
      return certificates.values().stream()
          .max(Comparator.comparingInt(it -> it.signatures().size()))
          .map(StateCertificate::progress)
          .orElseGet(() -> committee.progress(List.of()));
    }
  }
}
