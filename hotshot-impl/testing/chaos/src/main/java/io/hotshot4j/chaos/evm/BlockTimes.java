package io.hotshot4j.chaos.evm;

import io.hotshot4j.examples.evmnode.demo.Chain;
import io.hotshot4j.examples.evmnode.demo.ClientBlock;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.Stream;

/**
 * The calls on a block's critical path, as doc/contributing/benchmarking.md#evm-chain defines it.
 * Times are microseconds.
 *
 * @param slot the start of the block's slot
 * @param buildTime the configured time in which the client fills the block
 * @param execute the call that completed a quorum of executions
 * @param finalizations each client's first call that finalized the block, earliest first
 */
record BlockTimes(
    long slot, long buildTime, Call build, Call fetch, Call execute, List<Call> finalizations) {
  /** The default of {@code --build-time}. */
  static final long BUILD_TIME = 100_000;

  static BlockTimes of(ClientBlock block, int builder, List<Call> recorded) {
    List<Call> calls = recorded.stream().sorted(Comparator.comparingLong(Call::start)).toList();
    try {
      Call build =
          first(calls, Call.Kind.BUILD, "" + block.timestamp())
              .filter(call -> call.client() == builder)
              .findFirst()
              .orElseThrow();
      Call fetch =
          calls.stream()
              .filter(call ->
                  call.client() == builder
                      && call.kind() == Call.Kind.FETCH
                      && call.start() >= build.end())
              .findFirst()
              .orElseThrow();
      Call execute =
          first(calls, Call.Kind.EXECUTE, block.hash())
              .sorted(Comparator.comparingLong(Call::end))
              .skip(Chain.QUORUM - 1)
              .findFirst()
              .orElseThrow();
      return new BlockTimes(
          block.timestamp() * 1_000_000,
          BUILD_TIME,
          build,
          fetch,
          execute,
          first(calls, Call.Kind.FINALIZE, block.hash()).toList());
    } catch (NoSuchElementException e) {
      throw new DemoException("some calls for block " + block.number() + " were not recorded", e);
    }
  }

  /** Returns each client's first call of a kind. */
  private static Stream<Call> first(List<Call> calls, Call.Kind kind, String subject) {
    Map<Integer, Call> first = new LinkedHashMap<>();
    calls.stream()
        .filter(call -> call.kind() == kind && call.subject().equals(subject))
        .forEachOrdered(call -> first.putIfAbsent(call.client(), call));
    return first.values().stream();
  }

  long beforeBuild() {
    return build.start() - slot;
  }

  long beforeFetch() {
    return fetch.start() - build.end() - buildTime;
  }

  long beforeExecute() {
    return execute.start() - fetch.end();
  }

  long beforeFinalize() {
    return finalizations.get(0).start() - execute.end();
  }

  long ours() {
    return beforeBuild() + beforeFetch() + beforeExecute() + beforeFinalize();
  }

  long total() {
    return finalizations.get(0).end() - slot;
  }

  Call finalization(int client) {
    return finalizations.stream()
        .filter(call -> call.client() == client)
        .findFirst()
        .orElseThrow(() -> new DemoException("client " + client + " skipped a finalized block"));
  }

  /** Returns the time until a client is told to finalize, without the calls on the path. */
  long oursSince(long accepted, int client) {
    long inCalls =
        Stream.of(build, fetch, execute)
            .mapToLong(call -> Math.max(0, call.end() - Math.max(accepted, call.start())))
            .sum();
    return finalization(client).start() - accepted - inCalls;
  }
}
