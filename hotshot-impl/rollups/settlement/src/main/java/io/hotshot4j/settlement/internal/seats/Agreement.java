package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeException;
import io.hotshot4j.node.members.ChangeStatus;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One node's part in agreeing on the next change of members from the stake table contract on L1. In
 * each round the node announces that it is ready to be a member. A member also offers the change
 * that follows from the keys that it has heard to be ready, and approves others' offers that are
 * based on nearly the same keys. Not thread-safe.
 */
public final class Agreement {
  /**
   * The expiry time of a change of members that only cancels a pending one. It needs no real
   * expiry: it adds no member, and the next sequence number supersedes it anyway.
   */
  private static final Instant NEVER = Instant.ofEpochMilli(View.MAX_VALUE);

  private static final int REMEMBERED = 256;
  private static final long SIGNER_SECONDS = 5;

  /** The node's services that an {@link Agreement} needs to approve changes of members. */
  public interface Host {
    /**
     * Returns the keys in the pending change of members whose nodes have not reported to the
     * consensus engine that they are ready.
     */
    List<PublicKey> awaited();

    /**
     * Returns why the node could not work as a committee member now, apart from lagging behind the
     * chain; empty if it could.
     */
    Optional<String> obstacle();

    /**
     * Returns a message if the node's Ethereum key does not match the address in this committee
     * entry, so that it could not sign for L1.
     */
    Optional<String> keyProblem(Seat seat);

    /**
     * Returns why the pending change of members is delayed; see {@code
     * EpochStatus.Change.heldBack}.
     */
    Optional<String> heldBack();

    /** Returns why the node must keep running, as {@code EpochStatus.neededFor} does. */
    Optional<String> neededFor();

    /** Submits a change of members that a quorum has approved, as {@code Members.submit} does. */
    void submit(Change change);
  }

  /**
   * The result of a round: the keys in the stake table's snapshot whose nodes are not ready,
   * whether the members match that snapshot, and a description for operators.
   */
  public record Report(List<PublicKey> notReady, boolean isCurrent, String detail) {}

  /** Sends readiness statements, offers and approvals to other nodes. */
  interface Peers {
    void send(PublicKey to, Frame frame);

    void broadcast(Frame frame);
  }

  private final Bytes table;
  private final CryptoSuite crypto;
  private final PublicKey self;
  private final Host host;
  private final SeatMailbox mailbox;
  private final Peers peers;
  private final Readiness readiness;
  private final Approvals approvals;
  private final Map<Hash, Signature> signed = new LinkedHashMap<>();

  /**
   * The expiry times that this node has derived from the stake table. A pending change of members
   * with one of them came from the table, not from operators.
   */
  private final Set<Instant> expiries = new LinkedHashSet<>();

  private Optional<Frame.Ready> announced = Optional.empty();
  private Epoch epoch;
  private long seal;
  private boolean wasMember;

  /**
   * For how many rounds in a row this node has been up to date, with the same epoch and stake table
   * snapshot. It approves no change until it has had time to hear which keys are ready.
   */
  private int listened;

  Agreement(
      Bytes table,
      CryptoSuite crypto,
      Membership first,
      Host host,
      SeatMailbox mailbox,
      Peers peers) {
    this.table = table;
    this.crypto = crypto;
    this.self = crypto.signer().publicKey();
    this.host = host;
    this.mailbox = mailbox;
    this.peers = peers;
    this.epoch = first.epoch();
    this.readiness = new Readiness(table, crypto.verifier(), first);
    this.approvals = new Approvals(crypto.verifier());
  }

