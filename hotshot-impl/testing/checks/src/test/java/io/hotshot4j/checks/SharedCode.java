package io.hotshot4j.checks;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The jobs that only {@code support} does (doc/design/packaging.md#the-support-module). The rule
 * reads sources, so that it also covers the programs. Each exception is a pattern for the end of a
 * path, with its reason.
 */
enum SharedCode {
  RENAME(
      "DurableFiles, which also syncs the directory",
      "\\bFiles\\s*\\.move\\(|\\bATOMIC_MOVE\\b|\\.renameTo\\(",
      Map.of(
          "storage/internal/LocalDisk.java",
          "the simulator replaces this disk, and checks the storage's own syncs")),
  LOCK(
      "DirectoryLock, which a second attempt in the same JVM does not release",
      "\\bFileLock\\b|(?s)\\bFileChannel\\b.*\\.(tryLock|lock)\\(\\s*(\\d|\\)\\s*[=!]=)"
          + "|[cC]hannel\\w*(\\(\\))?\\s*\\.(tryLock|lock)\\(",
      Map.of()),
  DECODE(
      "TextFileDecoder, which reports the line of an invalid byte",
      "\\bCharsetDecoder\\b|\\.newDecoder\\(|\\bUTF_16",
      Map.of(
          "crypto/Pem.java",
          "text in any encoding may surround a PEM block",
          "chaos/proxy/ProxyScript.java",
          "an invalid byte in a comment is harmless, and any other shows in its line")),
  HTTP(
      "Http, which limits a response's size and duration",
      "\\bHttpClient\\s*\\.new|\\bHttpURLConnection\\b",
      Map.of(
          "ethereum/internal/http/.*",
          "it is the shared client, which is outside support because the engine needs none",
          "(harness|chaos)/.*",
          "test tools use a client that shares no code with the product")),
  JSON(
      "Json, which limits nesting and names an invalid field",
      "\\bJson(Parser|Factory)\\b|\\bSTRICT_DUPLICATE_DETECTION\\b",
      Map.of(
          "sequencer/http/SubmitBody.java",
          "it streams a request, and stops at the first field that exceeds a limit"));

  private final String replacement;
  private final Pattern use;
  private final Map<String, String> exceptions;

  SharedCode(String replacement, String use, Map<String, String> exceptions) {
    this.replacement = replacement;
    this.use = Pattern.compile(use);
    this.exceptions = exceptions;
  }

  /** Returns a complaint for each main source that does this job itself without an exception. */
  List<String> copies(List<Path> users) {
    return users.stream()
        .filter(file -> exceptions.keySet().stream().noneMatch(end -> matches(file, end)))
        .map(file -> file + ": use " + replacement)
        .toList();
  }

  /** Returns the exceptions that no file needs. */
  Set<String> staleExceptions(List<Path> users) {
    Set<String> stale = new TreeSet<>(exceptions.keySet());
    users.forEach(file -> stale.removeIf(end -> matches(file, end)));
    return stale;
  }

  private static boolean matches(Path file, String end) {
    return file.toString().replace('\\', '/').matches(".*/" + end);
  }

  /** Returns the sources outside {@code support} that do this job themselves. */
  List<Path> users(Map<Path, String> sources) {
    List<Path> users = new ArrayList<>();
    sources.forEach((file, text) -> {
      if (!file.startsWith(Part.SUPPORT.directory()) && use.matcher(text).find()) {
        users.add(file);
      }
    });
    return users;
  }
}
