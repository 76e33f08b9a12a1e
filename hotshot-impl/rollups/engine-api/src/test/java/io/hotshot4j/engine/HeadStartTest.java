package io.hotshot4j.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.engine.scripted.Setup;
import io.hotshot4j.engine.scripted.Transactions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader whose client needs more than the configured build time. */
class HeadStartTest {
  @RegisterExtension final DrivenMembers members = new DrivenMembers();

  private final DrivenMember member = members.start();
  private final DrivenMember other = members.start();

  private long builds() {
    return member.client.log("forkchoice").stream()
        .filter(each -> each.call().params().path(1).isObject())
        .count();
  }

  /** The member leads views 1 and 5. It accepts the block of view 4 just before view 5 is due. */
  private void reachView5(Bytes... leftOut) {
    other.decide(member.lead(1, leftOut));
    ProposedBlock fourth = other.build(4);
    member.clockMillis.set(DrivenMember.millisOf(5) - 1);
    member.assertAccepts(fourth);
    member.decide(fourth);
  }

  @Test
  void theClientBeginsBeforeTheBlockIsDue() {
    reachView5(Transactions.transfer(1));
    Expect.await("the early build", () -> builds() == 2);
    member.client.send(Transactions.transfer(2));

    ProposedBlock fifth = member.lead(5);

    assertEquals(2, builds());
    assertEquals(Setup.GENESIS_TIME + 5, DrivenMember.executionOf(fifth).timestamp());
    assertEquals(List.of(Transactions.transfer(2)), DrivenMember.executionOf(fifth).transactions());
  }

  @ParameterizedTest
  @CsvSource({"5, 6", "9, 5"})
  void anEarlyBuildServesNoOtherViewOrSlot(long view, long second) {
    reachView5(Transactions.transfer(1));
    Expect.await("the early build", () -> builds() == 2);
    member.clockMillis.set(DrivenMember.millisOf(second));

    ProposedBlock late = member.buildAt(view, DrivenMember.millisOf(second));

    assertEquals(3, builds());
    assertEquals(Setup.GENESIS_TIME + second, DrivenMember.executionOf(late).timestamp());
    member.assertAccepts(late);
  }

  private void holdBackBlocks(long millis) {
    member.client.always(
        call -> call.is("getPayload"),
        (_, usual) -> {
          member.clockMillis.addAndGet(millis);
          return usual.get();
        });
  }

  /** The node need not know the transactions: they may be too large to relay. */
  @Test
  void aClientThatHasHeldBackAnEmptyBlockWasStillBuildingAndBeginsEarly() {
    holdBackBlocks(800);

    reachView5();

    Expect.await("the early build", () -> builds() == 2);
  }

  @Test
  void aClientThatIsFastEnoughBeginsWhenTheBlockIsDue() {
    holdBackBlocks(500); // As an idle Besu does.
    reachView5();
    member.assertAccepts(other.build(4));

    assertEquals(1, builds());
  }
}
