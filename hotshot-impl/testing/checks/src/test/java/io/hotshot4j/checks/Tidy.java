package io.hotshot4j.checks;

import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rules on files; each gives its complaints, naming file and line. */
final class Tidy {
  // Put together from pieces, so that this file does not complain about itself.
  private static final Pattern UNFINISHED =
      Pattern.compile("\\b(TO" + "DO|FIX" + "ME|X" + "XX|HA" + "CK)\\b");
  private static final Pattern MACHINE =
      Pattern.compile("(?<![\\w./~-])/(ho" + "me/\\w|ro" + "ot/|Us" + "ers/\\w|wo" + "rk/)");
  private static final Pattern REGISTRY =
      Pattern.compile(
          "re"
              + "po1?\\.ma"
              + "ven\\.|regi"
              + "stry\\.np"
              + "mjs|regi"
              + "stry\\.yar"
              + "npkg"
              + "|sona"
              + "type\\.(org|com)|de"
              + "b\\.debi"
              + "an|arch"
              + "ive\\.ubu"
              + "ntu"
              + "|py"
              + "pi\\.org|pytho"
              + "nhosted|cra"
              + "tes\\.io|pro"
              + "xy\\.gol"
              + "ang");
  private static final Pattern TEST_METHOD =
      Pattern.compile(
          "(?m)^ *@(Test|TestFactory|ParameterizedTest|RepeatedTest|Property|Example)\\b");
  private static final Pattern LINK = Pattern.compile("\\]\\(<?([^)\\s>]+)>?\\)");
  private static final Pattern DOCUMENT =
      Pattern.compile(
          "\\b(doc/[a-z0-9/-]*(?:README)?\\.(?:md|png|puml|svg|txt))\\b(?:#([\\w-]+))?");
  private static final Pattern RELEASE = Pattern.compile("\\b[Rr]eleases? \\d");
  private static final Pattern FIGURE =
      Pattern.compile("\\| (\\d[^|]* (?:tx/s|calls/s|ms)) (?=[|(])");
  private static final Pattern MEDIAN = Pattern.compile("\\| (\\d[\\d,.]*) ");

  private Tidy() {}

  static List<String> unfinished(Path root) {
    return linesWith(SourceTree.files(root, ".java"), UNFINISHED);
  }

  /** Imports from {@code core} itself. Class files do not show the use of an inlined constant. */
  static List<String> importsOfCore(Path directory) {
    return linesWith(
        SourceTree.files(directory, ".java"),
        Pattern.compile("^import (static )?io.hotshot4j.core.[A-Z]"));
  }

  static List<String> machinePaths(Path root) {
    return linesWith(SourceTree.files(root), MACHINE);
  }

  static List<String> registryHosts(Path root) {
    return linesWith(SourceTree.files(root), REGISTRY);
  }

  /** Lines that name a release outside the upgrade pages. The others describe only the present. */
  static List<String> namedReleases(Path directory) {
    return linesWith(
        SourceTree.files(directory, ".md").stream()
            .filter(page -> !page.getFileName().toString().equals("upgrading.md"))
            .toList(),
        RELEASE);
  }

  /** Tests whose class has a name that the build does not look for. */
  static List<String> testsThatNeverRun(Path root) {
    List<String> complaints = new ArrayList<>();
    for (Path file : SourceTree.files(root, ".java")) {
      String path = file.toString().replace('\\', '/');
      if (path.contains("/src/test/java/")
          && !path.matches(".*(Test|Properties)\\.java")
          && TEST_METHOD.matcher(SourceTree.text(file)).find()) {
        complaints.add(file + ": the name does not end with Test or Properties");
      }
    }
    return complaints;
  }

  /** Packages with code to publish that do not say what they are for. */
  static List<String> packagesWithoutInfo(Path root) {
    Set<Path> packages = new TreeSet<>();
    for (Path file : SourceTree.files(root, ".java")) {
      if (file.toString().replace('\\', '/').contains("/src/main/java/")
          && !file.endsWith("module-info.java")) {
        packages.add(file.getParent());
      }
    }
    List<String> complaints = new ArrayList<>();
    for (Path directory : packages) {
      Path info = directory.resolve("package-info.java");
      if (!Files.exists(info)) {
        complaints.add(directory + ": no package-info.java");
      } else if (!SourceTree.text(info).contains("@NullMarked")) {
        complaints.add(info + ": not @NullMarked");
      } else if (!SourceTree.text(info).startsWith("/**")) {
        complaints.add(info + ": does not say what the package is for");
      }
    }
    return complaints;
  }

