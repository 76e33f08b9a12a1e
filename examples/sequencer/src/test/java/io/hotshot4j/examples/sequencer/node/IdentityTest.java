package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.query.Retention;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A key is generated only for a node that cannot have had one. */
class IdentityTest {
  private static final KeyPair MEMBER = Ed25519.insecureKeyPair(1);
  private static final Genesis GENESIS =
      Genesis.of(Committee.of(List.of(new Member(MEMBER.publicKey(), 1)))).withProtocolVersion(1);

  @TempDir Path directory;

  @Test
  void aNewDiskGetsAKeyAndKeepsIt() throws IOException {
    Files.createDirectories(directory.resolve("lost+found"));
    Files.createDirectories(directory.resolve("consensus/lost+found"));
    Files.createDirectories(directory.resolve("query/lost+found"));
    PublicKey key = start();
    assertEquals(key, start());
    assertTrue(NodeHome.of(directory).isNewKey(key));
  }

  @Test
  void aSoleFounderFoundsOnceEvenIfItsProcessOutlivesItsStorage() throws IOException {
    Identity identity = identity();
    Genesis own = Genesis.of(Committee.ofEqualStake(List.of(identity.key().publicKey())));
    assertTrue(identity.isSoleFounderOf(own));
    Files.delete(directory.resolve("new-key")); // As the first safety record does.
    assertFalse(identity.isSoleFounderOf(own));
  }

  @Test
  void anImportedChainGetsAKey() throws IOException {
    store(Optional.empty());
    assertEquals(0, warningsOfAStart());
    assertEquals(start(), start());
  }

  @Test
  void aDirectoryWithoutAChainMayBeThatOfAMember() {
    NodeHome.of(directory).store(GENESIS);
    assertEquals(1, warningsOfAStart());
  }

  private long warningsOfAStart() {
    Logger logger = (Logger) LoggerFactory.getLogger(Identity.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    logger.addAppender(lines);
    try {
      start();
    } finally {
      logger.detachAppender(lines);
    }
    synchronized (lines) { // Other tests may be logging.
      return lines.list.stream()
          .filter(line -> line.getLevel().equals(Level.WARN))
          .filter(line -> line.getFormattedMessage().contains(directory.toString()))
          .count();
    }
  }

  @Test
  void aRestoredMemberNeedsItsKey() throws IOException {
    store(Optional.of(MEMBER.publicKey()));
    assertRefused("the state of node " + MEMBER.publicKey());
    KeyFiles.write(directory.resolve("key.pem"), MEMBER, Optional.empty());
    assertEquals(MEMBER.publicKey(), start());
  }

  @Test
  void aGenesisWithoutAHashMustBeTheOneThatTheNodeRanWith() throws IOException {
    store(Optional.empty());
    Path file = directory.resolve("genesis.json");
    String text = "{\"members\": [{\"key\": \"" + MEMBER.publicKey() + "\", \"stake\": %d}]}";
    Files.writeString(file, text.formatted(1));
    start();
    Files.writeString(file, text.formatted(3));
    String message = "" + assertThrows(SequencerException.class, () -> start()).getMessage();
    assertTrue(message.startsWith(file + " has genesis"), message);
  }

  @Test
  void aNodeThatHasRunNeedsItsKey() throws IOException {
    Files.createFile(directory.resolve("accepted.log"));
    assertRefused("has already run");
  }

  private void store(Optional<PublicKey> owner) throws IOException {
    try (NodeHome state = NodeHome.of(directory).lock();
        FileStorage storage = FileStorage.open(state.consensus())) {
      state.store(GENESIS);
      storage.recover();
      storage
          .append(StoredRecords.withoutMemory(GENESIS, owner), Durability.SYNCED)
          .toCompletableFuture()
          .join();
    }
  }

  private void assertRefused(String why) {
    String message =
        String.valueOf(assertThrows(SequencerException.class, () -> start()).getMessage());
    assertTrue(message.contains(why) && message.contains("--key"), message);
    assertFalse(Files.exists(directory.resolve("key.pem")));
  }

  private PublicKey start() {
    return identity().key().publicKey();
  }

  private Identity identity() {
    SequencerSettings settings =
        SampleSettings.of(
            0,
            CdnAddress.parse("tcp://localhost:1"),
            Optional.empty(),
            Optional.of(directory),
            Optional.empty(),
            Retention.ALL,
            Optional.empty());
    try (NodeHome state = NodeHome.of(directory).lock()) {
      return Identity.of(settings, Optional.of(state), false);
    }
  }
}
