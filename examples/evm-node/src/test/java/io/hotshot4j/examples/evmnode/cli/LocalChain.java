package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Call;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.query.Retention;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.Committees;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assertions;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An EVM chain in this process: nodes that are started from their options, on scripted clients. */
public final class LocalChain implements AutoCloseable {
  /** The option with which a genesis names anvil, or the fake L1, which has the same chain id. */
  static final String L1 = "--l1-chain-id=31337";

  private final Path directory;
  private final List<Node> nodes = new ArrayList<>();
  private final List<Node> founders;

  /** Creates keys, clients and the genesis, but starts no node. */
  public LocalChain(Path directory, int members, String... genesisOptions)
      throws IOException, KeyFileException {
    this.directory = directory;
    for (int i = 0; i < members; i++) {
      add();
    }
    founders = List.copyOf(nodes);
    founders.forEach(node -> node.markNewKey(node.storage()));
    node(0).client.writeJwtFile(file("jwt.hex"));
    node(0).client.writeGenesisFile(file("evm-genesis.json"));
    List<String> command = new ArrayList<>(List.of("genesis"));
    if (Stream.of(genesisOptions).noneMatch(option -> option.startsWith("--l1-"))) {
      command.add(L1);
    }
    command.addAll(node(0).clientOptions());
    command.addAll(List.of(genesisOptions));
    nodes.forEach(node -> command.add(node.entry().toString()));
    Files.writeString(file("genesis.json"), Command.run(Map.of(), command).output());
  }

  public Path file(String name) {
    return directory.resolve(name);
  }

  public Genesis genesis() {
    return GenesisFile.read(file("genesis.json"));
  }

  public Node node(int index) {
    return nodes.get(index);
  }

  public List<Node> nodes() {
    return List.copyOf(nodes);
  }

  /** Adds a node with a new key and an empty client, without starting it. */
  public Node add() throws IOException, KeyFileException {
    Node node = new Node(nodes.size());
    nodes.add(node);
    return node;
  }

  /** Makes a running node a member, with the approval of all founders. */
  public void admit(Node newcomer) throws IOException {
    admit(newcomer, founders);
  }

  public void admit(Node newcomer, List<Node> approving) throws IOException {
    String url = "--url=http://127.0.0.1:" + node(0).port;
    Path change = file("change.json");
    Files.writeString(
        change, Command.run("members", "propose", url, "--add=" + newcomer.entry()).output());
    for (Node member : approving) {
      Command.run("members", "approve", change.toString(), "--key=" + member.keyFile()).output();
    }
    Command.run("members", "submit", change.toString(), url, "--timeout=60s").output();
  }

  /** Waits for a condition, and otherwise fails with the readiness of all nodes. */
  public void await(String what, BooleanSupplier condition) {
    Eventually.until(what, condition, () -> nodes.stream().map(n -> n.ask("/readyz")).toList());
  }

  @Override
  public void close() {
    nodes.parallelStream().forEach(Node::stop);
    nodes.forEach(node -> node.client.close());
    for (Node node : nodes) {
      NodeHome home = NodeHome.of(node.storage());
      if (home.hasRun()) {
        Assertions.assertEquals(
            List.of(), ChainTools.of(home).unknownFiles(), "add them to HomeFileBackupPolicy");
      }
    }
  }

  /** Gives block 0 the root of the empty state, by which members count the coins for a bridge. */
  private static Answer withoutAccounts(Call call, Supplier<Answer> client) {
    Answer answer = client.get();
    ((ObjectNode) answer.result()).put("stateRoot", Keccak.hash(Bytes.ofHex("80")).toString());
    return answer;
  }

  /** A node with its key, data directory and client. */
  public final class Node {
    public final ScriptedClient client = ScriptedClient.start(Setup.prague().subsecond());
    public final KeyPair key = Ed25519.generate();
    public final int port = FreePorts.next();
    private final int peerPort = FreePorts.next();
    private final NodeClient api = new NodeClient(port);
    private final int index;
    private @Nullable Sequencer running;

