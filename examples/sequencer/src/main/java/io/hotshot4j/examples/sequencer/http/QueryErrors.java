package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Errors;
import io.hotshot4j.query.QueryException;
import io.javalin.config.RoutesConfig;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the failures of the query database to the common {@link Errors}. */
final class QueryErrors {
  private static final Logger LOG = LoggerFactory.getLogger(QueryErrors.class);

  private QueryErrors() {}

  /** Handles the failures of all routes. Database failures during shutdown are not logged. */
  static void register(RoutesConfig routes, BooleanSupplier closing) {
    Errors.register(routes);
    routes.exception(
        QueryException.class,
        (e, c) -> {
          if (e.isTransient()) {
            // An unreachable database server is logged once elsewhere, not for each request.
            LOG.debug("query of {} failed", ApiError.echo(c.path()), e);
          } else if (!closing.getAsBoolean()) {
            LOG.error(
                "query of {} failed; check the query database and the disk, where a block"
                    + " may be damaged",
                ApiError.echo(c.path()),
                e);
          }
          Errors.answer(
              c,
              ApiError.unavailable(
                  "database",
                  "the query database is unavailable, so this node cannot tell yet; see /readyz"));
        });
  }
}
