package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Announcement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ready;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.net.SimTransport;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The test is survivor 1 of a joint recovery, and writes its messages from the specification. */
@Tag("slow")
class RecoveryMessagesTest implements InboundHandler, SimTransport.Outgoing {
  enum Answer {
    RIGHT,
    OLD_NONCE,
    OTHER_PLAN,
    OTHER_KEY,
    UNKNOWN_QC,
    DISTANT_VIEW,
    NEGATIVE_VIEW
  }

  private static final Epoch NO_EPOCH = new Epoch(0);
  private static final int INTACT = 3;

  private final LostDisks run = new LostDisks(1, 4, 4, Availability.ALL, 1).begin();
  private final QuietNetwork network = run.network;
  private final SimTransport transport =
      new SimTransport(network.universe, network.dice.split(), network.net, 1, this);
  private Answer answer = Answer.RIGHT;
  private long reached = 50;

  /** The closed view in the latest standing of survivor 0. */
  private long closed;

  private void begin() {
    run.lose(2, 3);
    network.run(Duration.ofSeconds(5));
    network.kill(1);
    var _ = transport.start(Set.of(), this);
    run.recover(run.plan(), 0, 2, 3);
  }

  @AfterEach
  void close() {
    run.close();
  }

  @ParameterizedTest
  @EnumSource
  void onlyARightStandingGivesAFloor(Answer given) {
    answer = given;
    reached = given == Answer.DISTANT_VIEW ? 1L << 61 : given == Answer.NEGATIVE_VIEW ? -1 : 50;
    begin();
    network.run(Duration.ofSeconds(5));
    assertEquals(given == Answer.RIGHT ? 51 : 0, silentUpTo(2), run::toString);
  }

  @Test
  void aPauseIsDurableBeforeItIsReported() {
    network.net.setMostLatencyNanos(1_000_000);
    begin();
    network.universe.faults.asHardAsCanBe(List.of(Fault.SLOW_DISK));
    for (; reached < 250; reached += 10) {
      network.require("the pause", () -> closed > reached);
      network.machine(0).losePower();
      network.kill(2);
      network.start(0);
      assertEquals(closed, silentUpTo(0), run::toString);
      run.lose(2);
    }
  }

  @Test
  void aParticipantThatAnswersButNeverPausesIsNamed() {
    begin();
    network.run(Duration.ofSeconds(10));
    assertEquals(
        "joint recovery: waiting for " + network.key(1) + " to stop signing in earlier views",
        run.detail(0));
  }

  private long silentUpTo(int node) {
    return network
        .node(node)
        .status()
        .rejoining()
        .flatMap(it -> it.floor())
        .map(it -> it.value())
        .orElse(0L);
  }

  @Override
  public Admission onFrame(PeerId from, ByteBuffer frame) {
    Bytes bytes = Bytes.wrap(frame);
    if (EpochChangeMessageCodec.holdsOne(bytes)
        && assertDoesNotThrow(() -> EpochChangeMessageCodec.decode(bytes)) instanceof Ready ready) {
      List<Hash> values = ready.announcements().stream().map(Announcement::committee).toList();
      if (values.size() == 2) {
        answer(
            from,
            answer == Answer.OTHER_PLAN ? Hash.ZERO : values.get(0),
            answer == Answer.OLD_NONCE ? Hash.ZERO : values.get(1));
        transport.send(from, EpochChangeMessageCodec.encode(ready).toFrame());
      } else if (from.equals(network.key(0).toPeerId())) {
        closed = values.get(3).secondPrefix();
      }
    }
    return Admission.ACCEPTED;
  }

  private void answer(PeerId to, Hash plan, Hash nonce) {
    Hash views =
        Hash.of(
            ByteBuffer.allocate(32)
                .putLong(reached)
                .putLong(24, answer == Answer.UNKNOWN_QC ? reached : 0)
                .array());
    List<Hash> values = List.of(plan, nonce, Hash.ZERO, views);
    CanonicalWriter content = CanonicalWriter.tagged("hotshot4j/recovery-standing", 128);
    values.forEach(content::hash);
    var statement =
        Statement.ready(
            Membership.of(network.genesis).domain(), NO_EPOCH, content.sha256(), INTACT);
    var signature = network.crypto.sign(network.key(answer == Answer.OTHER_KEY ? 3 : 1), statement);
    var parts =
        values.stream()
            .map(value -> new Announcement(network.key(1), value, INTACT, signature))
            .toList();
    transport.send(to, EpochChangeMessageCodec.encode(new Ready(NO_EPOCH, parts)).toFrame());
  }

  @Override
  public void onPeer(PeerId peer, boolean present) {}

  @Override
  public boolean leaves(ByteBuffer frame) {
    return true;
  }

  @Override
  public void left() {}
}
