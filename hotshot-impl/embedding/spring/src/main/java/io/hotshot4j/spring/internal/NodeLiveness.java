package io.hotshot4j.spring.internal;

import io.hotshot4j.state.ReplicatedState;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/** Marks the application as broken once its node has failed and does not resume by itself. */
record NodeLiveness(ReplicatedState<?> node, ApplicationEventPublisher events)
    implements ApplicationListener<ApplicationEvent> {
  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    // Subscribe on both events: between them, Spring Boot declares the application live, which
    // overrides an earlier report.
    if (event instanceof ContextRefreshedEvent || event instanceof ApplicationReadyEvent) {
      node.ended()
          .exceptionally(failure -> {
            AvailabilityChangeEvent.publish(events, failure, LivenessState.BROKEN);
            return null;
          });
    }
  }
}
