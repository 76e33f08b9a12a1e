package io.hotshot4j.checks;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The allowed dependencies. Every rule takes the root package, so that fixtures can break it. */
final class LayerRules {
  private LayerRules() {}

  /** A layer uses only itself and those below it, whatever {@link Part} allows. */
  static ArchRule usesNoHigherLayer(Layer layer, String root) {
    return noClasses()
        .that(inLayers(layer::equals, root).as("are in the layer " + layer))
        .should()
        .dependOnClassesThat(inLayers(other -> other.isAbove(layer), root).as("are above it"))
        .because("an embedder takes the lower layers without the higher ones");
  }

  /** The layers keep our own HTTP code out of the engine, and this rule keeps out the JDK's. */
  static ArchRule engineAndTransportsUseNoHttp(String root) {
    return noClasses()
        .that(inLayers(Layer.ETHEREUM::isAbove, root).as("are in the engine or a transport"))
        .should()
        .dependOnClassesThat()
        .haveNameMatching("javax?\\.net\\.(http\\..*|.*URLConnection)")
        .because("the engine runs without an HTTP client");
  }

  private static DescribedPredicate<JavaClass> inLayers(Predicate<Layer> layers, String root) {
    return Stream.of(Part.values())
        .filter(part -> layers.test(part.layer()))
        .map(part -> part.classes(root))
        .reduce(DescribedPredicate.alwaysFalse(), (a, b) -> a.or(b));
  }

  /** The arrows between our modules. */
  static ArchRule knowsOnly(Part part, String root) {
    return classes()
        .that(part.classes(root))
        .should()
        .onlyDependOnClassesThat(resideOutsideOfPackage(root + "..").or(part.usableClasses(root)))
        .because(
            "a part can be left out or replaced only if nothing but the contracts knows it;"
                + " the runtime drives the core, and the simulator drives both");
  }

  /** The libraries of others. */
  static ArchRule usesOnlyItsLibraries(Part part, String root) {
    return classes()
        .that(part.classes(root))
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(root + "..").or(resideInAnyPackage(part.usableLibraries())))
        .because(
            "every library is a version an embedder has to reconcile with its own: a part brings"
                + " no more of them than it was given");
  }

  /** A module's internal packages are its own, except {@code internal.shared}. */
  static ArchRule internalsAreTheirOwn(Part owner, String root) {
    String internal = owner.packages(root).replace("..", "") + ".internal";
    return noClasses()
        .that()
        .resideOutsideOfPackages(owner.packages(root), Part.RUNTIME_SIM.packages(root))
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(internal + "..").and(resideOutsideOfPackage(internal + ".shared")))
        .because(
            "what is internal may change with every commit; only the simulator of whole nodes has"
                + " a key, since it puts them together from other parts than their builder does");
  }

  /** Contracts do nothing. */
  static ArchRule contractsDoNothing(String root) {
    return noClasses()
        .that()
        .resideInAnyPackage(Part.TRANSPORT.packages(root), Part.API.packages(root))
        .should()
        .dependOnClassesThat(
            Types.named(
                    "java.lang.Thread",
                    "java.lang.Runtime",
                    "java.lang.Process",
                    "java.util.Timer",
                    "java.io.File",
                    "java.io.InputStream",
                    "java.io.OutputStream",
                    "java.io.RandomAccessFile",
                    "java.util.concurrent.Executor",
                    "java.util.concurrent.Executors",
                    "java.util.concurrent.ForkJoinPool")
                .or(
                    resideInAnyPackage(
                        "java.net..",
                        "java.nio.file..",
                        "java.nio.channels..",
                        "java.util.logging..",
                        "java.util.concurrent.locks..",
                        "org.slf4j.."))
                .as("run threads, do I/O or log"))
        .because("a contract that acts would force its behaviour on every implementation");
  }

  /** Protobuf stays behind the codec. */
  static ArchRule protobufStaysInTheCodec(String root) {
    return noClasses()
        .that()
        .resideOutsideOfPackage(root + ".runtime.internal.wire..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.google.protobuf..")
        .because(
            "signed and stored bytes are our own encoding; protobuf carries messages and can be"
                + " replaced as long as one package knows it");
  }

  /** Netty stays behind the networked transports. */
  static ArchRule nettyStaysInTheTransports(String root) {
    return noClasses()
        .that()
        .resideOutsideOfPackages(
            Part.TRANSPORT_NETTY.packages(root),
            Part.TRANSPORT_CDN.packages(root),
            Part.TRANSPORT_TCP.packages(root))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.netty..")
        .because("an embedder that brings its own transport must not need Netty");
  }

  /** {@link #packagesHaveNoCycles} does not see a {@code permits} clause. */
  static ArchRule sealedTypesStayInOnePackage(String root) {
    return classes()
        .should(
            ArchCondition.from(
                DescribedPredicate.describe(
                    "be in the package of their sealed supertypes",
                    (JavaClass type) ->
                        Stream.concat(
                                type.getRawInterfaces().stream(), type.getRawSuperclass().stream())
                            .filter(parent -> parent.getName().startsWith(root))
                            .filter(parent -> !parent.getPackage().equals(type.getPackage()))
                            .noneMatch(parent -> parent.reflect().isSealed()))))
        .because("the two packages would depend on each other");
  }

  /** No cycles between packages. */
  static ArchRule packagesHaveNoCycles(String root) {
    return slices()
        .matching(root + ".(**)")
        .should()
        .beFreeOfCycles()
        .because("packages that need each other are one package, and read like it");
  }
}
