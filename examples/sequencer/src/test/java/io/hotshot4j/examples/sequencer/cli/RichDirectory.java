package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.examples.sequencer.members.SampleMembers.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.examples.sequencer.live.MemberNames;
import io.hotshot4j.examples.sequencer.members.SampleMembers;
import io.hotshot4j.examples.sequencer.node.NetworkSettings;
import io.hotshot4j.examples.sequencer.node.SampleSettings;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.store.QueryStore;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.internal.DiskStorage;
import io.hotshot4j.storage.internal.LocalDisk;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The directory of a network's only member, with every kind of file that a sequencer writes. Its
 * chain is pruned, spans several segments and three epochs, and transactions are pending.
 */
final class RichDirectory implements AutoCloseable {
  private static final Genesis GENESIS = SampleMembers.genesis(0, 1);

  /** Keeps the blocks that there are. */
  private static final Retention AMPLE = Retention.ofBlocks(1_000_000);

  private static final int BATCH = 4_000;

  final Path path;

  /** Requests whose answers no longer change. */
  final List<String> questions = new ArrayList<>();

  /** Accepted, but not decided. */
  final List<Transaction> pending = new ArrayList<>();

  private final HttpClient http = HttpClient.newHttpClient();
  private final CdnServer server;
  private long serial;

  RichDirectory(Path path) throws IOException {
    this.path = path;
    Timing timing = Timing.defaults().withProposeTimes(Duration.ZERO, Duration.ofHours(1));
    server =
        CdnServer.start(
            CdnServerOptions.of(0, 1)
                .withStartDelay(Duration.ZERO)
                .withGenesis(GENESIS)
                .withTiming(timing),
            Ed25519.verifier());
  }

  void fill() throws IOException {
    KeyFiles.write(Files.createDirectories(path).resolve("key.pem"), key(0), Optional.empty());
    Founders.home(path, key(0).publicKey());
    long last = 0;
    try (Sequencer node = ready()) {
      endEpoch(node, 1);
      get(node, secondHashOf(node, decide(node, 10)));
      // An index file is written for every 120,000 transactions.
      for (int batch = 0; batch < 29; batch++) {
        last = decideBatch(node);
      }
    }
    long keptFrom = last + 5;
    beginSegment();
    try (Sequencer node = ready()) {
      // The questions reach 15 blocks back, and must stay above keptFrom.
      for (int block = 0; block < 30; block++) {
        decide(node, 10);
      }
      ask(node, decideBatch(node));
      for (String index : List.of("transactions-", "second-")) {
        decideUntil(node, "a file of " + index, () -> has("query", index));
      }
      // The log is pruned up to a snapshot, and one is taken every 500 blocks.
      while (last / 500 <= keptFrom / 500 || last % 500 < 10) {
        last = decide(node, 10);
      }
      decideUntil(node, "a snapshot", () -> has("consensus", "snapshot"));
      ask(node, decide(node, 20_000));
    }
    for (int segment = 0; segment < 2; segment++) {
      beginSegment();
      try (Sequencer node = ready()) {
        ask(node, decide(node, 10));
        ask(node, decide(node, 20_000));
        last = segment == 0 ? endEpoch(node, 2) : decide(node, 10);
      }
    }
    try (QueryStore store =
        QueryStore.inDirectory(path.resolve("query"), (_, _) -> Optional.empty())) {
      store.bind(GENESIS);
      store.pruner().retain(Retention.ofBlocks(last - keptFrom));
      Eventually.until("the database is pruned", () -> !store.pruner().prune());
    }
    try (Sequencer node = ready()) {
      decideUntil(node, "the log is pruned", () -> !has("consensus", "log-0000000000000001"));
      ask(node, decide(node, 20_000));
    }
    for (int epoch = 1; epoch <= 2; epoch++) {
      questions.add("v0/members/epoch/" + (epoch + 1));
      questions.add("v0/state-signature/epoch/" + epoch);
      questions.add("v0/node/epoch-ends/" + epoch);
    }
    leavePending();
  }

  /** Starts the node on this directory or on a copy. */
  Sequencer start(Path directory) {
    return Sequencer.start(settings(directory, server.port()));
  }

  private static SequencerSettings settings(Path directory, int port) {
    return SampleSettings.of(
        GENESIS.chainId(),
        new CdnAddress("127.0.0.1", port),
        Optional.empty(),
        Optional.of(directory),
        Optional.empty(),
        AMPLE);
  }

  private Sequencer ready() {
    Sequencer node = start(path);
    Eventually.until(
        "the node is ready", () -> node.gateway().readiness().ready(), node.gateway()::readiness);
    return node;
  }

  HttpResponse<String> get(Sequencer node, String route) {
    return send(request(node, route));
  }

