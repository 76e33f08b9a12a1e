package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.EXPIRY;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Prints the CPU time to decode and verify a request. Set the number of rounds with -Drounds. */
class RequestCostTest {
  private static final int ROUNDS = Integer.getInteger("rounds", 1);
  private static final int BATCH = 64;
  private static final String CALL = "x".repeat(100);

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final Driver node = new Driver(0);
  private final Map<String, Long> nanos = new LinkedHashMap<>();
  private int keys = 100;

  @Test
  void eachKindVerifies() throws DecodeException {
    for (int round = 0; round < ROUNDS; round++) {
      if (round == ROUNDS / 2) {
        nanos.clear(); // The first half warms up.
      }
      measure("Ed25519, known key, in batches", BATCH, () -> node.request(9, EXPIRY, CALL));
      measure("Ed25519, new keys, in batches", BATCH, () -> node.request(keys++, EXPIRY, CALL));
      measure("Ed25519, new keys, alone", 1, () -> node.request(keys++, EXPIRY, CALL));
      measure("Ethereum", BATCH, this::ethereum);
    }
    nanos.forEach((kind, sum) ->
        System.out.printf("%s: %.0f us%n", kind, sum / 1e3 / BATCH / (ROUNDS - ROUNDS / 2)));
  }

  private SignedRequest ethereum() {
    EthereumKey key = EthereumKey.of(Bytes.ofHex("%064x".formatted(keys++)));
    return Eip712RequestCodec.sign(Driver.GENESIS.hash(), key, 0, EXPIRY, CALL);
  }

  private void measure(String kind, int batch, Supplier<SignedRequest> signer)
      throws DecodeException {
    List<SignedRequest> signed = Stream.generate(signer).limit(BATCH).toList();
    long start = threads.getCurrentThreadCpuTime();
    for (int from = 0; from < BATCH; from += batch) {
      List<SignedRequest> decoded = new ArrayList<>();
      for (SignedRequest each : signed.subList(from, from + batch)) {
        decoded.add(SignedRequest.decode(each.encoded()));
      }
      assertTrue(node.application.signatures().verifyAll(decoded));
    }
    nanos.merge(kind, threads.getCurrentThreadCpuTime() - start, Long::sum);
  }
}
