package io.hotshot4j.examples.l2adaptor.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.chain.Activation;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node with only the two methods of {@link RollupNode} is fed under both sets of rules. */
class ChainBuilderTest {
  private static final Terms TERMS = new Terms(EthereumAddress.ZERO, 2);
  private static final SignedTransaction ANY = new Wallet(0).transfer(0);
  private static final List<Position> ALL =
      List.of(new Position(1, 3), new Position(3, 0), new Position(3, 1));
  private static final Inputs OLD =
      new Inputs(1, 10, Optional.empty(), entries(0, 1), Optional.of(new Activation(1, 10, TERMS)));
  private static final Inputs NEW =
      new Inputs(3, 99, Optional.of(TERMS), entries(1, 3), Optional.empty());

  private final PlainNode node = new PlainNode();
  private int reported;
  private final ChainBuilder builder =
      new ChainBuilder(
          node,
          Wallet.CHAIN,
          new ChainBuilder.Observer() {
            @Override
            public void ordered(SignedTransaction transaction, Optional<Skip> skipped) {
              reported++;
            }
          });

  @Test
  void eachTransactionIsExecutedAndReportedOnceDespiteALostAnswer() throws IOException {
    builder.execute(OLD);
    node.losesAnswer = true;
    assertThrows(IOException.class, () -> builder.execute(NEW));
    builder.execute(NEW);
    assertEquals(ALL, node.executed);
    assertEquals(ALL.size(), reported);

    ChainBuilder restarted = new ChainBuilder(node, Wallet.CHAIN);
    restarted.execute(OLD);
    restarted.execute(NEW);
    assertEquals(ALL, node.executed);
  }

  @Test
  void aNodeThatLostItsStateGetsNothingLater() throws IOException {
    builder.execute(OLD);
    node.executed.clear();
    assertThrows(IOException.class, builder::check);
    assertTrue(builder.rewound());
    assertThrows(IOException.class, () -> builder.execute(NEW));
    assertEquals(List.of(), node.executed);
  }

  private static List<Inputs.Entry> entries(int from, int until) {
    return ALL.subList(from, until).stream().map(at -> new Inputs.Entry(at, ANY)).toList();
  }

  private static final class PlainNode implements RollupNode {
    private final List<Position> executed = new ArrayList<>();
    private boolean losesAnswer;

    @Override
    public Position position() {
      return executed.isEmpty() ? Position.START : executed.getLast();
    }

    @Override
    public Optional<Skip> execute(SignedTransaction transaction, Position at, long timeSeconds)
        throws IOException {
      executed.add(at);
      if (losesAnswer) {
        losesAnswer = false;
        throw new IOException("no answer");
      }
      return Optional.empty();
    }
  }
}
