package io.hotshot4j.bench;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.vid.Dispersal;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.Recovery;
import io.hotshot4j.vid.VidScheme;
import io.hotshot4j.vid.VidShare;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code hotshot-impl/testing/bench/vid}: what dispersing, verifying and recovering a payload cost.
 */
@Command(
    name = "vid",
    description = {
      "Measures verifiable information dispersal on one thread, with equal stakes.",
      "  disperse  payload MB/s: encode and hash all shares, build the Merkle tree",
      "  verify    share MB/s: verify one member's share against the common data",
      "  recover   payload MB/s: verify parity shares, decode, disperse again, compare",
      "Rates are per second of thread CPU time. Each is the median of the calls in one"
          + " window, after a warm-up window."
    })
final class VidCost extends Program {
  private static final int MEBIBYTE = 1 << 20;
  private static final long MIN_BATCH_NANOSECONDS = 2_000_000;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  @Option(
      names = "--members",
      paramLabel = "N",
      split = ",",
      description = "Committee sizes, each 1 to 4096.")
  List<Integer> members = List.of(4, 10, 100, 1000);

  @Option(
      names = "--payload",
      paramLabel = "BYTES",
      split = ",",
      description = "Payload sizes, each 1 to 67108864.")
  List<Integer> payloads = List.of(65_536, MEBIBYTE, 8 * MEBIBYTE);

  @Option(names = "--seconds", paramLabel = "S", description = "Length of a window, at most 60.")
  double seconds = 1;

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new VidCost().run(arguments);
  }

  @Override
  public Integer call() {
    members.forEach(n -> requireRange("--members", n, 1, Committee.MAX_MEMBERS));
    payloads.forEach(length -> requireRange("--payload", length, 1, 64 * MEBIBYTE));
    require(
        seconds > 0 && seconds <= 60,
        "--seconds must be above 0 and at most 60, but is " + seconds);
    Bytes mebibyte = random(MEBIBYTE);
    System.out.printf(
        Locale.ROOT, "SHA-256: %.0f MB/s%n", rate(MEBIBYTE, () -> Sha256.hash(mebibyte)));
    System.out.println("members  payload KiB  share B  disperse MB/s  verify MB/s  recover MB/s");
    for (int n : members) {
      for (int length : payloads) {
        measure(n, length);
      }
    }
    return 0;
  }

  private void measure(int n, int length) {
    VidScheme scheme = VidScheme.of(Committee.ofEqualStake(keys(n)));
    Bytes payload = random(length);
    Dispersal dispersal = scheme.disperse(payload, NamespaceRanges.NONE);
    Hash commitment = dispersal.commitment();
    List<VidShare> parity = new ArrayList<>();
    for (int i = n - scheme.shape().dataShares(); i < n; i++) {
      parity.add(dispersal.share(i));
    }
    VidShare last = parity.getLast();
    double disperse = rate(length, () -> scheme.disperse(payload, NamespaceRanges.NONE));
    double verify =
        rate(
            last.data().length(),
            () -> expect(scheme.verify(commitment, dispersal.common(), last)));
    Recovery recovered = new Recovery.Recovered(payload);
    double recover =
        rate(
            length,
            () -> expect(recovered.equals(scheme.recover(commitment, dispersal.common(), parity))));
    System.out.printf(
        Locale.ROOT,
        "%7d %12.0f %8d %14.0f %12.0f %13.0f%n",
        n,
        length / 1024.0,
        last.data().length(),
        disperse,
        verify,
        recover);
  }

  /** Megabytes per second of this thread's CPU, of the median batch of calls. */
  private double rate(int bytes, Supplier<?> call) {
    int batch = 1;
    for (long end = System.nanoTime() + (long) (seconds * 1e9); System.nanoTime() < end; ) {
      if (cpuNanoseconds(batch, call) < MIN_BATCH_NANOSECONDS) {
        batch *= 2;
      }
    }
    List<Double> perCall = new ArrayList<>();
    for (long end = System.nanoTime() + (long) (seconds * 1e9); System.nanoTime() < end; ) {
      perCall.add((double) cpuNanoseconds(batch, call) / batch);
    }
    double[] measured = perCall.stream().mapToDouble(Double::doubleValue).toArray();
    return bytes * 1e3 / Spread.of(measured).median();
  }

  private static long cpuNanoseconds(int calls, Supplier<?> call) {
    Object kept = Boolean.TRUE;
    long begin = THREADS.getCurrentThreadCpuTime();
    for (int i = 0; i < calls; i++) {
      kept = call.get();
    }
    long spent = THREADS.getCurrentThreadCpuTime() - begin;
    expect(kept != null);
    return spent;
  }

  private static Boolean expect(boolean holds) {
    if (!holds) {
      throw new IllegalStateException("the measured operation returned a wrong result");
    }
    return holds;
  }

  private static List<PublicKey> keys(int n) {
    return IntStream.range(0, n).mapToObj(i -> new PublicKey(Bytes.ofUtf8("member " + i))).toList();
  }

  private static Bytes random(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return Bytes.wrap(bytes);
  }
}
