package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks an {@link Application} that names committees against rule A7. {@link ApplicationTck}
 * covers the other rules, so run both kits. The application learns the kit's genesis committee from
 * {@link Application#setEpochHistory}.
 */
public abstract class CommitteeTck extends ApplicationFixture {
  private static final int BLOCKS = 6;

  /**
   * Returns a new application in its initial state. Each call represents a different node.
   *
   * @throws Exception to fail the test
   */
  protected abstract Application application() throws Exception;

  /**
   * Returns transactions that make the application name another committee, after the changes with
   * all lower numbers. They are offered to one block, and numbers start at 0.
   */
  protected abstract List<Transaction> change(int number, Genesis genesis);

  private ApplicationDriver driver() throws Exception {
    return drive(application());
  }

  private ApplicationDriver.Step changing(ApplicationDriver leader, int number) {
    return leader.build(change(number, known().genesis()));
  }

  /** As on a node, no answer means the current committee. */
  private Committee named(ApplicationDriver node, StateRef state) {
    return node.application().committee(state).orElse(known().genesis().committee());
  }

  private Committee applied(ApplicationDriver node) {
    return named(node, StateRef.of(node.state().commitment()));
  }

  @Test
  @DisplayName("A7: a state names the same committee on every node, before and after it is applied")
  void committeeIsAFunctionOfTheState() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver follower = driver();
    for (int block = 0; block < BLOCKS; block++) {
      Committee before = applied(leader);
      ApplicationDriver.Step step = changing(leader, block);
      StateRef own = leader.accept(step);
      StateRef others = follower.accept(step);
      Committee named = named(leader, own);
      Rule.A7.require(
          !named.equals(before),
          step.subject(),
          "the state after the change names the same committee as before");
      Rule.A7.requireEqual(
          named.members(),
          named(follower, others).members(),
          step.subject(),
          "the committee on another node");
      Rule.A7.requireEqual(
          before.members(),
          applied(leader).members(),
          step.subject(),
          "before the block is decided, the committee of its parent");
      leader.decide(step, own);
      follower.decide(step, others);
      Rule.A7.requireEqual(
          named.members(),
          applied(leader).members(),
          step.subject(),
          "without a reference to the state, the committee");
    }
  }

  @Test
  @DisplayName("A7: a change stays due while the members get ready")
  void committeeIsSteady() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver.Step step = changing(leader, 0);
    leader.decide(step, leader.accept(step));
    Committee named = applied(leader);
    for (int block = 0; block < BLOCKS; block++) {
      step = leader.build(List.of());
      leader.decide(step, leader.accept(step));
      Rule.A7.requireEqual(
          named.members(),
          applied(leader).members(),
          step.subject(),
          "after an empty block, the committee");
    }
  }

  @Test
  @DisplayName("A3: a block that ends its epoch is valid on every node")
  void endingBlocksAreValid() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver follower = driver();
    ApplicationDriver.Step step = changing(leader, 0);
    leader.decide(step, leader.accept(step));
    follower.decide(step, follower.accept(step));
    leader.endEpochWith(NextEpoch.of(SigningDomain.NEWEST_VERSION, applied(leader)));
    step = leader.build(List.of());
    follower.decide(step, follower.accept(step));
  }
}
