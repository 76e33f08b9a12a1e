package io.hotshot4j.examples.l2adaptor.demo;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.settlement.StakeTerms;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sequencer processes with a DA committee, an inbox and an open stake table, which prune. */
final class StakedNetwork {
  /** Also the size of the DA committee, which therefore keeps its quorum without one member. */
  static final int FOUNDERS = 4;

  static final int MEMBERS = FOUNDERS + 1;
  static final int PORTS = 2 * MEMBERS;

  /** The least that {@code --retain} allows. */
  static final int RETAINED = 1000;

  private static final long STAKE_GWEI = 1_000_000_000;
  private static final int INBOX_STEP = 4;

  final Genesis genesis;
  final String lightClient;
  final String inbox;
  final String table;
  private final List<KeyPair> keys = new ArrayList<>();
  private final Map<Integer, Process> running = new TreeMap<>();
  private final Demo demo;
  private final Path bin;
  private final Path directory;
  private final int firstPort;
  private final URI l1;

  /** Creates the keys and the genesis, and deploys the network's contracts. */
  StakedNetwork(Demo demo, Path bin, Path directory, int firstPort, URI l1, L1Contracts contracts)
      throws IOException, InterruptedException {
    this.demo = demo;
    this.bin = bin;
    this.directory = directory;
    this.firstPort = firstPort;
    this.l1 = l1;
    for (int i = 0; i < MEMBERS; i++) {
      try (NodeHome home = NodeHome.of(directory.resolve(name(i)))) {
        keys.add(home.key());
      }
    }
    genesis =
        Settlement.genesisWithoutL1(keys.stream().limit(FOUNDERS).map(Seat::of).toList())
            .withAvailability(Availability.committee(FOUNDERS));
    Files.writeString(directory.resolve("genesis.json"), GenesisFile.format(genesis));
    lightClient = contracts.deployLightClient(Membership.of(genesis), List.of());
    inbox = contracts.deployInbox(genesis.hash(), Optional.of(lightClient), INBOX_STEP);
    table =
        StakeTable.deploy(
            l1,
            RollupDemo.MNEMONIC,
            lightClient,
            StakeTerms.open(STAKE_GWEI, FOUNDERS * STAKE_GWEI).withPeriod(Duration.ofSeconds(1)));
  }

  static String name(int member) {
    return "member-" + (member + 1);
  }

  private MemberNames names() {
    return new MemberNames(
        IntStream.range(0, MEMBERS)
            .boxed()
            .collect(Collectors.toMap(i -> keys.get(i).publicKey(), StakedNetwork::name)));
  }

  List<URI> urls() {
    return IntStream.range(0, MEMBERS).mapToObj(i -> RollupDemo.local(firstPort + i)).toList();
  }

  SortedSet<Integer> running() {
    return new TreeSet<>(running.keySet());
  }

  /** Stakes 1 ether for each of these members, seals the table, and starts them. */
  void join(int from, int until) throws IOException, InterruptedException {
    try (StakeTable stakes = StakeTable.builder(table, l1).payer(RollupDemo.MNEMONIC).connect()) {
      for (int i = from; i < until; i++) {
        start(i);
        stakes.register(keys.get(i), STAKE_GWEI, urls().get(i).toString());
      }
      stakes.seal();
    }
  }

  private void start(int member) {
    int peerPorts = firstPort + MEMBERS;
    List<String> options =
        List.of(
            "--host=127.0.0.1",
            "--port=" + (firstPort + member),
            "--peer-host=127.0.0.1",
            "--peer-port=" + (peerPorts + member),
            IntStream.range(0, FOUNDERS)
                .mapToObj(i -> "127.0.0.1:" + (peerPorts + i))
                .collect(Collectors.joining(",", "--peers=", "")),
            "--genesis=" + directory.resolve("genesis.json"),
            "--storage=" + directory.resolve(name(member)),
            "--member-names=" + names(),
            "--retain=" + RETAINED,
            "--min-propose-time=0s",
            "--max-propose-time=2s",
            "--next-view-timeout=10s",
            "--l1-provider=" + l1,
            "--l1-inbox=" + inbox,
            "--stake-table=" + table);
    running.put(
        member,
        demo.start(name(member), firstPort + member, bin.resolve("sequencer"), options, Map.of()));
  }

  /** Returns whether an epoch has so many members, each with its stake from the table. */
  static boolean isStaked(Membership epoch, int count) {
    List<Member> members = epoch.committee().members();
    return members.size() == count && members.stream().allMatch(it -> it.stake() == STAKE_GWEI);
  }

  /** Returns the numbers of an epoch's DA committee. */
  List<Integer> daCommittee(Membership epoch) {
    List<PublicKey> order = epoch.committee().members().stream().map(Member::key).toList();
    return IntStream.range(0, MEMBERS)
        .filter(i -> epoch.daCommittee().contains(order.indexOf(keys.get(i).publicKey())))
        .boxed()
        .toList();
  }

  void kill(int member) throws InterruptedException {
    Objects.requireNonNull(running.remove(member)).destroyForcibly().waitFor();
    demo.killed(name(member));
  }

  boolean isReady(int member) {
    return new NodeClient(firstPort + member)
        .get("/readyz")
        .filter(it -> it.status() == Http.OK)
        .isPresent();
  }

  /** Returns a member's message if it has pruned a block. */
  Optional<String> pruned(int member, long height) {
    return new NodeClient(firstPort + member)
        .get("/v0/availability/header/" + height)
        .map(answer -> answer.body().path("message").asString(""))
        .filter(message -> message.contains("pruned"));
  }
}
