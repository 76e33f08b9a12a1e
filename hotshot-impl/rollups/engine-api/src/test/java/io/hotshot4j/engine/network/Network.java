package io.hotshot4j.engine.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.engine.scripted.Quirk;
import io.hotshot4j.engine.scripted.ToyBlock;
import io.hotshot4j.engine.scripted.Transactions;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Four running members. Every wait fails as soon as one of the {@link Invariants} is broken. */
final class Network implements AutoCloseable {
  private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(90);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  final Settings settings;
  final MemoryNetwork links = MemoryNetwork.create();
  final List<Member> members = new ArrayList<>();
  final Genesis genesis;
  final Invariants invariants;
  private long nonce;

  /** Empty if the members do not follow L1. */
  final Optional<L1Source> l1;

  Network(Settings settings) {
    this(settings, Genesis.DEFAULT_MAX_BLOCK_BYTES);
  }

  Network(Settings settings, int maxBlockBytes) {
    this(settings, maxBlockBytes, _ -> Optional.empty());
  }

  Network(Settings settings, int maxBlockBytes, Function<Genesis, Optional<L1Source>> source) {
    this.settings = settings;
    for (Set<Quirk> quirks : settings.quirks()) {
      members.add(new Member(this, members.size(), quirks));
    }
    Hash first = members.getFirst().client.genesisHash();
    List<PublicKey> keys = members.stream().map(member -> member.key.publicKey()).toList();
    genesis =
        Genesis.of(Committee.ofEqualStake(keys))
            .withInitialState(first)
            .withMaxBlockBytes(maxBlockBytes);
    invariants = new Invariants(first);
    l1 = source.apply(genesis);
    members.forEach(Member::found);
  }

  Member member(int index) {
    return members.get(index);
  }

  List<Member> without(Member member) {
    return members.stream().filter(other -> other.index != member.index).toList();
  }

  /** Sends a new transaction to one client. */
  Bytes send(Member member) {
    Bytes transaction = Transactions.transfer(nonce++);
    member.client.send(transaction);
    return transaction;
  }

  /** Waits until some members have finalized more blocks, and checks their clients' chains. */
  void awaitBlocks(List<Member> some, int count) {
    long target = invariants.decided() + count;
    for (Member member : some) {
      await(
          member + " finalizes block " + target,
          () -> {
            assertEquals(Optional.empty(), member.failure());
            return member.client.finalized().number() >= target;
          });
      assertTrue(member.client.safe().number() >= target, member + " has a lower safe block");
      for (ToyBlock block : member.client.chain()) {
        assertTrue(invariants.isDecided(block), () -> member + " has the undecided " + block);
      }
    }
  }

  /** Waits until all members follow the chain, and some of them have voted for a new block. */
  void awaitRecovery(List<Member> voters) {
    long before = invariants.decided();
    awaitBlocks(members, 1);
    for (Member member : voters) {
      await(member + " votes", () -> member.voted.get() > before);
    }
  }

  Throwable awaitFailure(Member member) {
    await(member + " stops", () -> member.failure().isPresent());
    return member.failure().orElseThrow();
  }

  void await(String what, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      invariants.check();
      assertTrue(
          System.nanoTime() - start < LIMIT_NANOS,
          () -> "waited in vain until " + what + members.stream().map(Network::describe).toList());
      LockSupport.parkNanos(POLL_NANOS);
    }
    invariants.check();
  }

  private static String describe(Member member) {
    return "\n" + member.status() + " " + member.run().node.status();
  }

  @Override
  public void close() {
    members.forEach(Member::stop);
    members.forEach(member -> member.client.close());
    invariants.check();
  }
}
