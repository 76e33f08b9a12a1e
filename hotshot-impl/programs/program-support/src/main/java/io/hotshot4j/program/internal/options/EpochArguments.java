package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.Removed;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for changes of members and protocol version. */
@Removed(
    option = "--fast-finality",
    advice =
        "remove it, because commit votes are on by default. If the network is still in protocol version 1,"
            + " raise that with --protocol-version, or leave it there")
public final class EpochArguments extends Arguments {
  @Option(
      names = "--protocol-version",
      defaultValue = "1",
      paramLabel = "N",
      converter = NodeConverters.ProtocolVersion.class,
      description =
          "Highest protocol version to which this member lets the network move. The version rises"
              + " once all members allow it, or a quorum does and --change-patience has passed. It"
              + " never falls. [default: the version in force]")
  private int protocolVersion;

  @Option(
      names = "--commit-votes",
      defaultValue = "true",
      arity = "0..1",
      fallbackValue = "true",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Whether this member casts commit votes, which decide blocks sooner from protocol version"
              + " 2 on. Each costs a signature and a disk sync. [default: true]")
  private boolean commitVotes;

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

  /** Returns the settings of these options. */
  public EpochOptions get() {
    return new EpochOptions(
        protocolVersion,
        commitVotes,
        changePatience,
        Optional.ofNullable(checkpoint),
        Optional.ofNullable(uncertifiedEnd));
  }
}
