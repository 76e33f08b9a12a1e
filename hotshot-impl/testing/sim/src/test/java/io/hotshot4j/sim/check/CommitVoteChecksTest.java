package io.hotshot4j.sim.check;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.rounds.Members;
import java.util.BitSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The checks of commit votes that no mutant reaches, because an earlier check catches it. */
class CommitVoteChecksTest {
  private final Genesis genesis = Members.of(4).withProtocolVersion(2).genesis();
  private final Ledger ledger = new Ledger(genesis.block());

  /** Member 0 is Byzantine, so two honest members complete a quorum. */
  private final CommittedChecker committed =
      new CommittedChecker(
          genesis.committee(), BitSet.valueOf(new long[] {1}), ledger, genesis.block().leaf());

  private Block childOfGenesis(long view, int... voters) {
    Block block =
        Block.extending(
            genesis.block().leaf(), new View(view), Epoch.FIRST, genesis.block().header());
    ledger.add(block);
    for (int voter : voters) {
      committed.onVote(voter, block.view(), block.commitment());
    }
    return block;
  }

  private static void assertViolates(String reason, Executable action) {
    String message = String.valueOf(assertThrows(Violation.class, action).getMessage());
    assertTrue(message.contains(reason), message);
  }

  @Test
  void aCommitVoteNeedsACertifiableBlock() {
    Block block = childOfGenesis(1, 1);
    assertViolates(
        "without a certificate", () -> committed.onCommitVote(1, block.view(), block.commitment()));
  }

  @Test
  void aPossibleCommitCertificateExcludesLaterRivals() {
    Block block = childOfGenesis(1, 1, 2);
    childOfGenesis(2, 2, 3);
    committed.onCommitVote(1, block.view(), block.commitment());
    assertViolates(
        "does not extend", () -> committed.onCommitVote(2, block.view(), block.commitment()));
  }

  @Test
  void timeoutsMustReportTheLockOfACommitVote() {
    SignatureChecker signatures = new SignatureChecker(4, signers -> !signers.isEmpty());
    signatures.onSigned(1, Statement.commit(genesis.domain(), Epoch.FIRST, new View(2), Hash.ZERO));
    signatures.onSigned(1, timeout(3, 2));
    assertViolates("hides the lock", () -> signatures.onSigned(1, timeout(4, 1)));
  }

  @Test
  void onlyAWipedMemberMayLoseThatLockAndOnlyIfAQuorumTimedOutInItsView() {
    Genesis seven = Members.of(7).genesis();
    SignatureChecker signatures =
        SignatureChecker.of(seven.committee(), BitSet.valueOf(new long[] {1}));
    Statement commit = Statement.commit(genesis.domain(), Epoch.FIRST, new View(2), Hash.ZERO);
    signatures.onSigned(1, commit);
    signatures.onSigned(2, commit);
    signatures.onWiped(1);
    for (int member = 3; member <= 5; member++) {
      signatures.onSigned(member, timeout(2, 1));
    }
    assertViolates("hides the lock", () -> signatures.onSigned(1, timeout(4, 1)));
    signatures.onSigned(6, timeout(2, 1));
    assertViolates("hides the lock", () -> signatures.onSigned(1, timeout(2, 0)));
    signatures.onSigned(1, timeout(5, 1));
    assertViolates("hides the lock", () -> signatures.onSigned(2, timeout(5, 1)));
  }

  private Statement timeout(long view, long lock) {
    return Statement.timeout(genesis.domain(), Epoch.FIRST, new View(view), new View(lock));
  }
}
