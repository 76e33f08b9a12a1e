package io.hotshot4j.chaos.proxy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Commands with the time to wait before each: one {@code TIME COMMAND} per line, # for comments.
 */
public final class ProxyScript {
  /**
   * A line.
   *
   * @param text as written, without the time
   * @param after time since the line before
   * @param command what then happens
   */
  public record Step(String text, Duration after, ProxyCommand command) {}

  private ProxyScript() {}

  /**
   * Reads a script: UTF-8, or UTF-16 with a byte order mark. What is neither shows in its line.
   *
   * @throws IllegalArgumentException naming the first bad line
   */
  public static List<Step> parse(byte[] file) {
    boolean wide = file.length > 1 && (file[0] & file[1] & 0xfe) == 0xfe && file[0] != file[1];
    Charset charset = wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    return parse(new String(file, charset).replace("\uFEFF", "").lines().toList());
  }

  /**
   * Reads a script.
   *
   * @throws IllegalArgumentException naming the first bad line
   */
  public static List<Step> parse(List<String> lines) {
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (!line.isEmpty() && !line.startsWith("#")) {
        try {
          steps.add(step(line));
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
        }
      }
    }
    return steps;
  }

  private static Step step(String line) {
    String[] parts = line.split("\\s+", 2);
    if (parts.length < 2) {
      throw new IllegalArgumentException("'" + line + "' is not a time and a command");
    }
    return new Step(parts[1], Times.parse(parts[0]), ProxyCommand.parse(parts[1]));
  }
}
