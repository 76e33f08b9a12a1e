package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.runtime.NextStart;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Discards a member's safety record. */
@Command(
    name = "${bundle:program} rejoin",
    description =
        "Discards the member's safety record (what it has signed), and keeps its blocks. At its next"
            + " start, it asks the others for their progress before it signs again. Run it if DIR comes"
            + " from a copy, or if the record is missing or damaged. Rejoin one member at a time,"
            + " because that needs the others' records. Starts no node.")
final class RejoinProgram extends PrepareProgram {
  @Option(
      names = "--force",
      description =
          "Do not wait for the others, in a network of one to three members, where they are no quorum."
              + " The chain continues from the highest block that the members still have. Needs the"
              + " key, genesis.json in DIR, and --confirm.")
  private boolean force;

  @Option(
      names = "--confirm",
      paramLabel = "CODE",
      description = "The code that --force prints without this option. It works only once.")
  private String code = "";

  @Option(
      names = "--again",
      paramLabel = "NUMBER",
      description =
          "The number of a further rejoin in the same directory: 2, 3 and so on. Each takes effect"
              + " once, and a refusal names the next.")
  private int number = 1;

  @Mixin private OwnKey key = new OwnKey();

  @Override
  String prepare(NodeHome home) {
    if (number < 1) {
      throw new ProgramException("--again must be positive, not " + number);
    }
    NextStart next = home.requireReadable().nextStart().again(number);
    if (!force) {
      if (!code.isEmpty()) {
        throw new ProgramException("--confirm needs --force");
      }
      next.rejoin();
      return "discarded the safety record";
    }
    Genesis genesis =
        home.genesis()
            .orElseThrow(() ->
                new ProgramException(
                    home.genesisFile()
                        + " is missing: restore a backup, or copy the file from another node"));
    PublicKey member = key.read(home, this);
    ForceCode.redeem(home, code);
    next.forceRejoin(genesis, member);
    return "discarded the safety record, and the next start forces the rejoin";
  }
}
