package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Stands in for L1 and the followers in tests, by signing with the members' keys. Thread-safe. */
public final class SimulatedL1Inbox implements L1Source {
  private static final Bytes ADDRESS = Bytes.wrap(new byte[20]);

  private final SigningDomain domain;
  private final List<Signer> signers;
  private final List<L1Message> messages = new ArrayList<>();

  /** Creates an empty inbox. The signers must answer at once. */
  public SimulatedL1Inbox(Genesis genesis, List<Signer> signers) {
    this.domain = genesis.domain();
    this.signers = List.copyOf(signers);
  }

  /** Adds the message that a function returns for the next index, and returns it. */
  public synchronized L1Message send(LongFunction<L1Message> byIndex) {
    L1Message message = byIndex.apply(messages.size());
    if (message.index() != messages.size()) {
      throw new IllegalArgumentException(
          "L1 message %d must have that index, not %d".formatted(messages.size(), message.index()));
    }
    messages.add(message);
    return message;
  }

  /**
   * Returns a signed batch of the messages after the parent's position, or empty if there are none.
   * Each message has a simulated L1 block of its own, numbered from 1, with timestamp 0.
   */
  @Override
  public synchronized Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
    int first = Math.toIntExact(parent.map(L1Position::next).orElse(0L));
    int next = Math.min(messages.size(), first + L1Batch.MAX_MESSAGES);
    if (next <= first) {
      return Optional.empty();
    }
    L1Block block = new L1Block(next, Sha256.hash(Bytes.ofLong(next)), 0);
    return Optional.of(
        signed(new L1Batch(ADDRESS, block, first, messages.subList(first, next)), committee));
  }

  /** Returns a batch with the signatures of those signers that are members. */
  public L1Entry signed(L1Batch batch, Committee committee) {
    Statement statement = batch.statement(domain);
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (Signer signer : signers) {
      committee
          .indexOf(signer.publicKey())
          .ifPresent(member ->
              signatures.put(member, signer.sign(statement).toCompletableFuture().join()));
    }
    return new L1Entry(batch, signatures);
  }
}
