package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static io.hotshot4j.query.SampleChain.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.examples.sequencer.state.SampleChains;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.Disk;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.db.Backfill;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A chain of 100 blocks is pruned to 30 on a full disk, and then moves to another node. */
class RetainingSequencerTest {

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<String> logged = new CopyOnWriteArrayList<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger(Backfill.class);
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          logged.add(event.getLevel() + " " + event.getFormattedMessage());
        }
      };

  @TempDir private Path temporary = Path.of(".");

  @BeforeEach
  void listen() {
    appender.start();
    logger.addAppender(appender);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(appender);
  }

  @Test
  @Tag("slow")
  void whatIsRetainedOnAFullDiskIsServedAfterAnImportWithoutRetain() throws Exception {
    Path old = temporary.resolve("old");
    SampleChains.fill(old, 100);
    try (QueryDatabase database = QueryDatabase.inDirectory(old.resolve("query"))) {
      database.bind(GENESIS);
      SampleChains.blocks(100).forEach(block -> database.add(block).toCompletableFuture().join());
    }
    Files.writeString(old.resolve("consensus").resolve("snapshot"), "damaged");
    try (CdnServer server = CdnServer.start(CdnServerOptions.of(0, 4), Ed25519.verifier())) {
      try (Sequencer full = start(old, server, Retention.ofBlocks(30), 0)) {
        await(full, "availability/block/70", 404);
      }
      try (StorageView log = StorageView.open(old.resolve("consensus"))) {
        assertEquals(Optional.of(new BlockHeight(71)), log.lowestDecided());
      }
      Path moved = exportAndImport(old);
      try (Sequencer node = start(moved, server, Retention.ALL, 1L << 40)) {
        await(node, "block-state/100/71", 200);
        await(node, "availability/block/71", 200);
        awaitLog("WARN this node serves blocks only from height 71 on");
      }
      // Earlier releases kept no tree.
      Files.delete(old.resolve("block-tree"));
      Files.move(old.resolve("query"), temporary.resolve("deleted"));
      try (Sequencer node = start(old, server, Retention.ofBlocks(30), 1L << 40)) {
        awaitLog("WARN blocks 71 to 95 are served without block tree proofs");
        await(node, "availability/block/71", 200);
        await(node, "block-state/100/95", 404);
        await(node, "block-state/100/96", 200);
      }
      assertEquals(
          1, logged.stream().filter(line -> line.contains("only from")).count(), "" + logged);
    }
  }

  private Path exportAndImport(Path from) throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    tools(from).export(file, OptionalLong.empty(), OptionalLong.empty());
    Path to = temporary.resolve("new");
    tools(to).importChain(new ByteArrayInputStream(file.toByteArray()), "file");
    return to;
  }

  private static Sequencer start(Path state, CdnServer server, Retention retention, long usable)
      throws Exception {
    if (!Files.exists(state.resolve("key.pem"))) {
      KeyFiles.write(state.resolve("key.pem"), SampleChain.KEYS.getFirst(), Optional.empty());
    }
    return Sequencer.start(
        LeavingSequencerTest.settings(state, server.port(), retention),
        _ ->
            new Disk() {
              @Override
              public long usableBytes() {
                return usable;
              }

              @Override
              public long totalBytes() {
                return 1L << 40;
              }
            });
  }

  private void await(Sequencer node, String path, int status) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + "/v0/" + path))
            .build();
    Eventually.value(
        path + " returns " + status,
        () ->
            Optional.of(http.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join())
                .filter(answer -> answer.statusCode() == status));
  }

  private void awaitLog(String start) {
    Eventually.value(start, () -> logged.stream().filter(line -> line.startsWith(start)).findAny());
  }
}
