package io.hotshot4j.checks;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.ArrayList;
import java.util.List;

/**
 * A published module: where it lies and what it may know. A module that is not in the tree yet has
 * its rules waiting for it.
 */
enum Part {
  TRANSPORT("transport-spi", "transport", List.of(), List.of()),
  API("hotshot-api", "api..", List.of(TRANSPORT), List.of()),
  SUPPORT(
      "hotshot-impl/engine/support",
      "support..",
      List.of(API, TRANSPORT),
      List.of("tools.jackson.core..", "org.slf4j..")),
  CORE(
      "hotshot-impl/engine/core",
      "core..",
      List.of(API, TRANSPORT),
      List.of("com.google.common.base..", "com.google.common.collect..")),
  VID("hotshot-impl/engine/vid", "vid..", List.of(API, TRANSPORT), List.of()),
  RUNTIME(
      "hotshot-impl/engine/runtime",
      "runtime..",
      List.of(API, TRANSPORT, CORE, VID, SUPPORT),
      List.of("com.google.common..", "com.google.protobuf..", "org.slf4j..", "jdk.jfr")),
  CRYPTO(
      "hotshot-impl/engine/crypto",
      "crypto..",
      List.of(API, TRANSPORT, SUPPORT),
      List.of("com.google.common..", "org.bouncycastle..", "org.slf4j..")),
  STORAGE(
      "hotshot-impl/engine/storage",
      "storage..",
      List.of(API, TRANSPORT, SUPPORT),
      List.of("com.google.common..", "org.slf4j..")),
  TRANSPORT_MEMORY(
      "hotshot-impl/transport/memory",
      "transport.memory..",
      List.of(API, TRANSPORT),
      List.of("com.google.common..", "org.slf4j..")),
  TRANSPORT_NETTY(
      "hotshot-impl/transport/netty", "transport.netty..", List.of(API), List.of("io.netty..")),
  TRANSPORT_CDN(
      "hotshot-impl/transport/cdn",
      "transport.cdn..",
      List.of(API, TRANSPORT, TRANSPORT_NETTY, SUPPORT),
      List.of("com.google.common..", "io.netty..", "org.slf4j..")),
  TRANSPORT_TCP(
      "hotshot-impl/transport/tcp",
      "transport.tcp..",
      List.of(API, TRANSPORT, TRANSPORT_NETTY, VID, SUPPORT),
      List.of("io.netty..", "org.slf4j..")),
  TRANSPORT_NATS(
      "hotshot-impl/transport/nats",
      "transport.nats..",
      List.of(API, TRANSPORT, SUPPORT),
      List.of("io.nats.client..", "org.bouncycastle.math.ec..", "org.slf4j..")),
  LIGHT("hotshot-impl/engine/light", "light..", List.of(API), List.of()),
  MICROMETER(
      "hotshot-impl/embedding/micrometer",
      "micrometer..",
      List.of(API),
      List.of("io.micrometer.core..")),
  ETHEREUM_SUPPORT(
      "hotshot-impl/ethereum/ethereum-support",
      "ethereum..",
      List.of(API, SUPPORT),
      List.of("org.bouncycastle..", "org.slf4j..")),
  L1(
      "hotshot-impl/ethereum/l1",
      "l1..",
      List.of(API, TRANSPORT, SUPPORT, ETHEREUM_SUPPORT),
      List.of("org.slf4j..")),
  CLIENT(
      "hotshot-impl/rollups/client",
      "client..",
      List.of(API, LIGHT, CRYPTO, L1, SUPPORT, ETHEREUM_SUPPORT),
      List.of("org.slf4j..")),
  ENGINE(
      "hotshot-impl/rollups/engine-api",
      "engine..",
      List.of(API, TRANSPORT, LIGHT, L1, SUPPORT, ETHEREUM_SUPPORT),
      List.of("org.bouncycastle.crypto.digests", "org.slf4j..")),
  QUERY(
      "hotshot-impl/rollups/query",
      "query..",
      List.of(API, RUNTIME, LIGHT, SUPPORT),
      List.of("com.google.common..", "com.zaxxer.hikari..", "org.sqlite..", "org.slf4j..")),
  NODE(
      "hotshot-impl/embedding/node",
      "node..",
      List.of(
          API,
          TRANSPORT,
          RUNTIME,
          CRYPTO,
          STORAGE,
          TRANSPORT_MEMORY,
          TRANSPORT_CDN,
          TRANSPORT_TCP,
          LIGHT,
          VID,
          L1,
          SUPPORT,
          ETHEREUM_SUPPORT),
      List.of("org.slf4j..")),
  SETTLEMENT(
      "hotshot-impl/rollups/settlement",
      "settlement..",
      List.of(API, TRANSPORT, RUNTIME, CRYPTO, LIGHT, NODE, L1, SUPPORT, ETHEREUM_SUPPORT),
      List.of("org.slf4j..")),
  STATE(
      "hotshot-impl/embedding/state",
      "state..",
      List.of(
          API,
          TRANSPORT,
          RUNTIME,
          CRYPTO,
          STORAGE,
          TRANSPORT_MEMORY,
          SUPPORT,
          ETHEREUM_SUPPORT,
          NODE,
          L1,
          LIGHT),
      List.of("org.slf4j..")),
  ROLLUP(
      "hotshot-impl/rollups/rollup",
      "rollup..",
      List.of(API, CRYPTO, LIGHT, NODE, L1, SETTLEMENT, STATE, SUPPORT, ETHEREUM_SUPPORT),
      List.of("org.slf4j..")),
  PROGRAM_SUPPORT(
      "hotshot-impl/programs/program-support",
      "program..",
      List.of(
          API,
          TRANSPORT,
          RUNTIME,
          CRYPTO,
          STORAGE,
          TRANSPORT_TCP,
          LIGHT,
          L1,
          CLIENT,
          NODE,
          SETTLEMENT,
          SUPPORT,
          ETHEREUM_SUPPORT),
      List.of(
          "ch.qos.logback..",
          "com.fasterxml.jackson.annotation..",
          "tools.jackson..",
          "com.google.common..",
          "fr.acinq.secp256k1",
          "io.javalin..",
          "io.micrometer..",
          "jakarta.servlet..",
          "org.bouncycastle.asn1..",
          "org.eclipse.jetty..",
          "org.slf4j..",
          "picocli")),
  SERVER(
      "hotshot-impl/programs/server",
      "server..",
      List.of(
          API,
          TRANSPORT,
          RUNTIME,
          CRYPTO,
          STORAGE,
          TRANSPORT_TCP,
          LIGHT,
          MICROMETER,
          L1,
          NODE,
          SETTLEMENT,
          STATE,
          ROLLUP,
          PROGRAM_SUPPORT,
          SUPPORT,
          ETHEREUM_SUPPORT),
      List.of(
          "com.fasterxml.jackson.annotation..",
          "tools.jackson..",
          "com.google.common..",
          "io.javalin..",
          "io.micrometer..",
          "jakarta.servlet..",
          "org.eclipse.jetty..",
          "org.slf4j..",
          "picocli")),
  ADAPTOR(
      "hotshot-impl/rollups/adaptor",
      "adaptor..",
      List.of(API, LIGHT, CLIENT, SETTLEMENT, SUPPORT, ETHEREUM_SUPPORT),
      List.of("org.slf4j..")),
  SPRING(
      "hotshot-impl/embedding/spring",
      "spring..",
      List.of(API, TRANSPORT, NODE, STATE, L1, TRANSPORT_TCP, MICROMETER, ETHEREUM_SUPPORT),
      List.of("org.springframework..", "io.micrometer.core..", "jakarta.servlet..")),
  SIM(
      "hotshot-impl/testing/sim",
      "sim..",
      List.of(API, TRANSPORT, CORE, RUNTIME),
      List.of("com.google.common..", "org.slf4j..")),
  RUNTIME_SIM(
      "hotshot-impl/testing/runtime-sim",
      "runtimesim..",
      List.of(
          API,
          TRANSPORT,
          CORE,
          RUNTIME,
          STORAGE,
          CRYPTO,
          SIM,
          STATE,
          L1,
          SUPPORT,
          ETHEREUM_SUPPORT,
          NODE,
          SETTLEMENT,
          ROLLUP),
      List.of()),
  TESTKIT(
      "hotshot-impl/testing/testkit",
      "testkit..",
      List.of(API, TRANSPORT),
      List.of("org.junit.jupiter.."));

