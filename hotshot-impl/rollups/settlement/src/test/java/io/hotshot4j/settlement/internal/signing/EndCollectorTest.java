package io.hotshot4j.settlement.internal.signing;

import static io.hotshot4j.query.SampleChain.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.internal.signing.Message.Receipt;
import io.hotshot4j.settlement.internal.signing.Message.Signatures;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs collectors tick by tick on a network that loses messages. */
class EndCollectorTest {
  private static final long SEED = 20_261_226;
  private static final int OUTSIDER = 900;
  private static final Epoch FIRST = Epoch.FIRST;
  private static final Epoch SECOND = new Epoch(2);

  @TempDir private Path directory;

  private final Random random = new Random(SEED);
  private final SampleChain chain = new SampleChain();
  private final Map<Epoch, EthereumCommittee> committees =
      new HashMap<>(Map.of(FIRST, committee(SampleChain.KEYS)));
  private final Map<Integer, Node> running = new TreeMap<>();
  private final Map<Epoch, FinalizedState> states = new HashMap<>();
  private int sent;
  private final Set<Integer> pruned = new HashSet<>();
  private final Set<Integer> lagging = new HashSet<>();
  private final Set<PeerId> withholding = new HashSet<>();
  private final Set<PeerId> ofRelease4 = new HashSet<>();
  private int lostPercent = 20;
  private long bytesToOutsiders;

  private final class Node implements Peers {
    final PeerId id;
    final PeerMessageQueue inbox = new PeerMessageQueue();
    final EndCollector collector;

    Node(int number) throws IOException {
      id = peer(number);
      collector =
          new EndCollector(
              new OwnChain(
                  chain.epochs(),
                  () -> pruned.contains(number) ? Long.MAX_VALUE : 0,
                  _ -> Optional.empty(),
                  epoch -> Optional.ofNullable(committees.get(epoch)),
                  block ->
                      Optional.of(block.header().stateCommitment())
                          .filter(_ -> !pruned.contains(number) && !lagging.contains(number)),
                  _ -> Optional.empty()),
              key(number),
              new SignatureFile(Optional.of(file(number))),
              inbox,
              this,
              random);
    }

    void tick() {
      collector.tick(inbox.drain(), !withholding.contains(id));
    }

    @Override
    public void send(PeerId to, Message message) {
      sent++;
      if (ofRelease4.contains(to) && message.encoded().get(1) > 6) {
        return;
      }
      if (to.equals(peer(OUTSIDER)) || to.equals(peer(OUTSIDER + 1))) {
        bytesToOutsiders += message.encoded().length();
      }
      for (Node node : running.values()) {
        if (node.id.equals(to) && !to.equals(id) && random.nextInt(100) >= lostPercent) {
          node.inbox.offer(id, message.encoded().toFrame());
        }
      }
    }

    @Override
    public void broadcast(Message message) {
      running.values().forEach(node -> send(node.id, message));
    }
  }

  @BeforeEach
  void printSeed() {
    System.out.println("seed " + SEED);
  }

  private static PeerId peer(int number) {
    return Ed25519.insecureKeyPair(number).publicKey().toPeerId();
  }

  private static EthereumKey key(int number) {
    return EthereumKey.ofMember(Ed25519.insecureKeyPair(number)::deriveSecret);
  }

  private static EthereumCommittee committee(List<KeyPair> members) {
    SortedMap<EthereumAddress, Long> stakes = new TreeMap<>();
    members.forEach(member -> stakes.put(EthereumKey.ofMember(member::deriveSecret).address(), 1L));
    return new EthereumCommittee(stakes);
  }

  private Path file(int number) {
    return directory.resolve("node-" + number);
  }

  private void start(int... numbers) throws IOException {
    for (int number : numbers) {
      running.put(number, new Node(number));
    }
  }

  private void stop(int... numbers) {
    Arrays.stream(numbers).forEach(running::remove);
  }

  private Node node(int number) {
    return Objects.requireNonNull(running.get(number));
  }

