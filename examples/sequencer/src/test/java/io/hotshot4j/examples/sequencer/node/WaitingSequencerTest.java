package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.query.Retention;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A sequencer with a genesis file, before the CDN server is there. */
class WaitingSequencerTest {
  private static final Logger LOG =
      (Logger) LoggerFactory.getLogger(WaitingSequencerTest.class.getPackageName());

  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

  @BeforeEach
  void listen() {
    logged.start();
    LOG.addAppender(logged);
  }

  @AfterEach
  void stop() {
    LOG.detachAppender(logged);
  }

  private static Sequencer start(Path directory, Genesis network) throws IOException {
    Path genesis = directory.resolve("genesis.json");
    Files.writeString(genesis, GenesisFile.format(network));
    return Sequencer.start(
        SampleSettings.of(
            network.chainId(),
            CdnAddress.parse("tcp://localhost:1"),
            Optional.empty(),
            Optional.empty(),
            Optional.of(genesis),
            Retention.ALL));
  }

  private static SubmitResult submit(Sequencer sequencer, String payload) {
    return sequencer.gateway().submit(List.of(transaction(1, payload))).join().getFirst();
  }

  @Test
  @Tag("slow")
  void refusesWhatFitsInNoBlockOfItsNetwork(@TempDir Path directory) throws IOException {
    try (Sequencer sequencer = start(directory, GENESIS.withMaxBlockBytes(2000))) {
      assertEquals(SubmitResult.ACCEPTED, submit(sequencer, "x".repeat(1000)));
      assertEquals(SubmitResult.TOO_LARGE, submit(sequencer, "x".repeat(3000)));
    }
  }

  @Test
  @Tag("slow")
  void saysHowManyTransactionsAreLost(@TempDir Path directory) throws IOException {
    Sequencer sequencer = start(directory, GENESIS);
    for (String payload : List.of("a", "b")) {
      assertEquals(SubmitResult.ACCEPTED, submit(sequencer, payload));
    }
    sequencer.close();
    sequencer.close();
    List<String> warnings =
        logged.list.stream()
            .filter(event -> event.getLevel() == Level.WARN)
            .map(ILoggingEvent::getFormattedMessage)
            .filter(message -> message.contains("can safely resubmit"))
            .toList();
    assertEquals(1, warnings.size(), logged.list.toString());
    assertTrue(warnings.getFirst().startsWith("2 transactions"), warnings.getFirst());
  }
}
