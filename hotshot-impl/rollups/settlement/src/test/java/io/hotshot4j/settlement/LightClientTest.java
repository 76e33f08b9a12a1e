package io.hotshot4j.settlement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Member;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.query.SampleChain;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Input that is refused before anything is sent. */
class LightClientTest {
  private static final String ADDRESS = "0x" + "11".repeat(20);
  private static final URI UNUSED = URI.create("http://127.0.0.1:1");

  private final LightClient.Builder builder = LightClient.builder(ADDRESS, List.of(UNUSED));

  private static String refused(String reason, Executable call) {
    String message = assertThrows(IllegalArgumentException.class, call).toString();
    assertTrue(message.contains(reason), message);
    return message;
  }

  @Test
  void aMalformedSecretIsNotQuoted() {
    assertFalse(refused("64 hex digits", () -> builder.payer("abc1".repeat(15))).contains("abc1"));
    assertFalse(refused("not 3", () -> builder.payer("zebra zoo zone")).contains("zebra"));
  }

  @Test
  void limitsAreChecked() {
    refused("at least one", () -> LightClient.builder(ADDRESS, List.of()));
    refused("at least 1 ms", () -> builder.interval(Duration.ZERO));
    refused("0 or more", () -> builder.gasPerDay(-1));
    refused("0 or more", () -> builder.maxGasPrice(-1));
    assertThrows(IllegalStateException.class, () -> builder.start(Settlement.builder().build()));
  }

  @Test
  void aQuorumNeedsProvenAddresses() {
    List<Seat> seats = new ArrayList<>(SampleChain.KEYS.stream().map(Seat::of).toList());
    Seat first = seats.set(0, Seat.of(seats.get(0).member()));
    assertEquals(seats, Roster.of(Settlement.genesisWithoutL1(seats)).seats());
    Member second = seats.get(1).member();
    seats.set(1, new Seat(second, first.ethereum()));
    refused("does not match the key", () -> Settlement.genesisWithoutL1(seats));
    seats.set(1, Seat.of(second));
    refused("not a quorum", () -> Settlement.genesisWithoutL1(seats));
    refused("lacks the Ethereum", () -> LightClient.deploy(UNUSED, "", SampleChain.GENESIS));
  }
}