  private void change(List<KeyPair> next) {
    chain.next();
    Block block = chain.ending(next).block();
    Epoch epoch = block.leaf().epoch();
    committees.put(epoch.next(), committee(next));
    states.put(
        epoch,
        new FinalizedState(
            epoch.value(),
            block.height().value(),
            block.commitment(),
            block.header().stateCommitment(),
            block.header().timestampMillis(),
            epoch.value() + 1,
            committee(next).hash()));
  }

  private void run() {
    for (int tick = 0; tick < 20 * EndCollector.MAX_DELAY; tick++) {
      running.values().forEach(node -> node.tick());
    }
  }

  private void assertServes(int number, Epoch epoch) {
    EndCollector.End end = node(number).collector.signatures(epoch).orElseThrow();
    StateCertificate certificate =
        new StateCertificate(
            chain.genesis().hash(),
            Objects.requireNonNull(states.get(epoch)),
            Objects.requireNonNull(committees.get(epoch)));
    assertEquals(certificate.state(), end.state());
    end.verified().forEach(signature -> assertTrue(certificate.add(signature)));
    assertTrue(end.isComplete() && certificate.isComplete());
  }

  private void assertMayLeave(int... numbers) {
    for (int number : numbers) {
      assertEquals(Optional.empty(), node(number).collector.obstacle());
    }
  }

  private void assertMustStay(int number, String reason) {
    String obstacle = node(number).collector.obstacle().orElse("");
    assertTrue(obstacle.contains(reason), obstacle);
  }

  @Test
  void aLeaverThatCannotGetTheRootFromRelease4WaitsForReceiptsOnly() throws IOException {
    pruned.add(3);
    ofRelease4.addAll(List.of(peer(0), peer(1), peer(2)));
    start(0, 1, 3);
    change(SampleChain.KEYS.subList(0, 3));
    run();
    assertMustStay(3, "current members have stored");
    start(2);
    run();
    assertMayLeave(3);
  }

  @Test
  void nodesWithoutTheRootSignStoreAndServeAnEnd() throws IOException {
    pruned.addAll(List.of(2, 4));
    start(0, 1, 2, 4);
    change(keys(4, 5));
    run();
    assertMayLeave(0, 1, 2);
    stop(0, 1, 2);
    start(4);
    node(4).tick();
    assertServes(4, FIRST);
  }

  @Test
  void aPeersRootNeedsOverAThirdAndAQuorumIfTheNodeMayStillComputeIt() throws IOException {
    pruned.add(0);
    start(0);
    change(keys(4, 5));
    assertRefusesRootSignedBy(3, 3, 4);
    pruned.clear();
    lagging.addAll(List.of(0, 4));
    assertRefusesRootSignedBy(2, 3);
    lagging.remove(0);
    start(1, 2, 4);
    run();
    assertServes(0, FIRST);
    assertServes(4, FIRST);
  }

  private void assertRefusesRootSignedBy(Integer... signers) {
    Hash forged =
        FinalizedState.at(chain.epochs().latest().root(), Hash.ZERO, committee(keys(4, 5)).hash())
            .signingHash(chain.genesis().hash());
    deliver(
        0,
        3,
        new Message.SignedState(
            FIRST, Hash.ZERO, Stream.of(signers).map(it -> key(it).sign(forged)).toList()));
    node(0).tick();
    assertEquals(Optional.empty(), node(0).collector.signatures(FIRST));
  }

  @Test
  void aFileOfRelease4GainsTheRoot() throws IOException {
    change(keys(4, 5));
    Hash state = Objects.requireNonNull(states.get(FIRST)).signingHash(chain.genesis().hash());
    CanonicalWriter records = new CanonicalWriter(256);
    IntStream.range(0, 3).forEach(it -> records.i64(1).raw(key(it).sign(state).encoded()));
    Files.write(file(4), records.toBytes().toByteArray());
    for (int restarts = 0; restarts < 2; restarts++) {
      start(4);
      node(4).tick();
      assertServes(4, FIRST);
      assertEquals(4 * 73, Files.size(file(4)));
      pruned.add(4);
    }
  }

