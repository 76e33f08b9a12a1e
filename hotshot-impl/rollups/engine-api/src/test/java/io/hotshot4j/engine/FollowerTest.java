package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.engine.scripted.Answer;
import io.hotshot4j.engine.scripted.Call;
import io.hotshot4j.engine.scripted.Hook;
import io.hotshot4j.engine.scripted.Quirk;
import io.hotshot4j.engine.scripted.ScriptedClient;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.JsonException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Branches, restarts and lapses of a client, one call at a time. */
class FollowerTest {
  private static final ForkSchedule FORKS = ForkSchedule.cancun().withPrague(0);

  private final ScriptedClient leader = ScriptedClient.start();
  private final ScriptedClient client =
      ScriptedClient.start(
          Setup.prague()
              .withQuirks(Set.of(Quirk.SIDE_BRANCH_ACCEPTED, Quirk.HEAD_BELOW_FINALIZED_REWINDS)));
  private final EngineClient toLeader = connect(leader);
  private final EngineClient toClient = connect(client);
  private final Genesis genesis =
      Genesis.of(Committee.ofEqualStake(List.of(Ed25519.insecureKeyPair(0).publicKey())))
          .withInitialState(client.genesisHash());
  private final BlockId first = new BlockId(0, client.genesisHash());
  private final Map<BlockHeight, DecidedBlock> decided = new HashMap<>();
  private ClientState state;
  private Follower follower;
  private long views;

  private static EngineClient connect(ScriptedClient to) {
    return EngineClient.builder(to.engineUrl(), JwtSecret.of(to.jwtSecret())).build();
  }

  @BeforeEach
  void start() throws JsonException {
    restartAt(0, false);
    follower.synchronize();
  }

  @AfterEach
  void close() {
    toLeader.close();
    toClient.close();
    leader.close();
    client.close();
  }

  @Test
  void safeAndFinalizedStayWhileAClientThatIsAheadAnswersSyncing() throws JsonException {
    decideChain(3);
    restartAt(1, false);
    var lapse = client.once(Call::setsHead, Hook.status("SYNCING"));

    follower.synchronize();

    assertTrue(lapse.isDone());
    assertLabels(3, 3);
  }

  @Test
  void theReportedSafeBlockStaysDuringSynchronization() throws JsonException {
    decideChain(2);
    AtomicLong reported = new AtomicLong();
    var _ =
        client.once(
            Call::setsHead, Hook.before(() -> reported.set(state.confirmed().safe().number())));

    follower.synchronize();

    assertEquals(2, reported.get());
  }

  @Test
  void errorsForBothLabelsMoveNeitherBack() throws JsonException {
    decideChain(2);
    restartAt(1, false);
    Hook error = (call, _) -> Answer.error(call, -32603, "Internal error");
    for (String label : List.of("safe", "finalized")) {
      var _ = client.once(call -> call.params().path(0).asString("").equals(label), error);
    }
    follower.synchronize();
    assertLabels(2, 2);

    client.always(call -> call.params().path(0).asString("").matches("safe|finalized"), error);
    follower.synchronize();
    assertLabels(2, 2);
  }

  @Test
  void finalizedFollowsSettlementAndSurvivesARestart() throws JsonException {
    restartAt(0, true);
    decideChain(3);
    assertLabels(3, 0);
    follower.settle(new BlockHeight(2));
    assertLabels(3, 2);

    restartAt(3, true);
    follower.synchronize();
    follower.settle(new BlockHeight(1));
    assertLabels(3, 2);
  }

  @Test
  void onlyARepeatedInvalidIsADivergence() throws JsonException {
    decideChain(1);
    for (int lapses = 0; lapses < 2; lapses++) {
      client.wipe();
      var _ = client.once("newPayload", Hook.status("INVALID"));
      assertThrows(RpcException.class, follower::synchronize);
      follower.synchronize();
      assertLabels(1, 1);
    }

    client.wipe();
    client.diverge();
    assertThrows(RpcException.class, follower::synchronize);
    assertThrows(ClientState.Refusal.class, follower::synchronize);
  }