  /**
   * Runs one round: processes the received messages, announces this node's readiness, and offers
   * and approves changes of members.
   *
   * @param sealed the latest stake table snapshot that has been read
   * @param problem why that snapshot may not be the one to follow
   * @param now this node's clock, in milliseconds
   */
  public Report round(
      ChangeStatus chain, Optional<SealAtPosition> sealed, Optional<String> problem, long now)
      throws InterruptedException {
    Membership in = chain.membership();
    long number = sealed.map(SealAtPosition::number).orElse(0L);
    boolean continues = in.epoch().equals(epoch) && number == seal;
    announced = announced.filter(_ -> in.epoch().equals(epoch));
    listened = continues && chain.staleReason().isEmpty() ? listened : 0;
    listened = Math.min(listened + 1, 2 * Readiness.SPREAD_ROUNDS);
    epoch = in.epoch();
    seal = number;

    Set<PublicKey> keys = new HashSet<>(Plan.stakes(in.committee()).keySet());
    sealed.ifPresent(it -> keys.addAll(it.keys()));
    SeatMailbox.Batch batch = mailbox.take(in.committee(), keys);
    readiness.begin(in, keys, awaited(chain), now);
    batch.ready().forEach(each -> readiness.learn(List.of(each)));
    batch.offers().values().forEach(offer -> readiness.learn(offer.ready()));
    Optional<String> obstacle =
        chain.staleReason().or(host::obstacle).or(() -> wrongKey(in, sealed));
    if (obstacle.isEmpty() && keys.contains(self)) {
      announce(in, now);
    }

    Round round = new Round(chain, sealed, problem.isEmpty());
    String detail = round.run(batch);
    Set<PublicKey> ready = Readiness.keysOf(readiness.offered());
    List<Seat> seats = sealed.map(SealAtPosition::seats).orElse(List.of());
    List<PublicKey> notReady =
        seats.stream().map(Seat::key).filter(key -> !ready.contains(key)).toList();
    boolean isCurrent =
        chain.due().isEmpty()
            && Set.copyOf(seats.stream().map(Seat::member).toList())
                .equals(Set.copyOf(in.committee().members()));
    if (isCurrent) {
      detail = "the members are those of seal " + number;
    }
    if (!notReady.isEmpty()) {
      detail += "; not ready: " + TextFileDecoder.some(notReady);
    }
    wasMember |= in.committee().indexOf(self).isPresent();
    if (wasMember && sealed.filter(it -> !it.keys().contains(self)).isPresent()) {
      detail +=
          "; this node has no seat"
              + host.neededFor()
                  .map(why -> ", but must keep running: " + why)
                  .orElse(", and may stop: keep its key until L1 has the end of its last epoch");
    }
    detail += host.heldBack().map(why -> "; the change is held back: " + why).orElse("");
    if (obstacle.isPresent()) {
      detail += "; this node is not ready: " + obstacle.get();
    }
    return new Report(notReady, isCurrent, detail);
  }

  /**
   * Returns the problem with this node's Ethereum key if the node is in the stake table's snapshot
   * but not yet a member, which keeps it from joining. A member with a wrong key stays ready, so
   * that it can be replaced.
   */
  private Optional<String> wrongKey(Membership in, Optional<SealAtPosition> sealed) {
    return sealed.stream()
        .flatMap(it -> it.seats().stream())
        .filter(seat -> seat.key().equals(self) && in.committee().indexOf(self).isEmpty())
        .findFirst()
        .flatMap(host::keyProblem);
  }

  private List<PublicKey> awaited(ChangeStatus chain) {
    Committee now = chain.membership().committee();
    return chain
        .due()
        .map(next -> Plan.gains(now, next.committee()).keySet())
        .map(gaining -> host.awaited().stream().filter(gaining::contains).toList())
        .orElse(List.of());
  }

  private void announce(Membership in, long now) throws InterruptedException {
    if (announced.filter(it -> Math.abs(now - it.time()) < Readiness.RENEW_MILLIS).isEmpty()) {
      announced =
          Optional.of(new Frame.Ready(self, now, sign(Frame.Ready.statement(in, table, now))));
    }
    readiness.learn(List.of(announced.orElseThrow()));
    peers.broadcast(announced.orElseThrow());
  }

  private Frame.Consent consent(Change change) throws InterruptedException {
    Signature signature = signed.get(change.hash());
    if (signature == null) {
      signature = sign(Approvals.statement(change));
      signed.put(change.hash(), signature);
      trim(signed.keySet());
    }
    return new Frame.Consent(change.hash(), signature);
  }

