package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks an {@link Application} that names committees or limits against rule A7. {@link
 * ApplicationTck} covers the other rules, so run both kits. The application learns the kit's
 * genesis committee from {@link Application#setEpochHistory}.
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
   * Returns transactions that make the application name another committee or other limits, after
   * the changes with all lower numbers. They are offered to one block, and numbers start at 0.
   */
  protected abstract List<Transaction> change(int number, Genesis genesis);

  private ApplicationDriver driver() throws Exception {
    return drive(application());
  }

  private ApplicationDriver.Step changing(ApplicationDriver leader, int number) {
    return leader.build(change(number, known().genesis()));
  }

  private record Named(List<Member> members, BlockLimits limits) {}

  /** As on a node, no answer means the current value. */
  private Named named(ApplicationDriver node, StateRef state) {
    Genesis genesis = known().genesis();
    return new Named(
        node.application().committee(state).orElse(genesis.committee()).members(),
        node.application().limits(state).orElse(genesis.limits()));
  }

  private Named applied(ApplicationDriver node) {
    return named(node, StateRef.of(node.state().commitment()));
  }

  @Test
  @DisplayName("A7: a state names the same committee and limits on every node, applied or not")
  void committeeIsAFunctionOfTheState() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver follower = driver();
    for (int block = 0; block < BLOCKS; block++) {
      Named before = applied(leader);
      ApplicationDriver.Step step = changing(leader, block);
      StateRef own = leader.accept(step);
      StateRef others = follower.accept(step);
      Named named = named(leader, own);
      Rule.A7.require(
          !named.equals(before),
          step.subject(),
          "the state after the change names the same committee and limits as before");
      Rule.A7.requireEqual(
          named, named(follower, others), step.subject(), "the answer on another node");
      Rule.A7.requireEqual(
          before,
          applied(leader),
          step.subject(),
          "before the block is decided, the answer for its parent");
      leader.decide(step, own);
      follower.decide(step, others);
      Rule.A7.requireEqual(
          named, applied(leader), step.subject(), "without a reference to the state, the answer");
    }
  }

  @Test
  @DisplayName("A7: a change stays due while the members get ready")
  void committeeIsSteady() throws Exception {
    ApplicationDriver leader = driver();
    ApplicationDriver.Step step = changing(leader, 0);
    leader.decide(step, leader.accept(step));
    Named named = applied(leader);
    for (int block = 0; block < BLOCKS; block++) {
      step = leader.build(List.of());
      leader.decide(step, leader.accept(step));
      Rule.A7.requireEqual(
          named, applied(leader), step.subject(), "after an empty block, the answer");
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
    Named named = applied(leader);
    Membership first = Membership.of(known().genesis());
    BlockLimits limits =
        first.objectionToLimits(named.limits()).isEmpty() ? named.limits() : first.limits();
    leader.endEpochWith(
        first.nextEpoch(SigningDomain.NEWEST_VERSION, Committee.of(named.members()), limits));
    step = leader.build(List.of());
    follower.decide(step, follower.accept(step));
  }
}
