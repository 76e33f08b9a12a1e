package io.hotshot4j.bench;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.bench.load.Counters;
import io.hotshot4j.bench.load.LoadTransaction;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.core.internal.BlockPacing;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.runtime.internal.DefaultHotShotNode;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.VoteBroadcastPolicy;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.lane.SystemScheduling;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** One replica with the load's application, wherever it runs. */
final class ReplicaUnderTest implements LocalCluster.Replica {
  private static final long RETAINED_BLOCKS = 16;
  private static final long RETAINED_BYTES = 8L << 20;

  /** As much as a heap of 224 MiB can bear to be full of. */
  private static final PoolLimits POOL =
      new PoolLimits(100_000, 20L << 20, PoolLimits.MAX_TRANSACTION_BYTES);

  static final NodeOptions OPTIONS =
      NodeOptions.defaults().withRetainedBlocks(RETAINED_BLOCKS).withPool(POOL);

  private final HotShotNode node;
  private final LoadApplication application;
  private final CountingTransport transport;
  private final Outcomes outcomes;

  ReplicaUnderTest(ReplicaParts parts) throws IOException {
    outcomes = parts.outcomes();
    transport = parts.transport();
    application = new LoadApplication(parts.index(), parts.settings().payload(), outcomes::decided);
    ConsensusStorage storage = storage(parts);
    Genesis genesis = parts.genesis();
    ReplicaSettings settings = parts.settings();
    PublicKey key = Ed25519.insecureKeyPair(parts.index()).publicKey();
    node =
        settings.withoutVid()
            ? DefaultHotShotNode.start(
                new NodeComponents(
                    genesis,
                    parts.crypto(),
                    transport,
                    storage,
                    application,
                    OPTIONS,
                    new BareCustody(genesis, key),
                    new VoteBroadcastPolicy(
                        VoteBroadcastPolicy.DEFAULT.broadcastLimit(), settings.commitVotes()),
                    EpochSettings.defaults(),
                    BlockPacing.NONE,
                    /* history= */ Optional.empty(),
                    /* bootstrapObjection= */ Optional::empty,
                    /* databaseHeight= */ BlockHeight.GENESIS,
                    /* oldestRetainedState= */ Optional.empty()),
                new SystemScheduling(
                    key.toPeerId().toString(), settings.spinWait(), 0, InstantSource.system()))
            : HotShot.node(genesis)
                .crypto(parts.crypto())
                .transport(transport)
                .storage(storage)
                .application(application)
                .options(OPTIONS)
                .spinWait(settings.spinWait())
                .commitVotes(settings.commitVotes())
                .start();
  }

  /** Returns a founder's storage. Its key is marked, so that it waits for no later replica. */
  static ConsensusStorage storage(ReplicaParts parts) throws IOException {
    Optional<Path> directory = parts.directory();
    MemoryStorage memory = MemoryStorage.create(RETAINED_BYTES);
    NextStart.Opener opener =
        () -> directory.isPresent() ? FileStorage.open(directory.get()) : memory;
    NextStart.of(opener).markNewKey(parts.crypto().signer().publicKey());
    return opener.open();
  }

  @Override
  public void submit(byte[] packed, int length) {
    List<Transaction> batch = new ArrayList<>(packed.length / length);
    for (int at = 0; at + length <= packed.length; at += length) {
      batch.add(Transaction.of(Bytes.wrap(packed, at, length)));
    }
    List<CompletionStage<SubmitResult>> answers = node.submitAll(batch);
    LongStream.Builder full = LongStream.builder();
    for (int i = 0; i < answers.size(); i++) {
      SubmitResult result = resultOf(answers.get(i));
      if (result == SubmitResult.POOL_FULL) {
        full.add(LoadTransaction.idOf(batch.get(i).bytes()::get));
      } else if (result != SubmitResult.ACCEPTED) {
        outcomes.failed(LoadTransaction.idOf(batch.get(i).bytes()::get));
      }
    }
    long[] refused = full.build().toArray();
    if (refused.length > 0) {
      outcomes.full(refused);
    }
  }

  /** The answer is there at once; null if the node does not run any more. */
  private static @Nullable SubmitResult resultOf(CompletionStage<SubmitResult> answer) {
    CompletableFuture<SubmitResult> done = answer.toCompletableFuture();
    return done.isCompletedExceptionally() ? null : done.join();
  }

  @Override
  public Counters counters() {
    return new Counters(
        node.status().view().value(),
        application.emptyBlocks.sum(),
        transport.bytes.sum(),
        Counters.gcMillisOfThisJvm(),
        application.corrupted.sum() + node.status().framesRejected());
  }

  @Override
  public void close() {
    node.close();
  }
}
