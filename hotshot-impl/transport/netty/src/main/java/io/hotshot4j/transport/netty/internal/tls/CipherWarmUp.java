package io.hotshot4j.transport.netty.internal.tls;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes the JVM optimize its AES-GCM before the load arrives. The JDK uses the processor's AES and
 * GHASH instructions only in optimized code, and is 40 times slower until then. The JIT compiler
 * counts calls and not bytes, so warming up takes seconds with full TLS records, but milliseconds
 * with single AES blocks.
 */
public final class CipherWarmUp {
  /**
   * The number of warm-up rounds. Calls count towards optimization only after the first-tier JIT
   * compiler has run, so the rounds are separated by pauses.
   */
  private static final int ROUNDS = 20;

  private static final long PAUSE_MILLIS = 200;
  private static final int MESSAGES = 40;
  private static final int BLOCKS = 100;
  private static final int BLOCK_BYTES = 16;

  private CipherWarmUp() {}

  /** Schedules a few milliseconds of work at a time, during the next four seconds. */
  public static void start(ScheduledExecutorService thread) {
    for (int i = 1; i <= ROUNDS; i++) {
      var _ = thread.schedule(CipherWarmUp::round, i * PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Encrypts zeros with a key that protects nothing, and discards the result. */
  private static void round() {
    SecretKeySpec key = new SecretKeySpec(new byte[BLOCK_BYTES], "AES");
    byte[] input = new byte[MESSAGES];
    byte[] output = new byte[MESSAGES + BLOCK_BYTES];
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", "SunJCE");
      for (int message = 0; message < MESSAGES; message++) {
        byte[] nonce = ByteBuffer.allocate(12).putInt(message).array();
        cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(128, nonce));
        // Exercise a TLS record header and every length of the last AES block: a branch that the
        // warm-up never took would deoptimize the code when real traffic takes it.
        cipher.updateAAD(input, 0, TlsReader.RECORD_HEADER_BYTES);
        for (int block = 0; block < BLOCKS; block++) {
          cipher.update(input, 0, BLOCK_BYTES, output);
        }
        cipher.doFinal(input, 0, message, output);
      }
    } catch (GeneralSecurityException _) {
      // Ignore the failure: this JVM uses a security provider other than the JDK's, which needs no
      // warm-up.
    }
  }
}
