package io.hotshot4j.settlement.internal.seats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.settlement.internal.l1.Seal;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.settlement.internal.l1.StakedSeat;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TableReaderTest implements TableReader.Source {
  private static final Instant SEALED = Instant.ofEpochSecond(1_000_000);
  private static final Duration DELAY = Duration.ofDays(7);
  private static final EthereumAddress TABLE = EthereumAddress.parse("0x" + "7a".repeat(20));
  private static final Optional<Bytes> PLAIN = Optional.of(Bytes.EMPTY);
  private static final JsonRpc UNUSED = new JsonRpc(URI.create("http://l1.invalid"), _ -> fail());

  private final TableReader reader = new TableReader(TABLE);
  private boolean isGenuine = true;
  private EthereumAddress admitter = EthereumAddress.ZERO;
  private Hash hash = Hash.ZERO;

  @Override
  public StakeTableContract.Terms terms() {
    return new StakeTableContract.Terms(
        Hash.ZERO, TABLE, Duration.ofDays(1), 1, 40, admitter, DELAY, isGenuine);
  }

  @Override
  public Optional<Seal> sealed(long until, Hash genesis) {
    List<StakedSeat> seats =
        List.of(
            new StakedSeat(SampleSeats.seat(4, 1), ""),
            new StakedSeat(SampleSeats.seat(5, 1), "http://127.0.0.1/5"));
    return Optional.of(new Seal(1, 10, SEALED, seats)).filter(_ -> until >= 10);
  }

  @Override
  public Hash hashOf(long block) {
    return hash;
  }

  private TableReader.Result poll(long block, Optional<Bytes> exit) {
    L1Block at = new L1Block(block, Hash.ZERO, SEALED.getEpochSecond());
    Optional<L1Bridge> bridge =
        exit.filter(it -> !it.isEmpty()).map(it -> new L1Bridge(it, it, it, 1, DELAY, true));
    reader.poll(
        UNUSED, this, Hash.ZERO, Optional.of(new L1Position(TABLE.bytes(), at, 0)), exit, bridge);
    return reader.result();
  }

  private static void assertProblem(String text, TableReader.Result result) {
    assertTrue(result.problem().orElse("").contains(text), result::toString);
  }

  @Test
  void aSealCountsOnceThePositionHasReachedItOnTheSameL1() {
    assertEquals(Optional.empty(), poll(9, PLAIN).sealed());
    hash = new CanonicalWriter(1).u8(1).sha256();
    assertProblem("but the provider has", poll(10, PLAIN));
    assertEquals(Optional.empty(), reader.result().sealed());
    hash = Hash.ZERO;
    assertEquals(SEALED.plus(DELAY), poll(10, PLAIN).sealed().orElseThrow().expires());
    assertEquals(Optional.empty(), reader.result().problem());
  }

  @Test
  void aFailureKeepsTheSealForAdmissionAndIsNoticedWithoutANewPosition() {
    poll(10, PLAIN);
    isGenuine = false;
    IntStream.range(0, 15).forEach(_ -> poll(10, PLAIN));
    assertProblem("does not prove", reader.result());
    assertFalse(reader.result().sealed().isEmpty());
  }

  @Test
  void anAnswerIsNeverKeptForMoreThanFifteenPolls() {
    IntStream.range(0, 20).forEach(_ -> poll(10, PLAIN));
    isGenuine = false;
    IntStream.range(0, 15).forEach(_ -> poll(10, PLAIN));
    assertProblem("does not prove", reader.result());
  }

  @Test
  void anOpenTableIsFollowedOnlyWithAPlainInbox() {
    assertProblem("may be a bridge", poll(10, Optional.empty()));
    assertEquals(Optional.empty(), reader.result().sealed());
    assertProblem("has no slashing", poll(10, Optional.of(TABLE.bytes())));
    assertEquals(Optional.empty(), reader.result().sealed());
    assertEquals(Optional.empty(), poll(10, PLAIN).problem());
  }

  @Test
  void aTableIsNotFollowedOnceTheBridgeIsFoundToHaveAnotherLightClient() {
    admitter = TABLE;
    assertEquals(Optional.empty(), poll(10, Optional.of(TABLE.bytes())).problem());
    assertProblem("not the bridge's", poll(10, Optional.of(EthereumAddress.ZERO.bytes())));
    assertEquals(Optional.empty(), reader.result().sealed());
  }

  @Test
  void anOldSealExpiresInTheFutureButBeforeAnyOfItsStakesCanBeClaimed() {
    Set<Instant> expiries = new HashSet<>();
    for (int hours = 0; hours < 21 * 24; hours++) {
      Instant position = SEALED.plus(Duration.ofHours(hours));
      Instant expiry = SealAtPosition.expiry(SEALED, position, DELAY);
      assertFalse(expiry.isAfter(position.plus(DELAY)));
      assertTrue(expiry.isAfter(position.plus(DELAY.dividedBy(2))));
      expiries.add(expiry);
    }
    assertEquals(6, expiries.size());
  }
}
