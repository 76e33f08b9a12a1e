package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.examples.sequencer.node.AcceptedDamage;
import io.hotshot4j.examples.sequencer.node.AcceptedLog;
import io.hotshot4j.examples.sequencer.state.SequencerChain;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.commands.CheckProgram;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.store.QueryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/**
 * The {@code check} subcommand, which verifies the chain, the query database and the file of
 * pending transactions in a sequencer's data directory.
 */
@Command(
    name = "${bundle:program} check",
    description =
        "Verifies the whole chain in a data directory against its genesis: checksums, changes of members,"
            + " certificates, parent links, payloads and block Merkle roots. Also reads the query database and its indexes."
            + " The node may be"
            + " running. Exits with 0 if all is valid; otherwise prints the first error and"
            + " exits with 1.",
    footer = {
      "",
      "An encrypted or external key is not verified, and an unused key.pem is an",
      "error. accepted.log is checked only while the node is stopped. The files",
      "peers, latest-tree and end-signatures are checked when the node starts."
    })
final class SequencerCheck extends CheckProgram {
  SequencerCheck() {
    super(SequencerChain::tools);
  }

  @Override
  protected void checkOtherFiles(NodeHome home, String chain) {
    List<String> damaged = damagedQueryFiles(home);
    if (!damaged.isEmpty()) {
      throw new ProgramException(
          "the chain is valid (%s), but the query database is not: %s. The sequencer rebuilds it by itself, now or when it is started; or move query/ out of the data directory while it is stopped"
              .formatted(chain, String.join("; ", damaged)));
    }
    checkAcceptedLog(home, chain);
  }

  /**
   * Returns the damage found in the query database. If the check cannot run, as with a noexec
   * temporary directory, it only prints why, so that the chain can still be checked.
   */
  private List<String> damagedQueryFiles(NodeHome home) {
    try {
      return QueryStore.check(home.path().resolve("query"));
    } catch (QueryException e) {
      say(String.valueOf(e.getMessage()));
      return List.of();
    }
  }

  /**
   * Throws if {@code accepted.log}, the file of pending transactions, is damaged and the node is
   * stopped. A running node checks the file itself, and its writes in progress would look like
   * damage.
   */
  private static void checkAcceptedLog(NodeHome home, String chain) {
    Path file = home.path().resolve("accepted.log");
    try {
      AcceptedDamage damage = AcceptedLog.read(file, PoolLimits.defaults(), _ -> {});
      if (damage.isFound() && !home.isInUse()) {
        throw new ProgramException(
            "the chain is valid (%s), but %s is damaged: %s. The next start repairs the file"
                .formatted(chain, file, damage.describe()));
      }
      Optional<Path> summary = AcceptedLog.damagedSummary(file);
      if (summary.isPresent() && !home.isInUse()) {
        throw new ProgramException(
            "the chain is valid (%s), but %s is damaged. The next start repairs the file, and clients may have to resubmit their pending transactions"
                .formatted(chain, summary.get()));
      }
    } catch (IOException e) {
      throw new ProgramException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }
}
