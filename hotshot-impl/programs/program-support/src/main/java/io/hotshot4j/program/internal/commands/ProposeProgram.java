package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeException;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.node.members.Proposal;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.members.ChangeText;
import io.hotshot4j.program.internal.members.MembersStatus;
import io.hotshot4j.program.internal.options.NodeConverters;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code members propose}, which prints the file of a new membership change for the
 * members to approve.
 */
@Command(
    name = "${bundle:program} members propose",
    sortOptions = false,
    description =
        "Writes a change of the current members or limits to standard output, and describes it on standard"
            + " error. It replaces any change that is due. Without an option that changes something, it"
            + " cancels all earlier changes, including those that are approved and not submitted"
            + " yet. The node must be up to date.")
final class ProposeProgram extends StateProgram {
  private static final Duration CATCH_UP = Duration.ofSeconds(10);

  @Mixin private NodeUrl url = new NodeUrl();

  @Option(
      names = "--add",
      paramLabel = "ENTRY.json",
      description =
          "Add the member in this file, as printed by '${bundle:keys} --member'. Repeatable.")
  private List<Path> added = new ArrayList<>();

  @Option(
      names = "--remove",
      paramLabel = "KEY",
      converter = NodeConverters.Key.class,
      description = "Remove the member with this public key. Repeatable.")
  private List<PublicKey> removed = new ArrayList<>();

  @Option(
      names = "--stake",
      paramLabel = "KEY=N",
      converter = NodeConverters.Stake.class,
      description = "Set the stake of a member that stays or is added, to 1 or more. Repeatable.")
  private List<Member> stakes = new ArrayList<>();

  @Option(
      names = "--max-block-size",
      paramLabel = "SIZE",
      converter = NodeConverters.BlockSize.class,
      description =
          "Raise the size of a block, up to 16M. Limits never fall. A raise needs protocol version"
              + " 4, and cannot also change the members.")
  private @Nullable Integer maxBlockBytes;

  @Option(
      names = "--max-transactions",
      paramLabel = "COUNT",
      converter = Converters.Count.class,
      description = "Raise the number of transactions in a block, up to 1000000.")
  private @Nullable Integer maxTransactions;

  @Option(
      names = "--expires-in",
      paramLabel = "DURATION",
      defaultValue = "7d",
      converter = NodeConverters.Lifetime.class,
      description = "Time for approving and submitting the change, up to 365d. [default: 7d]")
  private Duration lifetime = Duration.ZERO;

  @Override
  protected void run() {
    List<Seat> seats = added.stream().map(ChangeFile::readEntry).toList();
    if (stakes.stream().map(Member::key).distinct().count() < stakes.size()) {
      throw new ProgramException("duplicate key: --stake names a member twice");
    }
    MembersNode node = url.node(names());
    MembersStatus status = node.upToDateStatus(CATCH_UP);
    if (!status.node().upToDate()) {
      throw new ProgramException(
          "the node at %s may not know the current members, because %s: wait, or use another --url"
              .formatted(node, status.node().staleReason()));
    }
    Genesis genesis = node.genesis();
    Roster current = node.roster(status.members());
    Proposal proposal =
        new Proposal(genesis, current, status.protocolVersion(), node.limits(status));
    removed.forEach(key ->
        advising(
            names().command("members status") + " lists the members", () -> proposal.remove(key)));
    seats.forEach(seat -> advising("use --stake to change a stake", () -> proposal.add(seat)));
    stakes.forEach(stake -> advising("add it with --add", () -> proposal.stake(stake)));
    Roster next = advising("see --add, --remove and --stake", proposal::roster);
    Optional<BlockLimits> limits =
        advising(
            status.protocolVersion() < SigningDomain.LIMITS_VERSION
                ? "first restart each member with --protocol-version "
                    + SigningDomain.LIMITS_VERSION
                : "see --max-block-size and --max-transactions",
            () -> limits(proposal));
    OptionalLong pending = pending(status);
    boolean hasEdits = !added.isEmpty() || !removed.isEmpty() || !stakes.isEmpty();
    if (next.equals(current) && hasEdits && pending.isEmpty()) {
      throw new ProgramException(
          "nothing would change: check --add, --remove and --stake, or omit them to cancel earlier changes");
    }
    Change members =
        new Change(
            new SigningDomain(status.protocolVersion(), genesis.chainId(), genesis.hash()),
            new Epoch(status.epoch()),
            current.committee(),
            proposal.number(status.lastNumber(), pending.orElse(0)),
            Instant.ofEpochMilli(status.timeMillis())
                .plus(lifetime)
                .truncatedTo(ChronoUnit.SECONDS),
            next);
    Change change = limits.map(members::raisingTo).orElse(members);
    ChangeText.describe(change).forEach(this::tell);
    proposal.warnings(next).forEach(warning -> tell("warning: " + warning));
    if (change.isWithdrawal()) {
      tell("The earlier changes stay valid until this cancellation is approved and submitted.");
    } else {
      pending.ifPresent(number ->
          tell("warning: this replaces change " + number + ", which has not taken effect"));
      tell(
          limits.isPresent()
              ? "The raise cannot be undone, and waits until all members are ready. Upgrade verifying clients first."
              : "Before you submit it, start the nodes of new members.");
    }
    say(ChangeFile.format(change).stripTrailing());
  }

  private Optional<BlockLimits> limits(Proposal proposal) {
    Optional.ofNullable(maxBlockBytes).ifPresent(proposal::maxBlockBytes);
    Optional.ofNullable(maxTransactions).ifPresent(proposal::maxTransactions);
    return proposal.limits();
  }

  /**
   * Returns the sequence number of the latest membership change that has been submitted and has not
   * taken effect, if any.
   */
  private static OptionalLong pending(MembersStatus status) {
    return Stream.concat(
            Stream.ofNullable(status.held()).map(MembersStatus.Held::number),
            Stream.ofNullable(status.due()).flatMap(due -> Stream.ofNullable(due.number())))
        .mapToLong(Long::longValue)
        .max();
  }

  private static <T> T advising(String advice, Supplier<T> step) {
    try {
      return step.get();
    } catch (ChangeException e) {
      throw new ProgramException(e.getMessage() + " (" + advice + ")", e);
    }
  }
}
