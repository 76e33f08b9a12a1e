package io.hotshot4j.explore;

import static java.util.stream.Collectors.joining;

import java.util.Locale;
import java.util.stream.Stream;

/** The explorer for the command line; {@code hotshot-impl/testing/explore/run} starts it. */
public final class Main {
  private static final String HELP =
      """
      Explores every behavior of 4 members, one of them Byzantine, up to a given view.
      With next=N, the first epoch may end in any view, and a second committee of 4 takes over.
      usage: run VIEWS [option=value ...]
        VIEWS             the last view in which members act, 1 to 7
        version=N         the protocol version of the first epoch, 1 to 4; commit votes begin with 2 (default 1)
        variants=N        leaves with the same parent that a leader may propose in a view, 1 or 2 (default 2)
        mutant=NAME       the defect to introduce (default none): %s
        aim=NAME          violations to look for: anything, certificates or fork (default fork with a mutant)
        wipes=N           members that may lose their disks, 0 to 2 (default 0)
        reduced=BOOLEAN   false disables reductions and adds crashes between storing and sending (default true)
        live=N            check liveness for 1 in N combinations of member states (default 0: never)
        torn=BOOLEAN      true adds crashes between storing and sending across a boundary (default false)
        next=N            the last view of a second epoch, 2 to 7 (default: the first epoch never ends)
        replaced=N        honest members that the second epoch replaces, 0 to 2 (default 0: the version rises)
        fresh=BOOLEAN     true starts the new members without a safety record (default false)
        raise=BOOLEAN     true raises the limits at the end, which needs version=4 to succeed (default false)
        seconds=N         stop after N seconds (default 3600)
        states=N          stop after N distinct states; 10 million take about 1.5 GB (default 20000000)
      Exit status: 0 if no property is violated, 1 if one is, 2 for an invalid option.
      The environment variable EXPLORE_HEAP sets the maximum heap size (default 2g).
      """;

  private Main() {}

  /** See {@code --help}. */
  public static void main(String[] args) {
    if (args.length == 0 || args[0].equals("--help") || args[0].equals("-h")) {
      System.out.print(
          HELP.formatted(Stream.of(Mutant.values()).map(Main::name).collect(joining(", "))));
      return;
    }
    try {
      System.exit(explore(args) ? 0 : 1);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage() + "; see --help");
      System.exit(2);
    }
  }

  private static String name(Enum<?> choice) {
    return choice.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static boolean explore(String[] args) {
    Bounds bounds = Bounds.of(number("VIEWS", args[0])).atMost(20_000_000, 3600);
    int live = 0;
    int next = 0;
    int replaced = 0;
    boolean fresh = false;
    boolean raises = false;
    boolean torn = false;
    for (int i = 1; i < args.length; i++) {
      String option = args[i].replaceFirst("=.*", "");
      String value = args[i].substring(Math.min(args[i].length(), option.length() + 1));
      switch (option) {
        case "version" -> bounds = bounds.withVersion(number(option, value));
        case "variants" -> bounds = bounds.withVariants(number(option, value));
        case "mutant" -> bounds = bounds.withMutant(choice(option, value, Mutant.values()));
        case "aim" -> bounds = bounds.withAim(choice(option, value, Bounds.Aim.values()));
        case "wipes" -> bounds = bounds.withWipes(number(option, value));
        case "reduced" -> bounds = flag(option, value) ? bounds : bounds.unreduced();
        case "live" -> live = number(option, value);
        case "torn" -> torn = flag(option, value);
        case "next" -> next = number(option, value);
        case "replaced" -> replaced = number(option, value);
        case "fresh" -> fresh = flag(option, value);
        case "raise" -> raises = flag(option, value);
        case "seconds" -> bounds = bounds.atMost(bounds.budget().states(), number(option, value));
        case "states" -> bounds = bounds.atMost(number(option, value), bounds.budget().seconds());
        default -> throw new IllegalArgumentException("unknown option \"" + option + "\"");
      }
    }
    if (next != 0) {
      bounds = bounds.across(new Change(next, replaced, fresh, live != 0, raises));
      bounds = torn ? bounds.withTornSends() : bounds;
    } else if (replaced != 0 || fresh || torn || raises) {
      throw new IllegalArgumentException(
          "replaced, fresh, torn and raise need a second epoch; set next");
    }
    Explorer explorer = new Explorer(bounds, System.out::println);
    Liveness liveness = new Liveness(explorer, Math.max(1, live));
    Report report = live == 0 ? explorer.run() : explorer.run(liveness);
    System.out.println(report.summary());
    report.story().forEach(System.out::println);
    if (live > 0) {
      System.out.println(liveness.summary());
    }
    return report.violation().isEmpty();
  }

  private static <E extends Enum<E>> E choice(String what, String value, E[] choices) {
    return Stream.of(choices)
        .filter(each -> name(each).equals(value))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown " + what + " \"" + value + "\""));
  }

  private static boolean flag(String what, String value) {
    if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
      throw new IllegalArgumentException(what + " must be true or false, not \"" + value + "\"");
    }
    return Boolean.parseBoolean(value);
  }

  private static int number(String what, String value) {
    try {
      return Integer.parseInt(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(what + " must be a number, not \"" + value + "\"", e);
    }
  }
}
