package io.hotshot4j.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The metrics follow a change of members, and keep nothing of those who have left. */
class EpochMetersTest {
  private static final Membership FIRST = Membership.of(Genesis.of(committee(0, 4)));
  static final EpochStatus WITHOUT_CHANGE = new Status(FIRST, Optional.empty(), false, true);

  private final MockClock clock = new MockClock();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
  private EpochStatus status = WITHOUT_CHANGE;
  private final HotShotMeters meters =
      new HotShotMeters(Optional::empty, () -> true, () -> Optional.of(status));

  private record Status(
      Membership membership, Optional<Change> change, boolean mayLeave, boolean isSupported)
      implements EpochStatus {
    @Override
    public Optional<String> neededFor() {
      return mayLeave ? Optional.empty() : Optional.of("the network still needs it");
    }

    @Override
    public List<PublicKey> unreachable() {
      return List.of();
    }

    @Override
    public long decidedByCommitVotes() {
      return 7;
    }
  }

  private record Due(
      Committee committee,
      int protocolVersion,
      Instant dueSince,
      List<PublicKey> ready,
      List<PublicKey> missing)
      implements EpochStatus.Change {
    @Override
    public BlockLimits limits() {
      return Genesis.of(committee).limits();
    }

    @Override
    public Optional<String> obstacle() {
      return Optional.empty();
    }

    @Override
    public Optional<Instant> patienceEnds() {
      return Optional.empty();
    }

    @Override
    public Optional<String> heldBack() {
      return Optional.empty();
    }
  }

  @BeforeEach
  void bind() {
    meters.bindTo(registry);
  }

  @Test
  void blocksDecidedByCommitVotesAreCounted() {
    assertEquals(7, registry.get("hotshot.decided.by.commit.votes").functionCounter().count());
  }

  @Test
  void aFollowedNodeReportsHowManyMembersItReaches() {
    Flow.Publisher<NodeEvent> events = _ -> {};
    InvocationHandler answers =
        (_, method, _) ->
            switch (method.getName()) {
              case "epochStatus" -> status;
              case "events" -> events;
              case "unreachableMembers" -> Set.copyOf(keys(1, 2));
              default -> null;
            };
    Class<?>[] types = {HotShotNode.class};
    var node = (HotShotNode) Proxy.newProxyInstance(getClass().getClassLoader(), types, answers);
    HotShotMeters.of(node).bindTo(registry);
    assertEquals(4, gauge("members"));
    assertEquals(3, gauge("members.present"));
  }

  @Test
  void aPendingChangeNamesWhoIsNotReady() {
    due(keys(4, 6));
    meters.onNext(new NodeEvent.ChangeDue(1, committee(1, 6), 1));
    clock.add(Duration.ofSeconds(30));
    assertEquals(1, gauge("change.pending"));
    assertEquals(30, gauge("change.pending.seconds"));
    assertEquals(2, gauge("change.missing"));
    assertEquals(1, unready(4));

    due(keys(5, 6));
    assertEquals(0, unready(4));

    status = new Status(FIRST, Optional.empty(), false, true); // Withdrawn.
    meters.onNext(new NodeEvent.ViewTimedOut(2, new View(1)));
    assertEquals(0, gauge("change.pending.seconds"));
    assertEquals(0, registry.find("hotshot.change.unready").gauges().size());
  }

  @Test
  void aLargeCommitteeAddsALimitedNumberOfSeries() {
    due(keys(0, 150));
    meters.onNext(new NodeEvent.ChangeDue(1, committee(1, 6), 1));
    assertEquals(150, gauge("change.missing"));
    assertEquals(100, registry.find("hotshot.change.unready").gauges().size());
  }

  @Test
  void theCountersOfAFormerMemberGoEvenIfTheEventIsLost() {
    for (PublicKey key : keys(0, 2)) {
      meters.onNext(new NodeEvent.ViewEntered(1, new View(1), key, "qc"));
      meters.onNext(new NodeEvent.ViewTimedOut(1, new View(1)));
    }
    BlockHeader ending = FIRST.root().header().ending(NextEpoch.of(2, committee(1, 5)));
    Block last = Block.extending(FIRST.root().leaf(), new View(1), Epoch.FIRST, ending);
    status = new Status(FIRST.next(last), Optional.empty(), true, false);
    clock.add(Duration.ofSeconds(1));
    meters.onNext(new NodeEvent.ViewTimedOut(9, new View(2)));

    assertEquals(
        List.of(keys(1, 2).getFirst().toString()),
        registry.find("hotshot.leader.failures").counters().stream()
            .map(counter -> counter.getId().getTag("leader"))
            .toList());
    assertEquals(2, gauge("epoch"));
    assertEquals(2, gauge("protocol.version"));
    assertEquals(0, gauge("protocol.supported"));
    assertEquals(1, gauge("may.leave"));
  }

  @Test
  void theContradictionsOfMembersAndOfTheLatest100FormerOnesStay() {
    List<PublicKey> offenders = keys(0, 110);
    offenders.forEach(
        key -> meters.onNext(new NodeEvent.Equivocation(1, key, new View(1), "two votes")));
    clock.add(Duration.ofSeconds(1));
    meters.onNext(new NodeEvent.ViewTimedOut(9, new View(2)));

    int members = FIRST.committee().size();
    for (int i = 0; i < offenders.size(); i++) {
      var found = registry.find("hotshot.contradictions").tag("member", offenders.get(i) + "");
      assertEquals(i < members || i >= 10 ? 1 : 0, found.counters().size(), "offender " + i);
    }
  }

  private void due(List<PublicKey> missing) {
    Due change =
        new Due(committee(1, 6), 1, Instant.ofEpochMilli(clock.wallTime()), List.of(), missing);
    status = new Status(FIRST, Optional.of(change), false, true);
  }

  private double gauge(String name) {
    return registry.get("hotshot." + name).gauge().value();
  }

  private double unready(int key) {
    String member = Ed25519.insecureKeyPair(key).publicKey().toString();
    return registry.get("hotshot.change.unready").tag("member", member).gauge().value();
  }

  private static List<PublicKey> keys(int from, int until) {
    return IntStream.range(from, until)
        .mapToObj(i -> Ed25519.insecureKeyPair(i).publicKey())
        .toList();
  }

  private static Committee committee(int from, int until) {
    return Committee.ofEqualStake(keys(from, until));
  }
}
