package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.cli.Converters;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for a first start and for recovery. */
public final class StartArguments extends Arguments {
  @Option(
      names = "--first-start",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Declare that this key has never signed in this network, so that it signs at once, even"
              + " with --existing-network. Use it to bootstrap a network, or for a new member that"
              + " arrives while the others have no quorum. Use it for one start only: after a loss"
              + " of the disk it would make the member Byzantine.")
  private boolean firstStart;

  @Option(
      names = "--rejoin",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Discard this member's safety record (what it has signed) and ask the other members for"
              + " their progress before signing again. Use it if the data directory was restored"
              + " from a copy, or if the record is missing or damaged. Use it for one start only,"
              + " and on one member at a time, because rejoining relies on the other members'"
              + " records.")
  private boolean rejoin;

  @Option(
      names = "--force-rejoin",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Like --rejoin, for a network of one to three members, in which the other members are"
              + " not a quorum. The chain continues from the highest block that the members still"
              + " have. Use it for one start only.")
  private boolean forceRejoin;

  @Option(
      names = "--recover-from",
      paramLabel = "HEIGHT:LEAF",
      converter = NodeConverters.ToCheckpoint.class,
      description =
          "Take part in a joint recovery, after members with a third of the stake or more have lost"
              + " their disks. Give every member the last decided block, as /readyz shows it on the"
              + " members that wait to rejoin. It has no effect once a later block is decided."
              + " [default: none]")
  private @Nullable Checkpoint recoverFrom;

  @Option(
      names = "--recover-from-backups",
      paramLabel = "HEIGHT:LEAF",
      converter = NodeConverters.ToCheckpoint.class,
      description =
          "Like --recover-from, after so many members have lost their disks that the others have"
              + " less than a third of the stake. Give every member the highest block that any node or"
              + " backup has. ALL LATER BLOCKS ARE LOST, and anyone who has a signed state of them can"
              + " post it until L1 passes its height. Remove it once the members are ready."
              + " [default: none]")
  private @Nullable Checkpoint recoverFromBackups;

  @Option(
      names = "--recover-without",
      paramLabel = "KEY,...",
      description =
          "Public keys of the members that cannot take part in the joint recovery. Use the same"
              + " keys on all other members. [default: none]")
  private String recoverWithout = "";

  /**
   * Returns the start mode that {@code --first-start}, {@code --rejoin} or {@code --force-rejoin}
   * selects, or {@code usual} if none of them is set.
   */
  public StartMode mode(StartMode usual) {
    boolean rejoins = rejoin || forceRejoin;
    if (rejoins && firstStart) {
      throw wrong(
          "--first-start is for a key that has never signed, and --rejoin or --force-rejoin for one"
              + " that has; use only one of them");
    }
    if (rejoins || firstStart) {
      return rejoins ? StartMode.REJOINING : StartMode.FOUNDING;
    }
    return usual;
  }

  /**
   * Returns whether {@code --force-rejoin} is set, which lets a member that has lost the record of
   * its votes sign again without hearing from a quorum of other members.
   */
  public boolean forcesRejoin() {
    return forceRejoin;
  }

  Optional<Checkpoint> recoverFrom() {
    if (recoverFrom != null && isFromBackups()) {
      throw wrong(
          "--recover-from loses no block, and --recover-from-backups may; use only one of them");
    }
    return Optional.ofNullable(isFromBackups() ? recoverFromBackups : recoverFrom);
  }

  boolean isFromBackups() {
    return recoverFromBackups != null;
  }

  List<PublicKey> absent() {
    List<PublicKey> keys = keys("--recover-without", recoverWithout);
    if (!keys.isEmpty() && recoverFrom().isEmpty()) {
      throw wrong("--recover-without requires --recover-from or --recover-from-backups");
    }
    return keys;
  }
}
