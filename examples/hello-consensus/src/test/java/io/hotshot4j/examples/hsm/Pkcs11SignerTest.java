package io.hotshot4j.examples.hsm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.cdn.LocalNetwork;
import io.hotshot4j.testkit.CryptoSuiteTck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.xipki.pkcs11.wrapper.AttributeVector;
import org.xipki.pkcs11.wrapper.PKCS11Constants;
import org.xipki.pkcs11.wrapper.PKCS11Module;
import org.xipki.pkcs11.wrapper.PKCS11Token;
import org.xipki.pkcs11.wrapper.TokenException;

/** Runs the crypto suite test kit and a four-node network with keys on a new SoftHSM token. */
@Tag("slow")
@EnabledIf(value = "isInstalled", disabledReason = "SoftHSM is not installed (package softhsm2)")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class Pkcs11SignerTest extends CryptoSuiteTck {
  private final ExecutorService executor = Executors.newSingleThreadExecutor();
  private final Set<String> labels = new HashSet<>();
  private @Nullable PKCS11Token softHsm;

  private static Optional<String> library() {
    return Stream.of("/usr/lib", "/usr/lib64", "/usr/local/lib", "/opt/homebrew/lib")
        .map(directory -> directory + "/softhsm/libsofthsm2.so")
        .filter(file -> Files.exists(Path.of(file)))
        .findFirst();
  }

  static boolean isInstalled() {
    return library().isPresent();
  }

  @BeforeAll
  void makeToken(@TempDir Path tokens) throws Exception {
    // Write only the file named in the pom, never a developer's own SoftHSM configuration.
    Path config = Path.of(System.getenv().getOrDefault("SOFTHSM2_CONF", ""));
    assumeTrue(config.endsWith("target/softhsm2.conf"), "SOFTHSM2_CONF must be set as in pom.xml");
    Files.writeString(config, "directories.tokendir = " + tokens + "\nlog.level = ERROR\n");
    String random = UUID.randomUUID().toString();
    String command = "softhsm2-util --init-token --free --label hotshot --pin %s --so-pin %<s";
    assertEquals(0, new ProcessBuilder(command.formatted(random).split(" ")).start().waitFor());

    String library = library().orElseThrow();
    char[] pin = random.toCharArray();
    // snippet:login
    PKCS11Module module = PKCS11Module.getInstance(library); // the vendor's .so file
    module.initialize();
    PKCS11Token token = Pkcs11Signer.login(module, "hotshot", pin);
    // end:login
    softHsm = token;
  }

  @AfterAll
  void close() throws TokenException {
    executor.shutdown();
    if (softHsm != null) {
      softHsm.getModule().finalize(null);
    }
  }

  private PKCS11Token token() {
    return Objects.requireNonNull(softHsm);
  }

  @Override
  protected synchronized CryptoSuite suite(int number) {
    PKCS11Token token = token();
    String label = "member-" + number;
    try {
      if (labels.add(label)) {
        Pkcs11Signer.generate(token, label);
      }
      // snippet:suite
      Signer signer = new Pkcs11Signer(token, label, executor);
      CryptoSuite crypto = new CryptoSuite(signer, Ed25519.verifier(), Ed25519.quorumScheme());
      // end:suite
      return crypto;
    } catch (TokenException e) {
      throw new AssertionError(e);
    }
  }

  /** Every quorum includes both an HSM key and a software key. */
  @Test
  void membersWithAndWithoutAnHsmDecideTogether(@TempDir Path directory) throws Exception {
    List<CryptoSuite> suites =
        List.of(
            suite(0),
            suite(1),
            Ed25519.suite(Ed25519.insecureKeyPair(2)),
            Ed25519.suite(Ed25519.insecureKeyPair(3)));
    try (LocalNetwork network = new LocalNetwork(directory, suites)) {
      network.startAll();
      network.transfer();
    }
  }

  @Test
  void itSignsAgainAfterTheTokenHasLostItsSessions() {
    Signer signer = suite(0).signer();
    Statement statement = Statement.transportChallenge(0, Hash.ZERO);
    Signature before = signer.sign(statement).toCompletableFuture().join();
    token().closeAllSessions();
    assertEquals(before, signer.sign(statement).toCompletableFuture().join());
  }

  @Test
  void thePrivateKeyCannotBeRead() throws TokenException {
    suite(0);
    long key = token().findAllObjects(AttributeVector.newPrivateKey().label("member-0"))[0];
    assertNull(token().getAttrValues(key, PKCS11Constants.CKA_VALUE).value());
  }

  @Test
  void aKeyThatIsGoneFailsTheStageAndIsNotFoundAgain() throws TokenException {
    Pkcs11Signer.generate(token(), "gone");
    Signer signer = new Pkcs11Signer(token(), "gone", executor);
    token().destroyObjects(token().findAllObjects(new AttributeVector().label("gone")));
    CompletionStage<Signature> stage = signer.sign(Statement.transportChallenge(0, Hash.ZERO));
    assertThrows(CompletionException.class, stage.toCompletableFuture()::join);
    assertEquals(
        "expected 1 key labelled 'gone', found 0",
        assertThrows(TokenException.class, () -> new Pkcs11Signer(token(), "gone", executor))
            .getMessage());
  }
}
