package io.hotshot4j.examples.l2adaptor.chain;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Envelope;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.feed.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the envelopes of a namespace into the rollup's inputs, block by block. */
public final class Derivation {
  private static final Logger LOG = LoggerFactory.getLogger(Derivation.class);

  private final RollupId rollup;
  private final Rules rules;
  private Stage stage;
  private Optional<EthereumAddress> unverifiedUpgrade = Optional.empty();

  /** Creates a derivation that continues from a stage. */
  public Derivation(RollupId rollup, Rules rules, Stage stage) {
    this.rollup = rollup;
    this.rules = rules;
    this.stage = stage;
  }

  /** Returns the stage after the blocks that were read. */
  public Stage stage() {
    return stage;
  }

  /**
   * Returns the contract of the last upgrade that was skipped because this rollup's contract is
   * unknown. If it is the rollup's contract, the derived chain is wrong from there on.
   */
  public Optional<EthereumAddress> unverifiedUpgrade() {
    return unverifiedUpgrade;
  }

  /**
   * Reads the namespace's transactions of the next whole blocks. Blocks of which the namespace has
   * nothing, and those below the first height, give no inputs.
   */
  public List<Inputs> read(List<OrderedTransaction> ordered) {
    List<Inputs> blocks = new ArrayList<>();
    int from = 0;
    for (int until = 1; until <= ordered.size(); until++) {
      long height = ordered.get(from).height();
      if (until == ordered.size() || ordered.get(until).height() != height) {
        if (height >= rollup.firstHeight()) {
          blocks.add(block(ordered.subList(from, until)));
        }
        from = until;
      }
    }
    return blocks;
  }

  private Inputs block(List<OrderedTransaction> envelopes) {
    long height = envelopes.getFirst().height();
    long time = envelopes.getFirst().timestampMillis() / 1000;
    Optional<Terms> terms =
        stage.activation().filter(since -> since.height() < height).map(Activation::terms);
    List<Inputs.Entry> entries = new ArrayList<>();
    for (OrderedTransaction envelope : envelopes) {
      try {
        if (terms.isPresent()) {
          for (Bytes raw : unpack(envelope.payload())) {
            valid(raw, height)
                .ifPresent(
                    it -> entries.add(new Inputs.Entry(new Position(height, entries.size()), it)));
          }
        } else if (!Message.isOne(envelope.payload())) {
          SignedTransaction transaction = rules.read(envelope.payload());
          entries.add(new Inputs.Entry(new Position(height, envelope.index()), transaction));
          stage = stage.activation().isPresent() ? stage : Stage.USED;
        } else if (Message.decode(envelope.payload()) instanceof Message.Activate request
            && mayActivate(request)) {
          stage = Stage.active(new Activation(height, time, request.terms()));
        }
      } catch (DecodeException e) {
        LOG.debug("skipping envelope {} at height {}: {}", envelope.hash(), height, e.getMessage());
      }
    }
    return new Inputs(
        height, time, terms, entries, stage.activation().filter(since -> since.height() == height));
  }

  private static List<Bytes> unpack(Bytes envelope) throws DecodeException {
    if (!Message.isOne(envelope)) {
      return List.of(Envelope.decode(envelope).transaction());
    }
    return Message.decode(envelope) instanceof Message.Bundle bundle
        ? bundle.transactions()
        : List.of();
  }

  private Optional<SignedTransaction> valid(Bytes raw, long height) {
    try {
      return Optional.of(rules.check(raw));
    } catch (DecodeException e) {
      LOG.debug("skipping a transaction at height {}: {}", height, e.getMessage());
      return Optional.empty();
    }
  }

  private boolean mayActivate(Message.Activate request) {
    if (!stage.used()) {
      return stage.activation().isEmpty();
    }
    Optional<EthereumAddress> approved =
        request
            .approval()
            .flatMap(it -> it.contract(rollup.genesis(), rollup.namespace(), request.terms()));
    if (approved.isPresent() && rollup.contract().isEmpty()) {
      unverifiedUpgrade = approved;
    }
    return approved.isPresent() && approved.equals(rollup.contract());
  }
}