  private Signature sign(Statement statement) throws InterruptedException {
    try {
      return crypto
          .signer()
          .sign(statement)
          .toCompletableFuture()
          .get(SIGNER_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException(
          "the signer has failed or has not answered: " + FailureText.describe(e), e);
    }
  }

  private static void trim(Set<?> oldestFirst) {
    if (oldestFirst.size() > REMEMBERED) {
      oldestFirst.remove(oldestFirst.iterator().next());
    }
  }

  /** Handles the offers and approvals of changes of members during one call of {@link #round}. */
  private final class Round {
    private final ChangeStatus chain;
    private final Membership in;
    private final Optional<SealAtPosition> sealed;
    private final boolean isUsable;
    private final Map<Set<PublicKey>, Plan> plans = new HashMap<>();

    Round(ChangeStatus chain, Optional<SealAtPosition> sealed, boolean isUsable) {
      this.chain = chain;
      this.in = chain.membership();
      this.sealed = sealed;
      this.isUsable = isUsable;
      sealed.ifPresent(it -> expiries.add(it.expires()));
      trim(expiries);
    }

    /**
     * Answers the received offers, broadcasts this node's own, and submits a change that a quorum
     * has approved. Returns a description for operators of what is happening, or why nothing is.
     */
    String run(SeatMailbox.Batch batch) throws InterruptedException {
      List<Frame.Ready> own = readiness.offered();
      Set<PublicKey> ready = Readiness.keysOf(own);
      Optional<Change> change = change(ready);
      Optional<String> pause = pause();
      if (pause.isEmpty()) {
        for (Map.Entry<PublicKey, Frame.Offer> each : batch.offers().entrySet()) {
          answer(each.getKey(), each.getValue());
        }
      }
      if (change.isEmpty() || pause.isPresent()) {
        approvals.clear();
        return change.isPresent()
            ? pause.orElseThrow()
            : chain
                .dueNumber()
                .map(due -> "change %d is due, and waits for its members".formatted(due))
                .orElse(plan(ready).reason());
      }
      approvals.open(change.get());
      approvals.add(self, consent(change.get()));
      batch.consents().forEach(approvals::add);
      peers.broadcast(new Frame.Offer(change.get().hash(), own));
      Change best = approvals.best();
      if (!Approvals.hasQuorum(best)) {
        return "change %d lacks the approvals of %s"
            .formatted(best.number(), TextFileDecoder.some(best.notApproving()));
      }
      try {
        host.submit(best);
        return "change %d is approved".formatted(best.number());
      } catch (ChangeException e) {
        return "change %d is refused: %s".formatted(best.number(), e.getMessage());
      }
    }

    /**
     * Returns why this node must neither offer nor approve a change of members now; empty if it
     * may.
     */
    private Optional<String> pause() {
      if (in.committee().indexOf(self).isEmpty()) {
        return Optional.of("the members have yet to approve the next change");
      }
      // Until it has listened this long, it would not notice that an offer omits a ready key.
      if (listened < 2 * Readiness.SPREAD_ROUNDS) {
        return Optional.of("this node is finding out who is ready");
      }
      // A change that takes several blocks has its number before it is due.
      return chain
          .held()
          .map(held -> "change %d is approved, and waits for a block".formatted(held.number()));
    }

    private void answer(PublicKey from, Frame.Offer offer) throws InterruptedException {
      Set<PublicKey> ready = Readiness.keysOf(offer.ready());
      Optional<Change> change =
          readiness.accepts(ready)
              ? change(ready).filter(it -> it.hash().equals(offer.change()))
              : Optional.empty();
      if (change.isPresent()) {
        peers.send(from, consent(change.get()));
      }
    }

    private Plan plan(Set<PublicKey> ready) {
      if (!isUsable) {
        return Plan.none("this node cannot follow the table");
      }
      if (sealed.isEmpty()) {
        return Plan.none("the chain has not reached an L1 block with a seal");
      }
      if (chain.time().isAfter(sealed.get().expires())) {
        return Plan.none(
            ("a change would have expired at %s, because the chain's latest L1 block is from %s;"
                    + " check that the chain follows L1, and that both clocks are right")
                .formatted(sealed.get().expires(), sealed.get().l1Time()));
      }
      return plans.computeIfAbsent(
          ready, _ -> Plan.of(in.genesis(), chain.roster(), sealed.get(), ready));
    }

    /**
     * Returns the change of members to approve if the nodes of these keys are ready, if there is
     * one.
     */
    private Optional<Change> change(Set<PublicKey> ready) {
      Optional<Roster> next = plan(ready).next();
      if (next.isPresent()) {
        return next.filter(_ -> !next.equals(chain.due()))
            .map(roster -> change(roster, sealed.orElseThrow().expires()));
      }
      return chain.dueExpiry().filter(this::isObsolete).map(_ -> change(chain.roster(), NEVER));
    }

    /**
     * Returns whether the pending change of members with this expiry should be cancelled: it has
     * expired, or it came from the stake table. One that operators have approved by hand stays
     * until it expires.
     */
    private boolean isObsolete(Instant expiry) {
      return chain.time().isAfter(expiry)
          || sealed.filter(it -> it.l1Time().isAfter(expiry)).isPresent()
          || (isUsable && expiries.contains(expiry));
    }

    private Change change(Roster next, Instant expires) {
      return new Change(
          in.domain(), in.epoch(), in.committee(), chain.lastNumber() + 1, expires, next);
    }
  }
}
