package io.hotshot4j.engine;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Rules;
import io.hotshot4j.l1.L1Source;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A source with entries for the keys of {@link DrivenMember}, which records the positions. */
final class Batches implements L1Source {
  static final Bytes INBOX = Bytes.ofHex("1b".repeat(20));

  /** Accepts what {@link #sign} returns. */
  static final Verifier VERIFIER =
      new Verifier() {
        @Override
        public boolean verify(PublicKey key, Statement statement, Signature signature) {
          return signature.equals(sign(key, statement));
        }

        @Override
        public boolean isValidKey(PublicKey key) {
          return true;
        }
      };

  final List<Optional<L1Position>> decided = new CopyOnWriteArrayList<>();

  /** Offered whenever it is valid. */
  volatile Optional<L1Entry> next = Optional.empty();

  private final Genesis genesis;

  Batches(Genesis genesis) {
    this.genesis = genesis;
  }

  private static Signature sign(PublicKey key, Statement statement) {
    return new Signature(
        Bytes.ofHex(key.encoded().toHex() + "%064x".formatted(statement.hashCode())));
  }

  static L1Message deposit(long index, Bytes to, long gwei) {
    return new L1Message(index, INBOX, 0, gwei, to);
  }

  /** Returns the entry of an L1 block, with the signatures of three members. */
  L1Entry signed(long number, long first, L1Message... messages) {
    L1Batch batch =
        new L1Batch(INBOX, new L1Block(number, Hash.ZERO, number), first, List.of(messages));
    SortedMap<Integer, Signature> signatures = new TreeMap<>();
    for (int i = 0; i < 3; i++) {
      signatures.put(
          i, sign(genesis.committee().member(i).key(), batch.statement(genesis.domain())));
    }
    return new L1Entry(batch, signatures);
  }

  L1Entry offer(long number, long first, L1Message... messages) {
    L1Entry entry = signed(number, first, messages);
    next = Optional.of(entry);
    return entry;
  }

  Optional<L1Position> last() {
    return decided.getLast();
  }

  @Override
  public Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee) {
    L1Rules rules = new L1Rules(genesis, VERIFIER);
    return next.filter(entry -> rules.objectionTo(entry, parent, committee).isEmpty());
  }

  @Override
  public void onDecided(Optional<L1Position> position) {
    decided.add(position);
  }
}
