package io.hotshot4j.runtimesim.internal.host;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.internal.CryptoAndStorageProvider;
import io.hotshot4j.runtimesim.disk.DiskFaults;
import io.hotshot4j.runtimesim.disk.MirroredDisk;
import io.hotshot4j.runtimesim.disk.SimWriting;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.SimScheduling;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimTransport;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.internal.front.FrontendEnvironment;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.storage.internal.DiskStorage;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One process of a machine. As an extension, it gives its node the simulated parts. */
final class HostProcess
    implements SimHost.Boot, NodeExtension, CryptoAndStorageProvider, FrontendEnvironment.Source {
  /** Small, so that old blocks are really deleted within a run. */
  private static final long SEGMENT_BYTES = 8_000;

  private static final long MAX_THREAD_DELAY = 5 * VirtualTime.MILLI;

  private final SimHost host;
  private final Universe universe;
  private final Dice dice;
  private final SimScheduler tasks;
  private final SimScheduling loops;
  private final List<Runnable> onKill = new ArrayList<>();
  private Function<CryptoSuite, CryptoSuite> suites = Function.identity();
  private @Nullable NodeHome home;
  private @Nullable MirroredDisk disk;

  HostProcess(SimHost host, Dice dice) {
    this.host = host;
    this.dice = dice;
    universe = host.hosts.universe;
    tasks = host.hosts.time.process("node " + host.index);
    loops = new SimScheduling(universe, dice.split(), host.clock, MAX_THREAD_DELAY);
  }

  @Override
  public SimScheduler scheduler() {
    return tasks;
  }

  @Override
  public <R> StateBuilder<R> node(StateMachine<R> machine) {
    home = host.home().lock();
    return ReplicatedState.builder(machine, new Connection(host.backend, tasks))
        .home(home)
        .transport(_ -> connect())
        .with(this);
  }

  @Override
  public Node.Builder node() {
    home = host.home().lock();
    return Node.builder(home).transport(_ -> connect()).with(this);
  }

  private Transport connect() {
    var transport =
        new SimTransport(
            universe, dice.split(), host.hosts.net(), host.index, SimTransport.Outgoing.UNWATCHED);
    onKill.add(transport::kill);
    return transport;
  }

  @Override
  public L1Connection connect(List<? extends Rpc> providers) {
    return new L1Client(providers, tasks);
  }

  @Override
  public SimHost.Boot crypto(UnaryOperator<CryptoSuite> wrapper) {
    suites = suites.andThen(wrapper);
    return this;
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    return Stream.of(this, tasks).filter(type::isInstance).map(type::cast).findFirst();
  }

  @Override
  public CryptoSuite suite(KeyPair key) {
    return suites.apply(host.hosts.signatures.suite(key));
  }

  @Override
  public ConsensusStorage openStorage(Path directory) throws IOException {
    DiskFaults faults = new DiskFaults(universe, dice.split(), () -> host.end(true));
    SimWriting writing = new SimWriting(universe, faults::latencyNanos, tasks::join);
    onKill.add(writing::kill);
    disk = new MirroredDisk(directory, faults);
    return DiskStorage.open(disk, SEGMENT_BYTES, () -> (int) dice.number(), () -> writing);
  }

  @Override
  public Transport forEngine(Transport transport) {
    return new EngineThreads(loops, tasks).new Carrier(transport);
  }

  @Override
  public boolean watchesDisk() {
    return false;
  }

  @Override
  public FrontendEnvironment open(NodeRun run) {
    return run.own(new FrontendThreads(universe.time, dice.split(), loops, tasks::after));
  }

  void pause(Duration time) {
    tasks.pause(time);
    loops.pause(time.toNanos());
  }

  void kill(Runnable cleanup) {
    onKill.forEach(Runnable::run);
    loops.kill();
    tasks.kill(cleanup);
  }

  /** Closes the descriptors and releases the locks, as the operating system does. */
  void releaseFiles(boolean losesPower) throws IOException {
    if (disk != null && losesPower) {
      disk.cutPower(dice);
    } else if (disk != null) {
      disk.close();
    }
    if (home != null) {
      home.close();
    }
  }

  /** The machine's backend, which a killed process cannot change. */
  private record Connection(StateBackend backend, SimScheduler process) implements StateBackend {
    @Override
    public Optional<Bytes> head() throws IOException {
      return backend.head();
    }

    @Override
    public Map<Long, Bytes> read(List<Long> ids) throws IOException {
      return backend.read(ids);
    }

    @Override
    public void write(Update update) throws IOException {
      if (!process.isAlive()) {
        throw new IllegalStateException("the process is dead");
      }
      backend.write(update);
    }

    @Override
    public String toString() {
      return backend.toString();
    }
  }
}
