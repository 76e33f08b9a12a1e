package io.hotshot4j.state.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.support.internal.thread.Workers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Verification and reading ahead on a node's pools. */
class WorkerThreadsTest {
  private final ArrayDeque<Runnable> spare = new ArrayDeque<>();
  private final Driver node = new Driver(0, Checking::new);

  private record Checking(Script script) implements StateMachine<String> {
    @Override
    public Admission check(StateView state, Transaction call, PublicKey client) {
      return call.utf8().equals("never") ? Admission.refuse("as asked") : Admission.accept();
    }

    @Override
    public Outcome<String> execute(Store state, Transaction call, BlockInfo block)
        throws Exception {
      return script.execute(state, call, block);
    }
  }

  WorkerThreadsTest() {
    node.application.admissions().use(Workers.NONE, Workers.NONE, new Workers(1, spare::add));
  }

  /** Verifies requests, and returns how often reading ahead then executes a call. */
  private int readAhead(Transaction... requests) {
    node.application.enableReadAhead();
    Stream.of(requests).forEach(node.application::objectionTo);
    int before = node.machine.executions.get();
    while (!spare.isEmpty()) {
      spare.remove().run();
    }
    return node.machine.executions.get() - before;
  }

  @Property(tries = 3)
  void theNumberOfThreadsChangesNoResult(@ForAll long seed) throws DecodeException {
    List<Object> serial = history(seed, 1);
    assertEquals(serial, history(seed, 2));
    assertEquals(serial, history(seed, 16));
  }

  private static List<Object> history(long seed, int threads) throws DecodeException {
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      Workers workers = new Workers(threads, pool);
      Driver leader = new Driver(0);
      Driver voter = new Driver(1);
      for (Driver each : List.of(leader, voter)) {
        each.application.admissions().use(workers, workers, Workers.NONE);
      }
      Random random = new Random(seed);
      List<Transaction> forwarded = new ArrayList<>();
      for (int i = 0; i < 140; i++) {
        byte[] bytes = leader.request("add k" + random.nextInt(50) + " " + i).bytes().toByteArray();
        bytes[bytes.length - 9] ^= (byte) (random.nextInt(9) == 0 ? 1 : 0);
        forwarded.add(Transaction.of(Bytes.wrap(bytes)));
      }
      List<Transaction> admitted = leader.application.admissions().admitted(forwarded);
      assertTrue(admitted.size() > 100 && admitted.size() < 140);
      DecidedBlock block = leader.next(admitted.subList(0, 100).toArray(Transaction[]::new));
      workers.runAll(voter.application.admissions().prepare(block.payload()));
      assertEquals(List.of(), voter.application.admissions().prepare(block.payload()));
      voter.decide(voter.accept(block));
      List<Object> history = new ArrayList<>(List.of(admitted, block.block()));
      for (Transaction each : block.payload().transactions()) {
        var trace = voter.application.decided().trace(SignedRequest.decode(each));
        history.add(trace.executed().orElseThrow().results().getFirst().result());
      }
      return history;
    } finally {
      pool.shutdown();
    }
  }

  @Test
  void aFullBlockOfEthereumRequestsHasWorkForManyThreads() {
    Transaction[] requests = new Transaction[320];
    for (int i = 0; i < requests.length; i++) {
      requests[i] = Transaction.of(Bytes.wrap(new byte[] {4, (byte) i, (byte) (i >> 8)}));
    }
    assertTrue(Eip712RequestCodec.matches(requests[0]));
    assertEquals(40, node.application.admissions().prepare(Payload.of(List.of(requests))).size());
  }

  @Test
  void aLeaderDecodesOnlyTheRequestsThatItsBlockTakes() {
    List<Transaction> pending = new ArrayList<>();
    for (int i = 0; i < 110; i++) {
      byte[] bytes = node.request("add a 1").bytes().toByteArray();
      Transaction request = Transaction.of(Bytes.wrap(bytes));
      assertEquals(Optional.empty(), node.application.objectionTo(request));
      if (i >= 100) {
        bytes[0] = -1; // The node still knows the request by its hash, but cannot decode it.
      }
      pending.add(request);
    }
    DecidedBlock block = node.build(node.tip, pending.toArray(Transaction[]::new));
    assertEquals(pending.subList(0, 100), block.payload().transactions());
  }

  @Test
  void nothingIsReadAheadUnlessEnabled() {
    node.application.objectionTo(node.request("add a 1"));
    assertTrue(spare.isEmpty());
  }

  @Test
  void aCallIsReadAheadOnceAndLeavesNoTrace() {
    Transaction request = node.request("add a 1", "add b 1");
    assertEquals(2, readAhead(request, request));
    assertEquals(0, node.get("a"));
    node.next(request);
    assertEquals(1, node.get("a"));
  }

  @Test
  void aBlockDoesNotWaitForReadingAhead() {
    node.application.enableReadAhead();
    DecidedBlock block = new Driver(1, Checking::new).next(node.request("add a 1"));
    node.application.admissions().prepare(block.payload()).forEach(Runnable::run);
    node.decide(node.accept(block));
    assertEquals(1, node.machine.executions.get());
    assertFalse(spare.isEmpty());
  }

  @Test
  void aCostlyCallEndsTheReadingForItsRequest() {
    int executions = readAhead(node.request("spin 20000", "spin 20000"));
    assertTrue(executions > 900 && executions <= 1_001, "executions: " + executions);
  }

  @Test
  void refusedExpiredAndQuarantinedRequestsAreNotRead() {
    node.next();
    assertEquals(0, readAhead(node.request("never"), node.request(9, 1, "add a 1").encoded()));
    node.build(node.tip, node.request("overflow"));
    assertEquals(1, spare.size());
    assertEquals(0, readAhead());
  }

  @Test
  void theQueueIsBounded() {
    String call = "add a 1 " + "x".repeat(ReadAhead.MAX_WAITING_BYTES / 3);
    assertEquals(2, readAhead(node.request(call), node.request(call), node.request(call)));
    assertEquals(2, readAhead(node.request(call), node.request(call)));
  }
}