  @Test
  void aClientThatHasFinalizedAnotherBranchIsNamedWithBothHashes() throws JsonException {
    decideChain(1);
    EmbeddedExecutionBlock ours = child(first);
    store(ours);
    restartAt(1, false);

    var refusal = assertThrows(ClientState.Refusal.class, follower::synchronize);

    var divergence = assertInstanceOf(DivergenceException.class, refusal.reason());
    assertEquals(ours.block().hash(), divergence.expected());
    assertEquals(Optional.of(client.finalized().hash()), divergence.actual());
  }

  @Test
  void anAbandonedBlockIsDroppedOnAnIdleChain() throws JsonException {
    EmbeddedExecutionBlock abandoned = child(first);
    follower.execute(abandoned);
    assertTrue(follower.find(abandoned.block().hash()).isPresent());

    follower.record(abandoned.carrier().height(), Optional.empty());

    assertEquals(Optional.empty(), follower.find(abandoned.block().hash()));
  }

  @Test
  @Tag("slow")
  void aFaultyLeadersBranchOnAnUndecidedBlockIsNeverSafeAndCanBeAbandoned() throws JsonException {
    BlockId tip = decideChain(1);
    EmbeddedExecutionBlock certified = child(tip);
    assertTrue(follower.execute(certified).isValid());
    client.restart();
    assertTrue(follower.executeWithAncestors(child(certified.block().id())).isValid());
    assertEquals(certified.block().hash(), client.latest().hash());
    follower.synchronize();
    assertLabels(1, 1);

    EmbeddedExecutionBlock winner = child(tip);
    store(winner);
    follower.synchronize();

    assertEquals(winner.block().hash(), client.latest().hash());
    assertLabels(2, 2);
  }

  private void assertLabels(long safe, long finalized) {
    assertEquals(safe, client.safe().number(), "safe");
    assertEquals(finalized, client.finalized().number(), "finalized");
  }

  private void restartAt(long height, boolean settles) {
    state = new ClientState(toClient.api(), FORKS, first.hash(), () -> Instant.EPOCH);
    DecidedChain chain = new DecidedChain(at -> Optional.ofNullable(decided.get(at)));
    PeerSync peers = new PeerSync(toClient.api(), Optional.empty(), FORKS, settles, true);
    follower =
        new Follower(state, chain, peers, settles, InstantSource.fixed(Instant.EPOCH), _ -> {});
    follower.record(new BlockHeight(height), Optional.empty());
  }

  private BlockId decideChain(int length) throws JsonException {
    BlockId tip = first;
    while (tip.number() < length) {
      EmbeddedExecutionBlock next = child(tip);
      store(next);
      follower.announce(next);
      tip = next.block().id();
    }
    return tip;
  }

  private void store(EmbeddedExecutionBlock block) {
    Leaf leaf = block.carrier().leaf();
    CommitProof unchecked = new CommitProof(List.of(leaf), leaf, genesis.quorumCertificate());
    decided.put(
        leaf.height(), new DecidedBlock(block.carrier(), block.block().toPayload(), unchecked));
    follower.record(leaf.height(), Optional.of(block));
  }

  /** Builds a new block on the leader's client. Its HotShot height is its number. */
  private EmbeddedExecutionBlock child(BlockId parent) throws JsonException {
    View view = new View(++views);
    EngineApi api = toLeader.api();
    Bytes id =
        api.startBuilding(
            new EngineApi.ForkChoice(parent, first, first),
            Attributes.of(
                Setup.GENESIS_TIME + views, Bytes.wrap(new byte[20]), view, Hash.ZERO, false),
            List.of());
    ExecutionBlock block = api.getPayload(id, Hash.ZERO, Fork.PRAGUE, Optional.empty());
    assertTrue(api.newPayload(block, Fork.PRAGUE).isValid());
    BlockHeader header = genesis.header().withStateCommitment(block.hash());
    BlockHeight height = new BlockHeight(block.number());
    return new EmbeddedExecutionBlock(
        block,
        new Block(new Leaf(view, Epoch.FIRST, height, Hash.ZERO, header.commitment()), header));
  }
}
