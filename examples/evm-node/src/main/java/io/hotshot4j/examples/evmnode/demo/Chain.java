package io.hotshot4j.examples.evmnode.demo;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.node.members.Seat;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** The members of an EVM chain as local processes, connected by the mesh. */
public final class Chain {
  /** The number of members in the genesis. */
  public static final int FOUNDERS = 4;

  /** The number of founders that make a quorum. */
  public static final int QUORUM = 3;

  private static final Duration CALL_LIMIT = Duration.ofSeconds(60);

  private final Workspace space;
  private final Clients clients;
  private final boolean runsClients;
  private final int founders;
  private final List<Member> members = new ArrayList<>();
  private final Map<PublicKey, String> names = new HashMap<>();

  /**
   * Creates a chain without starting it.
   *
   * @param runsClients whether to run {@link EthereumJs}; otherwise the clients must be running
   */
  public Chain(Workspace space, Clients clients, boolean runsClients) {
    this(space, clients, runsClients, FOUNDERS);
  }

  Chain(Workspace space, Clients clients, boolean runsClients, int founders) {
    this.founders = founders;
    this.space = space;
    this.clients = clients;
    this.runsClients = runsClients;
  }

  /** Starts the founders, and returns once each client has a finalized block. */
  public void start() {
    prepare();
    startMembers(_ -> List.of());
  }

  /** Starts the founders' clients, and writes the genesis. */
  void prepare() {
    say("starting %s members, each with its own execution client ...".formatted(founders));
    // The demo's L1, if it has one, is anvil.
    List<String> genesis = new ArrayList<>(List.of("genesis", "--l1-chain-id=31337"));
    genesis.addAll(engineOptions(1));
    for (int i = 0; i < founders; i++) {
      genesis.add(entry(add().number()).toString());
    }
    members.forEach(this::requireEmptyClient);
    space.write("genesis.json", space.run(genesis));
  }

  /** Starts the founders' nodes, with more options for each number. */
  void startMembers(IntFunction<List<String>> options) {
    say("the clients are up; waiting for the first block ...");
    for (Member member : members) {
      member.node().add(options.apply(member.number()));
      startNode(member);
    }
    awaitEverywhere(1);
  }

  /** Starts a node whose status page uses the demo's names for the members. */
  private void startNode(Member member) {
    member.node().add(List.of("--member-names=" + new MemberNames(names)));
    member.node().start();
  }

  /** Starts another node with an empty client, and makes it a member. */
  public Member admit() {
    Member newcomer = add();
    String url = "--url=" + member(1).api().base();
    Path change =
        space.write(
            "change.json",
            space.run(List.of("members", "propose", url, "--add=" + entry(newcomer.number()))));
    requireEmptyClient(newcomer);
    startNode(newcomer);
    for (int number = 1; number <= QUORUM; number++) {
      space.run(List.of("members", "approve", change.toString(), "--key=" + key(number)));
    }
    space.run(List.of("members", "submit", change.toString(), url, "--timeout=10m"));
    return newcomer;
  }

  /** Returns the members in the order of the committee. */
  public List<Member> members() {
    return List.copyOf(members);
  }

  /** Returns a member, counting from 1. */
  public Member member(int number) {
    return members.get(number - 1);
  }

  /** Starts the wallet of the funded account, which the caller must close. */
  public Wallet openWallet() {
    return Demo.attempt(() -> new Wallet(space, clients.fundedKey()));
  }

  /** Waits until all members are ready and their clients have finalized a block. */
  public void awaitEverywhere(long block) {
    for (Member member : members) {
      space.demo().await("readiness of " + member.node(), () -> member.get("/readyz"));
      awaitFinalized(member, block);
    }
  }

  /** Waits until a member's client has finalized a block. */
  public void awaitFinalized(Member member, long block) {
    space
        .demo()
        .await(
            "finalized block %s on client %s".formatted(block, member.number()),
            () -> member.find("finalized").filter(found -> found.number() >= block));
  }

  /** Waits for a member's account of how HotShot decided an execution block. */
  public JsonNode decision(Member member, long block) {
    return space
        .demo()
        .await(
            "decided block %s on %s".formatted(block, member.node()),
            () -> member.get("/v0/evm/block/" + block));
  }

  /** Prints a progress message. */
  public void say(String text) {
    space.demo().say(text);
  }

  void requireAlive() {
    space.demo().requireAlive();
  }

  private void requireEmptyClient(Member member) {
    if (runsClients) {
      space.demo().await("response from client " + member.number(), () -> member.find("latest"));
    }
    long latest = member.block("latest").number();
    if (latest > 0) {
      throw new DemoException(
          "client %s is at block %s; start it without peers and with an empty data directory"
              .formatted(member.number(), latest));
    }
  }

  /** Creates a member's key, and starts only its client. */
  private Member add() {
    int number = members.size() + 1;
    Optional<Service> client =
        runsClients ? Optional.of(EthereumJs.service(space, clients, number)) : Optional.empty();
    client.ifPresent(Service::start);
    KeyPair pair = Ed25519.generate();
    names.put(pair.publicKey(), "member-" + number);
    Demo.attempt(() -> {
      KeyFiles.write(key(number), pair, Optional.empty());
      if (number <= founders) {
        NodeHome.of(space.file("member-" + number)).nextStart().markNewKey(pair.publicKey());
      }
      return Files.writeString(entry(number), ChangeFile.format(Seat.of(pair)));
    });
    int port = space.port(number, Workspace.Port.API);
    Service node =
        new Service(
            space.demo(),
            "member-" + number,
            port,
            space.bin().resolve("evm-node"),
            options(number));
    URI eth = clients.ethUrls().get(number - 1);
    Member member =
        new Member(number, node, client, new NodeClient(port), eth, new JsonRpc(eth, CALL_LIMIT));
    members.add(member);
    return member;
  }

  private List<String> options(int number) {
    List<String> options = new ArrayList<>(engineOptions(number));
    options.addAll(
        List.of(
            "--eth-url=" + clients.ethUrls().get(number - 1),
            "--evm-genesis=" + clients.genesis(),
            "--genesis=" + space.file("genesis.json"),
            "--key=" + key(number),
            "--storage=" + space.file("member-" + number),
            "--host=127.0.0.1",
            "--port=" + space.port(number, Workspace.Port.API),
            "--peer-host=127.0.0.1",
            "--peer-port=" + space.port(number, Workspace.Port.MESH),
            IntStream.rangeClosed(1, founders)
                .mapToObj(peer -> "127.0.0.1:" + space.port(peer, Workspace.Port.MESH))
                .collect(Collectors.joining(",", "--peers=", ""))));
    return options;
  }

  private List<String> engineOptions(int number) {
    return List.of(
        "--engine-url=" + clients.engineUrls().get(number - 1),
        "--jwt-secret=" + clients.jwtSecret());
  }

  private Path key(int number) {
    return space.file("member-" + number + ".pem");
  }

  private Path entry(int number) {
    return space.file("member-" + number + ".json");
  }
}
