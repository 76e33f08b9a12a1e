package io.hotshot4j.runtime.internal.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.support.internal.transport.ControlLaneDataBudget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The transports cannot use this module, so {@link ControlLaneDataBudget} repeats the codes of
 * frames.
 */
class DataKindsTest {
  @ParameterizedTest
  @EnumSource(FrameKind.class)
  void everyFrameWithPayloadBytesIsDataExceptALeadersPayload(FrameKind kind) {
    ControlLaneDataBudget budget = new ControlLaneDataBudget(() -> 0);
    assertEquals(
        kind.hasTail && kind != FrameKind.DA_PROPOSAL,
        !budget.admits(
            (byte) WireCodec.VERSION, (byte) kind.code, ControlLaneDataBudget.BURST_BYTES));
  }
}
