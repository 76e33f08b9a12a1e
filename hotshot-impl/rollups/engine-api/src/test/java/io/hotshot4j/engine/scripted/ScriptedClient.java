package io.hotshot4j.engine.scripted;

import com.sun.net.httpserver.HttpExchange;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** An execution client with a toy chain, on two free ports of the loopback interface. */
public final class ScriptedClient implements AutoCloseable {
  private static final Bytes SECRET = Bytes.ofHex("5ec2e7a1".repeat(8));

  private final Object lock = new Object();
  private final EngineMethods engine;
  private final EthMethods eth;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "scripted-client");
        thread.setDaemon(true);
        return thread;
      });
  private final Port enginePort = new Port(threads, this::unauthorized, call -> serve(call, true));
  private final Port ethPort = new Port(threads, _ -> Optional.empty(), call -> serve(call, false));
  private final List<Rule> rules = new CopyOnWriteArrayList<>();
  private final List<Exchange> log = new ArrayList<>();
  private final AtomicInteger payloadsInFlight = new AtomicInteger();
  private final LongAdder busyNanos = new LongAdder();
  private volatile Duration delay = Duration.ZERO;
  private volatile Duration clockOffset = Duration.ZERO;
  private volatile @Nullable ScriptedClient peer;
  private boolean hung;
  private boolean closed;

  /** Counts stops, so that a call that has reached a stopped client has no effect. */
  private volatile long life;

  private record Rule(
      Predicate<Call> calls, Hook hook, boolean once, CompletableFuture<Call> used) {}

  private ScriptedClient(Setup setup) {
    engine = new EngineMethods(setup);
    eth = new EthMethods(engine);
  }

  /** Starts a client on Prague, without quirks. */
  public static ScriptedClient start() {
    return start(Setup.prague());
  }

  public static ScriptedClient start(Setup setup) {
    ScriptedClient client = new ScriptedClient(setup);
    client.open();
    return client;
  }

  public URI engineUrl() {
    return enginePort.url();
  }

  public URI ethUrl() {
    return ethPort.url();
  }

  /** The same for all clients. */
  public Bytes jwtSecret() {
    return SECRET;
  }

  public Setup setup() {
    return engine.setup;
  }

  public Path writeJwtFile(Path file) throws IOException {
    return Files.writeString(file, SECRET.toHex() + "\n");
  }

  public Path writeGenesisFile(Path file) throws IOException {
    return Files.writeString(file, engine.setup.genesisFile());
  }

  public Hash genesisHash() {
    return locked(() -> engine.chain.genesis.hash());
  }

  public ToyBlock latest() {
    return locked(() -> engine.chain.latest);
  }

  /** The genesis, until a fork choice names a safe block. */
  public ToyBlock safe() {
    return locked(() -> Objects.requireNonNullElse(engine.chain.safe, engine.chain.genesis));
  }

  /** The genesis, until a fork choice names a finalized block. */
  public ToyBlock finalized() {
    return locked(() -> Objects.requireNonNullElse(engine.chain.finalized, engine.chain.genesis));
  }

  /** The blocks from the genesis to the head. */
  public List<ToyBlock> chain() {
    return locked(() -> engine.chain.canonical());
  }

  public boolean hasExecuted(Hash block) {
    return locked(() -> engine.chain.executed.containsKey(block));
  }

  /** Whether the head's chain has this transaction. */
  public boolean includes(Bytes transaction) {
    return chain().stream().anyMatch(block -> block.transactions().contains(transaction));
  }

  /** Adds a transaction to the pool, as a wallet does. See {@link Transactions}. */
  public Hash send(Bytes transaction) {
    return locked(() -> eth.send(transaction));
  }

  public BigInteger balance(Bytes address) {
    return locked(() -> eth.balance("0x" + address.toHex()));
  }

  public List<Bytes> pool() {
    return locked(engine.pool::all);
  }

  /** Sets the execution requests, in hexadecimal, of the blocks that are built from Prague on. */
  public void buildWithRequests(String... requests) {
    synchronized (lock) {
      engine.requests = List.of(requests);
    }
  }

  /** Every call that has been answered, also before restarts. */
  public List<Exchange> log() {
    return locked(() -> List.copyOf(log));
  }

  /** The calls whose method contains this text. */
  public List<Exchange> log(String method) {
    return log().stream().filter(each -> each.call().is(method)).toList();
  }

  /** The time spent on the chain and the pool, without HTTP and JSON. */
  public Duration busyTime() {
    return Duration.ofNanos(busyNanos.sum());
  }

  /** Gives the next matching call to a hook. The result completes when the hook has returned. */
  public CompletableFuture<Call> once(Predicate<Call> calls, Hook hook) {
    Rule rule = new Rule(calls, hook, true, new CompletableFuture<>());
    rules.add(rule);
    return rule.used();
  }

  /** The same, for the next call whose method contains this text. */
  public CompletableFuture<Call> once(String method, Hook hook) {
    return once(call -> call.is(method), hook);
  }

  /** Gives all matching calls to a hook, unless an earlier hook matches, until clearHooks. */
  public void always(Predicate<Call> calls, Hook hook) {
    rules.add(new Rule(calls, hook, false, new CompletableFuture<>()));
  }

  public void clearHooks() {
    rules.clear();
  }

  /** Connects a peer. After a fork choice with an unknown head, its blocks arrive from there. */
  public void syncFrom(ScriptedClient other) {
    synchronized (lock) {
      engine.peers = 1;
    }
    peer = other;
  }

  /** Delays every call. */
  public void slow(Duration perCall) {
    delay = perCall;
  }

  /** Shifts the clock against which tokens are checked. */
  public void shiftClock(Duration offset) {
    clockOffset = offset;
  }

  /** Accepts calls, but carries them out only after {@link #resume}, as after SIGSTOP. */
  public void hang() {
    synchronized (lock) {
      hung = true;
    }
  }

  public void resume() {
    synchronized (lock) {
      hung = false;
      lock.notifyAll();
    }
  }

  /** From now on, computes other state roots than all other clients. */
  public void diverge() {
    synchronized (lock) {
      engine.salt = "diverged " + System.identityHashCode(this);
    }
  }

  /** As kill -9: loses the pool, the builds and the blocks that were never head. */
  public void stop() {
    stop(0);
  }

  private void stop(long lostBlocks) {
    enginePort.close();
    ethPort.close();
    synchronized (lock) {
      life++;
      engine.crash(lostBlocks);
      resume();
    }
  }

  /** Stops the client if it runs, and starts it on the same ports. */
  public void restart() {
    restartLosing(0);
  }

  /** Restarts without the last blocks. */
  public void restartLosing(long blocks) {
    stop(blocks);
    open();
  }

  /** Restarts with nothing but the genesis. */
  public void wipe() {
    restartLosing(Long.MAX_VALUE);
  }

  /** Restarts with the genesis of another chain. */
  public void restartAsChain(String name) {
    stop();
    synchronized (lock) {
      engine.chain = new ToyChain(ToyBlock.genesis(name, engine.setup.genesisTime()));
    }
    open();
  }

  @Override
  public void close() {
    synchronized (lock) {
      closed = true;
    }
    stop();
    threads.shutdownNow();
    try {
      threads.awaitTermination(10, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void open() {
    synchronized (lock) {
      if (!closed) {
        enginePort.open();
        ethPort.open();
      }
    }
  }

  private <T> T locked(Supplier<T> action) {
    synchronized (lock) {
      return action.get();
    }
  }

  private Optional<String> unauthorized(HttpExchange exchange) {
    return Tokens.objection(
        exchange.getRequestHeaders().getFirst("Authorization"),
        SECRET,
        Instant.now().plus(clockOffset).getEpochSecond());
  }

  private Answer serve(Call call, boolean onEnginePort) {
    long born = life;
    boolean payload = call.is("newPayload");
    boolean overlaps = payload && payloadsInFlight.getAndIncrement() > 0;
    try {
      synchronized (lock) {
        while (hung) {
          lock.wait();
        }
      }
      TimeUnit.NANOSECONDS.sleep(delay.toNanos());
      Answer answer = hooked(call, () -> carryOut(call, onEnginePort, overlaps, born));
      ScriptedClient source = call.is("forkchoice") ? peer : null;
      List<ToyBlock> offered = source == null ? List.of() : source.chain();
      synchronized (lock) {
        engine.download(offered);
        log.add(new Exchange(call, answer));
      }
      return answer;
    } catch (InterruptedException _) {
      return Answer.none();
    } finally {
      if (payload) {
        payloadsInFlight.decrementAndGet();
      }
    }
  }

  private Answer hooked(Call call, Supplier<Answer> usual) throws InterruptedException {
    for (Rule rule : rules) {
      if (rule.calls().test(call) && (!rule.once() || rules.remove(rule))) {
        try {
          return rule.hook().answer(call, usual);
        } catch (RuntimeException e) {
          rule.used().completeExceptionally(e);
          throw e;
        } finally {
          rule.used().complete(call);
        }
      }
    }
    return usual.get();
  }

  private Answer carryOut(Call call, boolean onEnginePort, boolean overlaps, long born) {
    synchronized (lock) {
      if (born != life) {
        return Answer.none();
      }
      long start = System.nanoTime();
      try {
        JsonNode result;
        if (!onEnginePort) {
          result = eth.call(call.method(), call.params());
        } else if (call.method().startsWith("engine_")) {
          result = engine.call(call.method(), call.params(), overlaps);
        } else {
          result = eth.common(call.method(), call.params());
        }
        return Answer.result(call, result);
      } catch (RpcError e) {
        return Answer.error(call, e.code, String.valueOf(e.getMessage()));
      } finally {
        busyNanos.add(System.nanoTime() - start);
      }
    }
  }
}
