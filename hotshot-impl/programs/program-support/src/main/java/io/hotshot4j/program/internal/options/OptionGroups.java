package io.hotshot4j.program.internal.options;

import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Lists a node's options under headings in {@code --help}. Picocli's argument groups would also
 * change how defaults and environment variables apply.
 */
public final class OptionGroups {
  /** A heading, and a pattern for the long names of its options. */
  private record Group(String heading, String names) {
    String heading(Help help) {
      boolean yields =
          heading.equals("Timing") && help.commandSpec().findOption("--cdn-url") != null;
      return yields ? "Timing, for a node without --cdn-url" : heading;
    }

    boolean has(OptionSpec option) {
      return option.longestName().matches("--(" + names + ")");
    }
  }

  private static final List<Group> GROUPS =
      List.of(
          new Group("Network", "cdn-url|genesis|chain-id|checkpoint|transport|deny-keys"),
          new Group(
              "HTTP API",
              "port|host|trusted-proxies|page-origins|tls-.*|submit-tokens|simulations|page|operator-.*"),
          new Group(
              "Key and storage", "home|key|key-password-file|storage|retain.*|retrieval|query-db"),
          new Group("Mesh", "peers|peer-.*"),
          new Group("NATS", "nats-.*"),
          new Group("Timing", String.join("|", TimingArguments.NAMES).replace("--", "")),
          new Group(
              "Consensus",
              "protocol-version|commit-votes|change-patience|allow-uncertified-end|spin-wait|vote-broadcast-limit"),
          new Group("L1", "l1-.*|light-client|stake-table"),
          new Group("Logging", "log-.*"),
          new Group("General", "member-names|warm-up|config|help|version"));

  private OptionGroups() {}

  /**
   * Makes a program's {@code --help} list its options under headings. Options that belong to no
   * heading, because the sequencer program does not have them, come first.
   */
  public static CommandLine apply(CommandLine program) {
    program.getCommandSpec().usageMessage().abbreviateSynopsis(true);
    program.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, OptionGroups::render);
    return program;
  }

  private static String render(Help help) {
    StringBuilder text =
        new StringBuilder(
            section(help, "Options", option -> GROUPS.stream().noneMatch(it -> it.has(option))));
    GROUPS.forEach(group -> text.append(section(help, group.heading(help), group::has)));
    return text.toString();
  }

  private static String section(Help help, String heading, Predicate<OptionSpec> belongs) {
    List<OptionSpec> options =
        help.commandSpec().options().stream().filter(belongs).filter(it -> !it.hidden()).toList();
    return options.isEmpty()
        ? ""
        : "%n%s:%n%s".formatted(heading, help.optionListExcludingGroups(options));
  }
}
