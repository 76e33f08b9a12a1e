package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.settlement.internal.signing.Message.Sign;
import io.hotshot4j.settlement.internal.signing.Message.Signed;
import io.hotshot4j.settlement.internal.signing.PeerMessageQueue.Received;
import io.hotshot4j.transport.PeerId;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Answers peers' requests to sign the state at a height. Each height has one correct state, so
 * signatures need no record. A request costs a read of a block and a signature, so each call of
 * {@link #tick} serves at most one for each peer, and a limited number in total. Not thread-safe.
 */
final class StateSigner {
  static final int FOR_MEMBERS_PER_TICK = 8;
  static final int FOR_OTHERS_PER_TICK = 2;
  private static final int MAX_RECENT = 256;

  private final OwnChain chain;
  private final EthereumKey key;
  private final Peers peers;
  private final Random random;

  /**
   * The recent signatures, by request. They are cached because with a data availability committee,
   * all nodes that serve clients ask for the same few states.
   */
  private final SequencedMap<Sign, Signed> recent = new LinkedHashMap<>();

  StateSigner(OwnChain chain, EthereumKey key, Peers peers, Random random) {
    this.chain = chain;
    this.key = key;
    this.peers = peers;
    this.random = random;
  }

  void tick(List<Received> messages) {
    if (chain.tree().isEmpty()) {
      choose(messages)
          .forEach(it -> sign(it.getValue()).ifPresent(answer -> peers.send(it.getKey(), answer)));
      return;
    }
    List<Received> unsigned = new ArrayList<>(messages);
    unsigned.removeIf(it -> recent.containsKey(it.message()));
    // Shuffle, because only one request of a peer is served, and it may ask for its clients, its
    // snapshot and its writer at once.
    Collections.shuffle(unsigned, random);
    choose(unsigned)
        .map(Map.Entry::getValue)
        .distinct()
        .forEach(request -> sign(request).ifPresent(answer -> recent.put(request, answer)));
    for (Received received : messages) {
      Optional.ofNullable(recent.get(received.message()))
          .ifPresent(answer -> peers.send(received.from(), answer));
    }
    while (recent.size() > MAX_RECENT) {
      recent.pollFirstEntry();
    }
  }

  private Stream<Map.Entry<PeerId, Sign>> choose(List<Received> messages) {
    return Stream.concat(
        choose(messages, true, FOR_MEMBERS_PER_TICK), choose(messages, false, FOR_OTHERS_PER_TICK));
  }

  /**
   * Chooses up to {@code limit} requests from members or from non-members, one per peer. The choice
   * is random, so that no peer can keep another from being served.
   */
  private Stream<Map.Entry<PeerId, Sign>> choose(
      List<Received> messages, boolean members, int limit) {
    Map<PeerId, Sign> latest = new HashMap<>();
    for (Received received : messages) {
      if (received.isMember() == members && received.message() instanceof Sign request) {
        latest.put(received.from(), request);
      }
    }
    List<Map.Entry<PeerId, Sign>> requests = new ArrayList<>(latest.entrySet());
    Collections.shuffle(requests, random);
    return requests.stream().limit(limit);
  }

  private Optional<Signed> sign(Sign request) {
    // Current members also sign states of earlier epochs, to confirm a root for a node that starts
    // from a snapshot there.
    return Stream.of(request.epoch(), chain.epochs().latest().epoch())
        .flatMap(epoch -> chain.committees().apply(epoch).stream())
        .filter(committee -> committee.stakeOf(key.address()) > 0)
        .findFirst()
        .flatMap(_ -> block(request.height()))
        .filter(block -> block.leaf().epoch().equals(request.epoch()))
        .flatMap(chain::stateAt)
        .map(state -> key.sign(state.signingHash(chain.genesis())))
        .map(it -> new Signed(request.epoch(), request.height(), it));
  }

  /** Reads a block. A damaged one counts as missing, so that requests cannot flood the log. */
  private Optional<Block> block(long height) {
    try {
      return chain.blocks().apply(height);
    } catch (UncheckedIOException _) {
      return Optional.empty();
    }
  }
}
