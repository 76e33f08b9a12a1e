package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Sources;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;

/** Takes the commands and options for Ethereum (L1) out of a program that has none. */
final class WithoutL1 {
  static final Set<String> ABSENT_COMMANDS = Set.of("deploy", "stakes", "exit-proofs", "exit");

  private static final Pattern ABSENT_OPTIONS =
      Pattern.compile(
          "--(l1-.*|bridge|payer-file|stake-table|gas-per-day|max-gas-price|allow-uncertified-end"
              + "|accounts|anvil)");

  /** The help texts that replace those which speak of L1. */
  private static final Map<Class<?>, String> DESCRIPTIONS =
      Map.of(
          Commands.class,
          "Sets up and runs the nodes of a network.",
          DevProgram.class,
          "Runs four members on 127.0.0.1. Ctrl-C stops them, and deletes their state unless"
              + " --state is given.",
          GenesisProgram.class,
          "Writes the genesis of a new network, " + GenesisProgram.CONTENTS,
          RunProgram.class,
          RunProgram.DESCRIPTION);

  private WithoutL1() {}

  /**
   * Makes a command hide its options for L1, and refuse them wherever they are set. Ignoring one
   * would let an operator believe that the node uses L1.
   */
  static CommandLine adapt(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    List<OptionSpec> absent =
        spec.options().stream()
            .filter(it -> ABSENT_OPTIONS.matcher(it.longestName()).matches())
            .toList();
    absent.forEach(
        it -> spec.remove(it).addOption(it.toBuilder().required(false).hidden(true).build()));
    UsageMessageSpec help = spec.usageMessage();
    Optional.ofNullable(DESCRIPTIONS.get(spec.userObject().getClass()))
        .ifPresent(help::description);
    help.footer(Stream.of(help.footer()).filter(WithoutL1::isOffered).toArray(String[]::new));
    IExecutionStrategy next = command.getExecutionStrategy();
    return command.setExecutionStrategy(parsed -> {
      Optional<String> given =
          absent.stream()
              .flatMap(it -> Sources.whereSet(spec, it.longestName()).stream())
              .findFirst();
      if (given.isPresent() && !parsed.isUsageHelpRequested()) {
        throw refusal(command, given.get());
      }
      return next.execute(parsed);
    });
  }

  /** Returns whether a line of a help's list of commands or approvals applies without L1. */
  private static boolean isOffered(String line) {
    String word = line.strip().split(" ", 2)[0];
    return !ABSENT_COMMANDS.contains(word) && !word.equals(Consent.REFUND.toString());
  }

  /** Returns the error for a command or an option that needs L1. */
  static ParameterException refusal(CommandLine command, String what) {
    return new ParameterException(
        command, what + " is only for a rollup, and this program runs without L1");
  }

  /**
   * Throws unless the program and the genesis agree on whether the network has an L1. A rollup's
   * member without its L1 would sign no states for the bridge, and could sign a chain that L1
   * contradicts after a recovery.
   */
  static void requireSameKind(Definition program, Genesis genesis) {
    boolean isWithoutL1 = GenesisL1.isWithoutL1(genesis);
    if (program.hasL1() && isWithoutL1) {
      throw new ProgramException(
          "the genesis is of a network without L1, but this program is a rollup: use that network's"
              + " program, whose main method has .withoutL1()");
    }
    if (!program.hasL1() && !isWithoutL1) {
      throw new ProgramException(
          "the genesis may be a rollup's, which must not run without its L1: use that network's"
              + " program, or begin a new network with "
              + program.names().command("genesis"));
    }
  }
}
