package io.hotshot4j.spring.internal;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * Refuses requests under other host names than those of loopback. A web page can point its own name
 * at 127.0.0.1, and could then use an API that relies on being unreachable.
 */
final class LoopbackHostFilter implements Filter {
  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain next)
      throws IOException, ServletException {
    String host = ((HttpServletRequest) request).getHeader("Host");
    if (host != null && LOOPBACK.matcher(host).matches()) {
      next.doFilter(request, response);
    } else {
      ((HttpServletResponse) response)
          .sendError(403, "use localhost in the URL, or unset hotshot.loopback-hosts-only");
    }
  }
}
