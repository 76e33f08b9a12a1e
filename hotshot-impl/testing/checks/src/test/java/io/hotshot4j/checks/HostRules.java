package io.hotshot4j.checks;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a library may do inside somebody else's JVM, and who may ask for a signature. */
final class HostRules {
  private HostRules() {}

  /** The host JVM is not ours, except to the classes that start and end a program. */
  static ArchRule hostIsLeftAlone(String root) {
    return classes()
        .that()
        .resideInAPackage(root + "..")
        .and(
            DescribedPredicate.not(
                Types.named(
                    root + ".server.RollupProgram",
                    root + ".spring.internal.KeepAlive",
                    root + ".program.internal.cli.Programs",
                    root + ".server.internal.log.CheckedStream",
                    root + ".server.internal.log.Hangup")))
        .should(
            Types.notTouch(
                "the state of the host JVM",
                Types.members(
                    "java.lang.System.exit",
                    "java.lang.System.out",
                    "java.lang.System.err",
                    "java.lang.System.setOut",
                    "java.lang.System.setErr",
                    "java.lang.System.setIn",
                    "java.lang.System.setProperty",
                    "java.lang.Runtime.exit",
                    "java.lang.Runtime.halt",
                    "java.lang.Runtime.addShutdownHook",
                    "java.lang.Thread.setDefaultUncaughtExceptionHandler",
                    "java.lang.Throwable.printStackTrace",
                    "java.lang.Class.forName",
                    "java.security.Security.addProvider",
                    "java.security.Security.insertProviderAt",
                    "java.security.Security.setProperty",
                    "java.util.Locale.setDefault",
                    "java.util.TimeZone.setDefault",
                    "java.util.ServiceLoader.load")))
        .because("an embedded engine must not surprise the process it is a guest in");
  }