  @Test
  @Tag("slow")
  void aNodeThatMayNotSignGivesNeitherSignatureNorReceipt() throws IOException {
    withholding.addAll(List.of(peer(2), peer(4)));
    start(0, 1, 2, 4);
    change(keys(4, 5));
    run();
    assertMustStay(0, "signed (stake 2 ");
    assertTrue(node(4).collector.isCollecting());
    withholding.remove(peer(2));
    run();
    assertMustStay(0, "current members have stored");
    assertFalse(node(4).collector.isCollecting());
    withholding.clear();
    run();
    assertMayLeave(0);
  }

  @Test
  @Tag("slow")
  void certificatesOutliveTheirSignersAndTheirFirstHolders() throws IOException {
    start(0, 1, 2, 4, 5, 6);
    run();
    assertEquals(0, sent, "a network that never changes looks as before");
    change(keys(4, 8));
    assertMustStay(0, "being collected");
    run();
    assertMayLeave(0, 1, 2);
    stop(0, 1, 2);

    start(8, 9, 10);
    change(keys(8, 12));
    run();
    assertMayLeave(4, 5, 6);
    stop(4, 5, 6);

    start(8, 9, 10, 99);
    run();
    for (int number : running.keySet()) {
      assertServes(number, FIRST);
      assertServes(number, SECOND);
    }
    sent = 0;
    run();
    assertEquals(0, sent, "nothing is repeated once everything is stored");
  }

  @Test
  @Tag("slow")
  void aLeaverStaysUntilAQuorumHasSignedAndAQuorumHasStored() throws IOException {
    start(0, 1, 4, 5);
    change(keys(4, 8));
    run();
    assertMustStay(0, "too few of its members have signed (stake 2 of the required 3");
    assertMustStay(4, key(2).address().toString());
    assertFalse(node(4).collector.signatures(FIRST).orElseThrow().isComplete());

    // The signers need not run at the same time, even if the collectors restart.
    stop(1);
    start(0, 2, 4, 5, 99);
    run();
    assertServes(4, FIRST);
    assertMustStay(0, "current members have stored the signatures that contracts need (stake 2 ");
    start(6);
    run();
    assertMayLeave(0, 2, 4, 99);
  }

  @Test
  @Tag("slow")
  void aLeaverStaysUntilTheEarlierCertificatesAreHandedOn() throws IOException {
    start(0, 1, 2, 4);
    change(keys(4, 8));
    run();
    stop(0, 1, 2, 4);
    start(5, 6, 7, 8, 9, 10);
    change(keys(8, 12));
    run();
    assertMayLeave(5);

    start(4);
    node(4).tick();
    EndCollector.End latest = node(8).collector.signatures(SECOND).orElseThrow();
    deliver(4, 8, new Signatures(SECOND, latest.verified()));
    for (int holder : new int[] {8, 9, 10}) {
      deliver(4, holder, receipt(holder, SECOND, SECOND));
    }
    node(4).tick();
    assertMustStay(4, "current members have stored");
    run();
    assertMayLeave(4);
    assertServes(8, FIRST);
  }

  @Test
  void endsThatAreLostForGoodDoNotDelayALeaver() throws IOException {
    lostPercent = 0;
    for (int end = 0; end < 30; end++) {
      change(keys(20 + end % 2, 21 + end % 2));
    }
    change(keys(40, 41));
    start(40);
    for (int leaver = 40; leaver < 43; leaver++) {
      start(leaver + 1);
      change(keys(leaver + 1, leaver + 2));
      for (int tick = 0; tick < 4; tick++) {
        running.values().forEach(node -> node.tick());
      }
      assertMayLeave(leaver);
      stop(leaver);
    }
  }

