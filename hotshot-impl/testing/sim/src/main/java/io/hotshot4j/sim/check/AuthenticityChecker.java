package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.sim.kit.Violation;
import java.util.BitSet;

/**
 * I-5, and I-6 for everything that is taken in: whatever a node takes for verified was signed by
 * whom it names, as the keys remember and not as the signature says, and every certificate in it
 * holds real weight.
 */
final class AuthenticityChecker {
  private static final String NAME = "I-5 authenticity";

  private final SigningDomain domain;
  private final LeaderSchedule leaders;
  private final BitSet byzantine;
  private final SignatureChecker signatures;
  private final CertificateChecker certificates;

  AuthenticityChecker(
      Membership membership,
      LeaderSchedule leaders,
      BitSet byzantine,
      SignatureChecker signatures,
      CertificateChecker certificates) {
    this.domain = membership.domain();
    this.leaders = leaders;
    this.byzantine = byzantine;
    this.signatures = signatures;
    this.certificates = certificates;
  }

  void onAccepted(int node, Message message) {
    switch (message) {
      case Proposal proposal -> {
        checkSigned(node, leaders.leader(proposal.view()), proposal.statement(domain), proposal);
        certificates.onBelieved(proposal.justify());
        proposal.timeoutCertificate().ifPresent(certificates::onBelieved);
      }
      case Vote vote -> checkSigned(node, vote.signer(), vote.statement(domain), vote);
      case CommitVote vote -> {
        Violation.unless(
            domain.hasCommitVotes(),
            NAME,
            () -> "node " + node + " accepted a commit vote in version 1");
        checkSigned(node, vote.signer(), vote.statement(domain), vote);
      }
      case Timeout timeout -> {
        checkSigned(node, timeout.signer(), timeout.statement(domain), timeout);
        certificates.onBelieved(timeout.highQc());
        timeout.timeoutCertificate().ifPresent(certificates::onBelieved);
        timeout.vote().ifPresent(vote -> onAccepted(node, vote));
      }
      case DaVote vote -> checkSigned(node, vote.signer(), vote.statement(domain), vote);
      case DaCertified certified -> certificates.onBelieved(certified.certificate());
      case Certificates pair -> {
        certificates.onBelieved(pair.highQc());
        pair.highTc().ifPresent(certificates::onBelieved);
      }
      case Report report -> {
        checkSigned(node, report.signer(), report.statement(domain), report);
        certificates.onBelieved(report.highQc());
        report.highTc().ifPresent(certificates::onBelieved);
      }
      case BlockResponse response -> certificates.onBelieved(response.justify());
      case RangeResponse response -> response.proof().ifPresent(certificates::onBelieved);
      case PayloadMessage _, RequestMessage _, SnapshotResponse _ -> {}
    }
  }

  private void checkSigned(int node, int signer, Statement statement, Message message) {
    Violation.unless(
        byzantine.get(signer) || signatures.hasSigned(signer, statement),
        NAME,
        () ->
            "node %s accepted a message that member %s never signed: %s"
                .formatted(node, signer, message));
  }
}
