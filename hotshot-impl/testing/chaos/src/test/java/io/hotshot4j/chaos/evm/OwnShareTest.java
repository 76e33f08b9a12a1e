package io.hotshot4j.chaos.evm;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.examples.evmnode.cli.LocalChain;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the members' share of a block with scripted clients, which leave the processors to the
 * members. See doc/contributing/benchmarking.md#evm-chain.
 */
@Tag("full")
class OwnShareTest {
  private static final long PERIOD_MILLIS = 50;
  private static final long BUILD_MILLIS = 5;
  private static final int MEASURED_BLOCKS = 300;

  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
  private final Queue<Built> built = new ConcurrentLinkedQueue<>();

  private record Built(Call build, Call fetch) {}

  @ParameterizedTest
  @ValueSource(ints = {4, 1})
  void measure(int members, @TempDir Path directory) throws Exception {
    int warmUp = members > 1 ? Integer.getInteger("warmup", 1600) : 100;
    try (LocalChain chain = new LocalChain(directory, members)) {
      for (int i = 0; i < members; i++) {
        chain.node(i).client.always(call -> call.is("engine_"), recorder(i));
        chain
            .node(i)
            .start("--block-period=" + PERIOD_MILLIS + "ms", "--build-time=" + BUILD_MILLIS + "ms");
      }
      for (int number = 0; number < warmUp + MEASURED_BLOCKS + 2; number++) {
        long below = number;
        chain.node(number % members).client.send(Transactions.transfer(number));
        chain.await("a block is final", () -> chain.node(0).client.finalized().number() > below);
      }
    }
    List<BlockTimes> times = paths(warmUp, 2 * members / 3 + 1);
    assertFalse(times.isEmpty());
    System.out.printf("%d members, %d blocks%n", members, times.size());
    new Table(System.out::println).blocks(times);
  }

  private Hook recorder(int client) {
    AtomicReference<Call> build = new AtomicReference<>();
    return (request, usual) -> {
      long start = Call.now();
      Answer answer = usual.get();
      Call call = Call.of(client, request.method(), request.params(), start, Call.now());
      if (call.kind() == Call.Kind.BUILD) {
        build.set(call);
      } else if (call.kind() == Call.Kind.FETCH) {
        String hash = answer.result().at("/executionPayload/blockHash").asString("");
        Call fetch = new Call(client, call.kind(), hash, start, call.end());
        built.add(new Built(Objects.requireNonNull(build.get()), fetch));
      } else {
        calls.add(call);
      }
      return answer;
    };
  }

  private List<BlockTimes> paths(int skipped, int quorum) {
    Map<String, List<Call>> byBlock =
        calls.stream()
            .sorted(Comparator.comparingLong(Call::end))
            .collect(Collectors.groupingBy(call -> call.kind() + call.subject()));
    List<BlockTimes> times = new ArrayList<>();
    for (Built each : built.stream().skip(skipped).limit(MEASURED_BLOCKS).toList()) {
      List<Call> executions = byBlock.get(Call.Kind.EXECUTE + each.fetch().subject());
      List<Call> finalizations = byBlock.get(Call.Kind.FINALIZE + each.fetch().subject());
      if (executions != null && finalizations != null) {
        long start = each.build().start();
        times.add(
            new BlockTimes(
                start - start % (1000 * PERIOD_MILLIS),
                1000 * BUILD_MILLIS,
                each.build(),
                each.fetch(),
                executions.get(quorum - 1),
                finalizations));
      }
    }
    return times;
  }
}
