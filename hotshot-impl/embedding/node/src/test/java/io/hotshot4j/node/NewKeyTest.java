package io.hotshot4j.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.support.internal.file.FileTrees;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A generated key may bootstrap a network only until its member has a safety record. */
@Timeout(60)
class NewKeyTest implements Application {
  private final Path directory;
  private final NodeHome home;
  private final KeyPair key;
  private final Genesis genesis;
  private final Path file;

  NewKeyTest(@TempDir Path directory) {
    this.directory = directory;
    home = NodeHome.of(directory.resolve("home"));
    key = home.key();
    genesis = Genesis.of(Committee.ofEqualStake(List.of(key.publicKey())));
    file = home.newKeyFile().path();
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    return CompletableFuture.allOf();
  }

  private Node.Builder builder() {
    return Node.builder(home)
        .genesis(genesis)
        .application(_ -> this)
        .transport(run -> MemoryNetwork.create().endpoint(run.id()));
  }

  private static void assertDecides(Node.Builder builder) {
    try (Node node = builder.start()) {
      node.engine().submitForReceipt(Transaction.ofUtf8("a")).toCompletableFuture().join();
    }
  }

  private static void assertWaits(Node.Builder builder) {
    try (Node node = builder.start()) {
      assertWaits(node);
    }
  }

  private static void assertWaits(Node node) {
    Eventually.until(
        "it waits for a chain",
        () -> node.readiness().detail().contains("no peer has shown a chain"),
        node::readiness);
  }

  @Test
  void aKeyThatHasRunWaitsOnAnEmptyStorage() throws IOException {
    assertTrue(home.isNewKey(key.publicKey()));
    assertDecides(builder());
    FileTrees.delete(home.consensus());
    assertFalse(home.isNewKey(key.publicKey()));
    assertWaits(builder());
  }

  @Test
  void aHomeOverrulesAStorageInMemory() {
    assertDecides(builder().storage(MemoryStorage::create));
    assertWaits(builder().storage(MemoryStorage::create));
  }

  @Test
  void aStoredKeyIsNewInMemoryOnlyIfTheNetworkStaysInTheJvm() {
    KeyPair stored = home.key();
    assertDecides(inMemory(stored, true));
    assertDecides(inMemory(key, false));
    assertWaits(inMemory(stored, false));
  }

  private Node.Builder inMemory(KeyPair own, boolean staysInJvm) {
    return Node.builder()
        .key(own)
        .genesis(genesis)
        .storage(MemoryStorage::create)
        .application(_ -> this)
        .transport(run ->
            new ForwardingTransport(MemoryNetwork.create().endpoint(run.id())) {
              @Override
              public boolean staysInJvm() {
                return staysInJvm && super.staysInJvm();
              }
            });
  }

  @Test
  void aRestartedEngineOnANewStorageInMemoryStartsNoSecondChain() throws InterruptedException {
    BlockingQueue<NodeRun> runs = new LinkedBlockingQueue<>();
    NodeExtension watch =
        new NodeExtension() {
          @Override
          public void attach(NodeRun run, HotShotNode engine) {
            runs.add(run);
          }
        };
    try (Node node =
        Node.builder()
            .key(key)
            .genesis(genesis)
            .storage(MemoryStorage::create)
            .application(_ -> this)
            .transport(run -> MemoryNetwork.create().endpoint(run.id()))
            .with(watch)
            .start()) {
      node.engine().submitForReceipt(Transaction.ofUtf8("a")).toCompletableFuture().join();
      runs.take().restart("failover");
      assertFalse(runs.take().storage().hasNewKey(true));
      assertWaits(node);
    }
  }

  @Test
  void aStartNeverReplacesAGenesisThatWasPutIntoTheHome() {
    Genesis copied = genesis.withProtocolVersion(1);
    home.store(copied);

    String refusal = "" + assertThrows(NodeException.class, builder()::start).getMessage();

    assertTrue(refusal.contains("load the stored " + home.genesisFile()), refusal);
    assertTrue(refusal.contains("delete that file if it is wrong"), refusal);
    assertEquals(Optional.of(copied), home.genesis());
  }

  @Test
  void aCallOnTheUnusedStorageOfAHomeIsNotLostSilently() throws IOException {
    MemoryStorage own = MemoryStorage.create();
    assertDecides(builder().storage(() -> own));
    List<Consumer<NextStart>> calls =
        List.of(
            next -> next.forceRejoin(genesis, key.publicKey()),
            next -> next.recoverJointly(new BlockHeight(1), genesis.hash(), List.of()),
            next -> next.markNewKey(key.publicKey()));
    for (Consumer<NextStart> call : calls) {
      call.accept(home.nextStart());
      Exception refusal =
          assertThrows(NodeException.class, () -> builder().storage(() -> own).start().close());
      assertTrue(refusal.toString().contains("NextStart.of"), refusal::toString);
      FileTrees.delete(home.consensus());
    }
    builder().storage(() -> own).start().close();
  }

  @Test
  void aRejoinOfAnUnusedStorageWithBlocksIsNotLostSilently() {
    assertDecides(builder());
    builder().storage(MemoryStorage::create).start().close();
    home.nextStart().rejoin();
    Exception refusal =
        assertThrows(
            NodeException.class, () -> builder().storage(MemoryStorage::create).start().close());
    assertTrue(refusal.toString().contains("NextStart.of"), refusal::toString);
  }

