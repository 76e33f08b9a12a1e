package io.hotshot4j.runtimesim.linear;

import static io.hotshot4j.runtimesim.linear.Cluster.SECOND;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.linear.Operation.Kind;
import io.hotshot4j.runtimesim.linear.Operation.Status;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.state.internal.front.RequestFrontend;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Calls the honest nodes concurrently, and records the history. */
final class Clients {
  static final int LONGEST_LIFETIME_SECONDS = 8;

  /** A key with this many writes in doubt is retired, because each one doubles the search. */
  private static final int MAX_IN_DOUBT = 8;

  private static final List<Kind> WRITES =
      List.of(
          Kind.PUT,
          Kind.ADD,
          Kind.ADD,
          Kind.COMPARE_AND_SET,
          Kind.COMPARE_AND_SET,
          Kind.ADD_WHEN_EVEN,
          Kind.THROW);

  /** How clients use the nodes. Only the first way is correct. */
  enum Variant {
    CORRECT,
    LOCAL_READS,
    RETRIES_AS_NEW_REQUESTS
  }

  private record Signed(Operation operation, Request request) {}

  final List<Operation> history = new ArrayList<>();
  private final Cluster cluster;
  private final Universe universe;
  private final Variant variant;
  private final Signer signer;
  private final Dice dice;
  private final List<Signed> signed = new ArrayList<>();
  private final Map<Integer, Long> lastSeen = new HashMap<>();
  private final int[] keys = {0, 1};
  private int nextKey = keys.length;
  private long clock;
  private boolean stopped;

  Clients(Cluster cluster, Variant variant, Signer signer, Dice dice) {
    this.cluster = cluster;
    this.universe = cluster.universe;
    this.variant = variant;
    this.signer = signer;
    this.dice = dice;
  }

  /** Starts operations at random times, without waiting for earlier ones. */
  void run() {
    if (stopped) {
      return;
    }
    Server server = anyServer();
    for (int left = 1 + dice.below(4); left > 0 && server.isServing(); left--) {
      if (dice.chance(0.25)) {
        read(server, anyKey());
      } else {
        write(server, begin(dice.pick(WRITES), anyKey()));
      }
    }
    universe.time.after(dice.between(0, SECOND / 2), this::run);
  }

  void stop() {
    stopped = true;
  }

  private Server anyServer() {
    return dice.pick(cluster.honest);
  }

  private int anyKey() {
    int slot = dice.below(keys.length);
    long inDoubt =
        history.stream()
            .filter(each ->
                each.key == keys[slot] && each.kind != Kind.READ && each.status == Status.IN_DOUBT)
            .count();
    if (inDoubt >= MAX_IN_DOUBT) {
      keys[slot] = nextKey++;
    }
    return keys[slot];
  }

  private Operation begin(Kind kind, int key) {
    long argument = kind == Kind.READ ? 0 : dice.between(1, 1_000_000);
    Operation operation =
        new Operation(kind, key, argument, lastSeen.getOrDefault(key, 0L), clock++);
    history.add(operation);
    return operation;
  }

  private void read(Server server, int key) {
    Operation read = begin(Kind.READ, key);
    Function<StateView, Long> query = state -> Registers.value(state, key);
    // Consistency.LOCAL is a read at the height of the genesis or above.
    call(
        server,
        read,
        node ->
            variant == Variant.LOCAL_READS
                ? node.reads().atLeast(BlockHeight.GENESIS, query)
                : node.reads().linearizable(query),
        value -> answer(read, Status.DONE, OptionalLong.of(value)));
  }

  private void write(Server server, Operation write) {
    if (dice.chance(0.6)) {
      call(
          server,
          write,
          node -> node.execute(Registers.encode(write)),
          applied -> onApplied(write, applied));
    } else {
      Signed request = sign(write);
      signed.add(request);
      send(server, request);
      retry(request, 3);
    }
  }

  private Signed sign(Operation write) {
    Instant expiry =
        Instant.ofEpochMilli(NodeClock.EPOCH_MILLIS)
            .plusNanos(universe.time.nowNanos())
            .plusSeconds(dice.chance(0.3) ? 1 : LONGEST_LIFETIME_SECONDS);
    return new Signed(
        write,
        Request.sign(cluster.genesis, signer, dice.number(), expiry, Registers.encode(write)));
  }

  /** Tries another node after a timeout. A correct client may even repeat an answered request. */
  private void retry(Signed request, int left) {
    universe.time.after(
        dice.between(0, 2 * SECOND),
        () -> {
          boolean isOpen = request.operation().status == Status.IN_DOUBT;
          boolean renews = variant == Variant.RETRIES_AS_NEW_REQUESTS && isOpen;
          if (!stopped && left > 0 && (isOpen || dice.chance(0.3))) {
            send(anyServer(), renews ? sign(request.operation()) : request);
            retry(request, left - 1);
          }
        });
  }

  /** Repeats the latest signed requests at a node. */
  void retryRecent(Server server) {
    if (!stopped && server.isServing()) {
      signed
          .subList(Math.max(0, signed.size() - 12), signed.size())
          .forEach(each -> send(server, each));
    }
  }

