package io.hotshot4j.transport.tcp.internal.relay;

import static io.hotshot4j.transport.tcp.internal.relay.VirtualMesh.number;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Greeting;
import io.hotshot4j.transport.tcp.internal.relay.RelayEnvelope.Kind;
import io.hotshot4j.transport.tcp.internal.relay.VirtualMesh.Passed;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RelayPathManagerTest {
  private static final Bytes VOTE = Bytes.ofUtf8("vote");
  private static final Bytes BLOCK = Bytes.wrap(new byte[20_000]);

  private static VirtualMesh connected(int members) {
    VirtualMesh mesh = new VirtualMesh(members, 1);
    mesh.run(3);
    return mesh;
  }

  private static void assertCarries(VirtualMesh mesh) {
    for (int from = 0; from < 2; from++) {
      mesh.node(1 - from).delivered.clear();
      mesh.node(from).send(VOTE);
      mesh.node(from).send(BLOCK);
      assertEquals(
          List.of(Map.entry(from, VOTE), Map.entry(from, BLOCK)), mesh.node(1 - from).delivered);
    }
  }

  private static Passed greeting(int origin, int relay, DiffieHellmanCertificate certificate) {
    return new Passed(origin, relay, 1, new Greeting(true, Hash.ZERO, certificate).header());
  }

  @Test
  void aPathOpensAtOnceAndCostsLittleWhileItWorks() {
    VirtualMesh mesh = connected(6);
    assertCarries(mesh);
    assertTrue(mesh.node(0).path().subscribesTo(VirtualMesh.TOPIC));
    RelayedPeerSession first = mesh.node(0).path();
    mesh.passed.clear();
    mesh.run(300);
    assertEquals(first, mesh.node(0).path());
    assertTrue(mesh.passed.size() <= 4 * 100, mesh.passed.size() + " envelopes");
  }

  @Test
  void oneEndThatMissesTheOtherIsEnoughAndAHealEndsThePaths() {
    VirtualMesh mesh = new VirtualMesh(3, 1);
    mesh.missing.remove(1);
    mesh.run(3);
    assertCarries(mesh);
    mesh.missing.clear();
    mesh.run(20);
    assertEquals(List.of(Map.of(), Map.of()), List.of(mesh.node(0).paths, mesh.node(1).paths));
    mesh.passed.clear();
    mesh.run(100);
    assertEquals(List.of(), mesh.passed);
  }

  @Test
  void aRelayCannotAlterRedirectOrReflectAFrame() {
    VirtualMesh mesh = connected(4);
    mesh.drops = _ -> true;
    mesh.node(0).send(VOTE);
    Passed real = mesh.passed.getLast();
    Bytes envelope = real.envelope();
    for (int i = 0; i < envelope.length(); i++) {
      byte[] altered = envelope.toByteArray();
      altered[i] ^= 1;
      mesh.inject(new Passed(0, real.relay(), 1, Bytes.wrap(altered)));
      mesh.inject(new Passed(0, real.relay(), 1, envelope.slice(0, i)));
    }
    for (int i = 0; i < 4 * 4 * 4; i++) {
      Passed other = new Passed(i % 4, i / 4 % 4, i / 16, envelope);
      if (!other.equals(real)) {
        mesh.inject(other);
      }
    }
    IntStream.range(0, 4).forEach(i -> assertEquals(List.of(), mesh.node(i).delivered));
    mesh.inject(real);
    assertEquals(List.of(Map.entry(0, VOTE)), mesh.node(1).delivered);
  }

  @Test
  void aMemberCannotOpenAPathInTheNameOfAnother() {
    VirtualMesh mesh = new VirtualMesh(4, 1);
    mesh.missing.clear();
    DiffieHellmanCertificate own = mesh.node(2).certificate;
    DiffieHellmanCertificate real = mesh.node(0).certificate;
    mesh.inject(greeting(0, 2, own));
    mesh.inject(
        greeting(
            0,
            2,
            new DiffieHellmanCertificate(real.process(), own.exchangeKey(), real.signature())));
    Bytes notAPoint = Bytes.wrap(own.exchangeKey().toByteArray(), 0, 90);
    Hash subject = DiffieHellmanCertificate.subject(Hash.ZERO, notAPoint);
    mesh.inject(
        greeting(
            3,
            2,
            new DiffieHellmanCertificate(Hash.ZERO, notAPoint, VirtualMesh.sign(3, subject))));
    assertEquals(List.of(), mesh.passed);
    mesh.inject(greeting(0, 2, real));
    assertFalse(mesh.passed.isEmpty());
  }

  /** The end that restarts, or -1 for a path that lives on and -2 for one that has expired. */
  @ParameterizedTest
  @ValueSource(ints = {-2, -1, 0, 1})
  void nothingIsDeliveredTwice(int restarted) {
    VirtualMesh mesh = connected(3);
    assertCarries(mesh);
    List<Passed> recorded = List.copyOf(mesh.passed);
    mesh.drops = _ -> true;
    if (restarted >= 0) {
      mesh.restart(restarted);
    }
    mesh.run(restarted == -2 ? 60 : 0);
    IntStream.of(0, 1).forEach(end -> mesh.node(end).delivered.clear());
    for (int round = 0; round < 3; round++) {
      for (Passed frame : recorded) {
        mesh.inject(frame);
        mesh.run(round);
      }
    }
    IntStream.of(0, 1).forEach(end -> assertEquals(List.of(), mesh.node(end).delivered));
    mesh.drops = _ -> false;
    mesh.run(30);
    assertCarries(mesh);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aRestartedEndIsReachedWithinASecond(int restarted) {
    VirtualMesh mesh = connected(3);
    mesh.restart(restarted);
    mesh.run(10);
    assertCarries(mesh);
  }

  @Test
  void reportsThatWereHeldBackDoNotKeepAMemberPresent() {
    VirtualMesh mesh = connected(3);
    List<Passed> held = new ArrayList<>();
    mesh.drops = frame -> frame.target() == 1 && (!frame.is(Kind.REPORT) || held.add(frame));
    mesh.run(40);
    mesh.drops = _ -> true;
    for (Passed report : held.subList(0, 4)) {
      mesh.inject(report);
      mesh.run(10);
    }
    assertEquals(Map.of(), mesh.node(1).paths);
  }

  /** The faulty relays pass everything else on, and are the first to answer. */
  @ParameterizedTest
  @EnumSource
  void relaysThatDropOneKindLoseToACorrectOneForGood(Kind dropped) {
    VirtualMesh mesh = new VirtualMesh(5, 1);
    mesh.drops = frame -> frame.relay() == 4;
    mesh.run(3);
    mesh.drops = frame -> frame.relay() != 4 && frame.is(dropped);
    for (int tick = 0; tick < 400; tick++) {
      mesh.node(0).send(dropped == Kind.BULK ? BLOCK : VOTE);
      mesh.run(1);
      assertTrue(tick < 40 || number(mesh.node(0).path().relay()) == 4, "at tick " + tick);
    }
  }

  /** The relay passes reports on at once, and releases the first 4 frames just in time. */
  @ParameterizedTest
  @CsvSource({"100, 15", "400000, 50"})
  @Tag("slow")
  void aRelayCannotPostponeTheDeadlineOfLaterFrames(int length, int deadline) {
    VirtualMesh mesh = connected(4);
    Bytes frame = Bytes.wrap(new byte[length]);
    for (int tick = 0; tick < 20; tick++) {
      mesh.node(0).send(frame);
      mesh.run(1);
    }
    int faulty = number(mesh.node(0).path().relay());
    List<Passed> held = new ArrayList<>();
    mesh.drops =
        it -> it.relay() == faulty && (it.is(Kind.CONTROL) || it.is(Kind.BULK)) && held.add(it);
    for (int tick = 0; tick < 4 + deadline + 3; tick++) {
      mesh.node(0).send(frame);
      if (tick == 10) {
        held.subList(0, 4).forEach(mesh::inject);
      }
      mesh.run(1);
    }
    assertEquals(5 - faulty, number(mesh.node(0).path().relay()));
  }

  /** A relay may be blamed for the longer burst, but the only one is kept. */
  @ParameterizedTest
  @CsvSource({"4, 4", "3, 10"})
  void aLinkOfTenMegabitsCarriesABurstOnOnePath(int members, int megabytes) {
    VirtualMesh mesh = connected(members);
    RelayedPeerSession first = mesh.node(0).path();
    Deque<Passed> link = new ArrayDeque<>();
    mesh.drops = it -> it.is(Kind.BULK) && link.add(it);
    for (int tick = 0; tick < 8 * megabytes + 20; tick++) {
      if (tick < megabytes) {
        mesh.node(0).send(Bytes.wrap(new byte[1_000_000]));
      }
      if (tick % 8 == 7 && !link.isEmpty()) {
        mesh.inject(link.remove());
      }
      mesh.run(1);
      assertEquals(first, mesh.node(0).path());
    }
    assertEquals(megabytes, mesh.node(1).delivered.size());
  }

  @Test
  void aFullLoadOfSmallFramesLosesNothingAndLeavesTheControlLaneToVotes() {
    VirtualMesh mesh = connected(3);
    Bytes payload = BLOCK.slice(0, 16_000);
    for (int tick = 1; tick <= 30; tick++) {
      for (int view = 0; view < 20; view++) {
        mesh.node(0).send(payload);
        mesh.node(0).send(BLOCK.slice(0, 300));
        assertTrue(mesh.passed.getLast().is(Kind.CONTROL));
      }
      assertEquals(40 * tick, mesh.node(1).delivered.size());
      mesh.run(1);
    }
  }

  @Test
  void aRelayThatDropsASingleFrameIsLeft() {
    VirtualMesh mesh = connected(4);
    int faulty = number(mesh.node(0).path().relay());
    mesh.drops = _ -> true;
    mesh.node(0).send(VOTE);
    mesh.drops = _ -> false;
    mesh.node(0).send(VOTE);
    mesh.run(6);
    assertEquals(5 - faulty, number(mesh.node(0).path().relay()));
  }

  @Test
  void theOnlyRelayIsFoundAmongManyAndKeptAfterALoss() {
    VirtualMesh mesh = new VirtualMesh(20, 1);
    mesh.drops = frame -> frame.relay() != 11;
    mesh.run(15);
    assertCarries(mesh);
    mesh.drops = _ -> true;
    mesh.node(0).send(VOTE);
    mesh.drops = frame -> frame.relay() != 11;
    for (int tick = 0; tick < 60; tick++) {
      mesh.run(1);
      assertCarries(mesh);
    }
  }

  @Test
  void forgedCertificatesCostLittleAndDoNotKeepATrueOneWaiting() {
    VirtualMesh mesh = new VirtualMesh(12, 1);
    mesh.missing.remove(1);
    mesh.drops = frame -> frame.relay() != 3;
    int ticks = 10;
    for (int tick = 0; tick < ticks; tick++) {
      for (int i = 0; i < 120; i++) {
        Hash process = Sha256.hash(Bytes.ofLong(i));
        DiffieHellmanCertificate forged =
            new DiffieHellmanCertificate(process, VOTE, VirtualMesh.sign(2, process));
        mesh.inject(greeting(i % 12, 2, forged));
      }
      mesh.run(1);
    }
    assertTrue(mesh.node(1).verified <= (ticks + 1) * CertificateCheckThrottle.PER_TICK);
    assertCarries(mesh);
  }

  /** Only relay 2 is correct, and a true greeting waits for longer than a path lives. */
  @Test
  void aPathOpensAlthoughManyMembersForgeAndReplayCertificates() {
    int members = 20;
    VirtualMesh mesh = new VirtualMesh(members, 1);
    List<DiffieHellmanCertificate> old =
        List.of(mesh.node(0).certificate, mesh.node(1).certificate);
    IntStream.of(0, 1).forEach(mesh::restart);
    mesh.missing.remove(1);
    mesh.drops = frame -> frame.relay() != 2;
    DiffieHellmanCertificate forged =
        new DiffieHellmanCertificate(Hash.ZERO, VOTE, VirtualMesh.sign(2, Hash.ZERO));
    Bytes junk = new Greeting(true, Hash.ZERO, forged).header();
    for (int tick = 0; tick < 300; tick++) {
      for (int end = 0; end < 2; end++) {
        mesh.inject(
            new Passed(end, 3, 1 - end, new Greeting(true, Hash.ZERO, old.get(end)).header()));
        for (int relay = 2; relay < members && tick % 10 == 0; relay++) {
          for (int origin = 3; origin < members && relay != 3; origin++) {
            mesh.inject(new Passed(origin, relay, end, junk));
          }
        }
      }
      mesh.run(1);
    }
    assertCarries(mesh);
  }

  @Test
  void aProcessThatIsConnectedDirectlyKeepsItsTwinOut() {
    VirtualMesh mesh = connected(3);
    mesh.node(1).knowsOtherProcess = true;
    for (int tick = 0; tick < 60; tick++) {
      mesh.run(1);
      mesh.node(0)
          .paths
          .values()
          .forEach(path -> path.send(VOTE, Sha256.hash(VOTE), MeshTrafficLane.CONTROL));
    }
    assertEquals(Set.of(), mesh.node(1).paths.keySet());
    assertEquals(List.of(), mesh.node(1).delivered);
  }
}
