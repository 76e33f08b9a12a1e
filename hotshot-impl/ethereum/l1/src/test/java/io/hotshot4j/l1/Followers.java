package io.hotshot4j.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.support.internal.time.Scheduler;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The honest members of a network, which poll in turn. The remaining members are faulty. */
final class Followers {
  final Committee committee;
  final List<MemoryProvider> providers = new ArrayList<>();
  final List<Mailbox> mailboxes = new ArrayList<>();
  final List<Signing> members = new ArrayList<>();
  final List<L1Message> delivered = new ArrayList<>();
  Optional<L1Position> position = Optional.empty();

  /** Everything that honest members have signed, which faulty ones see too. */
  private final Map<Hash, Map<Integer, Signature>> seen = new HashMap<>();

  private final Random order;

  Followers(Committee committee, int honest, long seed) {
    this(committee, honest, seed, List.of());
  }

  /** The members read from these sources, if there are any. */
  Followers(Committee committee, int honest, long seed, List<Provider> sources) {
    this.committee = committee;
    this.order = new Random(seed);
    for (int i = 0; i < honest; i++) {
      int self = i;
      providers.add(new MemoryProvider());
      providers.get(i).terms =
          new Provider.Terms(Samples.GENESIS.hash(), 1, Optional.of(Samples.BRIDGE));
      mailboxes.add(new Mailbox());
      Signer signer = Ed25519.signer(Samples.KEYS.get(i));
      members.add(
          new Signing(
              new BatchReader(
                  sources.isEmpty() ? providers.get(i) : sources.get(i),
                  Samples.INBOX,
                  Samples.GENESIS.hash(),
                  Optional.of(_ -> Optional.empty()),
                  false),
              mailboxes.get(i),
              Samples.GENESIS.domain(),
              new CryptoSuite(signer, Ed25519.verifier(), Ed25519.quorumScheme()),
              Scheduler.SYSTEM,
              frame -> broadcast(self, frame)));
    }
  }

  private void broadcast(int from, ByteBuffer frame) {
    try {
      BatchSignature sent = BatchSignature.of(frame);
      seen.computeIfAbsent(sent.batch(), _ -> new HashMap<>()).put(from, sent.signature());
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
    IntStream.range(0, members.size())
        .filter(to -> to != from)
        .forEach(to -> send(from, to, frame));
  }

  void send(int from, int to, ByteBuffer frame) {
    mailboxes.get(to).offer(Samples.KEYS.get(from).publicKey().toPeerId(), frame);
  }

  /** Returns a frame that names an L1 block, and is not a signature on anything. */
  static ByteBuffer claim(int from, long number, Hash batch) {
    Signature none = new Signature(Bytes.wrap(new byte[64]));
    return new BatchSignature(Samples.KEYS.get(from).publicKey(), number, batch, none).toFrame();
  }

  void set(long messages, long finalized) {
    for (MemoryProvider provider : providers) {
      provider.messages = messages;
      provider.finalized = finalized;
    }
  }

  void poll() throws InterruptedException {
    List<Signing> shuffled = new ArrayList<>(members);
    Collections.shuffle(shuffled, order);
    for (Signing member : shuffled) {
      member.poll(position, committee);
      members.forEach(each -> each.collect(committee));
    }
  }

  Optional<L1Entry> honestEntry() {
    return members.stream().flatMap(each -> each.entry(position, committee).stream()).findFirst();
  }

  /** Returns the valid entry with the fewest messages that the faulty members can assemble. */
  Optional<L1Entry> worstEntry() {
    long first = position.map(L1Position::next).orElse(0L);
    MemoryProvider truth = providers.getFirst();
    long highest = providers.stream().mapToLong(each -> each.finalized).max().orElseThrow();
    int[] faulty = IntStream.range(members.size(), committee.size()).toArray();
    for (long number = 0; number <= highest; number++) {
      L1Batch batch =
          Samples.batch(
              number,
              first,
              (int) Math.max(0, Math.min(16, Math.min(number, truth.messages) - first)));
      Map<Integer, Signature> honest = seen.getOrDefault(batch.hash(), Map.of());
      if (honest.size() + faulty.length >= committee.quorum()
          && L1Rules.objectionTo(batch, position).isEmpty()) {
        SortedMap<Integer, Signature> all =
            new TreeMap<>(Samples.entry(batch, faulty).signatures());
        all.putAll(honest);
        return Optional.of(new L1Entry(batch, all));
      }
    }
    return Optional.empty();
  }

  void decide(L1Entry entry) {
    L1Rules rules = new L1Rules(Samples.GENESIS, Ed25519.verifier());
    assertEquals(Optional.empty(), rules.objectionTo(entry, position, committee));
    position = Optional.of(entry.batch().position());
    delivered.addAll(entry.batch().messages());
  }

  /** Polls, and decides an honest leader's entry after each poll. */
  void run(int polls) throws InterruptedException {
    for (int i = 0; i < polls; i++) {
      poll();
      honestEntry().ifPresent(this::decide);
    }
  }

  L1Status status(int member) {
    return members.get(member).status(position);
  }

  void assertDelivered(int count) {
    assertEquals(LongStream.range(0, count).mapToObj(Samples::message).toList(), delivered);
  }
}
