package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes a rollup's inputs on a node. It needs no HotShot connection. What the node has already
 * executed is passed over, so inputs may start at any earlier block. One thread at a time uses it.
 */
public final class ChainBuilder {
  private static final Logger LOG = LoggerFactory.getLogger(ChainBuilder.class);

  /** The maximum number of empty blocks in one request, so that it ends well within a timeout. */
  private static final int LONGEST_RUN = 64;

  private final RollupNode node;
  private final Optional<BlockNode> blocks;
  private final long chainId;
  private final Observer observer;

  private boolean open;
  private boolean rewound;
  private long head;

  /** The node's cursor. */
  private Position stored = Position.START;

  /** The last entry that was executed or skipped. */
  private Position done = Position.START;

  /** The outcomes of a block that may have been added although the call failed. */
  private List<BlockRule.Outcome> unconfirmed = List.of();

  /** Is told of new blocks first, and then of their transactions. */
  interface Observer {
    /** Called when the last block has changed. */
    default void head(long number) {}

    /** As {@link FeedListener#ordered}. */
    default void ordered(SignedTransaction transaction, Optional<Skip> skipped) {}
  }

  /** Creates a builder. The node's setup is checked on first use and after each failure. */
  public ChainBuilder(RollupNode node, long chainId) {
    this(node, chainId, new Observer() {});
  }

  ChainBuilder(RollupNode node, long chainId, Observer observer) {
    this.node = node;
    this.blocks = node instanceof BlockNode able ? Optional.of(able) : Optional.empty();
    this.chainId = chainId;
    this.observer = observer;
  }

  /** Returns the number of the node's last block; 0 for a node with only the two methods. */
  public long head() {
    return head;
  }

  /**
   * Returns whether the node has lost blocks. This builder then fails for good; a new one must be
   * given the inputs from the node's new position.
   */
  public boolean rewound() {
    return rewound;
  }

  /**
   * Executes the next inputs.
   *
   * @throws IOException if the node failed; call again with the same inputs, unless {@link
   *     #rewound}
   */
  public void execute(Inputs inputs) throws IOException {
    attempt(() -> {
      if (inputs.terms().isPresent() && blocks.isPresent()) {
        inBlocks(blocks.get(), inputs, inputs.terms().get());
      } else {
        oneByOne(inputs);
      }
    });
  }

  /** Checks that the node is there and has lost nothing, and returns its cursor. */
  Position check() throws IOException {
    attempt(() -> {
      if (blocks.isPresent()) {
        blocks.get().check();
      } else {
        resume(node.position(), 0);
      }
    });
    return stored;
  }

  private interface Step {
    void run() throws IOException;
  }

  private void attempt(Step step) throws IOException {
    boolean wasOpen = open;
    open = false;
    if (!wasOpen && blocks.isPresent()) {
      blocks.get().open(chainId);
      resume(blocks.get().tip().position(), blocks.get().tip().number());
    } else if (!wasOpen) {
      resume(node.position(), 0);
    }
    step.run();
    open = true;
  }

  private void resume(Position cursor, long number) throws IOException {
    rewound |= cursor.compareTo(stored) < 0 || number < head;
    if (rewound) {
      throw new IOException("the rollup node has lost blocks; it was restarted or rewound");
    }
    moved();
    if (!unconfirmed.isEmpty() && cursor.compareTo(last(unconfirmed)) >= 0) {
      report(unconfirmed);
    }
    unconfirmed = List.of();
    stored = cursor;
    done = cursor.compareTo(done) > 0 ? cursor : done;
  }

  private void oneByOne(Inputs inputs) throws IOException {
    for (Inputs.Entry entry : remaining(inputs)) {
      unconfirmed = List.of(new BlockRule.Outcome(entry, Optional.empty()));
      Optional<Skip> skip =
          node.execute(entry.transaction(), entry.position(), inputs.timeSeconds());
      stored = skip.isEmpty() ? entry.position() : stored;
      moved();
      report(List.of(new BlockRule.Outcome(entry, skip)));
    }
    if (inputs.activation().isPresent()
        && blocks.isPresent()
        && blocks.get().tip().start().isEmpty()) {
      if (stored.height() > inputs.height()) {
        throw new IOException(pastActivation(inputs.height()));
      }
      blocks.get().activate(inputs.activation().get(), time(blocks.get(), inputs));
      moved();
    }
  }

  private void inBlocks(BlockNode chain, Inputs inputs, Terms terms) throws IOException {
    if (!chain.tip().start().map(it -> it.activation().terms()).equals(Optional.of(terms))) {
      throw new IOException(
          "the rollup node lacks this rollup's activation of rules 2; restart it without state");
    }
    // Only later inputs can have added that block. What these inputs skipped must stay skipped,
    // although the base fee has fallen since.
    if (chain.tip().idle() && chain.tip().timeSeconds() >= inputs.timeSeconds()) {
      return;
    }
    long due = (inputs.timeSeconds() - 1 - chain.tip().timeSeconds()) / terms.blockSeconds();
    for (; due > 0; due -= LONGEST_RUN) {
      chain.addEmpty((int) Math.min(due, LONGEST_RUN));
      moved();
    }
    List<Inputs.Entry> left = remaining(inputs);
    while (!left.isEmpty()) {
      List<BlockRule.Outcome> outcomes =
          BlockRule.nextBlock(left, chain, chain.tip().baseFee(), chain.tip().gasLimit());
      List<SignedTransaction> included =
          outcomes.stream()
              .filter(it -> it.skip().isEmpty())
              .map(it -> it.entry().transaction())
              .toList();
      if (!included.isEmpty()) {
        unconfirmed = outcomes;
        chain.add(included, last(outcomes), time(chain, inputs));
        moved();
      }
      report(outcomes);
      left = left.subList(outcomes.size(), left.size());
    }
  }

  private static String pastActivation(long height) {
    return "the rollup node was fed under rules 1 after the activation of rules 2 at HotShot height "
        + height
        + "; restart it without state";
  }

  private static long time(BlockNode chain, Inputs inputs) {
    return Math.max(inputs.timeSeconds(), chain.tip().timeSeconds());
  }

  private List<Inputs.Entry> remaining(Inputs inputs) {
    return inputs.transactions().stream().filter(it -> it.position().compareTo(done) > 0).toList();
  }

  private static Position last(List<BlockRule.Outcome> outcomes) {
    return outcomes.getLast().entry().position();
  }

  private void moved() {
    if (blocks.isPresent()) {
      stored = blocks.get().tip().position();
      head = blocks.get().tip().number();
      observer.head(head);
    }
  }

  private void report(List<BlockRule.Outcome> outcomes) {
    unconfirmed = List.of();
    done = last(outcomes);
    for (BlockRule.Outcome outcome : outcomes) {
      Inputs.Entry entry = outcome.entry();
      if (outcome.skip().isPresent() && LOG.isDebugEnabled()) {
        String reason = outcome.skip().get().reason();
        LOG.debug("skipping {} at {}: {}", entry.transaction().hash(), entry.position(), reason);
      }
      observer.ordered(entry.transaction(), outcome.skip());
    }
  }
}
