package io.hotshot4j.spring.internal;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateSummary;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Reports a node's readiness and state to the actuator. */
record NodeHealth(ReplicatedState<?> node) implements HealthIndicator {
  @Override
  public Health health() {
    NodeReadiness readiness = node.readiness();
    StateSummary state = node.summary();
    EpochStatus epoch = node.engine().epochStatus();
    Health.Builder health =
        switch (readiness.reason()) {
          case READY -> Health.up();
          case NOT_RUNNING, DIVERGED, VERSION_UNKNOWN -> Health.down();
          default -> Health.outOfService();
        };
    L1Status l1 = node.l1Status();
    l1.position()
        .ifPresent(at ->
            health
                .withDetail("l1Block", at.block().number())
                .withDetail("l1Next", at.next())
                .withDetail("l1Undelivered", l1.undelivered()));
    l1.problem().ifPresent(problem -> health.withDetail("l1Problem", problem));
    return health
        .withDetail("reason", readiness.reason().name())
        .withDetail("detail", readiness.detail())
        .withDetail("height", state.height().value())
        .withDetail("commitment", state.commitment().toString())
        .withDetail("epoch", epoch.membership().epoch().value())
        .withDetail("mayLeave", epoch.mayLeave())
        .build();
  }
}
