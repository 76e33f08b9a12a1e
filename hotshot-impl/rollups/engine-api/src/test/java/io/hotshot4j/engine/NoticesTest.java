package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Transport;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The notices of member 0 of 4, and the comparison of the fork schedules in them. */
class NoticesTest {
  private static final Committee MEMBERS = DrivenMember.NETWORK.committee();
  private static final ForkSchedule OWN = ForkSchedule.cancun().withPrague(0).withOsaka(2000);
  private static final Notice SAME = new Notice(true, OWN.times());

  private final List<String> calls = new ArrayList<>();
  private final Notices notices = of(peer(0));
  private final PeerForkCheck check = new PeerForkCheck(OWN, () -> Instant.ofEpochSecond(1000));

  private Notices of(PeerId self) {
    Object transport =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Transport.class},
            (_, method, _) -> {
              calls.add(method.getName());
              return SendResult.UNREACHABLE;
            });
    return new Notices((Transport) transport, self, SAME);
  }

  private static PeerId peer(int index) {
    return MEMBERS.member(index).key().toPeerId();
  }

  private void hear(int member, Notice notice) {
    notices.receive(peer(member), notice.encoded().toFrame());
  }

  private List<Integer> heardAfter(int ticks) {
    IntStream.range(1, ticks).forEach(_ -> notices.tick(MEMBERS));
    return notices.tick(MEMBERS).members(Optional::isPresent);
  }

  @Test
  void aNoticeLastsAMinute() {
    assertEquals(List.of(0), heardAfter(1));
    hear(2, SAME);

    assertEquals(List.of(0, 2), heardAfter(60));
    assertEquals(List.of(0), heardAfter(1));
  }

  @Test
  void aMemberBroadcastsEveryTenSecondsAndForANewcomerButAnObserverNever() {
    of(PeerId.of(new byte[1])).tick(MEMBERS);
    heardAfter(15);
    assertEquals(List.of("broadcast", "broadcast", "broadcast", "broadcast"), calls);
    calls.clear();
    heardAfter(11);
    assertEquals(2, calls.size());

    for (int i = 0; i < 5; i++) {
      hear(1, SAME);
      heardAfter(1);
    }
    assertEquals(3, calls.size());

    hear(1, new Notice(false, OWN.times()));
    heardAfter(1);
    assertEquals(4, calls.size());
  }

  @Test
  void malformedNoticesAndThoseOfOtherPeersHaveNoEffect() {
    heardAfter(16);
    calls.clear();
    notices.receive(PeerId.of(new byte[1]), SAME.encoded().toFrame());
    for (String frame : List.of("e6", "e601", "e60100000001", "e6017fffffff", "e601ffffffff")) {
      notices.receive(peer(1), Bytes.ofHex(frame).toFrame());
    }

    assertEquals(List.of(0), heardAfter(1));
    assertEquals(List.of(), calls);
  }

  @Test
  void theEncodingIsStableAndMayGrow() throws Exception {
    Notice notice = new Notice(true, List.of(0L, 5L));

    assertEquals("e60100000002%016x%016x".formatted(0, 5), notice.encoded().toHex());
    assertEquals(notice, Notice.decode(Bytes.ofHex("e60300000002%016x%016xff".formatted(0, 5))));
  }

  /** The schedules of members 1 to 3, at time 1000. */
  @ParameterizedTest
  @CsvSource({
    "0 0 2000;0 0 2000;0 0 2000, ''",
    "0 0 2000;0 0 2000;0 0, ''",
    "7 900 2000;7 1000 2000, ''",
    "0 0;0 0 2000;0 0, 'members 1 (02020202), 3 (04040404) have Cancun, Prague from 0'",
    "0 0 2001;0 0 999, 'member 2 (03030303) has Cancun, Prague from 0, Osaka from 999'",
    "0 0 2000 3000;0 0 2000 3000, 'Osaka from 2000, BPO1 from 3000'",
    "0 0 2000 1 1 4000;0 0 2000 1 1 4000, an unknown fork from 4000"
  })
  void aMismatchNeedsAThirdOfTheStake(String schedules, String expected) {
    heardAfter(1);
    int member = 1;
    for (String times : schedules.split(";", -1)) {
      hear(
          member++, new Notice(false, Stream.of(times.split(" ", -1)).map(Long::valueOf).toList()));
    }

    check.check(notices.tick(MEMBERS));
    String found = check.mismatch().orElse("");
    assertEquals(expected.isEmpty(), found.isEmpty(), found);
    assertTrue(found.contains(expected), found);

    List.of(1, 2, 3).forEach(each -> hear(each, SAME));
    check.check(notices.tick(MEMBERS));
    assertEquals(Optional.empty(), check.mismatch());
  }
}
