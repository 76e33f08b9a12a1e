package io.hotshot4j.examples.l2adaptor.writer;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.examples.common.text.Urls;
import io.hotshot4j.examples.ethereum.BoundedHttp;
import io.hotshot4j.examples.ethereum.FinalizedState;
import io.hotshot4j.examples.ethereum.StateCertificate;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.ethereum.EthereumSignature;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Asks the nodes of a network for signatures of finalized states. No node is trusted: a committee
 * is checked against the hash in the contract, and signatures against that committee. Not
 * thread-safe.
 */
public final class StateSignatures {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Enough for the addresses and signatures of 4,096 members. */
  private static final int MAX_ANSWER = 2 << 20;

  private static final String EPOCH = "/v0/state-signature/epoch/";

  private final Genesis genesis;

  /** A node that fails moves to the end, so that former members do not delay each request. */
  private final List<URI> nodes;

  private final BoundedHttp http = new BoundedHttp(PATIENCE, MAX_ANSWER);
  private Optional<EthereumCommittee> known = Optional.empty();

  /**
   * The committee whose signatures a light client accepts.
   *
   * @param committee its hash
   */
  record Signers(long epoch, Hash committee) {}

  /** Reads a node's response, and returns the result if it is complete now. */
  private interface Reading<T> {
    Optional<T> read(JsonNode response) throws IOException, DecodeException;
  }

  /**
   * Creates an instance for a network.
   *
   * @param members API URLs of nodes, which must include a quorum of the current members
   */
  public StateSignatures(Genesis genesis, List<URI> members) {
    this.genesis = genesis;
    this.nodes = new ArrayList<>(members);
  }

  /** Creates the instance at its first use, since a rollup in phase 1 needs none. */
  static StateBatches.Certificates onDemand(Supplier<StateSignatures> source) {
    Supplier<StateSignatures> made = Suppliers.memoize(source::get);
    return new StateBatches.Certificates() {
      @Override
      public AbiWriter at(Signers signers, long height) throws IOException {
        return made.get().collect(signers, height).arguments();
      }

      @Override
      public AbiWriter atEnd(Signers signers) throws IOException {
        return made.get().collectEnd(signers).arguments();
      }
    };
  }

