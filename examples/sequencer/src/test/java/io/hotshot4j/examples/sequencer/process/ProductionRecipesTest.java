package io.hotshot4j.examples.sequencer.process;

import static io.hotshot4j.examples.sequencer.process.Operator.API;
import static io.hotshot4j.examples.sequencer.process.Operator.assertDecides;
import static io.hotshot4j.examples.sequencer.process.Operator.assertNoWarning;
import static io.hotshot4j.examples.sequencer.process.Operator.bootstrap;
import static io.hotshot4j.examples.sequencer.process.Operator.certify;
import static io.hotshot4j.examples.sequencer.process.Operator.prepare;
import static io.hotshot4j.examples.sequencer.process.Operator.prepareMembers;
import static io.hotshot4j.examples.sequencer.process.Operator.startHealthy;
import static io.hotshot4j.examples.sequencer.process.Operator.stop;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Machine;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Recipe;
import io.hotshot4j.harness.Site;
import io.hotshot4j.query.PostgresServer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * The life of one production network, by the recipes of the operator's guides, word for word. Each
 * step leaves a network that decides, with the nodes in {@link #members}.
 */
@Tag("slow")
@Timeout(1800)
class ProductionRecipesTest {
  private static final String SAMPLE_KEY = "\\p{XDigit}{64}";

  private final Recipe start = Recipe.of("network/deploy.md", "sequencer.conf\n");
  private final Recipe backup = Recipe.of("network/recovery.md", "sequencer backup");
  private final Recipe clear = Recipe.of("network/recovery.md", "! -name key.pem");
  private final Recipe restore = Recipe.of("network/recovery.md", "sequencer restore");
  private final Recipe status = Recipe.of("network/members.md", "members status");

  private final Site site;
  private final List<Machine> members = new ArrayList<>();

  /** The machine whose API the guides use. */
  private final Machine first;

  /** A transaction in one of the first blocks. */
  private String oldest = "";

  private Optional<Program> server = Optional.empty();

  ProductionRecipesTest(@TempDir Path directory) {
    site = new Site(directory);
    first = site.machine("member1");
  }

  @Test
  void aNetworkIsSetUpOperatedAndChanged() throws Exception {
    try (site) {
      setUp();
      addAnObserver();
      usePostgresql();
      restartBehindNat();
      loseADisk();
      loseTwoDisks();
      moveAMember();
      replaceALostKey();
      removeAMember();
      forceARejoin();
      addAMember();
      changeAStake();
      restrictTheApi();
    }
  }

  private void setUp() {
    members.addAll(prepareMembers(site));
    Program cdn = prepare(site, "cdn").start(Recipe.of("network/deploy.md", "-n 4 --genesis"));
    cdn.awaitLog("nodes connect with");
    site.cdnKey(cdn.log().replaceFirst("(?s).*--cdn-url tls://(\\w+)@.*", "$1"));
    server = Optional.of(cdn);
    bootstrap(members, Recipe.of("network/deploy.md", "--peer-port 20020"));
    assertNoWarning(cdn);
    String answers = first.run(Recipe.of("network/deploy.md", "example:20001/readyz")).output();
    oldest = answers.replaceFirst("(?s).*\"(0x\\w{64})\"\\s*$", "$1");
    for (Machine member : members) {
      member.api(API).awaitTransaction(oldest);
      configure(member);
    }
  }

  /** Lists the first public key in a text as an observer at the CDN server. */
  private void admit(String entry) {
    Machine cdn = site.machine("cdn");
    String key = entry.replaceFirst("(?s).*?\\b(" + SAMPLE_KEY + ")\\b.*", "$1");
    Program running = server.orElseThrow();
    int reloads = running.log().split("reloaded", -1).length;
    cdn.write("observers", cdn.read("observers") + key + "\n");
    running.await(
        "the list is reloaded", () -> running.log().split("reloaded", -1).length > reloads);
  }

  private static void configure(Machine member) {
    member.write("sequencer.conf", member.localize(Recipe.file("network/deploy.md", "ini")));
  }

  /** Its data directory has its key, which stays there while a backup is restored. */
  private void addAnObserver() {
    Machine observer = prepare(site, "api");
    first.run(Recipe.of("network/deploy.md", "sequencer export"));
    Recipe both = Recipe.of("network/deploy.md", "keygen /var/lib/sequencer/key.pem");
    admit(observer.run(both.with("(?s)\\nsequencer .*", "\n")).output());
    startHealthy(observer, both.with("keygen .*\\n", ""));
    assertDecides(List.of(observer, first));
    String key = observer.read("/var/lib/sequencer/key.pem");
    observer.run(backup);
    stop(observer);
    observer.run(clear);
    observer.run(restore);
    observer.run(Recipe.of("network/recovery.md", "sequencer check"));
    assertEquals(key, observer.read("/var/lib/sequencer/key.pem"));
  }

  /** With the role that needs a password, because the guide's is the test server's own. */
  private void usePostgresql() throws Exception {
    Machine observer = prepare(site, "queries");
    certify(observer, "db-ca.pem", "db.key");
    admit(
        observer
            .run(new Recipe("network/deploy.md", "keygen /var/lib/sequencer/key.pem\n"))
            .output());
    try (PostgresServer server = PostgresServer.own()) {
      server.offerTls(observer.path("db-ca.pem"), observer.path("db.key"));
      site.machine("db").serve(5432, URI.create("//" + server.host()).getPort());
      Recipe.file("network/storage.md", "sql")
          .with("(?<=ROLE |OWNER )hotshot", PostgresServer.GUARDED)
          .text()
          .lines()
          .forEach(server::execute);
      startHealthy(
          observer,
          Recipe.of("network/storage.md", "--query-db")
              .with("keygen .*\n", "")
              .with("(?<=user=)hotshot", PostgresServer.GUARDED));
      observer.api(API).awaitTransaction(oldest);
      assertFalse(Files.exists(observer.path("/var/lib/sequencer/query/chain.sqlite")));
      stop(observer);
    }
  }

  private void restartBehindNat() {
    stop(first);
    Program node = first.start(Recipe.of("network/networking.md", "--peer-address"));
    first.run(Recipe.of("network/deploy.md", "--retry-connrefused"));
    assertNoWarning(node);
    node.await("all paths are direct", () -> ready(first).at("/paths/direct").size() == 3);
    assertDecides(members);
  }

  /** One member loses its disk, and then another one discards its safety record. */
  private void loseADisk() {
    Machine wiped = members.get(1);
    wiped.kill();
    wiped.run(clear);
    assertRejoins(wiped, start);
    Machine rolledBack = members.get(2);
    rolledBack.kill();
    assertRejoins(rolledBack, Recipe.of("network/recovery.md", "sequencer rejoin /var"));
  }

  /** One of the two has a backup, which is out of date. */
  private void loseTwoDisks() {
    List<Machine> lost = members.subList(2, 4);
    lost.get(0).run(backup);
    String latest = assertDecides(members);
    lost.forEach(Machine::kill);
    lost.forEach(member -> member.run(clear));
    lost.get(0).run(restore);
    List<Program> waiting = lost.stream().map(member -> member.start(start)).toList();
    waiting.forEach(node -> node.awaitLog("recover-from"));
    // A node that is slow to connect first names the last block of its own storage.
    lost.get(1).api(API).awaitTransaction(latest);
    String advice =
        Eventually.value(
            "/readyz names the block",
            () ->
                lost.get(1)
                    .api(API)
                    .get("/readyz")
                    .map(answer -> answer.body().toString())
                    .filter(body -> body.contains("recover-from")));
    String block = advice.replaceFirst("(?s).*recover-from DIR (\\d+:0x\\w{64}).*", "$1");
    String urls =
        members.stream()
            .map(it -> "http://127.0.0.1:" + it.port(API))
            .collect(Collectors.joining(" "));
    String next =
        lost.get(1)
            .set("NODES", urls)
            .run(Recipe.of("network/recovery.md", "sequencer recover /var"))
            .output();
    assertTrue(next.matches("(?s).* recover-from \\S+ " + block + ".*"), next);
    members.forEach(Operator::stop);
    Recipe recover = Recipe.of("network/recovery.md", "sequencer recover-from");
    List<Program> nodes =
        members.stream().map(member -> member.set("BLOCK", block).start(recover)).toList();
    for (int i = 0; i < nodes.size(); i++) {
      Operator.awaitReady(nodes.get(i), members.get(i).api(API));
      members.get(i).api(API).awaitTransaction(latest);
    }
    assertDecides(members);
    assertSameChain();
  }

  private void assertRejoins(Machine member, Recipe recipe) {
    Program node = member.start(recipe);
    assertTrue(awaitMember(node, member).log().contains("signs again in views above"), node::log);
    member.api(API).awaitTransaction(oldest);
    assertDecides(members);
  }

  /** Meanwhile the quorum needs both members that have rejoined. */
  private void moveAMember() {
    Machine old = members.remove(3);
    stop(old);
    assertDecides(members);
    assertSameChain();
    old.run(Recipe.of("network/recovery.md", "ssh new.example mkdir"));
    Machine moved = site.machine("new").cd(Operator.HOME);
    // The copy has the paths and ports that stand for those of the old machine.
    configure(moved);
    awaitMember(startHealthy(moved, start), moved);
    members.add(moved);
    assertDecides(members);
  }

  private void replaceALostKey() {
    Machine lost = members.remove(3);
    String key = key(lost);
    first.set("KEY", key);
    lost.kill();
    stop(first);
    startHealthy(first, Recipe.of("network/networking.md", "--deny-keys").with(SAMPLE_KEY, key));
    join("member5", Recipe.of("network/members.md", "--remove $KEY --add"));
  }

  private void addAMember() {
    join("member6", Recipe.of("network/members.md", ":20001 --add entry.json"));
  }

  private void join(String name, Recipe proposal) {
    Machine newcomer = prepare(site, name);
    newcomer.run(Recipe.of("network/members.md", "keygen --member"));
    admit(newcomer.read("entry.json"));
    Program node = startHealthy(newcomer, Recipe.of("network/members.md", "sequencer --cdn-url"));
    assertFalse(node.log().contains("in views above"), node::log);
    first.write("entry.json", newcomer.read("entry.json"));
    change(proposal);
    awaitMember(node, newcomer);
    configure(newcomer);
    members.add(newcomer);
    assertDecides(members);
    node.awaitLog("in views above");
  }

  private void removeAMember() {
    Machine leaver = members.remove(2);
    change(Recipe.of("network/members.md", "--remove $KEY >").with(SAMPLE_KEY, key(leaver)));
    Recipe ofThatNode = status.with("member1", "member3");
    Eventually.until(
        "the node may leave",
        () -> first.run(ofThatNode).output().matches("(?s).*may leave:? +yes.*"));
    stop(leaver);
    assertDecides(members);
  }

  /** Of three members, the other two are no quorum. */
  private void forceARejoin() {
    Machine member = members.get(1);
    member.run(backup);
    String later = assertDecides(members);
    member.kill();
    member.run(clear);
    member.run(restore);
    Recipe force = Recipe.of("network/recovery.md", "rejoin --force");
    Program refusal = member.start(force.with(" --confirm \"\\$CODE\"", ""));
    assertEquals(1, refusal.awaitEnd());
    String code = refusal.log().replaceFirst("(?s).*--confirm (\\w+).*", "$1");
    awaitMember(member.start(force.with("\\$CODE", code)), member);
    member.api(API).awaitTransaction(later);
    assertDecides(members);
  }

  private void changeAStake() {
    Recipe proposal = Recipe.of("network/members.md", "--stake $KEY");
    first.set("KEY", key(first)).run(proposal);
    first.run(Recipe.of("network/members.md", "members show"));
    first.run(Recipe.of("network/members.md", "cancellation.json"));
    approveAndSubmit("cancellation.json");
    change(proposal);
    String output = first.run(status).output();
    assertTrue(output.contains(key(first) + "  stake 3"), output);
  }

  private void change(Recipe proposal) {
    first.run(proposal);
    approveAndSubmit("change.json");
  }

  /** Passes the file from one of three members to the next. */
  private void approveAndSubmit(String file) {
    for (Machine member : members.subList(0, 3)) {
      member.write(file, first.read(file));
      member.run(Recipe.of("network/members.md", "members approve").with("change.json", file));
      first.write(file, member.read(file));
    }
    first.run(Recipe.of("network/members.md", "members submit").with("change.json", file));
  }

  private void restrictTheApi() throws Exception {
    certify(first, "fullchain.pem", "privkey.pem");
    first.write("ca.pem", first.read("fullchain.pem"));
    stop(first);
    Program node = first.start(Recipe.of("network/deploy.md", "--submit-tokens"));
    node.awaitLog("\"ready: ");
    assertNoWarning(node);
    first.run(Recipe.of("network/deploy.md", "keytool"));
    assertEquals("401", submitWith("wrong"));
    assertEquals("200", submitWith(first.read("tokens").strip().split(" ")[1]));
  }

  /** Returns the HTTP status. */
  private String submitWith(String token) {
    String request =
        """
        curl --cacert ca.pem -o answer.json -w '%{http_code}' -H "Authorization: Bearer $TOKEN" \\
          -d '{"namespace": 1, "payload": "dGxz"}' https://member1.example:20001/v0/submit/submit
        """;
    return first.set("TOKEN", token).run(new Recipe("network/deploy.md", request)).output();
  }

  /** Without the proofs, which may have other signers. */
  private void assertSameChain() {
    long height = first.api(API).required("/v0/status/block-height").asLong();
    for (long at = 1; at < height; at++) {
      String path = "/v0/availability/leaf/" + at;
      JsonNode leaf = first.api(API).required(path).required("leaf");
      members.forEach(it -> assertEquals(leaf, it.api(API).required(path).path("leaf"), path));
    }
  }

  /** Waits until a node is ready and signs. Meanwhile a client keeps the views advancing. */
  private Program awaitMember(Program node, Machine machine) {
    node.awaitLog("node is running");
    node.await(
        "the node signs",
        () -> {
          first.api(API).submit(2, ("at " + System.nanoTime()).getBytes(UTF_8));
          return machine.api(API).body("/readyz").toString().contains("\"member");
        });
    return node;
  }

  private static JsonNode ready(Machine machine) {
    return machine.api(API).required("/readyz");
  }

  /** Returns a running node's public key. */
  private static String key(Machine machine) {
    return machine.api(API).required("/v0/members/status").at("/node/key").asString("");
  }
}
