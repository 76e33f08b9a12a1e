package io.hotshot4j.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Secp256k1;
import io.hotshot4j.crypto.Secp256k1Key;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The homes of three of four members that release 7 has written for the proof-of-stake example,
 * until they were killed. Member 3 had lost its home, began its log at its database, and then
 * prepended the older blocks.
 */
@Tag("slow")
@Timeout(60)
class ReleasedDurableHomesTest {
  private static final DurableState DATABASE =
      new DurableState(
          new BlockHeight(30),
          Hash.parse("0xd2afe09d6c1deb892db7a12b4b5314547150533b2e93972298a33225407b8409"));

  private final MemoryNetwork network = MemoryNetwork.create();
  private final Path directory;

  ReleasedDurableHomesTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void aMemberThatBeganAtItsDatabaseHasItsBlocksAndVotes() throws IOException {
    unpack();
    var database = new Database();
    try (Node first = start(1, new Database());
        Node second = start(2, new Database());
        Node third = start(3, database)) {
      // The quorum needs all three.
      second.engine().submitForReceipt(Transaction.ofUtf8("more")).toCompletableFuture().join();
      assertEquals(DATABASE.height().next(), database.firstApplied.join());
      for (long height = 1; height <= DATABASE.height().value(); height++) {
        assertEquals(blockHash(first.engine(), height), blockHash(third.engine(), height));
      }
    }
  }

  private static Hash blockHash(HotShotNode node, long height) {
    return node.decided(new BlockHeight(height)).orElseThrow().block().leaf().commitment();
  }

  private Node start(int member, Database database) {
    byte[] secret = new byte[32];
    secret[31] = (byte) (member + 1);
    return Node.builder(NodeHome.of(directory.resolve("home" + member)))
        .crypto(Secp256k1.suite(Secp256k1Key.of(secret)))
        .engine(engine -> engine.commitVotes(true))
        .application(_ -> database)
        .transport(run -> network.endpoint(run.id()))
        .start();
  }

  private void unpack() throws IOException {
    try (var zip = new ZipInputStream(getClass().getResourceAsStream("/homes-ef7e4bd84.zip"))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
  }

  /** Stands in for the example, whose rules may change, and accepts any state. */
  private static final class Database implements DurableApplication {
    final CompletableFuture<BlockHeight> firstApplied = new CompletableFuture<>();

    @Override
    public Optional<DurableState> durableState() {
      return Optional.of(DATABASE);
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      StateRef state = StateRef.of(block.block().header().stateCommitment());
      return CompletableFuture.completedStage(Verdict.accept(state));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      firstApplied.complete(block.height());
      return CompletableFuture.allOf();
    }
  }
}
