package io.hotshot4j.bench.peer.jraft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import io.hotshot4j.bench.load.Counters;
import io.hotshot4j.bench.load.LoadTransaction;
import io.hotshot4j.bench.load.Loaded;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.bench.peer.PeerProcess;
import io.hotshot4j.bench.peer.PeerSetup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A node of SOFAJRaft, embedded as its users embed it: {@code Node.apply} on the leader. Defaults,
 * but for syncing; the log is cut once an hour then, so a run needs the disk for what it submits.
 */
public final class JraftReplica implements Loaded {
  /** Its logging helper does not know our Logback. */
  public static final List<String> JVM_OPTIONS = List.of("-Dsofa.middleware.log.disable=true");

  private static final String GROUP = "bench";
  private static final String PROPERTY = "bench.peers";

  private final EchoStateMachine stateMachine;
  private final Outcomes outcomes;
  private final Node node;

  private JraftReplica(PeerSetup setup, Outcomes outcomes) throws IOException {
    this.outcomes = outcomes;
    stateMachine = new EchoStateMachine(setup.payload(), outcomes);
    PeerId self = peer(setup, setup.index());
    node = new RaftGroupService(GROUP, self, options(setup, stateMachine), server(self)).start();
  }

  /** Returns JRaft's usual server, but on the peer's address instead of all interfaces. */
  private static BoltRpcServer server(PeerId self) throws IOException {
    try {
      // Bolt is only on the peer's class path, so this class cannot name it.
      Class<?> bolt = Class.forName("com.alipay.remoting.rpc.RpcServer");
      Object sockets =
          bolt.getConstructor(String.class, int.class, boolean.class)
              .newInstance(self.getIp(), self.getPort(), true);
      BoltRpcServer server = BoltRpcServer.class.getConstructor(bolt).newInstance(sockets);
      RaftRpcServerFactory.addRaftRequestProcessors(server);
      return server;
    } catch (ReflectiveOperationException e) {
      throw new IOException("this version of JRaft is not supported", e);
    }
  }

  /** See {@link PeerProcess}. */
  public static void main(String[] arguments) {
    PeerProcess.run(arguments, JraftReplica::new);
  }

  /**
   * Returns JRaft and the versions of Netty, Protobuf and Guava that it was published with. This
   * project's are newer, and measuring it with those would measure something its users do not run.
   */
  public static List<String> jars() throws IOException {
    Path folder = Path.of(System.getProperty(PROPERTY, "target/peers"), "jraft");
    if (!Files.isDirectory(folder)) {
      throw new IOException(
          "no JRaft jars in %s; run mvn package, or set -D%s to the benchmark's target/peers"
              .formatted(folder, PROPERTY));
    }
    try (Stream<Path> jars = Files.list(folder)) {
      return jars.map(Path::toString).filter(jar -> jar.endsWith(".jar")).sorted().toList();
    }
  }

  private static NodeOptions options(PeerSetup setup, EchoStateMachine stateMachine)
      throws IOException {
    Path directory = setup.directory();
    Files.createDirectories(directory);

    List<PeerId> peers = IntStream.range(0, setup.nodes()).mapToObj(i -> peer(setup, i)).toList();
    RaftOptions raft = new RaftOptions();
    raft.setSync(setup.synced());
    NodeOptions options = new NodeOptions();
    options.setRaftOptions(raft);
    options.setInitialConf(new Configuration(peers));
    options.setFsm(stateMachine);
    options.setLogUri(directory.resolve("log").toString());
    options.setRaftMetaUri(directory.resolve("meta").toString());
    options.setSnapshotUri(directory.resolve("snapshot").toString());
    return options;
  }

  private static PeerId peer(PeerSetup setup, int index) {
    return new PeerId("127.0.0.1", setup.port(index, 0));
  }

  @Override
  public void submit(byte[] packed, int length) {
    for (int at = 0; at + length <= packed.length; at += length) {
      ByteBuffer transaction = ByteBuffer.wrap(packed, at, length).slice();
      long id = LoadTransaction.idOf(transaction::get);
      node.apply(new Task(transaction, new Submission(id, outcomes)));
    }
  }

  @Override
  public Counters counters() {
    return Counters.ofPeer(stateMachine.corrupted());
  }

  @Override
  public boolean takesLoad() {
    return stateMachine.isLeader();
  }
}
