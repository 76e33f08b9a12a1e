package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.adaptor.internal.RollupTransactionScan;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.Derivation;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Makes only valid Ethereum transactions cause a batch. Not thread-safe. */
final class ValidTransactions implements Supplier<RollupTransactionScan.Filter> {
  private final Supplier<Optional<Stage>> feedStage;
  private AtStage last;

  ValidTransactions(RollupId id, Supplier<Optional<Stage>> feedStage) {
    this.feedStage = feedStage;
    this.last = new AtStage(id, new Rules(id.chainId()), Stage.USED);
  }

  /** An activation records its height, so the feed's stage also holds for all earlier blocks. */
  @Override
  public RollupTransactionScan.Filter get() {
    last = new AtStage(last.id(), last.rules(), feedStage.get().orElse(last.stage()));
    return last;
  }

  private record AtStage(RollupId id, Rules rules, Stage stage)
      implements RollupTransactionScan.Filter {
    @Override
    public Predicate<OrderedTransaction> begin() {
      Derivation derivation = new Derivation(id, rules, stage);
      return envelope ->
          derivation.read(List.of(envelope)).stream()
              .anyMatch(inputs -> !inputs.transactions().isEmpty());
    }
  }
}