  /** The host may keep the JVM's common pool busy, or block the thread of its timeouts. */
  static ArchRule noSharedThreadIsUsed(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe("uses a shared thread", HostRules::usesSharedThread))
        .because(
            "the library must not wait for the host: use FutureTimeouts, Parallel or an executor");
  }

  private static boolean usesSharedThread(JavaAccess<?> access) {
    String call = access.getTarget().getFullName();
    return call.startsWith("java.")
        && (call.matches(".*Async\\(.*") && !call.endsWith("Executor)")
            || access
                .getName()
                .matches(
                    "orTimeout|completeOnTimeout|delayedExecutor|commonPool|onExit|parallel.*"));
  }

  /** The modules that a warm-up runs in the host's JVM log through {@code WarmUpAwareLog}. */
  static ArchRule throwawayNodesAreSilent(String root) {
    return noClasses()
        .that()
        .resideInAnyPackage(
            Stream.of(
                    Part.RUNTIME,
                    Part.CRYPTO,
                    Part.STORAGE,
                    Part.TRANSPORT_MEMORY,
                    Part.TRANSPORT_CDN,
                    Part.TRANSPORT_TCP,
                    Part.NODE,
                    Part.STATE)
                .map(part -> part.packages(root))
                .toArray(String[]::new))
        .should()
        .dependOnClassesThat(Types.named("org.slf4j.LoggerFactory"))
        .because("the host's log must show no throwaway node: use WarmUpAwareLog");
  }

  /** Java serialization is never read. */
  static ArchRule nothingIsDeserialized(String root) {
    return noClasses()
        .that()
        .resideInAPackage(root + "..")
        .should()
        .dependOnClassesThat(Types.named("java.io.ObjectInputStream"))
        .because("deserializing what a peer or a disk offers runs code of its choice");
  }

  /** No state outside of objects. */
  static ArchRule nothingStaticChanges(String root) {
    return classes()
        .that()
        .resideInAPackage(root + "..")
        .should(
            new ArchCondition<JavaClass>("keep no static mutable state") {
              @Override
              public void check(JavaClass type, ConditionEvents events) {
                for (JavaField field : type.getFields()) {
                  if (field.getModifiers().contains(JavaModifier.STATIC) && canChange(field)) {
                    events.add(SimpleConditionEvent.violated(field, field.getDescription()));
                  }
                }
              }
            })
        .because("two nodes in one JVM must not share anything, and a closed node leaves nothing");
  }

  /** One road to a signature. */
  static ArchRule onlyTheSigningQueueSigns(String root) {
    return classes()
        .that()
        .resideInAPackage(root + "..")
        .and(
            DescribedPredicate.describe(
                "are neither the signing queue nor a handshake nor a test of signers",
                type -> !maySign(type, root)))
        .should(Types.notTouch("Signer.sign", Types.members(root + ".api.crypto.Signer.sign")))
        .because(
            "a statement is durable before it is signed, and the signing queue is where that is"
                + " made sure; a handshake signs a challenge, which counts nowhere in consensus");
  }

  private static boolean maySign(JavaClass type, String root) {
    String name = type.getName();
    return name.startsWith(root + ".runtime.internal.signing.")
        // The spies in front of a simulated node's key, called by the signing queue.
        || name.startsWith(root + ".runtimesim.node.SimSigner")
        || name.startsWith(root + ".runtimesim.internal.host.KnownSignatures")
        || name.startsWith(root + ".runtimesim.internal.rollup.Probe")
        // A simulated faulty member.
        || name.equals(root + ".runtimesim.internal.rollup.Liar")
        || name.startsWith(root + ".testkit.")
        // A CDN server's key is no member's, and signs only its TLS key.
        || name.equals(root + ".transport.cdn.internal.server.ServerTls")
        // A request to a state machine counts nowhere in consensus.
        || name.equals(root + ".state.internal.wire.SignedRequest")
        // An operator's approval of a change of members is not a vote.
        || name.equals(root + ".node.members.Change")
        // Nor is a signature on what L1 has finalized: true batches never conflict.
        || name.equals(root + ".l1.Signing")
        // Nor is the approval of a stake table's change, of which at most one takes each number.
        || name.equals(root + ".settlement.internal.seats.Agreement")
        // Nor is a staker's registration, whose hash has a tag of its own.
        || name.equals(root + ".settlement.internal.l1.Registration")
        || name.equals(root + ".state.internal.app.SimulatedL1Inbox")
        || name.equals(root + ".transport.nats.internal.LocalSessionKeys")
        || name.equals(root + ".transport.tcp.internal.mesh.KeyAndAddressSignerVerifier")
        || name.equals(root + ".transport.cdn.internal.client.ClientHandshake");
  }

  /** Ethereum keys sign nothing that counts in consensus, but contracts rely on them. */
  static ArchRule onlyNamedClassesUseEthereumKeys(String root) {
    String ethereum = root + ".ethereum.internal.types.";
    String settlement = root + ".settlement.internal.";
    List<String> signers =
        List.of(
            // The proof that an address belongs to a member.
            ethereum + "MemberAddress",
            // Finalized states of the node's own chain, of which each height has one.
            settlement + "signing.StateSigner",
            settlement + "signing.PeerCertificates",
            settlement + "signing.EndCollector",
            // The statement that a member has stored the certificates of ends.
            settlement + "signing.Receipts",
            // A registration in a stake table, whose digest has a tag of its own.
            settlement + "l1.Registration",
            // A wallet's request, which is typed data of its own type.
            root + ".state.internal.wire.Eip712RequestCodec",
            // L1 transactions, with the payer's key.
            ethereum + "EthereumTransaction",
            root + ".ethereum.internal.l1.NonceTransactions",
            // A simulated user's own L1 transactions, with that user's key.
            root + ".runtimesim.internal.rollup.Owner");
    return classes()
        .that()
        .resideInAPackage(root + "..")
        .and(
            DescribedPredicate.describe(
                "are not named here", type -> !signers.contains(type.getName())))
        .should(
            Types.notTouch(
                "an Ethereum key",
                Types.members(
                    ethereum + "EthereumKey.sign", ethereum + "EthereumTransaction.sign")))
        .because("a member signs for contracts only what it has decided itself");
  }

  private static boolean canChange(JavaField field) {
    if (!field.getModifiers().contains(JavaModifier.FINAL)) {
      return true;
    }
    JavaClass type = field.getRawType();
    if (List.of(Collection.class, Map.class).stream().anyMatch(type::isAssignableTo)) {
      // The declared type may be an interface, so only the value tells.
      String actual = valueOf(field).getClass().getName();
      return actual.startsWith("java.util.")
          && !actual.matches(".*[$](List12|ListN|Set12|SetN|Map1|MapN|(Unmodifiable|Empty).*)");
    }
    return type.getPackageName().equals("java.util.concurrent.atomic");
  }

  private static Object valueOf(JavaField field) {
    Field reflected = field.reflect();
    reflected.setAccessible(true);
    try {
      return reflected.get(null);
    } catch (IllegalAccessException e) {
      throw new AssertionError(field.getDescription(), e);
    }
  }
}