  private static HttpRequest.Builder request(Sequencer node, String route) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + "/" + route))
        .timeout(Eventually.LIMIT);
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  private Transaction next(int bytes) {
    byte[] payload = new byte[bytes];
    new Random(++serial).nextBytes(payload);
    return new NamespacedTransaction(serial % 3, Bytes.wrap(payload)).toTransaction();
  }

  /** Decides a new transaction, and returns its height. */
  long decide(Sequencer node, int bytes) {
    return await(node, next(bytes));
  }

  private long await(Sequencer node, Transaction transaction) {
    HttpRequest.Builder request =
        request(node, "v0/submit/wait")
            .header("Content-Type", "application/octet-stream")
            .POST(HttpRequest.BodyPublishers.ofByteArray(transaction.bytes().toByteArray()));
    HttpResponse<String> answer =
        Eventually.value(
            "a transaction is decided",
            () -> Optional.of(send(request)).filter(it -> it.statusCode() == 200));
    return Long.parseLong(field(answer, "block_height"));
  }

  private long decideBatch(Sequencer node) {
    List<Transaction> batch = Stream.generate(() -> next(8)).limit(BATCH).toList();
    Eventually.until(
        "a batch is accepted",
        () -> !node.gateway().submit(batch).join().contains(SubmitResult.POOL_FULL));
    return await(node, batch.get(BATCH - 1));
  }

  private void decideUntil(Sequencer node, String what, BooleanSupplier condition) {
    Eventually.until(what, () -> condition.getAsBoolean() || decide(node, 10) < 0);
  }

  private static String field(HttpResponse<String> answer, String name) {
    Matcher found = Pattern.compile('"' + name + "\":\"?([^\",}]+)").matcher(answer.body());
    assertTrue(found.find(), answer.body());
    return found.group(1);
  }

  private String secondHashOf(Sequencer node, long height) {
    String route = "espresso/availability/transaction/";
    return route + "hash/" + field(get(node, route + height + "/0"), "hash") + "/noproof";
  }

  private void ask(Sequencer node, long height) {
    String base = "v0/availability/";
    String hash = field(get(node, base + "transaction/" + height + "/0"), "hash");
    String leaf = field(get(node, base + "block/summary/" + height), "hash");
    questions.add(base + "transaction/hash/" + hash);
    questions.add(secondHashOf(node, height));
    questions.add(base + "header/hash/" + leaf);
    questions.add(base + "block/" + height);
    questions.add(base + "block/summary/" + height);
    questions.add(base + "leaf/%d/%d".formatted(height - 15, height + 1));
    questions.add("v0/node/transactions/count/%d/%d".formatted(height - 5, height));
    questions.add("v0/block-state/%d/%d".formatted(height, height - 10));
  }

  private long endEpoch(Sequencer node, int number) {
    Roster now = node.gateway().roster(new Epoch(number)).orElseThrow();
    Seat seat = now.seats().getFirst();
    Roster next =
        new Roster(List.of(new Seat(new Member(seat.key(), number + 1), seat.ethereum())));
    Instant expires = Instant.now().plus(Duration.ofHours(1));
    Change change =
        new Change(GENESIS.domain(), new Epoch(number), now.committee(), number, expires, next);
    assertTrue(node.gateway().submitChange(change.approvedBy(Ed25519.signer(key(0)))));
    Eventually.until(
        "epoch " + number + " has ended",
        () -> node.gateway().endSignatures(new Epoch(number)).isPresent());
    return decide(node, 10);
  }

  /** A node's segments have 64 MiB, so this writes the last block again with a lower limit. */
  private void beginSegment() throws IOException {
    LocalDisk disk = LocalDisk.open(path.resolve("consensus"));
    try (DiskStorage storage = DiskStorage.open(disk, 1, () -> (int) ++serial)) {
      Bytes record =
          storage.decided(storage.recover().lastDecided().orElseThrow()).orElseThrow().block();
      Block block = StoredRecords.block(record).block();
      var again =
          new WriteBatch.BlockRecord(block.commitment(), block.view(), List.of(record), true);
      storage.append(WriteBatch.ofBlock(again), Durability.SYNCED).toCompletableFuture().join();
    } catch (DecodeException e) {
      throw new IOException(e);
    }
  }

  /** Without the mesh, the node waits for its CDN server, which here never answers. */
  private void leavePending() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Sequencer node = Sequencer.start(withoutMesh(settings(path, silent.getLocalPort())))) {
      for (int i = 0; i < 12; i++) {
        Transaction transaction = next(200);
        HttpRequest.Builder request =
            request(node, "v0/submit/submit")
                .header("Content-Type", "application/octet-stream")
                .POST(HttpRequest.BodyPublishers.ofByteArray(transaction.bytes().toByteArray()));
        assertEquals(200, send(request).statusCode());
        pending.add(transaction);
      }
    }
  }

  private static SequencerSettings withoutMesh(SequencerSettings settings) {
    var network =
        new NetworkSettings(
            settings.network().cdn(), Optional.empty(), Optional.empty(), Timing.defaults());
    return new SequencerSettings(
        settings.chainId(),
        settings.host(),
        0,
        settings.trustedProxies(),
        settings.pageOrigins(),
        settings.access(),
        network,
        settings.key(),
        settings.keyPassword(),
        settings.storage(),
        settings.genesis(),
        true,
        settings.spinWait(),
        settings.voteBroadcastLimit(),
        settings.retention(),
        settings.version(),
        settings.queryServer(),
        settings.epochs(),
        Optional.empty(),
        MemberNames.NONE);
  }

  private boolean has(String directory, String prefix) {
    return Stream.of(Objects.requireNonNull(path.resolve(directory).toFile().list()))
        .anyMatch(name -> name.startsWith(prefix) && !name.endsWith(".new"));
  }

  @Override
  public void close() {
    server.close();
  }
}
