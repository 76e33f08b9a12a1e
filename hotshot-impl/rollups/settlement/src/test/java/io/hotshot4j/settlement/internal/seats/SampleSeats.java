package io.hotshot4j.settlement.internal.seats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeStatus;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Nodes that run their rounds in turn, a second apart, on a model of the chain and its engine. A
 * frame arrives only after every node has had its turn. Keys 0 to 3 are the founders.
 */
final class SampleSeats {
  static final Bytes TABLE = Bytes.wrap(new byte[20]);
  static final Duration DELAY = Duration.ofDays(7);
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 40).mapToObj(Ed25519::insecureKeyPair).toList();

  final Map<Integer, Runner> nodes = new TreeMap<>();

  /** The keys whose readiness the engine hears. */
  final Set<PublicKey> engines = new HashSet<>();

  /** Every change that a block has carried. */
  final List<Change> decided = new ArrayList<>();

  /** What has been sent to keys without a node, which a test plays. */
  final List<Frame> intercepted = new ArrayList<>();

  Membership membership =
      Membership.of(Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(KEYS.subList(0, 4)))));
  long now = 1_800_000_000_000L;
  long number;
  Optional<Change> due = Optional.empty();
  Optional<SealAtPosition> sealed = Optional.empty();
  boolean endsEpochs = true;
  private final List<Runnable> sent = new ArrayList<>();

  static PublicKey key(int index) {
    return KEYS.get(index).publicKey();
  }

  static Signature sign(int index, Statement statement) {
    return Ed25519.signer(KEYS.get(index)).sign(statement).toCompletableFuture().join();
  }

  static Seat seat(int index, long stake) {
    return Seat.of(new Member(key(index), stake));
  }

  /** Seals the keys from 4 on, with a floor of 40. A stake of 0 omits its key. */
  SealAtPosition seal(long... stakes) {
    List<Seat> seats =
        IntStream.range(0, stakes.length)
            .filter(i -> stakes[i] > 0)
            .mapToObj(i -> seat(4 + i, stakes[i]))
            .toList();
    Instant time = Instant.ofEpochMilli(now);
    long next = sealed.map(SealAtPosition::number).orElse(0L) + 1;
    sealed = Optional.of(new SealAtPosition(next, seats, 40, time.plus(DELAY), time));
    return sealed.get();
  }

  void start(int from, int until) {
    for (int index = from; index < until; index++) {
      nodes.put(index, new Runner(index));
      engines.add(key(index));
    }
  }

  void stop(int index) {
    nodes.remove(index);
    engines.remove(key(index));
  }

  Runner node(int index) {
    return Objects.requireNonNull(nodes.get(index));
  }

  Roster roster() {
    return new Roster(membership.committee().members().stream().map(Seat::of).toList());
  }

  Frame.Ready ready(int index, long time) {
    Statement statement = Frame.Ready.statement(membership, TABLE, time);
    return new Frame.Ready(key(index), time, sign(index, statement));
  }

  Change change(long sequence, Instant expires, Roster next) {
    return new Change(
        membership.domain(), membership.epoch(), membership.committee(), sequence, expires, next);
  }

  void send(int from, int to, Frame frame) {
    sent.add(() -> {
      Runner node = nodes.get(to);
      if (node == null) {
        intercepted.add(frame);
      } else {
        node.mailbox.offer(key(from).toPeerId(), frame.encoded());
      }
    });
  }

  void run(int rounds) {
    for (int i = 0; i < rounds; i++) {
      now += 1_000;
      nodes.values().forEach(Runner::round);
      sent.forEach(Runnable::run);
      sent.clear();
      if (endsEpochs && due.isPresent() && awaited().isEmpty()) {
        end(due.get().next().committee());
      }
      List<Runner> leaders = new ArrayList<>(nodes.values());
      Collections.rotate(leaders, (int) (now / 1_000));
      leaders.forEach(node -> node.held.filter(this::isOpen).ifPresent(this::decide));
    }
  }

  private boolean isOpen(Change change) {
    return change.epoch().equals(membership.epoch())
        && change.number() > number
        && change.expires().toEpochMilli() >= now;
  }

  void decide(Change change) {
    decided.add(change);
    number = change.number();
    due = Optional.of(change).filter(_ -> !change.isWithdrawal());
  }

  void end(Committee next) {
    Block root = membership.root();
    BlockHeader header =
        membership.genesis().header().ending(NextEpoch.of(membership.protocolVersion(), next));
    membership =
        membership.next(
            Block.extending(root.leaf(), root.view().next(), membership.epoch(), header));
    due = Optional.empty();
  }

  /** The engine's patience never ends here, except for members that already sit. */
  private List<PublicKey> awaited() {
    Committee next = due.map(it -> it.next().committee()).orElse(membership.committee());
    List<Member> missing =
        next.members().stream().filter(it -> !engines.contains(it.key())).toList();
    boolean hasQuorum =
        next.totalStake() - missing.stream().mapToLong(Member::stake).sum() >= next.quorum();
    return missing.stream()
        .map(Member::key)
        .filter(key -> !hasQuorum || membership.committee().indexOf(key).isEmpty())
        .toList();
  }

  /** One node, and its view of the chain. */
  final class Runner implements ChangeStatus, Agreement.Host, Agreement.Peers {
    Optional<String> wrongKey = Optional.empty();
    Optional<String> neededFor = Optional.empty();
    final int index;
    final SeatMailbox mailbox = new SeatMailbox();
    final Agreement agreement;
    Optional<Change> held = Optional.empty();
    Optional<String> stale = Optional.empty();
    Optional<String> obstacle = Optional.empty();
    Optional<String> problem = Optional.empty();
    Optional<SealAtPosition> lagging = Optional.empty();
    BiPredicate<Integer, Frame> sends = (_, _) -> true;
    long skew;
    String detail = "";
    boolean isCurrent;

    Runner(int index) {
      this.index = index;
      agreement =
          new Agreement(TABLE, Ed25519.suite(KEYS.get(index)), membership, this, mailbox, this);
    }

    private void round() {
      try {
        Agreement.Report status =
            agreement.round(this, lagging.or(() -> sealed), problem, now + skew);
        detail = status.detail();
        isCurrent = status.isCurrent();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void send(PublicKey to, Frame frame) {
      int other = Ed25519.publicKeys(KEYS).indexOf(to);
      if (sends.test(other, frame)) {
        SampleSeats.this.send(index, other, frame);
      }
    }

    @Override
    public void broadcast(Frame frame) {
      nodes.keySet().stream().filter(to -> to != index).forEach(to -> send(key(to), frame));
    }

    @Override
    public List<PublicKey> awaited() {
      return SampleSeats.this.awaited();
    }

    @Override
    public Optional<String> obstacle() {
      return obstacle;
    }

    @Override
    public Optional<String> keyProblem(Seat seat) {
      return wrongKey;
    }

    @Override
    public Optional<String> heldBack() {
      return Optional.empty();
    }

    @Override
    public Optional<String> neededFor() {
      return neededFor;
    }

    @Override
    public void submit(Change change) {
      assertEquals(membership.committee(), change.current());
      assertTrue(change.approvedStake() >= membership.committee().quorum());
      held = Optional.of(change);
    }

    @Override
    public Optional<String> staleReason() {
      return stale;
    }

    @Override
    public Membership membership() {
      return membership;
    }

    @Override
    public Roster roster() {
      return SampleSeats.this.roster();
    }

    @Override
    public Instant time() {
      return Instant.ofEpochMilli(now);
    }

    @Override
    public long lastNumber() {
      return number;
    }

    @Override
    public Optional<Hash> lastChange() {
      return due.map(Change::hash);
    }

    @Override
    public Optional<Change> held() {
      return held.filter(SampleSeats.this::isOpen);
    }

    @Override
    public Optional<Roster> due() {
      return due.map(Change::next);
    }

    @Override
    public Optional<BlockLimits> dueLimits() {
      return due.flatMap(Change::limits);
    }

    @Override
    public Optional<Long> dueNumber() {
      return due.map(Change::number);
    }

    @Override
    public Optional<Instant> dueExpiry() {
      return due.map(Change::expires);
    }
  }
}
