package io.hotshot4j.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.Secp256k1;
import io.hotshot4j.crypto.Secp256k1Key;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A network with secp256k1 keys, through the embedding layer. */
@Timeout(120)
class OtherSchemeTest {
  private final Secp256k1Key key = Secp256k1Key.generate();
  private final Genesis genesis = Genesis.of(Committee.ofEqualStake(List.of(key.publicKey())));
  private final CompletableFuture<Block> secondEpoch = new CompletableFuture<>();

  private Node.Builder node(NodeHome home) {
    Founders.home(home.path(), key.publicKey());
    return withoutSuite(home).crypto(Secp256k1.suite(key));
  }

  private Node.Builder withoutSuite(NodeHome home) {
    return Node.builder(home)
        .genesis(genesis)
        .options(
            it -> it.withTiming(it.timing().withProposeTimes(Duration.ZERO, Duration.ofMillis(50))))
        .transport(run -> MemoryNetwork.create().endpoint(run.id()))
        .application(_ ->
            new Application() {
              @Override
              public CompletionStage<Verdict> validate(ProposedBlock block) {
                return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
              }

              @Override
              public CompletionStage<Void> onDecide(DecidedBlock block) {
                if (!block.block().leaf().epoch().equals(Epoch.FIRST)) {
                  secondEpoch.complete(block.block());
                }
                return CompletableFuture.completedStage(null);
              }
            });
  }

  private static ChainTools tools(NodeHome home) {
    return ChainTools.of(home).crypto(Secp256k1.verifier(), Secp256k1.quorumScheme());
  }

  private static void assertNamesTheScheme(Executable action) {
    String message = assertThrows(RuntimeException.class, action).toString();
    assertTrue(message.contains("Ed25519") && !message.contains("damaged"), message);
  }

  @Test
  @Tag("slow")
  void changesItsMembersAndRestoresABackup(@TempDir Path directory) throws Exception {
    NodeHome home = NodeHome.of(directory.resolve("home"));
    Members members = Members.create();
    Path file = directory.resolve("change.json");
    try (Node node = node(home).with(members).start()) {
      node.engine().submitForReceipt(Transaction.ofUtf8("x")).toCompletableFuture().get();
      ChangeFile.write(
          file,
          members
              .propose(Duration.ofHours(1), next -> next.stake(new Member(key.publicKey(), 2)))
              .approvedBy(Secp256k1.signer(key)));
      assertNamesTheScheme(() -> ChangeFile.read(file));
      members.submit(Change.decode(ChangeFile.read(file, Secp256k1.verifier()).encoded()));
      secondEpoch.get();
    }
    Path backup = directory.resolve("backup");
    KeyFiles.write(home.keyFile(), Ed25519.generate(), Optional.empty());
    assertRefused("not this node's", () -> tools(home).backupWithKey(backup));
    Files.delete(home.keyFile());
    Secp256k1Key.generate().write(home.keyFile(), Optional.empty());
    assertRefused("not this node's", () -> tools(home).backupWithKey(backup));
    Files.delete(home.keyFile());
    key.write(home.keyFile(), Optional.empty());
    NodeHome restored = NodeHome.of(directory.resolve("restored"));
    assertNamesTheScheme(() -> ChainTools.of(home).backup(backup));
    tools(home).backupWithKey(backup);
    assertNamesTheScheme(() -> ChainTools.of(restored).restore(backup));

    assertEquals(2, tools(restored).restore(backup).present().committee().totalStake());
    assertEquals(tools(home).check(_ -> {}).last(), tools(restored).check(_ -> {}).last());
  }

  private static void assertRefused(String reason, Executable action) {
    String message = assertThrows(RuntimeException.class, action).toString();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void aStartWithoutTheSuiteCreatesNoKey(@TempDir Path directory) {
    NodeHome home = NodeHome.of(directory);
    assertRefused("another signature scheme", withoutSuite(home)::start);
    assertRefused("another signature scheme", withoutSuite(home)::startInBackground);
    assertTrue(Files.notExists(home.keyFile()));
  }

  @Test
  void convertsUncompressedKeysInAGenesisFile(@TempDir Path directory) throws Exception {
    NodeHome home = NodeHome.of(directory.resolve("home"));
    for (String prefix : List.of("0x", "04")) {
      String json =
          "{\"protocolVersion\": %s, \"members\": [{\"key\": \"%s\"}]}"
              .formatted(genesis.protocolVersion(), prefix + uncompressed(key));
      Path file = Files.writeString(directory.resolve("genesis.json"), json);
      node(home).genesis(file).start().close();
      assertEquals(Optional.of(genesis), home.genesis());
    }
    Genesis unconverted = Genesis.of(Committee.ofEqualStake(List.of(uncompressed(key))));
    NodeHome other = NodeHome.of(directory.resolve("other"));
    assertRefused("Secp256k1.publicKey", node(other).genesis(unconverted)::start);
  }

  @Test
  void aProposalConvertsUncompressedKeysAndRefusesOtherSchemes(@TempDir Path directory)
      throws Exception {
    Members members = Members.create();
    try (Node node = node(NodeHome.of(directory)).with(members).start()) {
      node.engine().submitForReceipt(Transaction.ofUtf8("x")).toCompletableFuture().get();
      Duration hour = Duration.ofHours(1);
      Seat foreign = Seat.of(new Member(Ed25519.generate().publicKey(), 1));
      assertRefused("signature scheme", () -> members.propose(hour, next -> next.add(foreign)));

      Secp256k1Key joining = Secp256k1Key.generate();
      Seat seat = Seat.of(new Member(uncompressed(joining), 1));
      Change change =
          members.propose(hour, next -> next.add(seat).stake(new Member(uncompressed(key), 9)));
      assertEquals(
          List.of(new Member(key.publicKey(), 9), new Member(joining.publicKey(), 1)),
          change.next().committee().members());
    }
  }

  /** Returns the 64 bytes that an Ethereum client prints. */
  private static PublicKey uncompressed(Secp256k1Key of) {
    byte[] compressed = of.publicKey().encoded().toByteArray();
    var point = CustomNamedCurves.getByName("secp256k1").getCurve().decodePoint(compressed);
    return new PublicKey(Bytes.wrap(point.getEncoded(false), 1, 64));
  }

  @Test
  void cannotFollowL1(@TempDir Path directory) {
    L1Follower follower =
        L1Follower.builder("0x" + "1b".repeat(20), URI.create("http://127.0.0.1:1")).build();
    assertNamesTheScheme(
        node(NodeHome.of(directory)).with(NodeExtension.following(follower))::start);
  }
}
