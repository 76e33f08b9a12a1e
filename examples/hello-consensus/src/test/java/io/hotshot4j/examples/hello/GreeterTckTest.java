package io.hotshot4j.examples.hello;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.testkit.ApplicationTck;

/** The greeter has no state, so it may print a greeting again after a restart. */
class GreeterTckTest extends ApplicationTck {
  @Override
  protected Application application() {
    return new Greeter(_ -> {});
  }
}
