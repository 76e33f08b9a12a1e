package io.hotshot4j.transport.tcp.internal.relay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControlRateLimiterTest {
  @ParameterizedTest
  @ValueSource(strings = {"ea00", "010a"})
  void smallDataLeavesRoomForVotes(String start) {
    Bytes data = Bytes.ofHex(start + "00".repeat(100));
    ControlRateLimiter budget = ControlRateLimiter.atOrigin();
    while (budget.maySend(data)) {
      budget.spend(OutgoingFrame.data(data.toFrame()));
    }

    assertTrue(budget.maySend(Bytes.ofHex("0102" + "00".repeat(500))));
  }
}
