package io.hotshot4j.settlement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.harness.FakeL1Provider;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.internal.l1.Seal;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.settlement.internal.l1.StakedSeat;
import io.hotshot4j.settlement.internal.seats.TableReader;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes in one JVM, on a mesh that admits no observers, with a table in memory. */
@Timeout(300)
class StakedMembersTest {
  private static final String TABLE = "0x" + "7a".repeat(20);
  private static final long ETHER = 1_000_000_000L;
  private static final Duration POLL = Duration.ofMillis(100);

  private final FakeL1 l1 = new FakeL1();
  private final FakeL1Provider provider = l1.provider();
  private final List<Running> nodes = new ArrayList<>();
  private final List<PeerAddress> addresses = new CopyOnWriteArrayList<>();
  private final List<NodeHome> homes;
  private final Table table = new Table();
  private Genesis genesis;
  private int allowedVersion = 1;
  private Optional<L1Position> restored = Optional.empty();
  private BiFunction<Members, L1Follower, StakedMembers.Builder> builders =
      (members, follower) -> StakedMembers.builder(TABLE, provider.url(), members, follower);

  private record Running(Node node, Members members, L1Follower follower, StakedMembers staked) {}

  StakedMembersTest(@TempDir Path directory) {
    homes = IntStream.range(0, 9).mapToObj(i -> NodeHome.of(directory.resolve("n" + i))).toList();
    genesis = founders(4);
  }

  private Genesis founders(int count) {
    return Genesis.of(
        Committee.ofEqualStake(homes.stream().limit(count).map(NodeHome::publicKey).toList()));
  }

  private final class Table implements TableReader.Source {
    volatile boolean isOpen;
    volatile boolean isDown;
    volatile EthereumAddress lightClient = EthereumAddress.parse(TABLE);
    volatile Optional<Hash> network = Optional.empty();
    volatile Optional<Seal> seal = Optional.empty();

    @Override
    public StakeTableContract.Terms terms() throws IOException {
      if (isDown) {
        throw new IOException("the provider is down");
      }
      return new StakeTableContract.Terms(
          network.orElse(genesis.hash()),
          lightClient,
          Duration.ofDays(1),
          1,
          4 * ETHER,
          isOpen ? EthereumAddress.ZERO : EthereumAddress.parse(TABLE),
          Duration.ofDays(7),
          true);
    }

    @Override
    public Optional<Seal> sealed(long until, Hash network) {
      return seal.filter(it -> it.l1Block() <= until);
    }

    @Override
    public Hash hashOf(long block) {
      return Hash.ZERO;
    }
  }

  private static final class Accepting implements DispersedApplication {
    @Override
    public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
      return CompletableFuture.completedStage(Verdict.accept(StateRef.of(Hash.ZERO)));
    }

