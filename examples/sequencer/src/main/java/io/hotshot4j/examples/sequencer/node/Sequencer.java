package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.examples.common.log.LogOutput;
import io.hotshot4j.examples.sequencer.http.ApiServer;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A sequencer node in this process. It serves its API immediately, joins the network as soon as it
 * may, and leaves the network while its disk is full or another process has its key. Thread-safe.
 */
public final class Sequencer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Sequencer.class);

  private final SequencerSettings settings;
  private final Optional<Execution> execution;
  private final Optional<StateDirectory> state;
  private final Identity identity;
  private final QueryStore database;

  /** Present if the database is in the state directory. */
  private final Optional<LogPayloads> payloads;

  private final SequencerGateway gateway;
  private final ApiServer api;
  private final Optional<DiskWatch> disk;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final OpenParts parts = new OpenParts();

  /** One for all stays in the network: they take turns by it. */
  private final Participation.Outcome outcome = outcome();

  /** Held while the node leaves the network or returns to it. */
  private final Object turns = new Object();

  /** Guarded by this; absent while the disk has no room, and after the end. */
  private @Nullable Participation participation;

  private boolean closed;

  /** Whether an engine has run in this process. */
  private volatile boolean hasRun;

  private Sequencer(
      SequencerSettings settings,
      Optional<Execution> execution,
      Function<Path, DiskWatch.Disk> disks) {
    this.execution = execution;
    this.settings = settings;
    execution.ifPresent(parts::add);
    try {
      state = settings.storage().map(StateDirectory::open);
      state.ifPresent(parts::add);
      identity = Identity.of(settings, state, execution.isPresent());
      gateway =
          new SequencerGateway(
              new RunState(waitingForNetwork(), System::nanoTime),
              PoolLimits.defaults(),
              settings.retrieval(),
              EthereumKey.ofMember(identity.key()::deriveSecret));
      payloads =
          state
              .filter(directory -> settings.queryServer().isEmpty())
              .map(directory -> parts.add(new LogPayloads(directory.consensus())));
      database =
          parts.add(settings.queryServer().map(QueryStore::onServer).orElseGet(this::embedded));
      gateway.state().lag().bindTo(gateway.registry().registry());
      gateway
          .state()
          .needs(() -> database.trouble().or(() -> execution.flatMap(Execution::trouble)));
      execution.ifPresent(it -> it.bindTo(gateway.registry().registry()));
      database.pruner().retain(settings.retention());
      identity.genesis().ifPresent(this::learn);
      state.ifPresent(directory -> gateway.registry().watchDisk(directory.path()));
      state.ifPresent(
          directory -> parts.add(gateway.submissions().keepIn(directory.accepted(), database)));
      api = parts.add(ApiServer.start(settings.api(), database.chain(), gateway, execution));
      api.bindTo(gateway.registry().registry());
      disk = state.map(directory -> parts.add(watch(directory, disks)));
      participation =
          new Participation(
              settings, identity, state, database, payloads, gateway, execution, outcome, false);
    } catch (RuntimeException e) {
      // Whatever it was, what is open already must not stay so.
      parts.close();
      throw e;
    }
  }

  /**
   * Starts a sequencer.
   *
   * @throws RuntimeException with a message for the operator if its state, key, genesis or port
   *     cannot be used
   */
  public static Sequencer start(SequencerSettings settings) {
    return start(settings, DiskWatch.Disk::of);
  }

  /**
   * Starts a node that executes blocks. The node closes the execution, even if it fails to start.
   */
  public static Sequencer start(SequencerSettings settings, Execution execution) {
    if (!settings.retention().isAll() || settings.queryServer().isPresent()) {
      execution.close();
      throw new IllegalArgumentException(
          "a node that executes blocks must keep them all, in an embedded query database");
    }
    return start(settings, Optional.of(execution), DiskWatch.Disk::of);
  }

  /** The same on a disk that has as much room as a test says. */
  static Sequencer start(SequencerSettings settings, Function<Path, DiskWatch.Disk> disks) {
    return start(settings, Optional.empty(), disks);
  }

  static Sequencer start(
      SequencerSettings settings,
      Optional<Execution> execution,
      Function<Path, DiskWatch.Disk> disks) {
    Sequencer sequencer = new Sequencer(settings, execution, disks);
    LogOutput.setNode(sequencer.identity.key().publicKey().toString());
    LOG.info(
        "node {} is serving on port {}, connecting to {}",
        sequencer.identity.key().publicKey(),
        sequencer.api.port(),
        settings.network().describe());
    sequencer.participation().ifPresent(Participation::begin);
    sequencer.disk.ifPresent(DiskWatch::begin);
    return sequencer;
  }

  /** Returns the port of the HTTP API. */
  public int port() {
    return api.port();
  }

  /** Returns the view of this node that the HTTP API uses. */
  public SequencerGateway gateway() {
    return gateway;
  }

  /** Returns a stage that completes on close, or fails if the node fails or is refused. */
  public CompletionStage<Void> ended() {
    return ended;
  }

  @Override
  public void close() {
    gateway.ended("the node is shutting down");
    Optional<Participation> last;
    synchronized (this) {
      closed = true;
      last = replaceBy(null);
    }
    last.ifPresent(Participation::close);
    parts.close();
    ended.complete(null);
  }

  private synchronized Optional<Participation> participation() {
    return Optional.ofNullable(participation);
  }

  private synchronized Optional<Participation> replaceBy(@Nullable Participation next) {
    Participation before = participation;
    participation = next;
    return Optional.ofNullable(before);
  }

  private String waitingForNetwork() {
    return "waiting for " + settings.network().describe();
  }

  private QueryStore embedded() {
    return state
        .map(directory -> QueryStore.inDirectory(directory.query(), payloads.orElseThrow()))
        .orElseGet(QueryStore::inMemory);
  }

  private void learn(Genesis genesis) {
    database.bind(genesis);
    gateway.learned(genesis, identity.key().publicKey());
  }

  private Participation.Outcome outcome() {
    return new Participation.Outcome() {
      @Override
      public void learned(Genesis genesis) {
        learn(genesis);
      }

      @Override
      public void started() {
        hasRun = true;
      }

      @Override
      public void displaced(Participation stay, String why) {
        // Not on the CDN client's thread, which closing waits for.
        new Thread(() -> giveWay(stay, why), "sequencer-leave").start();
      }

      @Override
      public void ended(Optional<Throwable> failure) {
        if (failure.isEmpty()) {
          ended.complete(null);
        } else if (disk.filter(watch -> watch.isToBlameFor(failure.get())).isEmpty()) {
          failed(failure.get());
        }
      }
    };
  }

  private void failed(Throwable cause) {
    gateway.ended("the node has stopped");
    String where =
        state.map(directory -> " (state directory: " + directory.path() + ")").orElse("");
    ended.completeExceptionally(new SequencerException(cause.getMessage() + where, cause));
  }

  /** Two processes with one key would sign conflicting votes, so this one waits for its turn. */
  private void giveWay(Participation stay, String why) {
    synchronized (turns) {
      if (participation().equals(Optional.of(stay))) {
        LOG.warn("leaving the network until the CDN server admits this process: {}", why);
        leaveNetwork(why);
        // An engine that was closed while it started must not be taken for the next one.
        synchronized (outcome) {
          gateway.state().resume(why);
        }
        enterAgain(true);
      }
    }
  }

  private void leaveNetwork(String why) {
    gateway.state().suspend(why);
    replaceBy(null).ifPresent(Participation::close);
  }

  // ---------------------------------------------------------------- a full disk

  private DiskWatch watch(StateDirectory directory, Function<Path, DiskWatch.Disk> disks) {
    DiskWatch.Disk space = disks.apply(directory.path());
    return new DiskWatch(
        directory.path(),
        space,
        new DiskWatch.Node() {
          @Override
          public void leave(String why) {
            synchronized (turns) {
              leaveNetwork(why);
            }
          }

          @Override
          public void comeBack() {
            synchronized (turns) {
              gateway.state().resume(waitingForNetwork());
              enterAgain(false);
            }
          }

          @Override
          public void reclaim() throws IOException {
            if (!settings.retention().isAll()) {
              // An engine that was closed while it started has the storage until that is over.
              synchronized (outcome) {
                new Reclaim(directory, database, settings.queryServer().isEmpty(), space).run();
              }
            }
          }
        });
  }

  /** As after a restart of the process, but that the API has been there all the time. */
  private void enterAgain(boolean keyInUse) {
    try {
      // A record that is to be discarded must not count because the disk was full too early.
      SequencerSettings now = hasRun ? settings.forRestart() : settings;
      Participation next =
          new Participation(
              now,
              Identity.of(now, state, execution.isPresent()),
              state,
              database,
              payloads,
              gateway,
              execution,
              outcome,
              keyInUse);
      synchronized (this) {
        if (!closed) {
          participation = next;
          next.begin();
          return;
        }
      }
      next.close();
    } catch (RuntimeException e) {
      failed(e);
    }
  }
}
