package io.hotshot4j.spring.internal;

import io.hotshot4j.state.request.RequestException;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Turns a failed transaction or read into an HTTP response. */
@RestControllerAdvice
final class HttpExceptionHandler {
  @ExceptionHandler
  ProblemDetail describe(RequestException failure) {
    int status =
        switch (failure.reason()) {
          case INVALID -> 400;
          case REFUSED, THREW, NOT_ADMITTED -> 422;
          case NOT_RETAINED -> 410;
          default -> 503;
        };
    // Answer 500 instead of 503 if the request may have run: clients and proxies may repeat a
    // request after a 503, which could then run twice.
    ProblemDetail problem =
        ProblemDetail.forStatus(status == 503 && failure.isInDoubt() ? 500 : status);
    problem.setDetail(failure.getMessage());
    problem.setProperty("reason", failure.reason().name());
    problem.setProperty("inDoubt", failure.isInDoubt());
    return problem;
  }
}
