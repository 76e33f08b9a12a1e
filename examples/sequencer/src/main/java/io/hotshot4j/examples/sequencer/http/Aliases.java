package io.hotshot4j.examples.sequencer.http;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Rewrites {@code /v1/node/...} and {@code /node/...} to {@code /v0/node/...}, and likewise for
 * each of {@link #MODULES}. Clients of later versions of the Espresso sequencer use those paths,
 * and this server has only one version of each route. Paths under {@link EspressoRoutes#PREFIX} get
 * the same aliases, and lead to the native route where Espresso's format is the same.
 */
final class Aliases extends Handler.Wrapper {
  /** The names of the API's route groups, which follow the version in a path. */
  static final List<String> MODULES =
      List.of(
          "availability",
          "block-state",
          "config",
          "explorer",
          "node",
          "state-signature",
          "status",
          "submit");

  private static final Pattern ALIAS =
      Pattern.compile("(?:/v1)?(/(?:" + String.join("|", MODULES) + ")(?:/.*)?)");

  /**
   * Matches the paths that clients of the Espresso sequencer request. Espresso's Rust client asks
   * for {@code /healthcheck} at the root, whatever its base URL.
   */
  private static final Pattern ESPRESSO =
      Pattern.compile("(?:" + EspressoRoutes.PREFIX + "(?:/v[01])?|(?=/healthcheck$))(/.*)");

  private static final Pattern SAME_AT_ROOT = Pattern.compile("/(?:healthz|readyz|version)/?");

  private static final Pattern SAME =
      Pattern.compile(
          String.join(
              "|",
              "/[^/]+/healthcheck/?",
              "/(?:availability|node)/limits/?",
              "/status/(?:metrics|success-rate|time-since-last-decide)/?",
              "/node/(?:transactions|payloads)/.*",
              "/block-state/.*"));

  /**
   * Returns the registered route path that a request path is an alias of, or else the same path.
   */
  private static String resolve(String path) {
    Matcher alias = ALIAS.matcher(path);
    if (alias.matches()) {
      return "/v0" + alias.group(1);
    }
    Matcher espresso = ESPRESSO.matcher(path);
    if (!espresso.matches()) {
      return path;
    }
    String route = espresso.group(1);
    if (SAME_AT_ROOT.matcher(route).matches()) {
      return route;
    }
    return (SAME.matcher(route).matches() ? "" : EspressoRoutes.PREFIX) + "/v0" + route;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    HttpURI asked = request.getHttpURI();
    String path = String.valueOf(asked.getPath());
    String resolved = resolve(path);
    if (resolved.equals(path)) {
      return super.handle(request, response, callback);
    }
    HttpURI meant = HttpURI.build(asked).path(resolved).asImmutable();
    return super.handle(Request.serveAs(request, meant), response, callback);
  }
}
