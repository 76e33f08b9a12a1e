package io.hotshot4j.runtime.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.TraceEvent;
import io.hotshot4j.core.TraceEvent.EntryReason;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.context.Contexts;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.forwarding.TransactionForwarder;
import io.hotshot4j.runtime.internal.loop.VoteBackpressure;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.storage.MemoryStorage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Effects change the node's behaviour without any trace event, and trace events never do. */
class EffectRunnerTest {
  private static final KeyPair KEY = Ed25519.insecureKeyPair(0);
  private static final Genesis GENESIS =
      Genesis.of(Committee.ofEqualStake(List.of(KEY.publicKey())));
  private static final View FIRST = new View(1);

  /** Has no valid proof, so it passes only if it is trusted. */
  private static final QuorumCertificate UNPROVEN =
      new QuorumCertificate(Hash.ZERO, FIRST, Epoch.FIRST, SignerSet.of(0), Bytes.EMPTY);

  private final List<Throwable> failures = new ArrayList<>();
  private final NodeContext node = Contexts.of(GENESIS, KEY, MemoryStorage.create(), failures::add);
  private final TransactionPool pool =
      node.components().newPool(node.epochs().current(), node.scheduling());
  private final CertificateVerifier certificates = node.epochs().current().certificates();
  private final EffectRunner runner = runner();

  @SuppressWarnings("NullAway") // The parts that these effects must not touch.
  private EffectRunner runner() {
    var forwarder =
        new TransactionForwarder(
            Membership.of(GENESIS),
            pool,
            null,
            KEY.publicKey().toPeerId(),
            1,
            false,
            () -> 0,
            null);
    var votes = new VoteBackpressure(null, () -> 0, Duration.ZERO, BlockHeight.GENESIS);
    return new EffectRunner(node, null, null, null, votes, null, forwarder, null, null, null, null);
  }

  @AfterEach
  void close() {
    node.lifecycle().closers().closeAll();
  }

  private void trace(TraceEvent event) {
    runner.execute(new Effect.Trace(event));
  }

  /** Puts a pending transaction into an undecided block of the first view. */
  private void propose() {
    Transaction transaction = Transaction.ofUtf8("text");
    pool.submit(transaction);
    pool.onAccepted(
        Block.extending(GENESIS.block().leaf(), FIRST, Epoch.FIRST, GENESIS.header()),
        Payload.of(List.of(transaction)));
    assertEquals(0, pool.proposable());
  }

  @Test
  void onlyTheEffectTrustsACertificate() {
    trace(new TraceEvent.QcFormed(UNPROVEN));
    assertEquals(Optional.empty(), certificates.verified(UNPROVEN));
    runner.execute(new Effect.TrustQc(UNPROVEN));
    assertEquals(Optional.of(UNPROVEN), certificates.verified(UNPROVEN));
  }

  @Test
  void onlyTheEffectReleasesTheTransactionsOfAFailedView() {
    runner.execute(new Effect.EnterView(FIRST, true));
    propose();
    trace(new TraceEvent.ViewEntered(new View(2), 0, EntryReason.TC));
    assertEquals(0, pool.proposable());
    // View 1 is released only if the runner still takes it for the current one.
    runner.execute(new Effect.EnterView(new View(5), false));
    assertEquals(1, pool.proposable());
  }

  @Test
  void aCertifiedViewKeepsItsTransactions() {
    runner.execute(new Effect.EnterView(FIRST, true));
    propose();
    runner.execute(new Effect.EnterView(new View(2), true));
    assertEquals(0, pool.proposable());
  }

  @Test
  void onlyTheEffectStopsTheNode() {
    trace(new TraceEvent.Forgotten("vote", new View(7), FIRST));
    assertEquals(List.of(), failures);
    runner.execute(new Effect.Halt("vote", new View(7), FIRST));
    assertEquals(1, failures.size());
    String message = String.valueOf(failures.getFirst().getMessage());
    assertTrue(message.contains("view 7") && message.contains("rolled back"), message);
  }
}