    private Node(int index) throws IOException, KeyFileException {
      this.index = index;
      client.always(
          call ->
              call.is("eth_getBlockByNumber") && call.params().path(0).asString("").equals("0x0"),
          LocalChain::withoutAccounts);
      KeyFiles.write(keyFile(), key, Optional.empty());
      Files.writeString(
          entry(),
          "{\"key\": \"%s\", \"stake\": 1, \"ethereum\": \"0x%s\"}\n"
              .formatted(
                  key.publicKey(),
                  MemberAddress.of(key.publicKey(), key::deriveSecret).encoded().toHex()));
    }

    public Path keyFile() {
      return file(index + ".pem");
    }

    public Path entry() {
      return file(index + ".json");
    }

    public Path storage() {
      return file("state-" + index);
    }

    public void markNewKey(Path storage) {
      NodeHome.of(storage).nextStart().markNewKey(key.publicKey());
    }

    /** Gives this founder the state of a first start on a genesis that may have older versions. */
    public void foundAsEarlierRelease() {
      Founders.ofOldNetwork(storage(), genesis(), key.publicKey());
    }

    public Bytes address() {
      return EthereumKey.ofMember(key::deriveSecret).address().bytes();
    }

    List<String> clientOptions() {
      return List.of("--engine-url=" + client.engineUrl(), "--jwt-secret=" + file("jwt.hex"));
    }

    /** Returns the options for the mesh with a period of 100 ms. Given ones replace the usual. */
    public List<String> options(String... given) {
      List<String> usual = new ArrayList<>(clientOptions());
      usual.addAll(
          List.of(
              "--eth-url=" + client.ethUrl(),
              "--evm-genesis=" + file("evm-genesis.json"),
              "--block-period=100ms",
              "--port=" + port,
              "--key=" + keyFile(),
              "--genesis=" + file("genesis.json"),
              "--storage=" + storage()));
      if (Stream.of(given).noneMatch(option -> option.startsWith("--transport="))) {
        usual.add("--peer-port=" + peerPort);
        usual.add(
            founders.stream()
                .map(peer -> "127.0.0.1:" + peer.peerPort)
                .collect(Collectors.joining(",", "--peers=", "")));
      }
      for (String option : given) {
        usual.removeIf(other -> other.startsWith(option.split("=", 2)[0] + "="));
      }
      usual.addAll(List.of(given));
      return usual;
    }

    public Sequencer start(String... options) {
      Sequencer started = EvmNodeProgram.start(options(options));
      running = started;
      return started;
    }

    /** Starts with a retention below the option's limit. */
    public void startRetaining(long blocks, String... options) {
      CommandLine program = EvmNodeProgram.commandLine(Map.of());
      program.parseArgs(options(options).toArray(String[]::new));
      program.getCommandSpec().findOption("--retain").setValue(Retention.ofBlocks(blocks));
      running = EvmNodeProgram.start(program);
    }

    public void stop() {
      Optional.ofNullable(running).ifPresent(Sequencer::close);
      running = null;
    }

    /** Returns the answer of a route; empty if the node does not run. */
    public Optional<NodeClient.Answer> ask(String route) {
      return api.get(route);
    }

    public boolean answers(String route) {
      return ask(route).filter(answer -> answer.status() == 200).isPresent();
    }

    /** Waits until a route succeeds, and returns the body. */
    public JsonNode get(String route) {
      AtomicReference<JsonNode> body = new AtomicReference<>();
      await(
          route + " succeeds on node " + index,
          () -> {
            ask(route).filter(it -> it.status() == 200).ifPresent(it -> body.set(it.body()));
            return body.get() != null;
          });
      return Objects.requireNonNull(body.get());
    }
  }

  /** Returns a chain's bridge with step 1 and the default window. */
  public static BridgeCreation bridgeOf(Genesis genesis) throws IOException {
    Hash committee = Committees.hashOf(Membership.of(genesis));
    return new BridgeCreation(
        BridgeKind.EVM, genesis.hash(), Epoch.FIRST, committee, 1, InboxContract.WINDOW);
  }
}
