package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.examples.sequencer.Guides;
import io.hotshot4j.harness.Machine;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Recipe;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.harness.Site;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The steps that the guides describe in words, and the checks that follow each recipe. */
final class Operator {
  static final String HOME = "/etc/sequencer";
  static final int API = 20001;

  private Operator() {}

  /** Steps 1 and 2 of the first production network, on four machines. */
  static List<Machine> prepareMembers(Site site) {
    List<Machine> members =
        IntStream.rangeClosed(1, 4).mapToObj(n -> site.machine("member" + n)).toList();
    List<Program> keygens = onEach(members, Recipe.of("network/deploy.md", "keygen --member"));
    keygens.forEach(Program::awaitSuccess);
    Machine first = members.getFirst().cd(HOME);
    for (int n = 1; n <= members.size(); n++) {
      first.write("member" + n + ".json", members.get(n - 1).cd(HOME).read("entry.json"));
    }
    first.run(Recipe.of("network/deploy.md", "sequencer genesis"));
    String genesis = first.read("genesis.json");
    members.forEach(member -> member.write("genesis.json", genesis));
    members.forEach(Operator::makeKeyQuickToOpen);
    return members;
  }

  /**
   * Encrypts the key again with few rounds, because those of keygen cost seconds at each start and
   * approval. Members that join later keep the file that keygen wrote.
   */
  private static void makeKeyQuickToOpen(Machine member) {
    String commands =
        """
        umask 077
        openssl pkey -in key.pem -passin file:password |
          openssl pkcs8 -topk8 -v2 aes-256-cbc -iter 1000 -passout file:password -out quick.pem
        mv quick.pem key.pem
        """;
    member.run(new Recipe("network/deploy.md", commands));
  }

  /** Returns a further machine that has the genesis. */
  static Machine prepare(Site site, String name) {
    Machine machine = site.machine(name).cd(HOME);
    machine.write("genesis.json", site.machine("member1").read("genesis.json"));
    return machine;
  }

  /** Starts a recipe on several machines at once. */
  private static List<Program> onEach(List<Machine> machines, Recipe recipe) {
    return machines.stream().map(machine -> machine.start(recipe)).toList();
  }

  /** Starts a new network, and requires that its members become ready without a warning. */
  static void bootstrap(List<Machine> members, Recipe recipe) {
    onEach(members, Recipe.of("network/deploy.md", "mark-new-key")).forEach(Program::awaitSuccess);
    List<Program> nodes = onEach(members, recipe);
    nodes.forEach(node -> node.awaitLog("node is running"));
    // A member of an idle network may not be ready before the first block.
    assertDecides(members);
    for (int i = 0; i < nodes.size(); i++) {
      awaitReady(nodes.get(i), members.get(i).api(API));
    }
    nodes.forEach(Operator::assertNoWarning);
  }

  /** Starts a node, and requires that it becomes ready without a warning. */
  static Program startHealthy(Machine machine, Recipe recipe) {
    Program node = machine.start(recipe);
    awaitReady(node, machine.api(API));
    assertNoWarning(node);
    return node;
  }

  static void awaitReady(Program shell, NodeApi api) {
    try {
      shell.await("the node is ready", api::isReady);
    } catch (ScenarioException e) {
      throw new ScenarioException(e.getMessage() + "\n/readyz: " + api.get("/readyz"), e);
    }
  }

  static void assertNoWarning(Program shell) {
    List<String> warnings =
        shell.log().lines().filter(line -> line.matches(".*\\b(WARN|WARNING|ERROR)\\b.*")).toList();
    assertEquals(List.of(), warnings, () -> shell.name() + shell.log());
  }

  /** Submits a transaction to the first node, and waits until all of them serve it. */
  static String assertDecides(List<Machine> machines) {
    return assertDecides(machines, machine -> machine.api(API));
  }

  static <T> String assertDecides(List<T> nodes, Function<T, NodeApi> api) {
    String hash = api.apply(nodes.getFirst()).submit(1, UUID.randomUUID().toString());
    nodes.forEach(node -> api.apply(node).awaitTransaction(hash));
    return hash;
  }

  /** Stops a node with SIGTERM. */
  static void stop(Machine machine) {
    assertEquals(143, machine.stop());
  }

  /** Writes a key and a certificate for the loopback address, which is its own CA. */
  static void certify(Machine machine, String certificate, String key) throws Exception {
    Files.createDirectories(machine.path(key).getParent());
    String request =
        "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=localhost"
            + " -addext subjectAltName=IP:127.0.0.1,DNS:localhost";
    List<String> arguments = new ArrayList<>(List.of(request.split(" ")));
    arguments.addAll(
        List.of("-out", "" + machine.path(certificate), "-keyout", "" + machine.path(key)));
    Guides.run(machine.path("/"), "openssl", arguments);
  }
}
