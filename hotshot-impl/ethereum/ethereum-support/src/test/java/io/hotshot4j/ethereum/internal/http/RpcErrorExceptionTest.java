package io.hotshot4j.ethereum.internal.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.support.internal.json.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RpcErrorExceptionTest {
  /** A search for a nonce would wait for a pruned state as if the provider were lagging. */
  @ParameterizedTest
  @CsvSource({"1, true", "459, true", "460, false", "461, false"})
  void aBlockOutOfRangeBelowTheHeadIsPruned(long requested, boolean isPruned) {
    String reason = "BlockOutOfRangeError: block height is 460 but requested was " + requested;
    var error = new RpcErrorException(reason, -32602, reason, Json.of("data", null));
    assertEquals(isPruned, error.isMissingState());
  }
}
