package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.cli.Converters;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for changes of members and protocol version. */
public final class EpochArguments extends Arguments {
  @Option(
      names = "--fast-finality",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Decide blocks sooner: cast commit votes, and allow at least protocol version 2."
              + " Recommended for all members of a new network. Raising the version is permanent,"
              + " and changes the JSON of proofs, so upgrade verifying clients first.")
  private boolean fastFinality;

  @Option(
      names = "--protocol-version",
      defaultValue = "1",
      paramLabel = "N",
      converter = NodeConverters.ProtocolVersion.class,
      description =
          "Highest protocol version to which this member lets the network move. The version rises"
              + " once all members allow it, or a quorum does and --change-patience has passed. It"
              + " never falls. [default: the version in force; at least 2 with --fast-finality]")
  private int protocolVersion;

  @Option(
      names = "--commit-votes",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Whether this member casts commit votes in protocol version 2: true or false. Once a"
              + " quorum does, blocks are final one message delay sooner. Each vote costs a"
              + " signature and a disk sync. [default: true with --fast-finality, otherwise false]")
  private @Nullable Boolean commitVotes;

  @Option(
      names = "--change-patience",
      defaultValue = "10m",
      paramLabel = "DURATION",
      converter = NodeConverters.Patience.class,
      description =
          "How long a change of members or protocol version waits for all of the next members to"
              + " be ready, up to 365d. After that, a quorum of them is enough. Use the same value"
              + " on all members. [default: 10m]")
  private Duration changePatience = Duration.ZERO;

  @Option(
      names = "--allow-uncertified-end",
      paramLabel = "EPOCH",
      converter = NodeConverters.ToEpoch.class,
      description =
          "Let this epoch end even if too few members can sign for L1. Contracts may then never"
              + " follow the chain again, which locks a bridge's funds. [default: none]")
  private @Nullable Epoch uncertifiedEnd;

  @Option(
      names = "--checkpoint",
      paramLabel = "HEIGHT:LEAF",
      converter = NodeConverters.ToCheckpoint.class,
      description =
          "Block that the chain must contain, as '${bundle:program} members status' prints it on a node"
              + " that you trust. It protects a new node from a chain that former members have"
              + " forged. [default: none]")
  private @Nullable Checkpoint checkpoint;

  /**
   * Returns the settings of these options, together with the recovery options in {@code start},
   * such as {@code --recover-from}.
   */
  public EpochOptions get(StartArguments start) {
    int least = fastFinality ? SigningDomain.COMMIT_VOTES_VERSION : SigningDomain.PROTOCOL_VERSION;
    refuseIf(protocolVersion < least, "--protocol-version", "2 or higher");
    refuseIf(fastFinality && Boolean.FALSE.equals(commitVotes), "--commit-votes", "true");
    return new EpochOptions(
        Math.max(protocolVersion, least),
        fastFinality ? Optional.of(true) : Optional.ofNullable(commitVotes),
        changePatience,
        Optional.ofNullable(checkpoint),
        Optional.ofNullable(uncertifiedEnd),
        start.recoverFrom(),
        start.absent(),
        start.isFromBackups());
  }

  /** Refuses a value that contradicts {@code --fast-finality}, if the user has set it. */
  private void refuseIf(boolean contradicts, String option, String allowed) {
    Optional<String> given = firstSet(List.of(option));
    if (contradicts && given.isPresent()) {
      throw wrong(
          "with %s, %s must be %s; change it, or remove one of the two options"
              .formatted(firstSet(List.of("--fast-finality")).orElseThrow(), given.get(), allowed));
    }
  }
}