  @Test
  @Tag("slow")
  void answersToNonMembersShareOneLimit() throws IOException {
    change(keys(10, 110));
    change(keys(4, 8));
    start(4);
    node(4).tick();
    Hash state = Objects.requireNonNull(states.get(SECOND)).signingHash(chain.genesis().hash());
    Signatures answer =
        new Signatures(SECOND, IntStream.range(10, 77).mapToObj(i -> key(i).sign(state)).toList());
    deliver(4, 10, answer);
    node(4).tick();
    assertServes(4, SECOND);

    start(11);
    int ticks = 20;
    for (int tick = 0; tick < ticks; tick++) {
      for (int i = 0; i < 16; i++) {
        deliver(4, OUTSIDER + i % 2, new Message.Fetch(SECOND));
      }
      deliver(4, 11, new Message.Fetch(SECOND));
      node(4).tick();
    }
    long limit = (long) ticks * (32 << 10);
    assertEquals(limit, bytesToOutsiders, answer.encoded().length(), "neither more nor less");
    assertTrue(node(11).inbox.drain().stream().anyMatch(it -> it.message() instanceof Signatures));
  }

  @Test
  @Tag("slow")
  void aMemberThatCannotWriteGivesNoReceipt() throws IOException {
    start(0, 1, 2, 4, 5, 6);
    Files.createDirectory(file(6));
    change(keys(4, 8));
    run();
    assertMustStay(6, "cannot store them");
    assertMustStay(0, "current members have stored");
    Files.delete(file(6));
    run();
    assertMayLeave(0, 6);
  }

  @Test
  @Tag("slow")
  void falseSignaturesAndReceiptsDoNotCount() throws IOException {
    start(0, 1);
    change(keys(4, 8));
    run();
    Hash state = Objects.requireNonNull(states.get(FIRST)).signingHash(chain.genesis().hash());
    for (EthereumSignature wrong :
        List.of(key(4).sign(state), key(3).sign(Hash.ZERO), key(1).sign(state))) {
      deliver(0, 3, new Signatures(FIRST, List.of(wrong)));
    }
    run();
    assertMustStay(0, "signed (stake 2 ");

    start(2, 4, 5);
    run();
    deliver(0, 3, receipt(3, FIRST, FIRST));
    deliver(0, 6, receipt(5, FIRST, FIRST));
    deliver(0, 6, new Receipt(FIRST, FIRST, receipt(6, SECOND, FIRST).signature()));
    run();
    assertMustStay(0, "contracts need (stake 2 ");
    deliver(0, 6, receipt(6, FIRST, FIRST));
    run();
    assertMayLeave(0);
  }

  @Test
  void aDamagedFileIsRepairedFromPeers() throws IOException {
    start(0, 1, 2, 4, 5, 6);
    change(keys(4, 8));
    run();
    stop(0, 1, 2);
    byte[] stored = Files.readAllBytes(file(4));
    stored[20] ^= 1;
    Files.write(file(4), Arrays.copyOf(stored, stored.length - 9));
    start(4);
    run();
    stop(5, 6);
    start(4);
    node(4).tick();
    assertServes(4, FIRST);
  }

  @Test
  void aCommitteeWithTooFewAddressesIsNotWaitedFor() throws IOException {
    committees.put(
        FIRST,
        new EthereumCommittee(
            new TreeMap<>(Map.of(EthereumAddress.ZERO, 2L, key(0).address(), 2L))));
    start(0);
    change(keys(4, 8));
    run();
    assertMayLeave(0);
    assertEquals(0, sent);
  }

  @Test
  void unknownAddressesAreWaitedFor() throws IOException {
    start(0, 1, 2, 3);
    change(keys(1, 5));
    committees.remove(SECOND);
    run();
    assertMustStay(0, "does not know the members' addresses");
    committees.put(SECOND, committee(keys(1, 5)));
    run();
    assertMayLeave(0);
  }

  private Receipt receipt(int signer, Epoch end, Epoch from) {
    return new Receipt(
        end, from, key(signer).sign(Receipt.signingHash(chain.genesis().hash(), end, from)));
  }

  private void deliver(int to, int from, Message message) {
    node(to).inbox.offer(peer(from), message.encoded().toFrame());
  }
}
