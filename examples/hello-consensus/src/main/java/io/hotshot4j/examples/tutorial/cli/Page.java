package io.hotshot4j.examples.tutorial.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a tutorial tells its reader to do.
 *
 * @param files the content of each file that the reader creates, by path
 * @param steps the shell blocks
 */
record Page(Map<String, String> files, List<Step> steps) {
  private static final Pattern PART =
      Pattern.compile(
          "(?m)^## (?<heading>.*)"
              + "|^Create `(?<path>.*)`:\n\n<!--.*\n```.*\n(?<content>(?s:.*?))^```"
              + "|^```sh\n(?<commands>(?s:.*?))^```"
              + "(?:\n\n```output\n(?<output>(?s:.*?))^```)?");

  /** A shell block, and the lines of the output block that may follow it. */
  record Step(String heading, String commands, List<String> expected) {
    /** Throws unless the output has the expected lines in order. It may have others. */
    void check(List<String> output) {
      var rest = output.iterator();
      for (String line : expected) {
        String quoted = Pattern.quote(line);
        String form = quoted.replace("...", "\\E.+\\Q").replace("?", "\\E\\d\\Q");
        do {
          if (!rest.hasNext()) {
            throw new IllegalStateException("expected the line '" + line + "'");
          }
        } while (!rest.next().matches(form));
      }
    }
  }

  static Page parse(String markdown) {
    Page page = new Page(new LinkedHashMap<>(), new ArrayList<>());
    String heading = "";
    for (Matcher part = PART.matcher(markdown.replace("\r\n", "\n")); part.find(); ) {
      if (part.group("heading") != null) {
        heading = part.group("heading");
      } else if (part.group("path") != null) {
        page.files.put(part.group("path"), part.group("content"));
      } else {
        String output = Objects.requireNonNullElse(part.group("output"), "");
        page.steps.add(new Step(heading, part.group("commands"), output.lines().toList()));
      }
    }
    if (page.steps.isEmpty()) {
      throw new IllegalStateException("the tutorial has no steps: no ```sh block was found");
    }
    return page;
  }
}
