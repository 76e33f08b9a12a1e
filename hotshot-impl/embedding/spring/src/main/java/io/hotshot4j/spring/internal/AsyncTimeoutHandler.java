package io.hotshot4j.spring.internal;

import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;

/**
 * Answers 500 if the web server stops waiting for a controller's future. Spring's own answer, 503,
 * invites a repeat of a call that may have run. Its handler of problem details has the order 0.
 */
@RestControllerAdvice
@Order(-1)
final class AsyncTimeoutHandler {
  @ExceptionHandler(AsyncRequestTimeoutException.class)
  @Nullable ProblemDetail describe(HttpServletResponse response) {
    if (response.isCommitted()) {
      return null; // A stream has already sent its status.
    }
    ProblemDetail problem = ProblemDetail.forStatus(500);
    problem.setDetail("the request has timed out, and may still take effect");
    problem.setProperty("reason", "UNAVAILABLE");
    problem.setProperty("inDoubt", true);
    return problem;
  }
}
