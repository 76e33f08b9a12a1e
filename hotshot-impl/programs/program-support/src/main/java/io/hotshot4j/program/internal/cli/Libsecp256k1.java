package io.hotshot4j.program.internal.cli;

import fr.acinq.secp256k1.Secp256k1CFunctions;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.KeyRecovery;
import io.hotshot4j.ethereum.internal.types.RecoveringVerifier;
import io.hotshot4j.support.internal.file.FileTrees;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers Ethereum keys with libsecp256k1, through ACINQ's JNI binding. Thread-safe.
 *
 * <p>Only the binding's jar with the native methods and its jar with the Linux builds are used. Its
 * other jar of classes has the same package as the first, which the module path refuses.
 */
public final class Libsecp256k1 implements KeyRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(Libsecp256k1.class);
  private static final String FILE = "libsecp256k1-jni.so";

  /** Loads the library at the first use, once for the process. */
  private static final class Loaded {
    static final Optional<Libsecp256k1> LIBRARY = load(SqliteLibrary.directory());
  }

  private final long context =
      Secp256k1CFunctions.secp256k1_context_create(Secp256k1CFunctions.SECP256K1_CONTEXT_NONE);

  private Libsecp256k1() {}

  /**
   * Returns the library, or empty if it cannot be loaded here. It is extracted to the same
   * directory as SQLite's, so a program that has a database calls {@link SqliteLibrary#place}
   * first.
   */
  public static Optional<Libsecp256k1> find() {
    return Loaded.LIBRARY;
  }

  /** Returns the library, or else the recovery in Java. */
  public static KeyRecovery orJava() {
    return find().map(KeyRecovery.class::cast).orElse(JAVA);
  }

  /** Returns a verifier with which a state machine uses the library, if it can be loaded. */
  public static Verifier addTo(Verifier verifier) {
    return find().<Verifier>map(it -> new RecoveringVerifier(verifier, it)).orElse(verifier);
  }

  /** Like {@link #addTo(Verifier)}, for the verifier of a suite. */
  public static CryptoSuite addTo(CryptoSuite suite) {
    return new CryptoSuite(suite.signer(), addTo(suite.verifier()), suite.quorums());
  }

  @Override
  public Optional<EthereumAddress> signer(Hash hash, EthereumSignature signature) {
    return recover(hash, signature).or(() -> signature.signer(hash));
  }

  /**
   * Returns the signer that the native code alone finds. If it is empty, {@link #signer} asks the
   * Java code too, because the binding reports an invalid signature like any other failure.
   */
  public Optional<EthereumAddress> recover(Hash hash, EthereumSignature signature) {
    byte[] compact = signature.encoded().slice(0, 64).toByteArray();
    byte[] key;
    try {
      key =
          Secp256k1CFunctions.secp256k1_ecdsa_recover(
              context, compact, hash.toByteArray(), signature.parity());
    } catch (NoClassDefFoundError | RuntimeException _) {
      // Failure policy: the binding throws an exception whose class is in the jar that we omit.
      return Optional.empty();
    }
    return Optional.of(EthereumAddress.ofPublicKey(Bytes.wrap(key, 1, 64)));
  }

  /** Loads the library from a copy in a directory, and deletes the copy at once. */
  @SuppressWarnings("restricted") // Programs allow native access, as SQLite needs it too.
  static Optional<Libsecp256k1> load(Path directory) {
    try (InputStream build = openBuild()) {
      Path own = Files.createTempDirectory(directory, "hotshot4j-secp256k1").toAbsolutePath();
      try {
        Files.copy(build, own.resolve(FILE));
        System.load(own.resolve(FILE).toString());
      } finally {
        FileTrees.delete(own);
      }
      return Optional.of(new Libsecp256k1());
    } catch (IOException | LinkageError | IllegalCallerException e) {
      LOG.info(
          "checking Ethereum signatures in Java, which is slower, because libsecp256k1 cannot be"
              + " loaded: {}",
          FailureText.describe(e));
      return Optional.empty();
    }
  }

  private static InputStream openBuild() throws IOException {
    String system = System.getProperty("os.name");
    String processor = System.getProperty("os.arch").replace("amd64", "x86_64");
    String name = "fr/acinq/secp256k1/jni/native/linux-" + processor + "/" + FILE;
    InputStream build =
        system.equals("Linux") && !usesMusl()
            ? Libsecp256k1.class.getClassLoader().getResourceAsStream(name)
            : null;
    if (build == null) {
      throw new IOException("it is built only for Linux with glibc, on x86-64 and ARM64");
    }
    return build;
  }

  /** With musl, as on Alpine, a missing function of glibc could crash the JVM at its first call. */
  private static boolean usesMusl() throws IOException {
    return Files.readString(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1)
        .contains("/ld-musl-");
  }
}