  @Test
  void aRefusedCallCreatesNothing() {
    NodeHome mistyped = NodeHome.of(directory.resolve("hoem"));
    assertThrows(HotShotException.class, mistyped.nextStart()::rejoin);
    assertFalse(Files.exists(mistyped.path()));
  }

  @Test
  void theFileIsGoneBeforeTheFirstSignature() {
    Set<Boolean> existed = ConcurrentHashMap.newKeySet();
    Signer watched =
        new Signer() {
          @Override
          public PublicKey publicKey() {
            return key.publicKey();
          }

          @Override
          public CompletionStage<Signature> sign(Statement statement) {
            existed.add(Files.exists(file));
            return Ed25519.signer(key).sign(statement);
          }
        };
    assertDecides(
        builder().crypto(new CryptoSuite(watched, Ed25519.verifier(), Ed25519.quorumScheme())));
    assertEquals(Set.of(false), existed);
  }

  @Test
  void aStartWithoutAQuorumKeepsTheKeyNew() {
    List<PublicKey> keys = List.of(key.publicKey(), Ed25519.insecureKeyPair(1).publicKey());
    builder().genesis(Genesis.of(Committee.ofEqualStake(keys))).start().close();
    assertTrue(home.isNewKey(key.publicKey()));
  }

  @Test
  void aCrashBeforeTheFileIsWrittenLeavesAKeyThatNeedsAMark() throws IOException {
    Files.delete(file);
    assertWaits(builder());
    home.nextStart().markNewKey(key.publicKey());
    assertDecides(builder());
    assertThrows(HotShotException.class, () -> home.nextStart().markNewKey(key.publicKey()));
  }

  @Test
  void aCrashAfterTheFirstRecordLeavesAFileThatTheNextStartDeletes() throws IOException {
    assertDecides(builder());
    home.newKeyFile().write(key.publicKey());
    try (var storage =
        new NewKeyStorage(FileStorage.open(home.consensus()), home.newKeyFile(), true)) {
      storage.recover();
      assertFalse(storage.hasNewKey(true) || Files.exists(file));
    }
  }

  @Test
  void aRecordIsNotReportedAsStoredIfTheFileCannotBeDeleted() throws IOException {
    Files.delete(file);
    Files.createDirectories(file.resolve("obstacle"));
    try (var storage = new NewKeyStorage(MemoryStorage.create(), home.newKeyFile(), true)) {
      storage.recover();
      WriteBatch batch = StoredRecords.withoutMemory(genesis, Optional.of(key.publicKey()));
      var stored = storage.append(batch, Durability.SYNCED).toCompletableFuture();
      assertThrows(CompletionException.class, stored::join);
    }
  }

  @Test
  void theFileOfAnotherKeyDoesNotCount() throws IOException {
    home.newKeyFile().write(Ed25519.insecureKeyPair(1).publicKey());
    assertWaits(builder());
  }

  @Test
  void aDecidedBlockEndsTheNewKeyOfAnObserver() {
    MemoryNetwork network = MemoryNetwork.create();
    NodeHome other = NodeHome.of(directory.resolve("observer"));
    Node.Builder observer = Node.builder(other).genesis(genesis).application(_ -> this);
    try (Node _ = builder().transport(run -> network.endpoint(run.id())).start();
        Node node = observer.transport(run -> network.endpoint(run.id())).start()) {
      node.engine().submitForReceipt(Transaction.ofUtf8("a")).toCompletableFuture().join();
    }
    assertFalse(other.isNewKey(other.publicKey()));
  }

  @Test
  void aRejoinEndsANewKey() {
    home.nextStart().rejoin();
    assertFalse(home.isNewKey(key.publicKey()));
  }

  @Test
  void aDamagedRecordWithoutBlocksCanBeDiscarded() throws IOException {
    Files.delete(file);
    builder().start().close();
    Files.writeString(home.consensus().resolve("safety"), "damaged");
    Exception refusal = assertThrows(HotShotException.class, () -> builder().start());
    assertTrue(refusal.toString().contains("NextStart.rejoin"), refusal::toString);
    home.nextStart().rejoin();
    try (Node node = builder().start()) {
      assertTrue(node.engine().status().rejoining().isPresent());
    }
  }

  @Test
  void aDamagedRecordIsDiscardedAgainWithoutANumber() throws IOException {
    assertDecides(builder());
    home.nextStart().forceRejoin(genesis, key.publicKey());
    assertDecides(builder());
    assertThrows(HotShotException.class, home.nextStart()::rejoin);
    Files.writeString(home.consensus().resolve("safety"), "damaged");
    home.nextStart().rejoin();
  }

  @Test
  void aBackupHasNoNewKey() throws IOException {
    assertDecides(builder());
    home.newKeyFile().write(key.publicKey());
    Path backup = directory.resolve("backup");
    ChainTools.of(home).backupWithKey(backup);
    NodeHome restored = NodeHome.of(directory.resolve("restored"));
    ChainTools.of(restored).restore(backup);
    assertFalse(restored.isNewKey(key.publicKey()));
  }

  @Test
  void aRunningNodeRefusesTheCalls() {
    try (Node _ = builder().start()) {
      assertThrows(NodeException.class, () -> home.nextStart().rejoin());
    }
  }
}
