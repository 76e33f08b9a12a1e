package io.hotshot4j.examples.l2adaptor.setup;

import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.Approval;
import io.hotshot4j.examples.l2adaptor.chain.Derivation;
import io.hotshot4j.examples.l2adaptor.chain.Message;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Finds out from its namespace which rules a rollup has, and activates rules 2. */
public final class Activator {
  /** How many blocks HotShot may be short of the first height for an activation to be tried. */
  private static final int MAX_BLOCKS_AHEAD = 20;

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RESUBMIT_AFTER = Duration.ofSeconds(10);
  private static final Duration ACTIVATION_TIMEOUT = Duration.ofMinutes(2);

  private final HotShotClient hotshot;
  private final RollupId rollup;
  private final boolean chainIdIsKnown;
  private final Derivation derivation;

  /** The first height that has not been read. */
  private long next;

  /**
   * Creates an activator.
   *
   * @param chainId the rollup's chain id; if empty, the namespace, unless the namespace has
   *     transactions for another chain
   * @param contract the rollup's contract, if it has been deployed
   */
  public Activator(
      HotShotClient hotshot,
      long namespace,
      Optional<Long> chainId,
      long firstHeight,
      Optional<EthereumAddress> contract) {
    this.hotshot = hotshot;
    this.rollup =
        new RollupId(
            hotshot.genesis().hash(), namespace, chainId.orElse(namespace), firstHeight, contract);
    this.chainIdIsKnown = chainId.isPresent();
    this.derivation = new Derivation(rollup, new Rules(rollup.chainId()), Stage.NEW);
    this.next = firstHeight;
  }

  /** Reads the namespace up to HotShot's latest block, and returns the stage there. */
  public Stage stage() throws IOException, InterruptedException {
    long height = hotshot.height();
    try (NamespaceStream stream = hotshot.stream(rollup.namespace(), next)) {
      while (next <= height && derivation.stage().activation().isEmpty()) {
        read(stream.next(READ_TIMEOUT).orElseThrow(this::unreadable));
      }
    }
    return derivation.stage();
  }

  /** Returns whether the rollup is known to be new, after reading for at most 30 seconds. */
  public boolean isNew() throws IOException, InterruptedException {
    long height = hotshot.height();
    long end = System.nanoTime() + READ_TIMEOUT.toNanos();
    try (NamespaceStream stream = hotshot.stream(rollup.namespace(), next)) {
      while (next <= height && derivation.stage().equals(Stage.NEW)) {
        long left = end - System.nanoTime();
        Optional<NamespaceBlocks> blocks =
            left > 0 ? stream.next(Duration.ofNanos(left)) : Optional.empty();
        if (blocks.isEmpty()) {
          return false;
        }
        read(blocks.get());
      }
    } catch (ClientException _) {
      return false;
    }
    return derivation.stage().equals(Stage.NEW);
  }

  private IOException unreadable() {
    return new IOException(
        "no HotShot node returned block "
            + next
            + " within "
            + READ_TIMEOUT.toSeconds()
            + " s: use a node that has not pruned it or, for a new rollup, a later --first-height");
  }

  /** Returns whether HotShot is near enough to the first height for {@link #activate}. */
  public boolean isWithinReach() {
    return rollup.firstHeight() - hotshot.height() <= MAX_BLOCKS_AHEAD;
  }

  /** Submits a heartbeat, which fails if the nodes would not accept an activation either. */
  public void checkAccess() {
    hotshot.submit(rollup.namespace(), new Message.Heartbeat(salt()).encoded());
  }

  /**
   * Submits activations until one is accepted, which may be someone else's.
   *
   * @return the stage; without an activation if one needs an approval and none is given
   */
  public Stage activate(Terms terms, Optional<Approval> approval)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + ACTIVATION_TIMEOUT.toNanos();
    // An activation below the first height does not count. Seeing it decided prompts the next one.
    next = Math.min(next, hotshot.height() + 1);
    try (NamespaceStream stream = hotshot.stream(rollup.namespace(), next)) {
      while (derivation.stage().activation().isEmpty()
          && (approval.isPresent() || !derivation.stage().used())) {
        if (System.nanoTime() - end > 0) {
          throw new IOException(
              "HotShot did not decide the activation within "
                  + ACTIVATION_TIMEOUT.toSeconds()
                  + " s; it may still do so");
        }
        Message request = new Message.Activate(salt(), terms, approval);
        await(stream, hotshot.submit(rollup.namespace(), request.encoded()));
      }
    }
    return derivation.stage();
  }

  private void await(NamespaceStream stream, Hash submitted)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + RESUBMIT_AFTER.toNanos();
    for (long left = RESUBMIT_AFTER.toNanos(); left > 0; left = end - System.nanoTime()) {
      Optional<NamespaceBlocks> blocks = stream.next(Duration.ofNanos(left));
      if (blocks.isPresent()) {
        read(blocks.get());
        if (blocks.get().transactions().stream().anyMatch(it -> it.hash().equals(submitted))) {
          return;
        }
      }
    }
  }

  /** Only the stage matters here, so envelopes that cannot change it are not verified. */
  private void read(NamespaceBlocks blocks) throws IOException {
    for (OrderedTransaction envelope : blocks.transactions()) {
      boolean isNew = derivation.stage().equals(Stage.NEW);
      if (isNew && !chainIdIsKnown && envelope.height() >= rollup.firstHeight()) {
        requireAssumedChain(envelope);
      }
      if (isNew || (derivation.stage().used() && Message.isOne(envelope.payload()))) {
        derivation.read(List.of(envelope));
      }
    }
    next = blocks.until();
  }

  private void requireAssumedChain(OrderedTransaction envelope) throws IOException {
    long chainId;
    try {
      chainId =
          SignedTransaction.decode(Envelope.decode(envelope.payload()).transaction())
              .transaction()
              .chainId();
    } catch (DecodeException _) {
      return;
    }
    if (chainId != rollup.chainId()) {
      throw new IOException(
          "namespace %s has a transaction for chain %d at height %d: set --chain-id to the rollup's"
              .formatted(Long.toUnsignedString(rollup.namespace()), chainId, envelope.height()));
    }
  }

  private static long salt() {
    return ThreadLocalRandom.current().nextLong();
  }
}
