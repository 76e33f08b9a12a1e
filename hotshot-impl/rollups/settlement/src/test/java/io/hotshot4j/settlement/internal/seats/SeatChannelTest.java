package io.hotshot4j.settlement.internal.seats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SeatChannelTest {
  private final MemoryNetwork network = MemoryNetwork.create();
  private final SampleSeats chain = new SampleSeats();
  private Set<PeerId> named = Set.of();
  private final SeatChannel channel =
      new SeatChannel(
          new ForwardingTransport(network.endpoint(SampleSeats.key(0).toPeerId())) {
            @Override
            public void onMembersNamed(Set<PeerId> members) {
              named = members;
            }
          });

  @AfterEach
  void close() {
    channel.transport().close();
  }

  private static Set<PeerId> peers(int... keys) {
    return IntStream.of(keys)
        .mapToObj(i -> SampleSeats.key(i).toPeerId())
        .collect(Collectors.toSet());
  }

  @Test
  void sealedKeysStayAdmittedWhateverTheEngineNames() {
    chain.seal(1, 1);
    channel.admit(chain.sealed);
    channel.transport().onMembersNamed(peers(9));
    assertEquals(peers(4, 5, 9), named);
    chain.seal(0, 1);
    channel.admit(chain.sealed);
    assertEquals(peers(5, 9), named);
    channel.transport().onMembersNamed(Set.of());
    assertEquals(peers(5), named);
  }
}
