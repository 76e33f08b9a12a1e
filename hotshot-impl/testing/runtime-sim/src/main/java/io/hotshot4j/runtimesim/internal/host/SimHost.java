package io.hotshot4j.runtimesim.internal.host;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A machine with a home and a state backend, which runs one process at a time. Only tasks may call
 * its methods, except that a plain event may also kill the process or cut the power.
 */
public final class SimHost {
  final SimHosts hosts;
  final int index;
  final NodeClock clock;
  StateBackend backend = Backend.memory();
  private final KeyPair key;
  private final Dice dice;
  private final Path directory;
  private @Nullable HostProcess process;
  private @Nullable AutoCloseable program;

  /** Completes when nothing is left of the latest process. */
  private CompletableFuture<Boolean> gone = CompletableFuture.completedFuture(true);

  /** The resources that a new process gets from its machine. */
  public interface Boot {
    SimScheduler scheduler();

    /** Returns a builder with the machine's home, backend and transport. Call it once. */
    <R> StateBuilder<R> node(StateMachine<R> machine);

    /** The same for any other application. */
    Node.Builder node();

    /** Returns a connection to these providers, in the process's time. */
    L1Connection connect(List<? extends Rpc> providers);

    /** Wraps the node's whole suite. */
    Boot crypto(UnaryOperator<CryptoSuite> wrapper);

    /** Wraps the node's signer. */
    default Boot signer(UnaryOperator<Signer> wrapper) {
      return crypto(it -> new CryptoSuite(wrapper.apply(it.signer()), it.verifier(), it.quorums()));
    }
  }

  SimHost(SimHosts hosts, int index, KeyPair key, Dice dice) {
    this.hosts = hosts;
    this.index = index;
    this.key = key;
    this.dice = dice;
    clock = new NodeClock(hosts.universe, dice.split());
    directory = hosts.file("home-" + index);
    SimHosts.unchecked(this::format);
  }

  private void format() throws IOException {
    FileTrees.delete(directory);
    Files.createDirectory(directory);
    KeyFiles.write(home().keyFile(), key, Optional.empty());
    hosts.signatures.prefer(InsecureSigner.read(key.publicKey(), home().keyFile()));
  }

  /** Returns the home, which is a real directory. */
  public NodeHome home() {
    return NodeHome.of(directory);
  }

  public KeyPair key() {
    return key;
  }

  /** Marks the key in the home as new, as for a founder. */
  public SimHost markNewKey() {
    home().nextStart().markNewKey(key.publicKey());
    return this;
  }

  /**
   * Prepares a founder. No node bootstraps a network with older versions, so this stores the record
   * that an earlier release would have.
   */
  public void foundAsEarlierRelease(Genesis genesis) {
    SimHosts.unchecked(() -> {
      try (FileStorage storage = FileStorage.open(home().consensus())) {
        StoredSafety.initial(genesis, key.publicKey()).writeTo(storage);
      }
    });
  }

  /** Returns whether a process exists, which may still be starting. */
  public boolean isUp() {
    return process != null;
  }

  /**
   * Runs a program's start in a new process. If it throws, the process ends and so does this call.
   *
   * @return empty if the process has ended meanwhile
   */
  public <T extends AutoCloseable> Optional<T> start(Function<Boot, T> main) {
    if (isUp()) {
      throw new IllegalStateException("machine " + index + " already runs a process");
    }
    HostProcess started = new HostProcess(this, dice.split());
    process = started;
    gone = new CompletableFuture<>();
    return call(
        started,
        () -> {
          T result = main.apply(started);
          program = result;
          return result;
        });
  }

  /** Closes the program and ends its process. One that is still starting is killed. */
  public void stop() {
    HostProcess running = process;
    AutoCloseable open = program;
    if (running == null
        || open == null
        || call(
                running,
                () -> {
                  open.close();
                  return true;
                })
            .isPresent()) {
      kill();
    }
  }

  private <T> Optional<T> call(HostProcess in, Callable<T> code) {
    CompletableFuture<Optional<T>> result = new CompletableFuture<>();
    var _ = gone.thenRun(() -> result.complete(Optional.empty()));
    in.scheduler()
        .start(
            "main",
            () -> {
              try {
                result.complete(Optional.of(code.call()));
              } catch (Exception e) {
                // Failure policy: the process exits, and the caller gets the reason.
                if (in.scheduler().isAlive()) {
                  end(false);
                  result.completeExceptionally(e);
                }
              }
            });
    try {
      return hosts.time.join(result).filter(_ -> in.scheduler().isAlive());
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Ends the process at once, if there is one. All its writes remain. */
  public void kill() {
    end(false);
    awaitEnd();
  }

  /** Like {@link #kill}, but unsynced writes to the consensus storage may be lost or torn. */
  public void cutPower() {
    end(true);
    awaitEnd();
  }

  /** Kills the process, and leaves an empty backend and a home with nothing but the key. */
  public void loseDisk() {
    loseBackend();
    SimHosts.unchecked(this::format);
  }

  private void loseBackend() {
    kill();
    backend = Backend.memory();
  }

  /** Copies the home at one instant, as a snapshot of the file system does. */
  public void copyHome(Path copy) {
    SimHosts.unchecked(() -> SimHosts.copy(directory, copy));
  }

  /** Kills the process, and leaves an empty backend and a copy of a home. */
  public void restoreHome(Path copy) {
    loseBackend();
    SimHosts.unchecked(() -> SimHosts.copy(copy, directory));
  }

  /** Suspends the process for a time, while frames queue up. Does not block. */
  public void pause(Duration time) {
    if (process != null) {
      process.pause(time);
    }
  }

  /** Killed tasks run their cleanup code as they unwind, so the home is out of reach meanwhile. */
  void end(boolean losesPower) {
    HostProcess ending = process;
    if (ending == null) {
      return;
    }
    process = null;
    program = null;
    Path aside = hosts.file("aside-" + index);
    SimHosts.unchecked(() -> {
      ending.releaseFiles(losesPower);
      DurableFiles.rename(directory, aside);
    });
    ending.kill(() -> {
      SimHosts.unchecked(() -> {
        FileTrees.delete(directory);
        DurableFiles.rename(aside, directory);
      });
      gone.complete(true);
    });
  }

  private void awaitEnd() {
    if (hosts.time.mayBlock()) {
      hosts.time.join(gone);
    }
  }

  void releaseFiles() throws IOException {
    if (process != null) {
      process.releaseFiles(false);
    }
  }
}