  private final String directory;
  private final String packages;
  private final List<Part> mayUse;
  private final List<String> libraries;

  Part(String directory, String packages, List<Part> mayUse, List<String> libraries) {
    this.directory = directory;
    this.packages = packages;
    this.mayUse = mayUse;
    this.libraries = libraries;
  }

  /** Its place in the source tree. */
  String directory() {
    return directory;
  }

  /** Its layer, by its directory. */
  Layer layer() {
    return Layer.of(directory);
  }

  /** Its Maven artifact: the second one that its pom names, after the parent. */
  String artifact() {
    String pom = SourceTree.text(SourceTree.root().resolve(directory).resolve("pom.xml"));
    return pom.split("</?artifactId>", 5)[3];
  }

  /** Its packages below a root package, as an ArchUnit pattern. */
  String packages(String root) {
    return root + "." + packages;
  }

  /** Its classes. Those that operators name in logback.xml have kept their released packages. */
  DescribedPredicate<JavaClass> classes(String root) {
    DescribedPredicate<JavaClass> own = resideInAPackage(packages(root));
    DescribedPredicate<JavaClass> logging = resideInAPackage(root + ".server.internal.log");
    return this == PROGRAM_SUPPORT
        ? own.or(logging)
        : own.and(logging.negate()).as(own.getDescription());
  }

  /** The classes of this library that it may use, its own among them. */
  DescribedPredicate<JavaClass> usableClasses(String root) {
    return mayUse.stream().map(part -> part.classes(root)).reduce(classes(root), (a, b) -> a.or(b));
  }

  /** The packages of other people's libraries it may use, the JDK's among them. */
  String[] usableLibraries() {
    List<String> usable = new ArrayList<>(List.of("java..", "javax..", "org.jspecify.annotations"));
    usable.addAll(libraries);
    return usable.toArray(new String[0]);
  }

  /** Whether the source tree has it. */
  boolean isPresent() {
    return SourceTree.hasMainSources(SourceTree.root().resolve(directory));
  }
}