  /** Links to files or headings that do not exist. */
  static List<String> brokenLinks(Path root) {
    List<String> complaints = new ArrayList<>();
    for (Path file : SourceTree.files(root, ".md")) {
      Matcher matcher = LINK.matcher(withoutCode(SourceTree.text(file)));
      while (matcher.find()) {
        String[] link = matcher.group(1).split("#", 2);
        if (link[0].matches("[a-z]+:.*")) {
          continue;
        }
        Path target = link[0].isEmpty() ? file : file.resolveSibling(link[0]);
        if (!Files.exists(target)) {
          complaints.add(file + ": no such file: " + link[0]);
        } else if (link.length == 2 && !anchors(target).contains(link[1])) {
          complaints.add(file + ": no such heading: " + matcher.group(1));
        }
      }
    }
    return complaints;
  }

  /** The anchors that GitHub gives to the headings of a page. */
  private static List<String> anchors(Path page) {
    return SourceTree.text(page)
        .replaceAll("(?s)```.*?```", "")
        .lines()
        .filter(line -> line.matches("#+ .*"))
        .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .toList();
  }

  /** Results in the README's table that are not a headline figure, rounded to two digits. */
  static List<String> unsupportedFigures(String readme, String results) {
    String headline = results.split("\n## Headline figures\n", 2)[1].split("\n## ", 2)[0];
    List<String> rounded =
        MEDIAN
            .matcher(headline)
            .results()
            .map(cell -> new BigDecimal(cell.group(1).replace(",", "")))
            .map(median -> median.round(new MathContext(2)).toPlainString())
            .toList();
    List<String> figures = FIGURE.matcher(readme).results().map(row -> row.group(1)).toList();
    return figures.isEmpty()
        ? List.of("the README has no table of figures")
        : figures.stream()
            .filter(figure -> !rounded.contains(figure.replaceAll(",| .*", "")))
            .toList();
  }

  /** Documents and headings that any file names by their full path, and that do not exist. */
  static List<String> missingDocuments(Path root) {
    List<String> complaints = new ArrayList<>();
    for (Path file : SourceTree.files(root)) {
      Matcher matcher = DOCUMENT.matcher(SourceTree.bytes(file));
      while (matcher.find()) {
        Path document = root.resolve(matcher.group(1));
        String anchor = matcher.group(2);
        if (!Files.exists(document)) {
          complaints.add(file + ": no such file: " + matcher.group());
        } else if (anchor != null && !anchors(document).contains(anchor)) {
          complaints.add(file + ": no such heading: " + matcher.group());
        }
      }
    }
    return complaints;
  }

  /** Pages that their index does not link to: the README.md beside them, or else the top one. */
  static List<String> notInIndex(Path directory) {
    List<String> complaints = new ArrayList<>();
    for (Path page : SourceTree.files(directory, ".md")) {
      Path index = page.resolveSibling("README.md");
      if (index.equals(page) || !Files.exists(index)) {
        index = directory.resolve("README.md");
      }
      if (!index.equals(page) && !linksTo(index, page)) {
        complaints.add(page + ": not in " + index);
      }
    }
    return complaints;
  }

  private static boolean linksTo(Path index, Path page) {
    return LINK.matcher(withoutCode(SourceTree.text(index)))
        .results()
        .map(link -> link.group(1).split("#", 2)[0])
        .anyMatch(link -> !link.contains(":") && index.resolveSibling(link).equals(page));
  }

  static List<String> jqwikVersions(String parentPom) {
    Matcher matcher =
        Pattern.compile("<jqwik\\.version>([^<]*)</jqwik\\.version>").matcher(parentPom);
    if (!matcher.find()) {
      return List.of("the parent pom has no jqwik.version");
    }
    return matcher.group(1).matches("1\\.9\\.\\d+")
        ? List.of()
        : List.of("jqwik " + matcher.group(1) + " is not 1.9.x");
  }

  private static String withoutCode(String markdown) {
    return markdown.replaceAll("(?s)```.*?```", "").replaceAll("`[^`\n]*`", "");
  }

  private static List<String> linesWith(Collection<Path> files, Pattern pattern) {
    List<String> complaints = new ArrayList<>();
    for (Path file : files) {
      List<String> lines = SourceTree.bytes(file).lines().toList();
      for (int i = 0; i < lines.size(); i++) {
        if (pattern.matcher(lines.get(i)).find()) {
          complaints.add(file + ":" + (i + 1) + ": " + lines.get(i).strip());
        }
      }
    }
    return complaints;
  }
}