  private void send(Server server, Signed request) {
    boolean wasDone = request.operation().status == Status.DONE;
    call(
        server,
        request.operation(),
        node -> node.execute(request.request()),
        applied -> {
          if (wasDone) {
            cluster.count(
                server.hasSkipped(applied.height())
                    ? Event.RETRY_ANSWERED_FROM_SNAPSHOT
                    : Event.RETRY_ANSWERED);
          }
          onApplied(request.operation(), applied);
        });
  }

  private void onApplied(Operation write, Applied<Long> applied) {
    boolean isFirst = write.status == Status.IN_DOUBT;
    cluster.upgrades.onWritten(applied.height());
    answer(
        write,
        Status.DONE,
        applied.hasResult() ? OptionalLong.of(applied.result()) : OptionalLong.empty());
    // Other nodes are most likely to lack the write right now.
    if (isFirst && !stopped && dice.chance(0.4)) {
      read(anyServer(), write.key);
    }
  }

  private <T> void call(
      Server server,
      Operation operation,
      Function<RequestFrontend<Long>, CompletableFuture<T>> call,
      Consumer<T> onValue) {
    FaultyBackend backend = server.backend;
    server.log(() -> "gets " + operation);
    // A separate event, because a future would swallow what the checks throw.
    server
        .call(call)
        .whenComplete((value, failure) ->
            universe.time.after(
                0,
                () -> {
                  server.log(() ->
                      "answers " + operation + " with " + (failure == null ? value : failure));
                  if (failure == null) {
                    onValue.accept(value);
                  } else {
                    onFailure(
                        operation,
                        failure instanceof CompletionException ? failure.getCause() : failure,
                        backend);
                  }
                }));
  }

  private void onFailure(Operation operation, @Nullable Throwable failure, FaultyBackend backend) {
    if (failure instanceof RequestException busy
        && busy.reason() == RequestException.Reason.BUSY
        && cluster.raises) {
      // Only blocks of a few calls can be overloaded. A definite refusal must have no effect.
      if (!busy.isInDoubt()) {
        answer(operation, Status.FAILED, OptionalLong.empty());
      }
    } else if (failure instanceof RequestException known) {
      Event event =
          switch (known.reason()) {
            // Under the second rules, the state does not tell an exception from a refusal.
            case REFUSED ->
                operation.kind == Kind.THROW && cluster.upgrades.hasSecondRules()
                    ? Event.THREW
                    : Event.REFUSED;
            case THREW -> Event.THREW;
            case EXPIRED -> known.isInDoubt() ? Event.EXPIRED_IN_DOUBT : Event.EXPIRED;
            case UNAVAILABLE -> known.isInDoubt() ? Event.UNAVAILABLE_IN_DOUBT : Event.UNAVAILABLE;
            default -> throw new Violation("answer", operation + " got " + known);
          };
      Violation.unless(
          event != Event.THREW || operation.kind == Kind.THROW,
          "answer",
          () -> operation + " got " + known);
      cluster.count(event);
      if (!known.isInDoubt()) {
        answer(
            operation,
            event == Event.REFUSED ? Status.REFUSED : Status.FAILED,
            OptionalLong.empty());
      }
    } else if (failure instanceof Server.ConnectionLost) {
      cluster.count(Event.CONNECTION_LOST);
    } else if (operation.kind != Kind.READ || !backend.hasFailed()) {
      universe.found("answer", operation + " got " + failure, failure);
    }
  }

  private void answer(Operation operation, Status status, OptionalLong result) {
    if (variant == Variant.RETRIES_AS_NEW_REQUESTS && operation.status != Status.IN_DOUBT) {
      return; // Leaves the discovery to the linearizability checker.
    }
    operation.answer(clock++, status, result);
    universe.trace.add(operation.start * 31 + result.orElse(status.ordinal()));
    if (status == Status.DONE) {
      cluster.count(
          result.isEmpty() ? Event.DONE_WITHOUT_RESULT : Event.valueOf("DONE_" + operation.kind));
      result.ifPresent(
          before -> lastSeen.put(operation.key, operation.applyTo(before).orElse(before)));
    }
  }

  /** Reads every key at a node, and returns how often each write has taken effect there. */
  CompletableFuture<Map<Operation, Long>> audit(Server server) {
    List<Operation> reads =
        IntStream.range(0, nextKey).mapToObj(key -> begin(Kind.READ, key)).toList();
    Function<StateView, Map<Operation, Long>> query =
        state -> {
          reads.forEach(read ->
              read.answer(clock++, Status.DONE, OptionalLong.of(Registers.value(state, read.key))));
          Map<Operation, Long> runs = new LinkedHashMap<>();
          history.stream()
              .filter(each -> each.kind != Kind.READ)
              .forEach(each -> runs.put(each, Registers.runs(state, each)));
          return runs;
        };
    return server.call(node -> node.reads().linearizable(query));
  }
}
