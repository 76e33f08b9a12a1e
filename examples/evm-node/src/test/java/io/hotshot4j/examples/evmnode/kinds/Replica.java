package io.hotshot4j.examples.evmnode.kinds;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.FeeRecipients;
import io.hotshot4j.engine.ForkSchedule;
import io.hotshot4j.engine.JwtSecret;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.examples.sequencer.members.ExecutingApplication;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.query.BlockArchive;
import io.hotshot4j.query.store.ForgettingSequencer;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.backend.MemoryBackend;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A node's application inside {@link Members}, with the test in the place of the engine. */
final class Replica implements AutoCloseable {
  final Members members;
  final Application application;
  private final List<DecidedBlock> decided = new CopyOnWriteArrayList<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  /** What the nodes of a chain share. */
  record Shared(Kind kind, Genesis genesis, Epochs epochs, InstantSource clock) {}

  /** Credits each deposit to the account that its data names. */
  private static final class Bank implements StateMachine<Long> {
    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
      return Outcome.never("it takes only deposits");
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      state.add(message.data().toHex(), message.gwei());
    }
  }

  Replica(Shared chain, L1Source source, Optional<ScriptedClient> client) throws Exception {
    CryptoSuite crypto = Ed25519.suite(Ed25519.insecureKeyPair(0));
    members = Members.create(chain.kind().format, height -> block(height).map(DecidedBlock::block));
    Application inner =
        switch (chain.kind()) {
          case SEQUENCER -> {
            members.followL1(source);
            yield new ForgettingSequencer(archive()).ignoreHeaderData();
          }
          case EVM -> executor(chain, source, client.orElseThrow());
          case STATE -> {
            var state =
                new StateApplication<>(
                    new Bank(), new MemoryBackend(), chain.genesis(), crypto, 0, () -> 0);
            state.initialize();
            state.l1().follow(source);
            state.readHeadersWith(members::applicationData);
            yield state;
          }
        };
    NodeRun run =
        stub(
            NodeRun.class,
            (name, arguments) ->
                switch (name) {
                  case "genesis" -> chain.genesis();
                  case "l1Source" -> L1Source.NONE;
                  case "crypto" -> crypto;
                  case "find" -> Optional.empty();
                  case "storage" -> own(MemoryStorage.create());
                  case "own" -> own((AutoCloseable) arguments[0]);
                  default -> throw new UnsupportedOperationException(name);
                });
    boolean archives = chain.kind() == Kind.EVM && !source.equals(L1Source.NONE);
    application =
        members.wrapApplication(
            run,
            archives
                ? new ExecutingApplication(inner, new SequencerApplication(archive()))
                : inner);
    application.setProposerSchedule(chain.epochs());
    application.setEpochHistory(chain.epochs());
    application.onStart(BlockHeight.GENESIS);
    HotShotNode engine = engine(chain);
    members.attach(run, engine);
    if (inner instanceof EngineApplication executor) {
      executor.attach(engine);
      Eventually.value(
          "the client is checked",
          () -> Optional.of(executor.status()).filter(it -> it.trouble().isEmpty()));
    }
  }

  private Application executor(Shared chain, L1Source source, ScriptedClient client)
      throws ReflectiveOperationException {
    EngineClient connection =
        own(
            EngineClient.builder(client.engineUrl(), JwtSecret.of(client.jwtSecret()))
                .timeout(Duration.ofMinutes(1))
                .build());
    var builder =
        EngineApplication.builder(connection, chain.genesis(), ForkSchedule.cancun())
            .snapshots(true)
            .feeRecipients(FeeRecipients.BURN)
            .buildTime(Duration.ZERO)
            .followL1(source, Ed25519.verifier());
    Method clock = builder.getClass().getDeclaredMethod("clock", InstantSource.class);
    clock.setAccessible(true);
    clock.invoke(builder, chain.clock());
    return own(builder.build());
  }

  private HotShotNode engine(Shared chain) {
    return stub(
        HotShotNode.class,
        (name, arguments) ->
            switch (name) {
              case "decided" -> block(((BlockHeight) arguments[0]).value());
              case "status" -> idle(chain.genesis().committee().member(0).key());
              case "epochs" -> chain.epochs();
              case "termination", "requestBlock", "submitForReceipt" -> new CompletableFuture<>();
              default -> throw new UnsupportedOperationException(name);
            });
  }

  private static NodeStatus idle(PublicKey leader) {
    return new NodeStatus(
        NodeState.RUNNING,
        Role.MEMBER,
        View.GENESIS,
        leader,
        View.GENESIS,
        View.GENESIS,
        BlockHeight.GENESIS,
        Hash.ZERO,
        BlockHeight.GENESIS,
        0,
        0,
        0,
        0,
        0,
        0,
        Optional.empty(),
        Optional.empty(),
        true,
        Optional.empty(),
        BlockHeight.GENESIS,
        0,
        false);
  }

  private static BlockArchive archive() {
    return stub(
        BlockArchive.class,
        (name, _) ->
            switch (name) {
              case "resumeFrom" -> 0L;
              case "treeBelow" -> BlockTree.EMPTY;
              default -> CompletableFuture.allOf();
            });
  }

  private static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> answer.apply(method.getName(), arguments)));
  }

  private <T extends AutoCloseable> T own(T resource) {
    resources.push(resource);
    return resource;
  }

  private Optional<DecidedBlock> block(long height) {
    return decided.stream().filter(it -> it.height().value() == height).findAny();
  }

  static <T extends @Nullable Object> T join(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }

  Verdict validate(DecidedBlock block, StateRef parent) {
    return join(application.validate(new ProposedBlock(block.block(), block.payload(), parent)));
  }

  void decide(DecidedBlock block) {
    decided.add(block);
    join(application.onDecide(block));
  }

  List<Bytes> snapshot(DecidedBlock at) throws IOException {
    if (application instanceof SnapshotApplication whole) {
      return List.of(join(whole.snapshot(at)));
    }
    List<Bytes> all = new ArrayList<>();
    try (SnapshotChunks chunks = ((StreamingSnapshotApplication) application).openSnapshot(at)) {
      for (var chunk = chunks.next(); chunk.isPresent(); chunk = chunks.next()) {
        all.add(chunk.get());
      }
    }
    return all;
  }

  void restore(DecidedBlock at, List<Bytes> snapshot) {
    decided.add(at);
    Deque<Bytes> chunks = new ArrayDeque<>(snapshot);
    if (application instanceof SnapshotApplication whole) {
      join(whole.restore(at.block(), chunks.remove()));
    } else {
      join(
          ((StreamingSnapshotApplication) application)
              .restore(at.block(), () -> Optional.ofNullable(chunks.poll())));
    }
  }

  @Override
  public void close() {
    while (!resources.isEmpty()) {
      assertDoesNotThrow(resources.pop()::close);
    }
  }
}
