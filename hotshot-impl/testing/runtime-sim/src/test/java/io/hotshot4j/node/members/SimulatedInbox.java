package io.hotshot4j.node.members;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.sim.kit.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An inbox on L1 whose batches any quorum of the sample members signs. */
public final class SimulatedInbox implements L1Source {
  static final Bytes ADDRESS = Bytes.ofHex("0x" + "1b".repeat(20));

  public final List<L1Message> messages = new ArrayList<>();

  /** Every entry that was handed out, for replays. */
  final List<L1Entry> issued = new ArrayList<>();

  /** The finalized block, which has all messages; 0 before the deployment. */
  long finalized;

  boolean isDown;

  private final Genesis genesis;
  private final List<KeyPair> keys;

  public SimulatedInbox(Genesis genesis, List<KeyPair> keys) {
    this.genesis = genesis;
    this.keys = keys;
  }

  /** Sends up to 40 messages, which often equal each other and clients' transactions. */
  public void sendSome(Dice dice) {
    for (int i = dice.below(dice.chance(0.3) ? 41 : 4); i > 0; i--) {
      long namespace = dice.pick(List.of(0L, 7L, 7L, 8L, -1L, L1Entry.NAMESPACE));
      Bytes data = dice.chance(0.02) ? Bytes.wrap(new byte[L1Message.MAX_DATA_BYTES]) : data(dice);
      messages.add(new L1Message(messages.size(), ADDRESS, namespace, 0, data));
    }
    finalized++;
  }

  static Bytes data(Dice dice) {
    return Bytes.ofUtf8("data " + dice.below(dice.chance(0.5) ? 3 : 1000));
  }

  L1Batch batch(long first) {
    int end = (int) Math.min(messages.size(), first + L1Batch.MAX_MESSAGES);
    L1Block block = new L1Block(finalized, Hash.ZERO, finalized);
    return new L1Batch(ADDRESS, block, first, messages.subList((int) first, end));
  }

  public boolean hasNews(Optional<L1Position> parent) {
    return !isDown
        && finalized > 0
        && parent
            .filter(it -> it.block().number() == finalized && it.next() == messages.size())
            .isEmpty();
  }

  L1Entry signed(L1Batch batch, Committee committee, long stake) {
    Statement statement = batch.statement(genesis.domain());
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    long signed = 0;
    for (int i = 0; signed < stake; i++) {
      signed += committee.member(i).stake();
      KeyPair key = keys.get(Ed25519.publicKeys(keys).indexOf(committee.member(i).key()));
      signatures.put(i, Ed25519.signer(key).sign(statement).toCompletableFuture().join());
    }
    return new L1Entry(batch, signatures);
  }

  @Override
  public Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
    if (!hasNews(parent)) {
      return Optional.empty();
    }
    issued.add(
        signed(batch(parent.map(L1Position::next).orElse(0L)), committee, committee.quorum()));
    return Optional.of(issued.getLast());
  }
}