    @Override
    public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
      return CompletableFuture.allOf();
    }

    @Override
    public CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
      return CompletableFuture.allOf();
    }
  }

  /** The follower runs only if it may follow a bridge. Otherwise the test moves its position. */
  private Running start(int index, boolean follows) {
    Members members = Members.create();
    L1Follower follower =
        L1Follower.builder(FakeL1.INBOX, provider.url())
            .pollInterval(POLL)
            .allowBridge(_ -> Optional.empty())
            .build();
    StakedMembers staked =
        new StakedMembers(builders.apply(members, follower).pollInterval(POLL), _ -> table);
    Node.Builder builder =
        Node.builder(homes.get(index))
            .genesis(genesis)
            .application(_ -> new Accepting())
            .transport(this::mesh)
            .engine(it -> it.protocolVersion(allowedVersion))
            .with(members);
    follower.onDecided(restored);
    if (follows) {
      builder.with(NodeExtension.following(follower));
    }
    Running running = new Running(builder.with(staked).start(), members, follower, staked);
    nodes.add(running);
    return running;
  }

  /** Every node is given the address of the first, and of no other. */
  private Transport mesh(NodeRun run) {
    List<PeerAddress> first = addresses.stream().limit(1).toList();
    MeshTransport mesh =
        MeshTransport.open(MeshOptions.of(run).withHost("127.0.0.1").withPeers(first));
    addresses.add(mesh.address());
    return mesh;
  }

  @AfterEach
  void stop() {
    nodes.forEach(it -> it.node().close());
    l1.close();
  }

  private StakedSeat seat(int index, long ether) {
    Seat seat = Seat.of(homes.get(index).key());
    return new StakedSeat(
        new Seat(new Member(seat.key(), ether * ETHER), seat.ethereum()),
        "http://127.0.0.1/" + index);
  }

  private void reach(long block) {
    L1Block at = new L1Block(block, Hash.ZERO, Instant.now().getEpochSecond());
    L1Position position = new L1Position(EthereumAddress.ZERO.bytes(), at, 0);
    nodes.forEach(it -> it.follower().onDecided(Optional.of(position)));
  }

  private void await(String what, BooleanSupplier condition) {
    Eventually.until(
        what, condition, () -> nodes.stream().map(it -> it.staked().status()).toList());
  }

  private static boolean reports(Running node, String text) {
    return node.staked().status().toString().contains(text);
  }

  @ParameterizedTest(name = "DA committee of {0}")
  @ValueSource(ints = {0, 2})
  @Tag("slow")
  void allFoundersAreReplacedAlthoughMostOfTheStakeNeverRuns(int keepers) {
    genesis =
        genesis
            .withAvailability(new Availability(keepers))
            .withProtocolVersion(keepers > 0 ? 3 : 1);
    for (int i = 0; i < genesis.committee().size(); i++) {
      Founders.ofOldNetwork(homes.get(i).path(), genesis, homes.get(i).publicKey());
    }
    List<StakedSeat> seats = List.of(seat(4, 1), seat(5, 2), seat(6, 2), seat(7, 3), seat(8, 900));
    table.seal = Optional.of(new Seal(1, 10, Instant.now(), seats));
    IntStream.range(0, 7).forEach(index -> start(index, false));
    Running founder = nodes.get(1);
    // A member that has run but has no block refuses transactions until it has reached the others.
    await("a founder is ready", () -> founder.node().readiness().isReady());
    founder
        .node()
        .engine()
        .submitForReceipt(Transaction.ofUtf8("before"))
        .toCompletableFuture()
        .join();
    reach(9);
    await("the seal is ahead", () -> reports(founder, "has not reached an L1 block with a seal"));
    reach(10);
    await("three seats are too few", () -> reports(founder, "3 seats count"));

    Running last = start(7, false);
    reach(10);
    Committee wanted = Committee.of(seats.stream().limit(4).map(it -> it.seat().member()).toList());
    for (int i = 2; i <= 5; i++) {
      Epoch epoch = new Epoch(i);
      await("epoch " + i, () -> last.members().roster(epoch).isPresent());
    }
    await("the table's stakes", () -> last.members().committee().orElseThrow().equals(wanted));
    for (Running each : nodes.subList(0, 4)) {
      await("a founder may leave", () -> each.node().engine().epochStatus().mayLeave());
      each.node().close();
    }
    Transaction after = Transaction.ofUtf8("after");
    last.node().engine().submitForReceipt(after).toCompletableFuture().join();
    List<PublicKey> absent = List.of(homes.get(8).publicKey());
    await("one key is missing", () -> last.staked().status().notReady().equals(absent));
    assertFalse(last.staked().status().isCurrent());
    assertEquals(Optional.empty(), last.members().status().orElseThrow().due());
  }

  @Test
  void onlyANodeThatIsReadyRetrievingOrRemovedTakesPartInAChange() {
    assertEquals(
        List.of(Reason.READY, Reason.RETRIEVING, Reason.REMOVED),
        Stream.of(Reason.values())
            .filter(it -> StakedMembers.obstacleIn(NodeReadiness.of(it, "detail")).isEmpty())
            .toList());
  }

  private void deployBridge() {
    genesis = founders(1);
    l1.deployBridge(FakeL1.INBOX, TABLE, genesis.hash().toString(), 1, FakeL1.SENDER);
  }

  private void assertRefused(String reason) {
    Exception refusal = assertThrows(NodeException.class, () -> start(0, false));
    assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal::toString);
  }

  @Test
  void anOpenTableWithABridgeIsRefusedAtTheStart() {
    deployBridge();
    table.isOpen = true;
    assertRefused("open to anyone");
  }

  /** A table is usually added to a network that already runs. */
  @Test
  void anOpenTableIsAlsoRefusedOnceTheBridgeIsActive() {
    deployBridge();
    table.isOpen = true;
    L1Block at = new L1Block(1, Hash.ZERO, 1);
    restored = Optional.of(new L1Position(EthereumAddress.parse(FakeL1.INBOX).bytes(), at, 0));
    assertRefused("open to anyone");
  }

  @Test
  @Tag("slow")
  void aTableWithAnotherLightClientThanTheBridgeIsRefused() {
    deployBridge();
    table.lightClient = EthereumAddress.ZERO;
    assertRefused("not the bridge's");
  }

  @Test
  void anActiveBridgeGetsNoDepositWhileTheTableIsOpenOrHasAnotherLightClient() {
    deployBridge();
    FakeL1.Block last = l1.finalized();
    L1Block at =
        new L1Block(
            last.number(),
            Hash.of(HexFormat.of().parseHex(last.hash().substring(2))),
            last.timeSeconds());
    Optional<L1Position> active =
        Optional.of(new L1Position(EthereumAddress.parse(FakeL1.INBOX).bytes(), at, 1));
    table.isDown = true;
    table.isOpen = true;
    L1Follower follower = start(0, true).follower();
    follower.onDecided(active);
    table.isDown = false;
    l1.deposit(FakeL1.SENDER, 5);
    l1.finalizeAll();
    Supplier<String> problem = () -> follower.status().problem().orElse("");
    await("the table is open", () -> problem.get().contains("has no slashing"));
    assertEquals(Optional.empty(), follower.entry(active, genesis.committee()));

    table.lightClient = EthereumAddress.ZERO;
    table.isOpen = false;
    await("the light client differs", () -> problem.get().contains("not the bridge's"));
    assertEquals(Optional.empty(), follower.entry(active, genesis.committee()));

    table.lightClient = EthereumAddress.parse(TABLE);
    await("the deposit is signed", () -> follower.entry(active, genesis.committee()).isPresent());
  }

  @Test
  @Tag("slow")
  void theTableOfAnotherNetworkIsRefused() {
    table.network = Optional.of(Hash.ZERO);
    assertRefused("belongs to the genesis");
  }

  @Test
  void aNodeWithAPositionStartsIfItsProviderShowsAnotherGenesis() {
    genesis = founders(1);
    table.network = Optional.of(Hash.ZERO);
    L1Block at = new L1Block(1, Hash.ZERO, 1);
    restored = Optional.of(new L1Position(EthereumAddress.ZERO.bytes(), at, 0));
    Running only = start(0, false);
    await("the table is refused", () -> reports(only, "belongs to the genesis"));
  }

  @Test
  void aStoredChainWaitsOnlyBrieflyForItsProvider() {
    genesis = founders(1);
    table.isDown = true;
    List<Object> limits = new CopyOnWriteArrayList<>();
    InvocationHandler recording =
        (_, method, arguments) -> {
          if (method.getName().equals("await")) {
            limits.add(arguments[1]);
          }
          try {
            return method.invoke(Scheduler.SYSTEM, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    Scheduler time =
        (Scheduler)
            Proxy.newProxyInstance(
                Scheduler.class.getClassLoader(), new Class<?>[] {Scheduler.class}, recording);
    builders =
        (members, follower) ->
            new StakedMembers.Builder(
                EthereumAddress.parse(TABLE),
                run -> new L1Client(List.of(run.own(L1Client.open(List.of(provider.url())))), time),
                members,
                follower);

    Node first = start(0, false).node();
    first.engine().submitForReceipt(Transaction.ofUtf8("stored")).toCompletableFuture().join();
    first.close();
    addresses.clear();
    limits.clear();
    start(0, false);

    assertEquals(List.of(Duration.ofSeconds(2)), limits);
  }

  @Test
  @Tag("slow")
  void aNetworkWithADaCommitteeSignsNoBatchUntilItHasVersion3() {
    genesis = founders(1).withAvailability(Availability.committee(1)).withProtocolVersion(1);
    Founders.ofOldNetwork(homes.getFirst().path(), genesis, homes.getFirst().publicKey());
    l1.deployBridge(FakeL1.INBOX, TABLE, genesis.hash().toString(), 1, FakeL1.SENDER);
    Running before = start(0, true);
    await(
        "the advice",
        () ->
            before
                .follower()
                .status()
                .problem()
                .orElse("")
                .contains("NodeBuilder.protocolVersion(3)"));
    assertEquals(Optional.empty(), before.follower().entry(Optional.empty(), genesis.committee()));
    before.node().close();

    addresses.clear();
    allowedVersion = 3;
    L1Follower after = start(0, true).follower();
    await("a batch", () -> after.entry(Optional.empty(), genesis.committee()).isPresent());
    await("no problem", () -> after.status().problem().isEmpty());
  }

  @Test
  @Tag("slow")
  void aBridgeIsActivatedOnlyOnceTheTableIsKnownToHaveAnAdmitter() {
    deployBridge();
    table.isDown = true;
    table.isOpen = true;
    Running only = start(0, true);
    Supplier<String> problem = () -> only.follower().status().problem().orElse("");
    await("the follower waits", () -> problem.get().contains("has not been read yet"));
    await("the node is ready", () -> only.node().readiness().isReady());

    table.isDown = false;
    await("the follower refuses", () -> problem.get().contains("has no slashing"));
    await("the table is refused", () -> reports(only, "has no slashing"));
    assertEquals(Optional.empty(), only.follower().entry(Optional.empty(), genesis.committee()));

    table.isOpen = false;
    await(
        "the first batch is signed",
        () -> only.follower().entry(Optional.empty(), genesis.committee()).isPresent());
  }
}
