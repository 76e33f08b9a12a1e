package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ConnectionRefusal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines the server's network and when it starts: the rules for bootstrapping, adopting and
 * refusing a genesis, without threads, sockets or clocks.
 *
 * <p>Without a known genesis, the first n connected keys bootstrap a network once the delay is
 * over, unless a connected client presents a genesis. Observers do not count. A genesis that one of
 * its members presents is adopted. A known genesis starts at once if a member has run in it or an
 * epoch has ended, and otherwise like a new one, when all its members are connected.
 */
final class GenesisAndStartRules {
  private final ServerSettings options;
  private final int nodes;
  private final Map<PublicKey, ClientJoinRequest> present = new LinkedHashMap<>();
  private final Map<PublicKey, Hash> founders = new HashMap<>();
  private final HandshakeAndEpochVerifiers verifiers;
  private @Nullable EpochChainSummary chain;
  private boolean started;

  GenesisAndStartRules(ServerSettings options, HandshakeAndEpochVerifiers verifiers) {
    this.options = options;
    this.nodes = options.nodes();
    this.verifiers = verifiers;
    this.chain =
        options.genesis().map(genesis -> EpochChainSummary.of(genesis, verifiers)).orElse(null);
  }

  Optional<Genesis> genesis() {
    return Optional.ofNullable(chain).map(EpochChainSummary::genesis);
  }

  /** Returns the epochs that the server follows, or null while the genesis is unknown. */
  @Nullable EpochChainSummary chain() {
    return chain;
  }

  boolean started() {
    return started;
  }

  int expected() {
    return chain == null ? nodes : chain.latest().committee().size();
  }

  /** Returns how many of the expected members are connected. */
  int connected() {
    return chain == null ? Math.min(nodes, candidates().size()) : connected(chain);
  }

  /** Returns how many members of a chain's latest epoch are present. */
  int connected(EpochChainSummary of) {
    return (int) present.keySet().stream().filter(of::isMember).count();
  }

  boolean isMember(PublicKey key) {
    return chain != null && chain.isMember(key);
  }

  /**
   * Returns whether the genesis that this client presents becomes the network's when the client
   * joins. A genesis whose committee size is not the configured one is adopted only once the client
   * proves that its latest committee {@linkplain #fits has that size}.
   */
  boolean wouldAdopt(ClientJoinRequest registrant) {
    return chain == null
        && registrant.provenGenesis().filter(one -> one.committee().size() == nodes).isPresent();
  }

  /**
   * Returns whether this client may start without the start signal: it has stored state, but is not
   * known as a member. It may be a member of a later epoch, and can prove that only after it has
   * started, because only then does a node give its transport the proofs of past epochs.
   */
  boolean mayResume(ClientJoinRequest registrant) {
    return registrant.hasRun()
        && registrant.presented().isPresent()
        && !isMember(registrant.key())
        && !wouldAdopt(registrant)
        && objectionToGenesis(registrant).isEmpty();
  }

  /**
   * Returns the reason to reject a client whose genesis, committee size or chain id conflicts with
   * the network's, if any.
   */
  Optional<ConnectionRefusal> objection(ClientJoinRequest registrant) {
    Optional<ConnectionRefusal> own = objectionToGenesis(registrant);
    if (own.isPresent() || chain != null) {
      return own;
    }
    if (wouldAdopt(registrant)) {
      return chainObjection(registrant, registrant.provenGenesis().orElseThrow().chainId());
    }
    Optional<ClientJoinRequest> first =
        present.values().stream()
            .filter(other -> !other.key().equals(registrant.key()))
            .findFirst();
    return first.flatMap(other -> chainObjection(registrant, other.chainId()));
  }

  private Optional<ConnectionRefusal> objectionToGenesis(ClientJoinRequest registrant) {
    if (chain == null) {
      return objectionToSize(registrant);
    }
    return objectionTo(registrant, chain.genesis())
        .map(refusal -> objectionToSize(registrant).orElse(refusal));
  }

  /**
   * Returns whether the chain's first or latest committee has the size that this server was started
   * for.
   */
  boolean fits(EpochChainSummary offered) {
    return offered.genesis().committee().size() == nodes
        || offered.latest().committee().size() == nodes;
  }

  /**
   * Rejects a client if neither its genesis nor its latest committee has the configured size, to
   * catch operator mistakes. After a change of members, an operator may well configure their new
   * number.
   */
  private Optional<ConnectionRefusal> objectionToSize(ClientJoinRequest registrant) {
    int members = registrant.presented().map(one -> one.committee().size()).orElse(nodes);
    if (members == nodes || registrant.latestMembers() == nodes) {
      return Optional.empty();
    }
    return wrongGenesis(
        "this node's genesis has %s members, but the CDN server was started for %s nodes:"
            + " restart the server for %s nodes, also if the members have changed since",
        members, nodes, members);
  }

