package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A key file, or a genesis file without a hash, that has changed but still parses. */
class OwnershipTest {
  private static final KeyPair MEMBER = Ed25519.insecureKeyPair(1);
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(MEMBER.publicKey())));

  private final NodeHome home;

  OwnershipTest(@TempDir Path directory) {
    home = NodeHome.of(directory);
    home.store(GENESIS);
  }

  @Test
  void aMemberIsRefused() throws IOException {
    home.nextStart().markNewKey(MEMBER.publicKey());
    start(1);
    assertNames(home.keyFile(), () -> start(2));

    assertNames(home.keyFile(), () -> ChainTools.of(home).check(_ -> {}));

    Files.writeString(
        home.genesisFile(),
        "{\"members\": [{\"key\": \"%s\", \"stake\": 3}]}".formatted(MEMBER.publicKey()));
    assertNames(home.genesisFile(), () -> start(1));
    assertNames(home.genesisFile(), () -> ChainTools.of(home).check(_ -> {}));
  }

  /** Only the operator knows whether the file is unused, or has replaced the node's key. */
  @Test
  void checkSaysWhatToDoWithAKeyFileThatTheNodeDoesNotUse() throws IOException {
    home.nextStart().markNewKey(MEMBER.publicKey());
    start(1);
    Files.delete(home.keyFile());
    KeyFiles.write(home.keyFile(), Ed25519.insecureKeyPair(2), Optional.empty());
    Executable check = () -> ChainTools.of(home).check(_ -> {});
    String message = String.valueOf(assertThrows(RuntimeException.class, check).getMessage());
    assertTrue(message.contains("move this one out of the directory"), message);
    Files.delete(home.keyFile());
    assertDoesNotThrow(check);
  }

  @Test
  void anObserverReportsItsNewKeyOnce() throws IOException {
    start(2);
    assertReportedOnce(Ed25519.insecureKeyPair(2).publicKey());
  }

  @Test
  void anotherKeyOnARestoredDirectoryIsReported() throws IOException {
    try (FileStorage storage = FileStorage.open(home.consensus())) {
      storage.recover();
      var owner = Optional.of(MEMBER.publicKey());
      storage.append(StoredRecords.withoutMemory(GENESIS, owner), Durability.SYNCED);
    }
    assertReportedOnce(MEMBER.publicKey());
  }

  private void assertReportedOnce(PublicKey former) throws IOException {
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    Logger log = (Logger) LoggerFactory.getLogger("io.hotshot4j.node.HomeConsensusStorage");
    log.setLevel(Level.WARN);
    log.addAppender(lines);
    try {
      start(3);
      start(3);
    } finally {
      log.detachAppender(lines);
      log.setLevel(null);
    }
    assertEquals(1, lines.list.size(), lines.list::toString);
    String line = lines.list.getFirst().getFormattedMessage();
    assertTrue(line.contains("the key " + former) && line.contains(home.keyFile() + " is"), line);
  }

  private static void assertNames(Path file, Executable job) {
    String message = String.valueOf(assertThrows(RuntimeException.class, job).getMessage());
    assertTrue(message.contains("If " + file + " is damaged or wrong, re"), message);
  }

  private void start(int key) throws IOException {
    Files.deleteIfExists(home.keyFile());
    KeyFiles.write(home.keyFile(), Ed25519.insecureKeyPair(key), Optional.empty());
    try (QueryDatabase database = QueryDatabase.inMemory()) {
      database.bind(home.genesis().orElseThrow());
      Node.builder(home)
          .application(_ -> new SequencerApplication(database))
          .transport(run -> MemoryNetwork.create().endpoint(run.id()))
          .start()
          .close();
    }
  }
}
