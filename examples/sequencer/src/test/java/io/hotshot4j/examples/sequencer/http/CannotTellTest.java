package io.hotshot4j.examples.sequencer.http;

import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.internal.db.Backfill;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** No route says that something does not exist while the node may retain it. */
class CannotTellTest {
  private static final Transaction SOUGHT = transaction(7, "sought");

  private final ApiFixture api = new ApiFixture();

  @AfterEach
  void close() {
    api.close();
  }

  private static List<String> ofTransaction() {
    return List.of(
        "/v0/availability/transaction/hash/" + SOUGHT.hash(),
        "/v0/submit/status/" + SOUGHT.hash(),
        "/v0/explorer/search/" + SOUGHT.hash(),
        "/espresso/v0/availability/transaction/hash/" + EspressoShapes.hashOf(SOUGHT));
  }

  private static List<String> ofFirstBlock(DecidedBlock block) {
    List<String> paths = new ArrayList<>(ofTransaction());
    paths.addAll(
        List.of(
            "/v0/availability/block/1",
            "/v0/availability/block/1/2/namespace/7",
            "/v0/availability/header/hash/" + block.block().commitment(),
            "/v0/availability/payload/hash/" + block.block().header().payloadCommitment(),
            "/v0/explorer/blocks/1/1",
            "/v0/node/transactions/count/1",
            "/espresso/v0/availability/header/1"));
    return paths;
  }

  /** In parallel, since each may wait for the database first. */
  private void requireCannotTell(List<String> paths) throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<Future<HttpResponse<byte[]>>> answers =
          paths.stream().map(path -> threads.submit(() -> api.send(api.request(path)))).toList();
      for (Future<HttpResponse<byte[]>> answer : answers) {
        assertEquals(503, answer.get().statusCode(), answer.get().uri().getPath());
      }
    } finally {
      threads.shutdown();
    }
  }

  private void requireFound(List<String> paths) throws Exception {
    for (String path : paths) {
      HttpResponse<byte[]> answer = api.send(api.request(path));
      while (new String(answer.body(), StandardCharsets.UTF_8).contains("\"indexing\"")) {
        answer = api.send(api.request(path));
      }
      assertEquals(200, answer.statusCode(), path);
    }
    assertEquals(
        "decided", api.get("/v0/submit/status/" + SOUGHT.hash()).path("status").asString());
  }

  @Test
  void whileTheDatabaseLacksADecidedBlock() throws Exception {
    DecidedBlock block = api.chain.next(SOUGHT);
    api.node.refilling = true;
    requireCannotTell(ofFirstBlock(block));
    api.error(404, "unknown_height", api.send(api.request("/v0/availability/block/2")));
    api.decide(block);
    requireFound(ofFirstBlock(block));
  }

  @Test
  void beforeTheEngineHasFilledANewDatabase() throws Exception {
    api.node.running = false;
    api.database.readGate().expect(() -> 1, false);
    requireCannotTell(ofFirstBlock(api.chain.next(SOUGHT)));
  }

  @Test
  void whileAPayloadIsMissing() throws Exception {
    DecidedBlock block = api.chain.next(SOUGHT);
    api.database.addHeader(block.block(), block.proof()).toCompletableFuture().join();
    requireCannotTell(ofTransaction());
    api.database.addPayload(1, block.payload()).toCompletableFuture().join();
    requireFound(ofTransaction());
  }

  @Test
  void whileTheBlocksBelowASnapshotAreRestored() throws Exception {
    List<DecidedBlock> blocks = List.of(api.chain.next(SOUGHT), api.chain.next());
    BlockTree below = BlockTree.EMPTY;
    for (DecidedBlock block : blocks) {
      below = below.append(block.block().leaf().parent());
    }
    api.database.begin(blocks.get(1).block(), below).toCompletableFuture().join();
    Backfill backfill =
        new Backfill(
            api.database, height -> Optional.of(blocks.get((int) height - 1)), Optional::empty);
    requireCannotTell(ofFirstBlock(blocks.get(0)));
    backfill.run(2);
    requireFound(ofFirstBlock(blocks.get(0)));
  }

  @Test
  void waitingForAPrunedDuplicateHasAFinalAnswer() throws Exception {
    api.decide(api.chain.next(SOUGHT));
    api.decide(api.chain.next());
    api.database.housekeeping().retain(Retention.ofBlocks(1));
    api.database.housekeeping().prune();
    api.node.pool =
        _ -> {
          api.node.submitted.clear(); // It is not pending.
          return SubmitResult.DUPLICATE;
        };
    String body = "{\"namespace\":7,\"payload\":\"c291Z2h0\"}";
    assertTrue(
        api.error(410, "already_decided", api.post("/v0/submit/wait", body))
            .contains(SOUGHT.hash() + " was decided below block 2"));
  }

  @Test
  void aTransactionThatTheNodeHasDroppedIsInDoubtUntilItIsFound() throws Exception {
    String status = "/v0/submit/status/" + SOUGHT.hash();
    assertEquals("{\"status\":\"unknown\",\"height\":null}", api.get(status).toString());
    api.node.pool =
        _ -> {
          api.node.submitted.clear();
          api.node.isInDoubt = true;
          return SubmitResult.ACCEPTED;
        };
    String body = "{\"namespace\":7,\"payload\":\"c291Z2h0\"}";
    assertTrue(
        api.error(409, "in_doubt", api.post("/v0/submit/wait", body))
            .contains("dropped transaction " + SOUGHT.hash()));
    assertEquals(
        "{\"status\":\"unknown\",\"height\":null,\"in_doubt\":true}", api.get(status).toString());
    api.decide(api.chain.next(SOUGHT));
    assertEquals("{\"status\":\"decided\",\"height\":1}", api.get(status).toString());
  }

  @Test
  void aRepeatedTransactionOutlivesItsFirstBlock() throws Exception {
    api.decide(api.chain.next(SOUGHT));
    requireFound(ofTransaction());
    api.decide(api.chain.next());
    api.decide(api.chain.next(SOUGHT));
    api.database.housekeeping().retain(Retention.ofBlocks(1));
    api.database.housekeeping().prune();
    requireFound(ofTransaction());
    assertEquals(1, api.get("/v0/node/transactions/count/0/3").asLong());
    assertTrue(
        api.error(404, "pruned", api.send(api.request("/v0/node/transactions/count/1")))
            .contains("from 3"));
  }
}
