package io.hotshot4j.examples.l2adaptor.writer;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.common.text.Urls;
import io.hotshot4j.examples.ethereum.BoundedHttp;
import io.hotshot4j.examples.ethereum.EthereumCommittee;
import io.hotshot4j.examples.ethereum.EthereumSignature;
import io.hotshot4j.examples.ethereum.FinalizedState;
import io.hotshot4j.examples.ethereum.StateCertificate;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Asks the members of a network for their signatures of a finalized state. */
public final class StateSignatures {
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final int MAX_ANSWER = 64 * 1024;

  private final Hash genesis;
  private final EthereumCommittee committee;
  private final List<URI> members;
  private final BoundedHttp http = new BoundedHttp(PATIENCE, MAX_ANSWER);

  /**
   * Of one network.
   *
   * @param members where members serve their API: enough for more than two thirds of the stake
   * @throws IllegalArgumentException if the network was founded without Ethereum addresses
   */
  public StateSignatures(Genesis genesis, List<URI> members) {
    this.genesis = genesis.hash();
    this.members = List.copyOf(members);
    try {
      this.committee =
          EthereumCommittee.of(genesis)
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "the genesis lacks the Ethereum addresses that contracts need"));
    } catch (DecodeException e) {
      throw new IllegalArgumentException(
          "the Ethereum addresses in the genesis are not valid: " + e.getMessage(), e);
    }
  }

  /** Creates the instance at its first use, since a network for phase 1 needs no committee. */
  static StateBatches.Certificates onDemand(Supplier<StateSignatures> source) {
    AtomicReference<StateSignatures> made = new AtomicReference<>();
    return height ->
        made.updateAndGet(old -> old == null ? source.get() : old).collect(height).arguments();
  }

  /** The committee as contracts know it. */
  public EthereumCommittee committee() {
    return committee;
  }

  /**
   * A certificate of the state at a height.
   *
   * @throws IOException naming who has not signed, if too few have
   */
  StateCertificate collect(long height) throws IOException {
    Map<FinalizedState, StateCertificate> certificates = new HashMap<>();
    List<String> problems = new ArrayList<>();
    for (URI member : members) {
      String origin = Urls.origins(member.toString());
      try {
        JsonNode answer = http.getJson(member, "/v0/state-signature/block/" + height);
        FinalizedState state = state(answer.path("state"));
        Bytes signature = Bytes.ofHex(answer.path("signature").asText());
        StateCertificate certificate =
            certificates.computeIfAbsent(
                state, one -> new StateCertificate(genesis, one, committee));
        if (state.height() != height || !certificate.add(EthereumSignature.decode(signature))) {
          problems.add(origin + " returned no valid signature");
        }
        if (certificate.isComplete()) {
          return certificate;
        }
      } catch (IOException | DecodeException | IllegalArgumentException e) {
        problems.add(origin + ": " + Problems.text(e));
      }
    }
    throw new IOException(
        "too few of the members in --sequencer-url have signed block "
            + height
            + (problems.isEmpty() ? ": list more members" : ": " + String.join("; ", problems)));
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
}
