package io.hotshot4j.server.internal.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.rollup.RollupClient;
import io.hotshot4j.rollup.RollupReader;
import io.hotshot4j.rollup.RollupReader.DepositStatus;
import io.hotshot4j.rollup.Scan;
import io.hotshot4j.server.internal.web.TypeScript;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.Admission;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.receipt.CallPage;
import io.hotshot4j.state.receipt.PastCall;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.state.typed.Events;
import io.hotshot4j.state.typed.Query;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Queries, scans, simulations and past calls, over HTTP and through the Java client. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class QuestionsTest {
  private static final Table<Owned, BigInteger> NAMES =
      Table.of("names", Owned.class, BigInteger.class);
  private static final BigInteger PRICE = BigInteger.TEN.pow(30);
  private static final Semaphore SLOW = new Semaphore(0);
  private static final MachineTypes TYPES =
      MachineTypes.NONE
          .withCalls(Register.class)
          .plusTables(List.of(NAMES))
          .plusQuery(NamesOf.class)
          .plusQuery(Costly.class)
          .withResult(Paid.class)
          .plusEvent(Owned.class);

  private final LocalCluster<Paid> cluster = LocalCluster.start(1, new Registry());
  private final RollupApi api =
      RollupApi.of(cluster.node(0)).types(TYPES).start(Notes.settings(Access.OPEN));
  private final Visitor visitor = new Visitor(api.port());
  private final RollupClient client =
      RollupClient.builder(cluster.genesis(), List.of(url(api))).build();
  private final RollupReader reader = client.reader(BlockHeight.GENESIS);

  record Owned(Account owner, String name) {}

  record Register(String name) {}

  record Paid(BigInteger price, String name) {}

  // snippet:query
  record NamesOf(Account owner, Optional<Integer> most) implements Query<List<String>> {
    @Override
    public List<String> answer(StateView state) {
      return NAMES
          .scan(state, owner)
          .limit(most.orElse(100))
          .map(it -> it.getKey().name())
          .toList();
    }
  }

  // end:query
  record Costly(String how) implements Query<String> {
    @Override
    public String answer(StateView state) throws InterruptedException {
      if (how.equals("slow")) {
        SLOW.acquire();
      }
      long scans = how.equals("endless") ? Long.MAX_VALUE : 0;
      return "x".repeat(how.equals("large") ? 1 << 20 : 0)
          + LongStream.range(0, scans).map(_ -> NAMES.scan(state).count()).sum();
    }
  }

  private static final class Registry implements TypedMachine<Register, Paid> {
    @Override
    public Class<Register> callType() {
      return Register.class;
    }

    @Override
    public void onL1Message(Store state, L1Message deposit, BlockInfo block) {
      Account.recipientOf(state, deposit);
    }

    @Override
    public Admission check(StateView state, Register call, Account caller) {
      return call.name().isEmpty() ? Admission.refuse("no name") : Admission.accept();
    }

    @Override
    public Outcome<Paid> execute(Store state, Register call, Account caller, BlockInfo block) {
      Owned key = new Owned(caller, call.name());
      if (NAMES.get(state, key).isPresent()) {
        return Outcome.never("taken");
      }
      NAMES.put(state, key, PRICE);
      Events.emit(state, key);
      return Outcome.done(new Paid(PRICE, call.name()));
    }
  }

  @AfterAll
  void close() {
    client.close();
    api.close();
    cluster.close();
  }

  private static URI url(RollupApi served) {
    return URI.create("http://127.0.0.1:" + served.port());
  }

  private static Account account(String wallet) {
    return Account.of(LocalCluster.wallet(wallet).publicKey());
  }

  private static String call(String name) {
    return Codec.of(Register.class).encode(new Register(name)).utf8();
  }

  private Request sign(String wallet, String name) {
    return cluster.sign(wallet, Transaction.ofUtf8(call(name)));
  }

  private void register(String wallet, String... names) {
    Stream.of(names)
        .map(it -> cluster.node(0).execute(sign(wallet, it)))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private JsonNode get(String path, String argument) {
    return visitor.get("/v0/" + path + "=" + URLEncoder.encode(argument.replace('\'', '"'), UTF_8));
  }

  private static void assertFails(Reason reason, String part, Executable question) {
    RequestException failure = assertThrows(RequestException.class, question);
    assertEquals(List.of(reason, false), List.of(failure.reason(), failure.isInDoubt()));
    assertTrue(failure.toString().contains(part), failure::toString);
  }

  private List<String> names(Scan<Owned, BigInteger> scan) throws InterruptedException {
    Scan.Page<Owned, BigInteger> page = reader.scan(scan).value();
    List<String> pages =
        new ArrayList<>(
            List.of(
                page.rows().stream()
                    .map(it -> it.getKey().name())
                    .collect(Collectors.joining(" "))));
    if (page.next().isPresent()) {
      pages.addAll(names(scan.from(page.next().get())));
    }
    return pages;
  }

  @Test
  void aScanHasAPrefixADirectionAndACursor() throws InterruptedException {
    register("ann", "a", "b/é", "b/\"+", "c", "ca");
    register("bob", "a");
    var owned = Scan.of(NAMES).prefix(account("ann")).limit(2);

    assertEquals(List.of("a b/\"+", "b/é c", "ca"), names(owned));
    assertEquals(List.of("ca c", "b/é b/\"+", "a"), names(owned.descending()));
    assertEquals(List.of("b/\"+ b/é"), names(owned.startsWith(new Owned(account("ann"), "b/"))));
    assertFalse(reader.scan(owned).isProven());
    var entry = reader.get(NAMES, new Owned(account("ann"), "a"));
    assertEquals(List.of(Optional.of(PRICE), true), List.of(entry.value(), entry.isProven()));
    assertFalse(visitor.get("/v0/tables/names").has("proven"));
  }

  @Test
  void readsTakeAnAccountInAnyCaseButKeepThatOfStrings() throws InterruptedException {
    register("cy", "0xCAFE", "z");
    String owner = account("cy").toString().toUpperCase(Locale.ROOT);

    assertEquals(
        "" + PRICE,
        get("tables/names?key", "{'owner':'" + owner + "','name':'0xCAFE'}")
            .path("value")
            .asString());
    assertEquals(1, get("tables/names?prefix", owner + "/0xCA").path("rows").size());
    assertEquals(
        "[\"0xCAFE\"]",
        get("queries/NamesOf?args", "{'most': 1, 'owner': '" + owner + "'}")
            .path("value")
            .toString());
    assertEquals(2, get("calls?account", owner).path("calls").size());
    assertEquals(
        List.of("0xCAFE", "z"), reader.query(new NamesOf(account("cy"), Optional.empty())).value());
  }

  @ParameterizedTest
  @CsvSource({
    "queries/Other, 404, NamesOf",
    "queries/NamesOf, 400, owner",
    "queries/NamesOf?args=, 400, NamesOf",
    "queries/NamesOf?args=null, 400, NamesOf",
    "queries/NamesOf?args=%7B%22owner%22:%5B%7B%7D%5D%7D, 400, NamesOf",
    "tables/names?order=up, 400, descending",
    "calls, 400, account or id",
    "calls?id=0x12, 400, 32 bytes",
    "calls?account=0x0000000000000000000000000000000000000000&from=x, 400, cursor",
    "calls?account=0x0000000000000000000000000000000000000000&from=999999-0, 503, not reached",
    "deposits, 400, index",
    "withdrawals?to=0x00, 400, 20 bytes"
  })
  void saysWhatIsAllowed(String path, int status, String hint) {
    JsonNode error = visitor.get("/v0/" + path);
    assertTrue(
        error.path("status").asInt() == status && error.toString().contains(hint), error::toString);
  }

  @Test
  void aSimulationPredictsTheOutcomeAndChangesNothing() throws InterruptedException {
    Applied<String> tried = reader.simulate(account("di"), call("é")).value();
    assertFalse(
        visitor
            .post("/v0/simulations?account=" + account("di"), "text/plain", Bytes.ofUtf8(call("é")))
            .required("proven")
            .asBoolean());
    Applied<String> done = client.execute(sign("di", "é"));

    for (Applied<String> each : List.of(tried, done)) {
      assertEquals(new Paid(PRICE, "é"), RollupClient.result(each, Paid.class));
      assertEquals(
          Optional.of(new Owned(account("di"), "é")),
          Events.decode(Owned.class, each.events().getFirst()));
    }
    assertFails(Reason.REFUSED, "taken", () -> reader.simulate(account("di"), call("é")));
    assertFails(Reason.NOT_ADMITTED, "no name", () -> reader.simulate(account("di"), call("")));
    assertEquals(
        new Paid(PRICE, "é").toString(), Responses.result(MachineTypes.NONE, new Paid(PRICE, "é")));
  }

  @Test
  @Tag("slow")
  void pagesOfPastCallsMissAndRepeatNothing() throws InterruptedException {
    for (int i = 0; i < 36; i++) {
      register(i % 18 < 3 ? "eve" : "fay", "a" + i, "b" + i, "c" + i);
    }
    Request refused = sign("eve", "a0");
    assertFails(Reason.REFUSED, "taken", () -> client.execute(refused));

    List<PastCall> all = reader.history(account("eve"), Optional.empty(), 1_000).value().calls();
    assertEquals(19, all.size());
    assertEquals(
        all, all.stream().sorted(Comparator.comparing(PastCall::height).reversed()).toList());
    assertEquals(Optional.of("taken"), all.get(0).reason());
    assertEquals(all.subList(0, 1), reader.request(refused.id()).value().calls());
    assertEquals(all.subList(18, 19), reader.request(all.get(18).id()).value().calls());
    assertEquals(
        new CallPage(List.of(), Optional.empty(), new BlockHeight(1)),
        reader.request(Hash.ZERO).value());
    for (int limit : List.of(1, 4, 19)) {
      List<PastCall> paged = new ArrayList<>();
      Optional<String> cursor = Optional.empty();
      do {
        CallPage page = reader.history(account("eve"), cursor, limit).value();
        assertEquals(Math.min(limit, 19 - paged.size()), page.calls().size());
        paged.addAll(page.calls());
        cursor = page.next();
      } while (cursor.isPresent());
      assertEquals(all, paged);
    }
  }

  @Test
  void aPageIsLimitedInBytesAndSaysWhereTheHistoryBegins() {
    try (var node = Notes.node(Backend.memory(), 500_000)) {
      List<Request> requests =
          Stream.generate(() -> node.prepare(Transaction.ofUtf8("a 200000"))).limit(5).toList();
      List<BlockHeight> heights =
          requests.stream().map(it -> node.execute(it).join().height()).toList();

      CallPage page =
          node.findCalls(
                  Consistency.LOCAL, requests.getFirst().client().encoded(), Optional.empty(), 9)
              .join()
              .value();

      assertEquals(List.of(heights.get(4)), page.calls().stream().map(PastCall::height).toList());
      assertTrue(page.next().isPresent() && page.oldest().isAfter(heights.get(0)));
      var large =
          node.query(
              Consistency.LOCAL,
              state -> Stream.generate(() -> state.get("texts/a")).limit(50).toList());
      assertTrue(
          assertThrows(CompletionException.class, large::join)
              .toString()
              .contains("too many bytes"));
    }
  }

  @Test
  void aRefundIsNoCredit() throws InterruptedException {
    Bytes sender = Bytes.ofHex("11".repeat(20));
    cluster.deposit(sender, 1, sender);
    cluster.deposit(sender, 1, Bytes.ofUtf8("nobody"));

    assertEquals(
        List.of(DepositStatus.CREDITED, DepositStatus.REFUNDED),
        List.of(reader.deposit(0).value(), reader.deposit(1).value()));
    assertEquals("pending", visitor.get("/v0/deposits?index=2").path("status").asString());

    String withdrawals = "/v0/withdrawals?consistency=linearizable&to=0x" + sender.toHex();
    assertEquals(
        "[{\"index\":\"0\",\"to\":\"0x%s\",\"gwei\":\"1\",\"refund_of\":\"1\"}]"
            .formatted(sender.toHex()),
        visitor.get(withdrawals).path("withdrawals").toString());
    assertEquals("[]", visitor.get(withdrawals + "&from=1").path("withdrawals").toString());
  }

  @Test
  @Tag("slow")
  void endlessAndSlowQueriesLeaveCallsAndReadsRunning() throws InterruptedException {
    assertFails(Reason.THREW, "250000 units", () -> reader.query(new Costly("endless")));
    assertFails(Reason.THREW, "ask for less", () -> reader.query(new Costly("large")));
    ExecutorService callers = Executors.newCachedThreadPool();
    var slow =
        Stream.generate(() ->
                CompletableFuture.supplyAsync(
                    () -> get("queries/Costly?args", "{'how':'slow'}"), callers))
            .limit(100)
            .toList();
    try {
      Eventually.until(
          "the excess is refused", () -> slow.stream().filter(Future::isDone).count() == 68);

      client.execute(sign("gus", "a"));
      assertTrue(reader.get(NAMES, new Owned(account("gus"), "a")).value().isPresent());
      assertEquals(68, slow.stream().filter(Future::isDone).count());
    } finally {
      SLOW.release(100);
      callers.shutdown();
    }
    assertEquals(32, slow.stream().filter(it -> it.join().has("value")).count());
  }

  @Test
  void aTokenOpensRequestsAndSimulations(@TempDir Path directory) throws Exception {
    String token = "t".repeat(16);
    URI remote = URI.create("http://node.invalid");
    var elsewhere = RollupClient.builder(cluster.genesis(), List.of(remote));
    assertThrows(IllegalArgumentException.class, () -> elsewhere.token(remote, token));
    elsewhere.plainTextToken(remote, token);
    Access access =
        new Access(
            Optional.empty(),
            Optional.of(Files.writeString(directory.resolve("tokens"), "hal " + token)));
    try (RollupApi served = RollupApi.of(cluster.node(0)).start(Notes.settings(access));
        RollupClient own =
            RollupClient.builder(cluster.genesis(), List.of(url(served)))
                .token(url(served), token)
                .build()) {
      Visitor.assertError(
          401,
          "unauthorized",
          new Visitor(served.port()).post("/v0/simulations", "text/plain", Bytes.ofUtf8("x")));
      assertTrue(
          own.reader(BlockHeight.GENESIS).simulate(account("hal"), call("a")).value().hasResult());
      assertTrue(own.execute(sign("hal", "a")).hasResult());
    }
  }

  @Test
  void simulationsCanBeTurnedOff() {
    try (RollupApi served =
        RollupApi.of(cluster.node(0)).simulations(false).start(Notes.settings(Access.OPEN))) {
      Visitor.assertError(
          404,
          "no_simulations",
          new Visitor(served.port()).post("/v0/simulations", "text/plain", Bytes.ofUtf8("x")));
    }
  }

  @Test
  void aMapBecomesTypeScriptAndIsReadLeniently() {
    record Bills(Map<UUID, BigDecimal> sums, LocalDate due) {}
    Codec<Bills> codec = Codec.of(Bills.class);
    String types =
        TypeScript.of(new ObjectMapper().valueToTree(Map.of("result", LooseJson.schema(codec))));
    assertTrue(types.contains("result: { sums: Map<string, string>; due: string };"), types);
    String json = "{'due': '2030-01-31', 'sums': [['FFFFFFFF-FFFF-FFFF-0000-000000000000', 5]]}";
    assertEquals(
        new Bills(Map.of(new UUID(-1, 0), BigDecimal.valueOf(5)), LocalDate.of(2030, 1, 31)),
        LooseJson.decode(codec, json.replace('\'', '"')));
  }

  @Test
  void theSchemasBecomeTypeScript() {
    String types = TypeScript.of(visitor.get("/v0/info"));
    for (String line :
        List.of(
            "result: { price: bigint; name: string };",
            "Owned: { owner: Hex; name: string };",
            "NamesOf: { args: { owner: Hex; most: bigint | null }; answer: Array<string> };",
            "names: { key: { owner: Hex; name: string }; value: bigint };")) {
      assertTrue(types.contains(line), types);
    }
  }
}
