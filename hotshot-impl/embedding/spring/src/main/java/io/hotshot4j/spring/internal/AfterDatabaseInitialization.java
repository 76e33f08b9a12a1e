package io.hotshot4j.spring.internal;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.state.ReplicatedState;
import java.util.Set;
import org.springframework.boot.sql.init.dependency.AbstractBeansOfTypeDependsOnDatabaseInitializationDetector;

/**
 * Makes every node and backend, including the application's own beans, wait for Flyway, Liquibase
 * and SQL scripts. Flyway refuses a schema in which the node has already created its tables.
 */
final class AfterDatabaseInitialization
    extends AbstractBeansOfTypeDependsOnDatabaseInitializationDetector {
  @Override
  protected Set<Class<?>> getDependsOnDatabaseInitializationBeanTypes() {
    return Set.of(StateBackend.class, ReplicatedState.class);
  }
}
