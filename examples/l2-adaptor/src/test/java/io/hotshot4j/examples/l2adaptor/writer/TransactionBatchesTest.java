package io.hotshot4j.examples.l2adaptor.writer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.adaptor.internal.RollupTransactionScan;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.Activation;
import io.hotshot4j.examples.l2adaptor.chain.Derivation;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.Message;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What phase 1 posts, and that a reader gets the rollup's inputs back from it. */
class TransactionBatchesTest {
  private static final Wallet WALLET = new Wallet(3);
  private static final Rules RULES = new Rules(Wallet.CHAIN);
  private static final RollupId ID = new RollupId(Hash.ZERO, 7, Wallet.CHAIN, 1, Optional.empty());
  private static final Terms TERMS = new Terms(WALLET.address(), 3);
  private static final Bytes ACTIVATE = new Message.Activate(0, TERMS, Optional.empty()).encoded();
  private static final Bytes HEARTBEAT = new Message.Heartbeat(0).encoded();
  private static final Stage ACTIVE = Stage.active(new Activation(1, 10, TERMS));

  private final List<OrderedTransaction> decided = new ArrayList<>();
  private final List<Long> readHeights = new ArrayList<>();
  private final List<Part> posted = new ArrayList<>();
  private long height;
  private long reached = Long.MAX_VALUE;
  private Optional<Stage> stage = Optional.of(ACTIVE);

  private record Part(long height, int number, Bytes data) {}

  private static Bytes transfer(long nonce, int length) {
    return WALLET
        .transfer(Wallet.CHAIN, nonce, 1, 5_000_000, Bytes.wrap(new byte[length]))
        .encoded();
  }

  private static Bytes single(long nonce) {
    return new Envelope(0, transfer(nonce, 0)).encoded();
  }

  private static Bytes bundle(Bytes... transactions) {
    return new Message.Bundle(0, List.of(transactions)).encoded();
  }

  private void decide(Bytes... envelopes) {
    height++;
    for (int i = 0; i < envelopes.length; i++) {
      decided.add(new OrderedTransaction(height, i, 10_000 * height, envelopes[i], Hash.ZERO));
    }
  }

  /** Its source returns two blocks at a time. */
  private TransactionBatches batches(boolean release2) {
    RollupTransactionScan.Source source =
        (from, more) -> {
          for (long next = from; more.test(range(next, Math.min(next + 2, height + 1))); ) {
            next += 2;
          }
        };
    return new TransactionBatches(
        source, () -> height, ID, () -> Math.min(reached, height + 1), () -> stage, release2);
  }

  private NamespaceBlocks range(long from, long until) {
    assertTrue(from < until, "block " + from + " is not decided");
    readHeights.add(from);
    return new NamespaceBlocks(
        from,
        until,
        decided.stream().filter(it -> it.height() >= from && it.height() < until).toList());
  }

  /** Makes one call, as the contract takes it; returns whether there was one. */
  private boolean write(TransactionBatches batches) throws IOException, InterruptedException {
    Part last = posted.isEmpty() ? new Part(1, -1, Bytes.EMPTY) : posted.getLast();
    Optional<Batches.Batch> batch = batches.next(last.height(), last.number() + 1);
    if (batch.isPresent()) {
      Bytes words = batch.get().call().slice(4, batch.get().call().length() - 4);
      for (int i = 0; i < Contract.number(words, 3); i++) {
        int at = 4 + (int) Contract.number(words, 4 + i) / 32;
        Bytes data = words.slice(32 * (at + 4), (int) Contract.number(words, at + 3));
        posted.add(
            new Part(Contract.number(words, at), (int) Contract.number(words, at + 1), data));
      }
    }
    return batch.isPresent();
  }

  private List<Inputs> read(List<Part> parts) throws DecodeException {
    BlockData.Reader reader = new BlockData.Reader(RULES);
    List<Inputs> blocks = new ArrayList<>();
    for (Part part : parts) {
      reader.add(part.height(), part.data()).ifPresent(blocks::add);
    }
    return blocks;
  }

  private List<Inputs> expected(long... heights) {
    List<Inputs> all = new Derivation(ID, RULES, Stage.NEW).read(decided);
    List<Inputs> chosen = new ArrayList<>();
    for (long wanted : heights) {
      chosen.add(all.get((int) wanted - 1));
    }
    return chosen;
  }

  @Test
  void onlyATransactionCausesACallAndBringsTheActivationAlong() throws Exception {
    TransactionBatches batches = batches(false);
    decide(ACTIVATE);
    decide(HEARTBEAT, Bytes.ofUtf8("nonsense"));
    assertEquals(false, write(batches));
    decide(bundle(transfer(0, 0), Bytes.ofUtf8("nonsense"), transfer(1, 0)), single(2));
    decide(HEARTBEAT);
    readHeights.clear();
    assertTrue(write(batches));
    assertEquals(List.of(3L), readHeights, "idle blocks are read once");
    assertEquals(false, write(batches));
    assertEquals(expected(1, 3), read(posted));

    posted.clear();
    assertTrue(write(batches), "L1 has lost the call");
    assertEquals(expected(1, 3), read(posted));
  }

  @Test
  void anotherWriterContinuesInTheMiddleOfABlock() throws Exception {
    decide(ACTIVATE);
    int longest = Rules.MAX_BYTES - (transfer(0, 90_000).length() - 90_000) - 1;
    decide(bundle(transfer(0, longest), transfer(1, longest)));
    decide(single(2));
    while (write(batches(false))) {
      assertTrue(posted.size() <= 5);
    }
    assertEquals(expected(1, 2, 3), read(posted));
    assertEquals(3, batches(false).parts(2));
    assertEquals(expected(1), read(posted.subList(0, 3)), "an incomplete block is not used");
    posted.remove(3);
    assertThrows(DecodeException.class, () -> read(posted));
  }

  @Test
  void underRules1OnlyWhatTheFeedHasReachedIsPosted() throws Exception {
    TransactionBatches batches = batches(false);
    decide(HEARTBEAT, bundle(transfer(0, 0)), single(0));
    decide(ACTIVATE, single(1));
    stage = Optional.empty();
    assertEquals(false, write(batches));
    stage = Optional.of(Stage.USED);
    reached = 2;
    assertTrue(write(batches));
    assertEquals(expected(1), read(posted));
    assertEquals(Integer.MAX_VALUE, batches.parts(2));
    reached = 3;
    assertTrue(write(batches));
    assertEquals(expected(1, 2), read(posted));
    assertEquals(2, read(posted).getFirst().transactions().getFirst().position().index());
  }

  @Test
  void aContractOfRelease2GetsWholeTransactionsAndNothingElse() throws Exception {
    decide(ACTIVATE);
    decide(bundle(transfer(0, 60_000), transfer(1, 0), transfer(2, 60_000)));
    TransactionBatches batches = batches(true);
    assertTrue(write(batches));
    assertTrue(write(batches), "the second part needs another call");
    Bytes first = new CanonicalWriter(0).bytes(transfer(0, 60_000)).bytes(transfer(1, 0)).toBytes();
    Bytes second = new CanonicalWriter(0).bytes(transfer(2, 60_000)).toBytes();
    assertEquals(List.of(new Part(2, 0, first), new Part(2, 1, second)), posted);
    String problem = assertThrows(DecodeException.class, () -> read(posted)).getMessage();
    assertTrue(String.valueOf(problem).contains("release 2"), problem);
  }
}
