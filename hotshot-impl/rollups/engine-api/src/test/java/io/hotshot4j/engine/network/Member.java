package io.hotshot4j.engine.network;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.engine.EngineStatus;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Call;
import io.hotshot4j.engine.scripted.Exchange;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.Quirk;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.storage.MemoryStorage;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** A member with what outlasts its process: key, storage and execution client. */
final class Member {
  static final Hook USUAL = (_, client) -> client.get();

  final int index;
  final KeyPair key;
  final ScriptedClient client;

  /** The number of the highest execution block that the member has signed a vote for. */
  final AtomicLong voted = new AtomicLong();

  final AtomicLong timeouts = new AtomicLong();

  /** Receives all calls. Hooks on the client itself would come too late. */
  volatile Hook hook = USUAL;

  /** Whether the node replays all blocks at its start, for an application around the engine's. */
  boolean replays;

  private final Network network;
  private final Map<Hash, Long> executed = new ConcurrentHashMap<>();
  private ConsensusStorage disk = MemoryStorage.create();
  private volatile Optional<Run> run = Optional.empty();

  Member(Network network, int index, Set<Quirk> quirks) {
    this.network = network;
    this.index = index;
    key = Ed25519.insecureKeyPair(index);
    client = ScriptedClient.start(Setup.prague().withQuirks(quirks).subsecond());
    executed.put(client.genesisHash(), 0L);
    client.always(_ -> true, this::serve);
  }

  static Bytes address(int index) {
    return Bytes.ofHex("%040x".formatted(index + 1));
  }

  private Answer serve(Call call, Supplier<Answer> usual) throws InterruptedException {
    if (call.is("forkchoiceUpdated")) {
      network.invariants.onForkChoice(this, call);
    }
    return hook.answer(call, () -> noteExecution(call, usual.get()));
  }

  private Answer noteExecution(Call call, Answer answer) {
    if (call.is("newPayload") && new Exchange(call, answer).status().equals("VALID")) {
      JsonNode block = call.params().path(0);
      executed.put(
          Hash.parse(block.path("blockHash").asString("")),
          Long.decode(block.path("blockNumber").asString("")));
    }
    return answer;
  }

  void onSigning(Statement statement) {
    if (statement.type() == StatementType.VOTE) {
      voted.accumulateAndGet(network.invariants.onVote(this, statement, executed), Math::max);
    } else if (statement.type() == StatementType.TIMEOUT) {
      timeouts.incrementAndGet();
    }
  }

  void found() {
    NextStart.of(() -> disk).markNewKey(key.publicKey());
    restart();
  }

  void restart() {
    stop();
    run = Optional.of(new Run(network, this, disk));
  }

  void restartWithoutStorage() {
    disk = MemoryStorage.create();
    NextStart.of(() -> disk).rejoin();
    restart();
  }

  void stop() {
    run.ifPresent(Run::close);
  }

  Run run() {
    return run.orElseThrow();
  }

  EngineStatus status() {
    return run().application.status();
  }

  /** Returns why the node has stopped by itself, if it has. */
  Optional<Throwable> failure() {
    return run.filter(current -> !current.isKilled())
        .map(current -> current.node.termination().toCompletableFuture())
        .filter(CompletableFuture::isDone)
        .flatMap(ended -> ended.join().cause());
  }

  @Override
  public String toString() {
    return "member " + index;
  }
}
