package io.hotshot4j.program.internal.cli;

import com.google.common.collect.Maps;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Recognizes the variables that Kubernetes sets in a pod for each service of its namespace. Those
 * of a service named {@code espresso-sequencer} or {@code rollup} have a program's prefix.
 */
final class Kubernetes {
  private static final Pattern NAME =
      Pattern.compile(
          ".+_(SERVICE_(HOST|PORT(_.+)?)|PORT_\\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)");

  /** Matches the value of {@code SERVICE_NAME_PORT}. */
  private static final Pattern ADDRESS =
      Pattern.compile("(tcp|udp|sctp)://[\\p{XDigit}.:\\[\\]]+:\\d+");

  private Kubernetes() {}

  /**
   * Returns an environment without those variables.
   *
   * @param own the variables of the command. One of them, such as {@code ROLLUP_PORT}, is left out
   *     only if there is a service of that name
   */
  static Map<String, String> withoutServices(
      Map<String, String> environment, Collection<String> own) {
    return Map.copyOf(
        Maps.filterEntries(
            environment,
            variable -> {
              String name = variable.getKey();
              boolean isAddress =
                  name.endsWith("_PORT") && ADDRESS.matcher(variable.getValue()).matches();
              boolean hasService =
                  environment.containsKey(name.replaceFirst("PORT$", "SERVICE_HOST"));
              return !NAME.matcher(name).matches()
                  && !(isAddress && (hasService || !own.contains(name)));
            }));
  }
}