  private static Optional<ConnectionRefusal> objectionTo(
      ClientJoinRequest registrant, Genesis known) {
    Optional<Genesis> brought = registrant.presented();
    if (brought.isPresent() && !brought.get().hash().equals(known.hash())) {
      return wrongGenesis(
          "this node's genesis is %s, but the CDN server serves the network %s: to join that"
              + " network, use its original genesis, also as a new member; otherwise connect to the"
              + " server of this node's network; or, if nodes without state have bootstrapped a"
              + " new network on this server, stop them and restart the server",
          brought.get().hash(), known.hash());
    }
    return chainObjection(registrant, known.chainId());
  }

  private static Optional<ConnectionRefusal> chainObjection(
      ClientJoinRequest registrant, long chainId) {
    return registrant.chainId() == chainId
        ? Optional.empty()
        : Optional.of(ConnectionRefusal.chainId(registrant.chainId(), chainId));
  }

  private static Optional<ConnectionRefusal> wrongGenesis(String format, Object... arguments) {
    return Optional.of(new ConnectionRefusal(CloseReason.GENESIS, format.formatted(arguments)));
  }

  /**
   * Adds a client that has passed the checks. If its genesis is adopted, returns the clients that
   * conflict with it and must be evicted.
   */
  Map<PublicKey, ConnectionRefusal> join(ClientJoinRequest registrant) {
    present.remove(registrant.key());
    present.put(registrant.key(), registrant);
    return wouldAdopt(registrant)
        ? follow(EpochChainSummary.of(registrant.provenGenesis().orElseThrow(), verifiers))
        : Map.of();
  }

  /**
   * Makes this chain of epochs the server's. If that first determines the genesis, returns the
   * clients of other networks, which the caller must disconnect.
   */
  Map<PublicKey, ConnectionRefusal> follow(EpochChainSummary followed) {
    boolean knew = chain != null;
    chain = followed;
    if (knew) {
      return Map.of();
    }
    Genesis adopted = followed.genesis();
    Map<PublicKey, ConnectionRefusal> evicted = new LinkedHashMap<>();
    for (ClientJoinRequest other : present.values()) {
      objectionTo(other, adopted).ifPresent(refusal -> evicted.put(other.key(), refusal));
    }
    present.keySet().removeAll(evicted.keySet());
    return evicted;
  }

  /** Removes a client whose connection has closed. */
  void leave(PublicKey key) {
    present.remove(key);
  }

  /**
   * Marks the network as started if a member has state from an earlier run, an epoch has ended, or
   * the start delay is over and all members are connected. Returns whether this call started it.
   */
  boolean start(boolean delayOver) {
    if (started) {
      return false;
    }
    if (chain == null) {
      started = delayOver && foundAnew();
    } else if (!chain.epoch().equals(Epoch.FIRST)
        || present.values().stream().anyMatch(one -> one.hasRun() && isMember(one.key()))) {
      started = true;
    } else if (delayOver && connected() == expected()) {
      rememberFounders(chain.genesis());
      started = true;
    }
    return started;
  }

  private boolean foundAnew() {
    boolean waitsForMembers =
        present.values().stream().anyMatch(one -> one.presented().isPresent());
    List<ClientJoinRequest> candidates = candidates();
    if (waitsForMembers || candidates.size() < nodes) {
      return false;
    }
    List<ClientJoinRequest> members = candidates.subList(0, nodes);
    long chainId = members.getFirst().chainId();
    Committee committee =
        Committee.ofEqualStake(members.stream().map(ClientJoinRequest::key).toList());
    List<Bytes> data = members.stream().map(ClientJoinRequest::data).toList();
    Genesis founded =
        Genesis.of(committee)
            .withApplication(options.application().apply(committee, data))
            .withChainId(chainId)
            .withMaxTransactions(options.maxTransactions())
            .withAvailability(options.availability());
    chain = EpochChainSummary.of(founded, verifiers);
    rememberFounders(founded);
    return true;
  }

  /** Returns the clients that may be members of a new network, in order of registration. */
  private List<ClientJoinRequest> candidates() {
    return present.values().stream().filter(one -> !one.onlyObserves()).toList();
  }

  private void rememberFounders(Genesis founded) {
    for (Member member : founded.committee().members()) {
      ClientJoinRequest registrant = present.get(member.key());
      if (registrant != null) {
        founders.put(member.key(), registrant.instance());
      }
    }
  }

  /**
   * Returns whether the client is a member that was connected, from the same process as now, when
   * the network was bootstrapped.
   */
  boolean isFounder(ClientJoinRequest registrant) {
    return Objects.equals(founders.get(registrant.key()), registrant.instance());
  }
}