  /**
   * Returns the committee of the first epoch as contracts know it.
   *
   * @throws IllegalArgumentException if the network was bootstrapped without Ethereum addresses
   */
  public EthereumCommittee committee() {
    try {
      return EthereumCommittee.of(genesis)
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "the genesis lacks the Ethereum addresses that contracts need"));
    } catch (DecodeException e) {
      throw new IllegalArgumentException(
          "the Ethereum addresses in the genesis are not valid: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the committee of a verified epoch as contracts know it. The block that ends the
   * previous epoch has its hash.
   *
   * @throws IllegalArgumentException if too few of its members have Ethereum addresses
   */
  public EthereumCommittee committee(Membership membership) throws IOException {
    Epoch epoch = membership.epoch();
    Optional<Hash> hash = EthereumCommittee.nextHash(membership.root().header());
    if (!epoch.equals(Epoch.FIRST) && hash.isEmpty()) {
      throw new IOException("the block before epoch " + epoch + " names no Ethereum addresses");
    }
    EthereumCommittee committee =
        hash.isPresent() ? fetch(new Signers(epoch.value(), hash.get())) : committee();
    if (!committee.canSign()) {
      throw new IllegalArgumentException(
          ("the members of epoch %s that have Ethereum addresses are not a quorum, so no contract"
                  + " could follow them; add the addresses with 'sequencer members propose'")
              .formatted(epoch));
    }
    return committee;
  }

  /** Nodes of release 2 do not serve committees, and they know only the first. */
  private EthereumCommittee committee(Signers signers) throws IOException {
    if (known.filter(it -> it.hash().equals(signers.committee())).isEmpty()) {
      known = Optional.of(signers.epoch() == Epoch.FIRST.value() ? committee() : fetch(signers));
    }
    return known.orElseThrow();
  }

  private EthereumCommittee fetch(Signers signers) throws IOException {
    return ask(
        EPOCH + signers.epoch(),
        response -> {
          SortedMap<EthereumAddress, Long> stakes = new TreeMap<>();
          for (JsonNode seat : response.path("committee")) {
            stakes.put(
                EthereumAddress.parse(seat.path("address").asText()), seat.path("stake").asLong());
          }
          EthereumCommittee committee = new EthereumCommittee(stakes);
          if (!committee.hash().equals(signers.committee())) {
            throw new IOException("it returned a committee with another hash");
          }
          return Optional.of(committee);
        },
        () ->
            "no node in --sequencer-url returns the committee of epoch %d; add a current member's URL"
                .formatted(signers.epoch()));
  }

  /**
   * Returns a certificate of the state at a height of the current epoch, which each member signs on
   * request.
   *
   * @throws IOException naming who has not signed, if too few have
   */
  StateCertificate collect(Signers signers, long height) throws IOException {
    Tally tally = new Tally(signers);
    return ask(
        "/v0/state-signature/block/" + height,
        response -> {
          FinalizedState state = state(response.path("state"));
          if (state.height() != height) {
            throw new IOException("it returned the state of another block");
          }
          return tally.add(state, List.of(response.path("signature")));
        },
        () ->
            ("too few of the members in --sequencer-url have signed block %d of epoch %d (%s). If"
                    + " the members have changed, add the new ones' URLs to --sequencer-url and"
                    + " restart this program")
                .formatted(height, signers.epoch(), tally.progress()));
  }

  /**
   * Returns the certificate of the state at the end of an epoch, which every node stores.
   *
   * @throws IOException naming who has not signed, if too few have
   */
  StateCertificate collectEnd(Signers signers) throws IOException {
    Tally tally = new Tally(signers);
    return ask(
        EPOCH + signers.epoch(),
        response -> {
          JsonNode end = response.path("end");
          if (!end.isObject()) {
            throw new IOException("it does not know the end yet");
          }
          FinalizedState state = state(end.path("state"));
          if (state.nextEpoch() != signers.epoch() + 1) {
            throw new IOException("it returned a state that does not end the epoch");
          }
          return tally.add(state, end.path("signatures"));
        },
        () ->
            ("epoch %d has ended, but the nodes in --sequencer-url lack its members' signatures on"
                    + " the end (%s). If this lasts, start those members again")
                .formatted(signers.epoch(), tally.progress()));
  }

  /** Asks one node after the other until there is a result. */
  private <T> T ask(String path, Reading<T> reading, Supplier<String> failure) throws IOException {
    List<String> problems = new ArrayList<>();
    for (URI node : List.copyOf(nodes)) {
      try {
        Optional<T> result = reading.read(http.getJson(node, path));
        if (result.isPresent()) {
          return result.get();
        }
      } catch (IOException | DecodeException | IllegalArgumentException e) {
        problems.add(Urls.origins(node.toString()) + ": " + Problems.text(e));
        nodes.remove(node);
        nodes.add(node);
      }
    }
    throw new IOException(
        failure.get() + (problems.isEmpty() ? "" : ". " + String.join("; ", problems)));
  }

  private static FinalizedState state(JsonNode state) {
    return new FinalizedState(
        state.path("epoch").asLong(),
        state.path("height").asLong(),
        Hash.parse(state.path("leaf").asText()),
        Hash.parse(state.path("blocks").asText()),
        state.path("timestamp_millis").asLong(),
        state.path("next_epoch").asLong(),
        Hash.parse(state.path("next_committee").asText()));
  }

  /** Counts signatures for each state separately, because a faulty node may return a false one. */
  private final class Tally {
    private final long epoch;
    private final EthereumCommittee committee;
    private final Map<FinalizedState, StateCertificate> certificates = new HashMap<>();

    Tally(Signers signers) throws IOException {
      this.epoch = signers.epoch();
      this.committee = committee(signers);
    }

    Optional<StateCertificate> add(FinalizedState state, Iterable<JsonNode> signatures)
        throws IOException, DecodeException {
      if (state.epoch() != epoch) {
        throw new IOException("it returned a state of epoch " + state.epoch());
      }
      StateCertificate certificate =
          certificates.computeIfAbsent(
              state, one -> new StateCertificate(genesis.hash(), one, committee));
      for (JsonNode signature : signatures) {
        if (!certificate.add(EthereumSignature.decode(Bytes.ofHex(signature.asText())))) {
          throw new IOException("it returned no valid signature");
        }
      }
      return Optional.of(certificate).filter(StateCertificate::isComplete);
    }

    String progress() {
      return certificates.values().stream()
          .max(Comparator.comparingInt(it -> it.signatures().size()))
          .map(StateCertificate::progress)
          .orElseGet(() -> committee.progress(List.of()));
    }
  }
}
