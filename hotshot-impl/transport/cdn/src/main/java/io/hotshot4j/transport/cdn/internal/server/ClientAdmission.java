package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ConnectionRefusal;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides whether there is a place for a client. Members always have one. Other keys may be
 * anyone's, so their number is limited, and that capacity is shared fairly among addresses.
 *
 * <p>Threads: guarded by the lock of {@code SharedServerState}.
 */
final class ClientAdmission {
  private static final long MAX_PRESENTED_BYTES = 16L << 20;

  /** The maximum heap that one member of a committee takes. */
  private static final int MEMBER_BYTES = 256;

  private final ServerSettings options;
  private final GenesisAndStartRules bootstrap;
  private final Map<PublicKey, ClientSession> sessions;

  /**
   * Creates the admission check. {@code sessions} is the server's live map of clients, in order of
   * registration, and is only read.
   */
  ClientAdmission(
      ServerSettings options,
      GenesisAndStartRules bootstrap,
      Map<PublicKey, ClientSession> sessions) {
    this.options = options;
    this.bootstrap = bootstrap;
    this.sessions = sessions;
  }

  static int weight(Genesis genesis) {
    return genesis.application().length() + weight(genesis.committee());
  }

  static int weight(Committee committee) {
    return MEMBER_BYTES * committee.size();
  }

  Optional<ConnectionRefusal> objection(ClientSession session) {
    ClientJoinRequest registrant = session.registrant();
    if (bootstrap.isMember(registrant.key()) || bootstrap.wouldAdopt(registrant)) {
      return Optional.empty();
    }
    if (!sessions.containsKey(registrant.key()) && !hasCapacityFor(session)) {
      return Optional.of(full());
    }
    return objectionToWeight(registrant);
  }

  ConnectionRefusal full() {
    return new ConnectionRefusal(
        CloseReason.BUSY, "observer limit of " + maxObservers() + " reached");
  }

  private int maxObservers() {
    return options.maxObservers(bootstrap.expected());
  }

  /**
   * Returns whether another observer can be admitted. At the limit, that requires an address with
   * at least two more observers than this client's address, so that one of them can be evicted.
   */
  private boolean hasCapacityFor(ClientSession session) {
    if (sessions.size() - bootstrap.connected() < maxObservers()) {
      return true;
    }
    Map<ByteBuffer, List<ClientSession>> observers = observersByAddress();
    int own = observers.getOrDefault(session.control().network(), List.of()).size();
    return observers.values().stream().anyMatch(others -> others.size() >= own + 2);
  }

  /**
   * Returns the observer that has to make room for a client that has just registered. Members that
   * become observers may exceed the limit until the capacity is needed.
   */
  Optional<ClientSession> displacedBy(ClientSession session) {
    int max =
        bootstrap.isMember(session.registrant().key())
            ? maxObservers() + bootstrap.expected()
            : maxObservers() + bootstrap.connected();
    if (sessions.size() <= max) {
      return Optional.empty();
    }
    return observersByAddress().values().stream()
        .max(Comparator.comparingInt(List::size))
        .flatMap(crowd -> crowd.stream().filter(one -> one != session).reduce((_, newer) -> newer));
  }

  private Map<ByteBuffer, List<ClientSession>> observersByAddress() {
    return sessions.values().stream()
        .filter(one -> !bootstrap.isMember(one.registrant().key()))
        .collect(Collectors.groupingBy(one -> one.control().network()));
  }

  /**
   * Returns a refusal if this client's genesis would exceed the memory limit for all geneses that
   * clients have presented. The server keeps those until it has chosen the network's.
   */
  private Optional<ConnectionRefusal> objectionToWeight(ClientJoinRequest registrant) {
    if (bootstrap.genesis().isPresent() || registrant.presented().isEmpty()) {
      return Optional.empty();
    }
    long kept =
        sessions.values().stream()
            .flatMap(session -> session.registrant().presented().stream())
            .mapToLong(ClientAdmission::weight)
            .sum();
    return kept + weight(registrant.presented().get()) <= MAX_PRESENTED_BYTES
        ? Optional.empty()
        : Optional.of(
            new ConnectionRefusal(
                CloseReason.BUSY, "too much genesis data from non-members; retry later"));
  }
}
