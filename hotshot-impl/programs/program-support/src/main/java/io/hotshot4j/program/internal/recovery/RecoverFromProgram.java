package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.options.NodeConverters;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Has a member take part in a joint recovery. */
@Command(
    name = "${bundle:program} recover-from",
    description =
        "Has the member take part in a joint recovery, after members with a third of the stake or more"
            + " have lost their disks. Run it for every member with the same arguments, which"
            + " '${bundle:program} recover' prints. The recovery lasts through restarts, until a later"
            + " block is decided. Starts no node.")
final class RecoverFromProgram extends PrepareProgram {
  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "HEIGHT:LEAF",
      description = "Highest decided block that any member has.")
  private @Nullable String block;

  @Option(
      names = "--backups",
      description =
          "Continue although the members with intact disks have less than a third of the stake. ALL"
              + " LATER BLOCKS ARE LOST, and anyone who has a signed state of them can post it until L1"
              + " passes its height.")
  private boolean isFromBackups;

  @Option(
      names = "--without",
      paramLabel = "KEY",
      split = ",",
      converter = RecoverProgram.ToKey.class,
      description = "Public keys of the members that cannot take part.")
  private List<String> absent = new ArrayList<>();

  @Option(
      names = "--cancel",
      description = "Take the member out of an unfinished recovery instead.")
  private boolean cancels;

  @Override
  String prepare(NodeHome home) {
    if (cancels ? block != null || isFromBackups || !absent.isEmpty() : block == null) {
      throw new ParameterException(program(), "give either HEIGHT:LEAF, or --cancel alone");
    }
    Checkpoint last = block == null ? null : parse(block);
    if (!home.requireReadable().hasRun()) {
      throw new ProgramException(
          "no node has run in "
              + home.path()
              + ": check the path, or first start the node there as usual");
    }
    if (last == null) {
      home.nextStart().cancelRecovery();
      return "the member takes part in no recovery";
    }
    List<PublicKey> keys = absent.stream().map(PublicKey::parse).toList();
    if (isFromBackups) {
      home.nextStart().recoverFromBackups(last.height(), last.leaf(), keys);
    } else {
      home.nextStart().recoverJointly(last.height(), last.leaf(), keys);
    }
    return "the member takes part in the recovery from height " + last.height();
  }

  /** Has no picocli converter, which would report a bad optional parameter only as unmatched. */
  private Checkpoint parse(String text) {
    try {
      return new NodeConverters.ToCheckpoint().convert(text);
    } catch (TypeConversionException e) {
      throw new ParameterException(program(), e.getMessage(), e);
    }
  }
}
