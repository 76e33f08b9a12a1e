package io.hotshot4j.spring.internal;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.l1.internal.FollowerMetrics;
import io.hotshot4j.micrometer.HotShotMeters;
import io.hotshot4j.spring.NodeCustomizer;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.StateMachine;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Instant;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Starts a node if the application has a {@link StateMachine} bean. */
@AutoConfiguration
@ConditionalOnBean(StateMachine.class)
@EnableConfigurationProperties(HotShotProperties.class)
public final class HotShotAutoConfiguration {
  /** Creates the JDBC backend. Spring must not close it, because the node does. */
  @Bean(destroyMethod = "")
  @ConditionalOnMissingBean({StateBackend.class, ReplicatedState.class})
  StateBackend hotshotBackend(DataSource source) {
    return Backend.jdbc(source);
  }

  /**
   * Starts the node. The bean is never lazy, because a member must vote even before it gets a
   * request.
   */
  @Bean
  @Lazy(false)
  @ConditionalOnMissingBean(ReplicatedState.class)
  <R> ReplicatedState<R> hotshotNode(
      HotShotProperties properties,
      StateMachine<R> machine,
      StateBackend backend,
      ObjectProvider<NodeCustomizer> customizers) {
    StateBuilder<R> builder = ReplicatedState.builder(machine, backend);
    properties.applyTo(builder);
    customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
    return builder.start();
  }

  @Bean
  @ConditionalOnMissingBean
  HotShotMeters hotshotMeters(ReplicatedState<?> node) {
    return HotShotMeters.following(node::engine);
  }

  @Bean
  MeterBinder hotshotStateMeters(ReplicatedState<?> node) {
    return HotShotMeters.ofState(node::metrics);
  }

  @Bean
  @ConditionalOnProperty("hotshot.l1.inbox")
  MeterBinder hotshotL1Meters(ReplicatedState<?> node) {
    return HotShotMeters.ofEthereum(
        () -> FollowerMetrics.of(Optional.of(node.l1Status()), Instant.now()));
  }

  @Bean
  @Lazy(false)
  NodeLiveness hotshotLiveness(ReplicatedState<?> node, ApplicationEventPublisher events) {
    return new NodeLiveness(node, events);
  }

  @Bean
  @Lazy(false)
  KeepAlive hotshotKeepAlive(ReplicatedState<?> node) {
    return new KeepAlive(node);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  static final class WithActuator {
    @Bean
    @ConditionalOnMissingBean(name = "hotshotHealthIndicator")
    NodeHealth hotshotHealthIndicator(ReplicatedState<?> node) {
      return new NodeHealth(node);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.http.ProblemDetail")
  static final class WithWeb {
    @Bean
    HttpExceptionHandler hotshotRequestFailures() {
      return new HttpExceptionHandler();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(
      name = {"org.springframework.http.ProblemDetail", "jakarta.servlet.http.HttpServletResponse"})
  static final class WithServlets {
    @Bean
    AsyncTimeoutHandler hotshotAsyncTimeouts() {
      return new AsyncTimeoutHandler();
    }

    @Bean
    @ConditionalOnBooleanProperty("hotshot.loopback-hosts-only")
    LoopbackHostFilter hotshotLoopbackHosts() {
      return new LoopbackHostFilter();
    }
  }
}
