package io.hotshot4j.examples.sequencer.state;

import static io.hotshot4j.examples.sequencer.state.SequencerChain.tools;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member goes on from a backup, after it has signed more than the backup can know. */
@Timeout(120)
@Tag("slow")
class RestoredMemberTest {
  private static final List<KeyPair> KEYS = SampleChain.keys(0, 5);
  private static final Genesis GENESIS = SampleChain.GENESIS;

  /** Blocks come by themselves. */
  private static final Timing QUICK =
      Timing.defaults()
          .withProposeTimes(Duration.ZERO, Duration.ofMillis(5))
          .withRoundStartDelay(Duration.ZERO);

  @TempDir private Path temporary = Path.of(".");
  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<AutoCloseable> open = new ArrayList<>();

  private final List<QueryDatabase> databases = new ArrayList<>();

  /** The committee that the application names. */
  private Optional<Committee> named = Optional.empty();

  /** What a key has signed, whichever process it was. */
  private static final class Witness implements Signer {
    private final Signer signer;
    private final Map<String, Bytes> signed = new ConcurrentHashMap<>();
    private final ConcurrentLinkedQueue<String> twice = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastVote = new AtomicLong();

    Witness(Signer signer) {
      this.signer = signer;
    }

    @Override
    public PublicKey publicKey() {
      return signer.publicKey();
    }

    @Override
    public CompletionStage<Signature> sign(Statement statement) {
      StatementType type = statement.type();
      if (type == StatementType.VOTE || type == StatementType.PROPOSAL) {
        String what = type + " in epoch " + statement.epoch() + ", view " + statement.view();
        Bytes before = signed.putIfAbsent(what, statement.body());
        if (before != null && !before.equals(statement.body())) {
          twice.add(what);
        }
      }
      if (type == StatementType.VOTE) {
        lastVote.accumulateAndGet(statement.view().value(), Math::max);
      }
      return signer.sign(statement);
    }
  }

  private HotShotNode found(CryptoSuite suite, Path consensus) throws IOException {
    NextStart.of(() -> FileStorage.open(consensus)).markNewKey(suite.signer().publicKey());
    return start(suite, consensus);
  }

  private HotShotNode start(CryptoSuite suite, Path consensus) throws IOException {
    return start(suite, consensus, false);
  }

  private HotShotNode start(CryptoSuite suite, Path consensus, boolean force) throws IOException {
    if (force) {
      NextStart.of(() -> FileStorage.open(consensus))
          .forceRejoin(GENESIS, suite.signer().publicKey());
    }
    QueryDatabase database = QueryDatabase.inMemory();
    open.add(database);
    databases.add(database);
    database.bind(GENESIS);
    HotShotNode node =
        HotShot.node(GENESIS)
            .crypto(suite)
            .transport(network.endpoint(suite.signer().publicKey().toPeerId()))
            .storage(FileStorage.open(consensus))
            .application(
                new SequencerApplication(database) {
                  @Override
                  public Optional<Committee> committee(StateRef after) {
                    return named;
                  }
                })
            .options(NodeOptions.defaults().withTiming(QUICK))
            .start();
    open.add(node);
    return node;
  }

  @AfterEach
  void close() throws Exception {
    for (int i = open.size() - 1; i >= 0; i--) {
      open.get(i).close();
    }
  }

  private void name(List<KeyPair> keys) {
    named = Optional.of(Committee.ofEqualStake(Ed25519.publicKeys(keys)));
  }

  /** Key 0 is in the genesis; key 4 replaces it. */
  @ParameterizedTest
  @ValueSource(ints = {0, 4})
  void whatTheOriginalHasSignedSinceIsNotSignedAgain(int key) throws Exception {
    if (key > 0) {
      name(KEYS.subList(1, 5));
    }
    Witness witness = new Witness(Ed25519.signer(KEYS.get(key)));
    CryptoSuite suite = new CryptoSuite(witness, Ed25519.verifier(), Ed25519.quorumScheme());
    for (int i = key == 0 ? 1 : 0; i < 4; i++) {
      found(Ed25519.suite(KEYS.get(i)), temporary.resolve("node" + i));
    }
    Path backup = temporary.resolve("backup");
    Path original = temporary.resolve("original");
    long known;
    // Kept open, as a sequencer does: so the state is seen to be in use.
    try (NodeHome directory = NodeHome.of(original).lock()) {
      directory.store(GENESIS);
      KeyFiles.write(directory.keyFile(), KEYS.get(key), Optional.empty());
      HotShotNode node = found(suite, directory.consensus());
      node.submit(SampleChain.transaction(1, "a")).toCompletableFuture().join();
      Eventually.until("blocks", () -> node.status().decidedHeight().value() > 20);
      Eventually.until("votes", () -> witness.signed.size() > 5);
      known = tools(original).backupWithKey(backup).last();
      long vote = witness.lastVote.get();
      Eventually.until("later votes", () -> witness.lastVote.get() > vote + 20);
      node.close();
    }
    assertTrue(known >= 20, "blocks up to " + known);

    Path restored = temporary.resolve("restored");
    assertEquals(key == 0 ? 1 : 2, tools(restored).restore(backup).present().epoch().value());
    assertTrue(SampleFile.check(original).last() > known);
    assertEquals(-1, Files.mismatch(original.resolve("key.pem"), restored.resolve("key.pem")));
    long last = witness.lastVote.get();
    HotShotNode node = start(suite, restored.resolve("consensus"));
    assertTrue(node.status().rejoining().isPresent() || witness.lastVote.get() > last);
    // It may have ended as the leader whom the others wait for, and nobody hurries for nothing.
    node.submit(SampleChain.transaction(1, "b")).toCompletableFuture().join();
    Eventually.until("it votes again", () -> witness.lastVote.get() > last + 20);
    assertEquals(List.of(), List.copyOf(witness.twice));
    assertTrue(node.status().decidedHeight().value() > known);
    QueryDatabase rebuilt = databases.getLast();
    Eventually.until("the query database is rebuilt", () -> rebuilt.height() > known);
    assertEquals(node.epochs().ends(Epoch.FIRST, 2), rebuilt.reader().ends(Epoch.FIRST, 2));
  }

  @Test
  void theOnlyMemberOfALaterEpochContinuesFromItsBackup() throws Exception {
    name(KEYS.subList(4, 5));
    List<HotShotNode> nodes = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      nodes.add(found(Ed25519.suite(KEYS.get(i)), temporary.resolve(i + "/consensus")));
    }
    HotShotNode heir = nodes.get(4);
    Eventually.until("the change", () -> heir.epochs().end(Epoch.FIRST).isPresent());
    long end = heir.epochs().latest().root().height().value();
    Eventually.until("later blocks", () -> heir.status().decidedHeight().value() > end + 2);
    nodes.forEach(HotShotNode::close);
    Path original = temporary.resolve("4");
    try (NodeHome directory = NodeHome.of(original).lock()) {
      directory.store(GENESIS);
    }
    long known = tools(original).backup(temporary.resolve("backup")).last();

    Path restored = temporary.resolve("restored");
    assertTrue(tools(restored).restore(temporary.resolve("backup")).needsForce());
    HotShotNode node = start(Ed25519.suite(KEYS.get(4)), restored.resolve("consensus"), true);
    node.submit(SampleChain.transaction(1, "a")).toCompletableFuture().join();
    Eventually.until("new blocks", () -> node.status().decidedHeight().value() > known + 2);
    node.close();
    assertTrue(SampleFile.check(restored).last() > known + 2);
  }
}
