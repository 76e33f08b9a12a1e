package io.hotshot4j.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SigningTest {
  private static final Committee FOUR = Samples.GENESIS.committee();

  @Test
  void afterAnOutageAHundredMessagesArriveInSevenRounds() throws InterruptedException {
    Followers net = new Followers(FOUR, 4, 1);
    net.set(0, 0);
    net.run(2);
    net.providers.forEach(provider -> provider.dead = true);
    net.set(100, 120);
    net.run(150);
    assertEquals(Optional.of("cannot connect"), net.status(0).problem());
    net.assertDelivered(0);
    net.providers.forEach(provider -> provider.dead = false);
    net.run(7);
    assertEquals(4, net.status(0).undelivered());
    net.assertDelivered(100);
    assertEquals(Optional.empty(), net.status(0).problem());
  }

  @Test
  void aLyingProviderOfFourOnlyMakesItsMemberMissing() throws InterruptedException {
    Followers net = new Followers(FOUR, 4, 2);
    net.providers.get(3).forged = true;
    net.set(100, 120);
    net.run(7);
    net.assertDelivered(100);
    assertEquals(List.of(FOUR.member(3).key()), net.status(0).missingSigners());
    net.run(2);
    assertEquals(List.of(), net.status(0).missingSigners());
  }

  @Test
  void aProviderThatAlwaysLagsStillSharesBatches() throws InterruptedException {
    Followers net = new Followers(FOUR, 3, 3);
    for (int head = 10; head < 50; head++) {
      net.set(head, head);
      net.providers.get(2).finalized = head - 7;
      net.run(1);
    }
    assertTrue(net.delivered.size() >= 36, "delivered " + net.delivered.size());
    net.assertDelivered(net.delivered.size());
  }

  @Test
  void onlyMultiplesOfTheStepAreSigned() throws InterruptedException {
    Followers net = new Followers(FOUR, 3, 4);
    net.providers.forEach(
        each -> each.terms = new Provider.Terms(each.terms.genesis(), 4, each.terms.bridge()));
    net.set(2, 11);
    for (int poll = 0; poll < 4; poll++) {
      IntStream.range(0, 3).forEach(to -> net.send(3, to, Followers.claim(3, 7, Hash.ZERO)));
      net.poll();
    }
    assertEquals(8, net.worstEntry().orElseThrow().batch().block().number());
  }

  @Test
  void aRevertedFinalizedBlockStopsMessages() throws InterruptedException {
    Followers net = new Followers(FOUR, 4, 5);
    net.set(2, 4);
    net.run(2);
    net.providers.forEach(provider -> provider.forked = true);
    net.set(9, 12);
    net.run(5);
    net.assertDelivered(2);
    assertTrue(net.status(0).problem().orElseThrow().contains("reverted a finalized block"));
  }

  /** Faulty members name low blocks, and their leaders propose the shortest batch at once. */
  @Test
  @Tag("slow")
  void faultyMembersAndLeadersCannotExceedTheBound() throws InterruptedException {
    for (long seed = 0; seed < 24; seed++) {
      System.out.println("seed " + seed);
      Random random = new Random(seed);
      boolean seven = seed % 4 == 0;
      Followers net =
          new Followers(seven ? Samples.committee(1, 1, 1, 1, 1, 1, 1) : FOUR, seven ? 5 : 3, seed);
      int due = 17 + random.nextInt(40);
      boolean agree = seed % 2 == 1;
      net.set(agree ? due : due + 20, 0);
      net.providers.forEach(provider -> provider.finalized = due + random.nextInt(20));
      int rounds = 0;
      for (int polls = 0; net.delivered.size() < due; polls++) {
        assertTrue(polls < 3 + net.committee.size(), "no quorum with seed " + seed);
        for (int from = net.members.size(); from < net.committee.size(); from++) {
          for (int to = 0; to < net.members.size(); to++) {
            long low = net.delivered.size() + (seed % 3 == 0 ? random.nextInt(3) : seed % 3 - 1);
            net.send(from, to, Followers.claim(from, low, Hash.ZERO));
          }
        }
        net.poll();
        Optional<L1Entry> worst = net.worstEntry();
        if (worst.isPresent()) {
          int left = due - net.delivered.size();
          int least = agree || left >= 16 ? Math.min(16, left) : 1;
          assertTrue(worst.get().batch().messages().size() >= least, "seed " + seed);
          net.decide(worst.get());
          rounds++;
          polls = -1;
        }
      }
      assertTrue(rounds <= (due - 1) / 16 + 1 + (agree ? 0 : (due - 1) % 16), "seed " + seed);
      net.assertDelivered(net.delivered.size());
    }
  }

  @Test
  void aShorterBatchWithoutMessagesIsNeverSigned() throws InterruptedException {
    Followers net = new Followers(FOUR, 3, 6);
    net.set(5, 9);
    net.providers.get(2).dead = true;
    for (int poll = 0; poll < 9; poll++) {
      IntStream.range(0, 2).forEach(to -> net.send(3, to, Followers.claim(3, 0, Hash.ZERO)));
      net.poll();
    }
    assertEquals(5, net.worstEntry().orElseThrow().batch().messages().size());
  }

  @Test
  void invalidSignaturesAndFramesAreCountedAndDropped() throws InterruptedException {
    Followers net = new Followers(FOUR, 2, 7);
    net.set(1, 1);
    net.poll();
    Hash batch = Samples.batch(1, 0, 1).hash();
    net.send(3, 0, Followers.claim(3, 1, batch));
    net.send(3, 0, Followers.claim(2, 1, batch));
    net.send(2, 0, ByteBuffer.wrap(new byte[] {(byte) BatchSignature.MARK}));
    net.poll();
    assertEquals(3, net.status(0).dropped());
    assertEquals(Optional.empty(), net.honestEntry());
  }

  @Test
  void theMailboxKeepsLittleFromMembersAndNothingFromOthers() {
    Mailbox mailbox = new Mailbox();
    mailbox.advance(FOUR);
    for (int from = 3; from <= 4; from++) {
      for (int number = 0; number < 1_000; number++) {
        PeerId peer = Samples.KEYS.get(from).publicKey().toPeerId();
        mailbox.offer(peer, Followers.claim(from, number, Hash.ZERO));
      }
    }
    assertEquals(12, mailbox.from(FOUR.member(3).key()).size());
    assertEquals(List.of(999L), mailbox.numbers());
    IntStream.rangeClosed(0, Mailbox.POLLS).forEach(_ -> mailbox.advance(FOUR));
    assertEquals(List.of(), mailbox.numbers());
  }

  @Test
  void signaturesCountByKeyInTheBlocksCommittee() throws InterruptedException {
    Followers net = new Followers(FOUR, 3, 8);
    net.set(1, 1);
    net.poll();
    net.poll();
    List<Member> reversed = new ArrayList<>(FOUR.members());
    Collections.reverse(reversed);
    L1Entry entry =
        net.members.getFirst().entry(Optional.empty(), Committee.of(reversed)).orElseThrow();
    assertEquals(Set.of(1, 2, 3), entry.signatures().keySet());
    assertEquals(
        Optional.empty(),
        net.members.getFirst().entry(Optional.empty(), Samples.committee(1, 1, 1, 1, 1)));
    assertEquals(
        Optional.empty(),
        net.members.getFirst().entry(Optional.of(entry.batch().position()), FOUR));
  }

  @Test
  void aBatchThatNoLeaderIncludesIsReported() throws InterruptedException {
    Followers net = new Followers(FOUR, 3, 9);
    for (int poll = 0; poll < 17; poll++) {
      net.poll();
      assertTrue(poll > 14 || net.status(0).problem().isEmpty());
    }
    assertTrue(net.status(0).problem().orElseThrow().contains("no block has it"));
    net.run(2);
    assertEquals(Optional.empty(), net.status(0).problem());
  }
}
