package io.hotshot4j.spring.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.spring.NodeCustomizer;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.transport.memory.MemoryNetwork;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeansException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.annotation.OrderUtils;
import org.springframework.core.env.MapPropertySource;

class HotShotAutoConfigurationTest {
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add("n", 1));

  @TempDir private Path directory;

  private static AnnotationConfigApplicationContext start(
      Map<String, Object> properties, Object... beans) {
    var context = new AnnotationConfigApplicationContext();
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("test", properties));
    for (Object bean : beans) {
      context.getBeanFactory().registerSingleton(bean.getClass().getName(), bean);
    }
    context.register(HotShotAutoConfiguration.class);
    context.refresh();
    return context;
  }

  private static NodeCustomizer onlyMember(PublicKey key) {
    return builder ->
        builder
            .genesis(
                GenesisRulesAndMachineVersion.newest(1)
                    .applyTo(Genesis.of(Committee.ofEqualStake(List.of(key)))))
            .transport(node -> MemoryNetwork.create().endpoint(node.id()));
  }

  @Test
  void startsNothingWithoutAStateMachine() {
    try (var context = start(Map.of())) {
      assertEquals(0, context.getBeanNamesForType(ReplicatedState.class).length);
    }
  }

  @Test
  @Tag("slow")
  void aCustomizedNodeRunsUntilTheContextCloses() {
    PublicKey key = NodeHome.of(directory).withPassword("a, b".toCharArray()).publicKey();
    Map<String, Object> properties =
        Map.of("hotshot.home", directory.toString(), "hotshot.password", "a, b");
    NodeHealth health;
    try (var context = start(properties, COUNTER, Backend.memory(), onlyMember(key))) {
      health = context.getBean(NodeHealth.class);
      assertEquals(1L, health.node().execute(Transaction.ofUtf8("tick")).join().result());
      assertEquals("UP", health.health().getStatus().getCode());
    }
    assertEquals("DOWN", health.health().getStatus().getCode());
  }

  @Test
  @Tag("slow")
  @Timeout(60)
  void aNodeThatEndsForGoodBreaksLivenessAlsoIfThatHappensDuringTheStart() throws Exception {
    BlockingQueue<Object> states = new LinkedBlockingQueue<>();
    CompletableFuture<LocalNode> run = new CompletableFuture<>();
    NodeCustomizer member =
        builder -> {
          onlyMember(NodeHome.of(directory).publicKey()).customize(builder);
          builder.transport(node -> {
            run.complete(node);
            return MemoryNetwork.create().endpoint(node.id());
          });
        };
    try (var context =
        start(Map.of("hotshot.home", directory.toString()), COUNTER, Backend.memory(), member)) {
      context.addApplicationListener(event -> {
        if (event instanceof AvailabilityChangeEvent<?> change) {
          states.add(change.getState());
        }
      });
      run.join().fail(new IllegalStateException("as asked"));
      assertEquals(LivenessState.BROKEN, states.take());
      context.publishEvent(
          new ApplicationReadyEvent(new SpringApplication(), new String[0], context, null));
      assertEquals(LivenessState.BROKEN, states.take());
    }
  }

  @Test
  @Tag("slow")
  void aMemberWithoutAQuorumIsOutOfService() {
    Path genesis = directory.resolve("network.json");
    List<PublicKey> keys =
        List.of(NodeHome.of(directory).publicKey(), Ed25519.insecureKeyPair(1).publicKey());
    GenesisFile.write(
        genesis,
        GenesisRulesAndMachineVersion.newest(1).applyTo(Genesis.of(Committee.ofEqualStake(keys))));
    Map<String, Object> properties =
        Map.of(
            "hotshot.home",
            directory.toString(),
            "hotshot.genesis",
            genesis.toString(),
            "hotshot.mesh.host",
            "127.0.0.1");
    try (var context = start(properties, COUNTER, Backend.memory())) {
      assertEquals(
          "OUT_OF_SERVICE", context.getBean(NodeHealth.class).health().getStatus().getCode());
    }
  }

  @Test
  @Tag("slow")
  void theOnlyMemberDoesNotBootstrapWithAKeyFromElsewhere() throws KeyFileException {
    KeyPair pair = Ed25519.generate();
    KeyFiles.write(directory.resolve("key.pem"), pair, Optional.empty());
    PublicKey key = pair.publicKey();
    Map<String, Object> properties = Map.of("hotshot.home", directory.toString());
    try (var context = start(properties, COUNTER, Backend.memory(), onlyMember(key))) {
      String detail = context.getBean(NodeHealth.class).node().readiness().detail();
      assertTrue(detail.contains("no peer has shown a chain"), detail);
    }
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "hotshot.home, Set hotshot.home",
    "hotshot.mesh.prot, hotshot.mesh.prot",
    "hotshot.start-mode, NodeHome.nextStart()"
  })
  void namesAMissingOrUnknownProperty(String property, String expected) {
    var failure =
        assertThrows(
            BeansException.class, () -> start(Map.of(property, ""), COUNTER, Backend.memory()));
    assertTrue(failure.getMostSpecificCause().toString().contains(expected), failure::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "INVALID, false, 400",
    "INVALID, true, 400",
    "BUSY, true, 500",
    "NOT_RETAINED, false, 410",
    "REFUSED, false, 422",
    "THREW, false, 422",
    "BUSY, false, 503",
    "EXPIRED, false, 503",
    "NOT_ADMITTED, false, 422",
    "NOT_ADMITTED, true, 422",
    "UNAVAILABLE, true, 500"
  })
  void onlyASafeRetryGets503(RequestException.Reason reason, boolean inDoubt, int status) {
    var problem = new HttpExceptionHandler().describe(new RequestException(reason, inDoubt, "why"));
    assertEquals(status, problem.getStatus());
    assertEquals(Map.of("reason", reason.name(), "inDoubt", inDoubt), problem.getProperties());
  }

  @ParameterizedTest
  @CsvSource({
    "provider, http://127.0.0.1/s3cret, Set both",
    "inbox provider, http://127.0.0.1/ s3cret, not a valid URL",
    "inbox provider poll-interval, 'http://[::1]:1/s3cret,http://[::1]:2', 100 ms to 1 minute",
    "inbox provider, ws://127.0.0.1/s3cret, http://",
    "inbox provider poll-interval, http://127.0.0.1/s3cret, 100 ms to 1 minute"
  })
  void refusesBadL1PropertiesWithoutShowingTheUrl(String names, String provider, String expected) {
    Map<String, String> values =
        Map.of("inbox", "0x" + "1b".repeat(20), "provider", provider, "poll-interval", "1ms");
    Map<String, Object> properties = new HashMap<>(Map.of("hotshot.home", directory.toString()));
    values.forEach((name, value) -> {
      if (names.contains(name)) {
        properties.put("hotshot.l1." + name, value);
      }
    });
    var failure =
        assertThrows(BeansException.class, () -> start(properties, COUNTER, Backend.memory()));
    String text = failure + " " + failure.getMostSpecificCause();
    assertTrue(text.contains(expected) && !text.contains("s3cret"), text);
  }

  @Test
  @Tag("slow")
  void aNodeWithAnInboxHasItsMeters() throws Exception {
    String provider = "http://127.0.0.1:1";
    Map<String, Object> properties =
        Map.of(
            "hotshot.home",
            directory.toString(),
            "hotshot.l1.inbox",
            "0x" + "1b".repeat(20),
            "hotshot.l1.provider",
            provider + "/a, " + provider + "/b");
    NodeCustomizer member = onlyMember(NodeHome.of(directory).publicKey());
    try (var context = start(properties, COUNTER, Backend.memory(), member)) {
      var registry = new SimpleMeterRegistry();
      context.getBeansOfType(MeterBinder.class).values().forEach(it -> it.bindTo(registry));
      assertEquals(1, registry.get("hotshot.l1.following").gauge().value());
      assertEquals(0, registry.get("hotshot.l1.active").gauge().value());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTimeoutOfTheWebServerIsInDoubtUnlessAStreamHasBegun(boolean isCommitted) {
    var response =
        (HttpServletResponse)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServletResponse.class},
                (_, _, _) -> isCommitted);
    assertEquals(
        isCommitted ? Optional.empty() : Optional.of(500),
        Optional.ofNullable(new AsyncTimeoutHandler().describe(response))
            .map(it -> it.getStatus()));
    assertTrue(OrderUtils.getOrder(AsyncTimeoutHandler.class, 0) < 0);
  }
}
