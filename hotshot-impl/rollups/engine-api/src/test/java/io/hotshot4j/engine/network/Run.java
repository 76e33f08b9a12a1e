package io.hotshot4j.engine.network;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.ForkSchedule;
import io.hotshot4j.runtime.HotShot;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A member's node and application, from their start until they are killed. */
final class Run {
  final EngineApplication application;
  final HotShotNode node;
  private final EngineClient connection;
  private final Invariants invariants;
  private volatile boolean killed;

  Run(Network network, Member member, ConsensusStorage disk) {
    invariants = network.invariants;
    connection = network.settings.connect(member.client);
    var builder =
        EngineApplication.builder(connection, network.genesis, ForkSchedule.cancun().withPrague(0))
            .blockPeriod(Settings.PERIOD)
            .buildTime(Settings.BUILD_TIME)
            .feeRecipients((_, proposer) -> Member.address(proposer.index()));
    network.l1.ifPresent(source -> builder.followL1(source, Ed25519.verifier()));
    application = builder.build();
    CryptoSuite suite = Ed25519.suite(member.key);
    try {
      node =
          HotShot.node(network.genesis)
              .crypto(
                  new CryptoSuite(
                      new WatchedSigner(suite.signer(), member), suite.verifier(), suite.quorums()))
              .transport(network.links.endpoint(member.key.publicKey().toPeerId()))
              .storage(new KillableStorage(disk))
              .application(new WatchedApplication(member.replays))
              .options(NodeOptions.defaults().withTiming(application.timing(Timing.defaults())))
              .start();
    } catch (RuntimeException e) {
      application.close();
      connection.close();
      throw e;
    }
    // The last run may have stored a decision without passing it on.
    Stream.iterate(new BlockHeight(1), BlockHeight::next)
        .map(node::decided)
        .takeWhile(Optional::isPresent)
        .flatMap(Optional::stream)
        .forEach(invariants::onDecided);
    application.attach(node);
  }

  /** As kill -9: from now on, nothing is stored and no call is made or answered. */
  void kill() {
    killed = true;
    connection.close();
  }

  boolean isKilled() {
    return killed;
  }

  /** Ends all threads. */
  void close() {
    node.close();
    application.close();
    kill();
  }

  private record WatchedSigner(Signer signer, Member member) implements Signer {
    @Override
    public PublicKey publicKey() {
      return signer.publicKey();
    }

    @Override
    public CompletionStage<Signature> sign(Statement statement) {
      member.onSigning(statement);
      return signer.sign(statement);
    }
  }

  private final class KillableStorage extends ForwardingStorage {
    KillableStorage(ConsensusStorage disk) {
      super(disk);
    }

    @Override
    public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
      return killed
          ? CompletableFuture.failedStage(new IOException("killed by the test"))
          : super.append(batch, durability);
    }

    @Override
    public void prune(View view, BlockHeight height) {
      if (!killed) {
        super.prune(view, height);
      }
    }
  }

  private final class WatchedApplication implements Application {
    private final boolean replays;

    WatchedApplication(boolean replays) {
      this.replays = replays;
    }

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      BlockHeight resumed = application.onStart(lastDecided);
      return replays ? BlockHeight.GENESIS : resumed;
    }

    @Override
    public Hash commit(Payload payload) {
      return application.commit(payload);
    }

    @Override
    public Optional<String> objectionTo(Transaction transaction) {
      return application.objectionTo(transaction);
    }

    @Override
    public Optional<String> objectionToPending(Transaction transaction) {
      return application.objectionToPending(transaction);
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
      return application.build(context, stamp);
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      invariants.onProposed(block.block());
      return application.validate(block);
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      invariants.onDecided(block);
      return application.onDecide(block);
    }
  }
}
