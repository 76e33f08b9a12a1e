package io.hotshot4j.examples.l2adaptor.process;

import io.hotshot4j.api.Ratio;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.examples.sequencer.node.MemberAddresses;
import io.hotshot4j.examples.sequencer.node.NetworkSettings;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.program.internal.options.EpochOptions;
import io.hotshot4j.program.internal.options.MeshSettings;
import io.hotshot4j.query.Retention;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * A CDN server and, by default, four sequencers in this process, with blocks as fast as they come.
 */
final class HotshotNetwork implements AutoCloseable {

  private final Path directory;
  private final int members;
  private final Access access;
  private final CdnServer server;
  private final List<Sequencer> nodes = new ArrayList<>();
  private int rejoins;

  HotshotNetwork(Path directory) throws IOException {
    this(directory, Access.OPEN);
  }

  HotshotNetwork(Path directory, Access access) throws IOException {
    this(directory, access, 4, Availability.ALL);
  }

  /** Returns a network of one member, for tests in which HotShot only has to decide. */
  static HotshotNetwork single(Path directory, Availability availability) throws IOException {
    return new HotshotNetwork(directory, Access.OPEN, 1, availability);
  }

  private HotshotNetwork(Path directory, Access access, int members, Availability availability)
      throws IOException {
    this.members = members;
    this.access = access;
    this.directory = directory;
    Timing timing =
        new Timing(
            Duration.ofSeconds(5),
            new Ratio(11, 10),
            Duration.ZERO,
            Duration.ofSeconds(1),
            1,
            Duration.ZERO);
    server =
        CdnServer.start(
            CdnServerOptions.of(0, members)
                .withStartDelay(Duration.ZERO)
                .withTiming(timing)
                .withAvailability(availability)
                .withApplicationGenesis(new MemberAddresses()),
            Ed25519.verifier());
    for (int i = 0; i < members; i++) {
      add();
    }
    for (Sequencer node : nodes) {
      Eventually.retryUntil("every node is ready", () -> node.gateway().readiness().ready());
    }
  }

  /** Starts the node with the next index. After the members, it is an observer. */
  Sequencer add() {
    Sequencer node = Sequencer.start(settings(nodes.size(), Optional.empty()));
    nodes.add(node);
    return node;
  }

  /** Restarts a node, on another port, with a follower of L1. */
  void follow(int index, Ethereum.Builder follower) {
    nodes.get(index).close();
    nodes.set(index, Sequencer.start(settings(index, Optional.of(follower))));
    Eventually.retryUntil("it is ready", () -> nodes.get(index).gateway().readiness().ready());
  }

  /** Restarts a node with a forced rejoin, and does not wait for it. */
  void force(int index, Optional<Ethereum.Builder> l1) {
    nodes.get(index).close();
    NodeHome home = NodeHome.of(directory.resolve("node-" + index));
    home.nextStart().again(++rejoins).forceRejoin(home.genesis().orElseThrow(), home.publicKey());
    nodes.set(index, Sequencer.start(settings(index, l1)));
  }

  Sequencer node(int index) {
    return nodes.get(index);
  }

  KeyPair key(int index) {
    try {
      return KeyFiles.read(directory.resolve("node-" + index).resolve("key.pem"), Optional.empty());
    } catch (KeyFileException e) {
      throw new AssertionError(e);
    }
  }

  URI address(int index) {
    return URI.create("http://127.0.0.1:" + nodes.get(index).port());
  }

  private SequencerSettings settings(int index, Optional<Ethereum.Builder> follower) {
    return new SequencerSettings(
        OptionalLong.of(0),
        "127.0.0.1",
        0,
        TrustedProxies.NONE,
        PageOrigins.OWN,
        access,
        new NetworkSettings(
            Optional.of(new CdnAddress("localhost", server.port())),
            Optional.of(MeshSettings.DEFAULTS),
            Optional.empty(),
            Timing.defaults()),
        Optional.empty(),
        Optional.empty(),
        Optional.of(directory.resolve("node-" + index)),
        Optional.empty(),
        true,
        Duration.ZERO,
        NodeBuilder.DEFAULT_VOTE_BROADCAST_LIMIT,
        Retention.ALL,
        "test",
        Optional.empty(),
        new EpochOptions(
            SigningDomain.FIRST_VERSION,
            /* commitVotes= */ true,
            NodeBuilder.DEFAULT_CHANGE_PATIENCE,
            Optional.empty(),
            Optional.empty()),
        follower,
        MemberNames.NONE);
  }

  Genesis genesis() {
    return nodes.getFirst().gateway().genesis().orElseThrow();
  }

  /** Where the nodes serve, beginning with the one at an index. */
  List<URI> addresses(int first) {
    return IntStream.range(0, members).mapToObj(i -> address((first + i) % members)).toList();
  }

  @Override
  public void close() {
    nodes.forEach(Sequencer::close);
    server.close();
  }
}
