package io.hotshot4j.runtimesim.internal.l1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.sim.kit.FreshSeeds;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A user repeats each of a few payments until it succeeds, behind an {@link UnreliableGateway}. No
 * recipient may get more than was meant, and without a reorganization none may get less.
 */
class PaymentSearchTest {
  private static final EthereumKey KEY = EthereumKey.of(Bytes.ofHex("11".repeat(32)));
  private static final List<EthereumAddress> RECIPIENTS =
      List.of(
          EthereumAddress.parse("0x" + "22".repeat(20)),
          EthereumAddress.parse("0x" + "33".repeat(20)));
  private static final Pattern UNCLEAR = Pattern.compile("(0x\\w+), which makes an equal payment");
  private static final int FAULTY_CALLS = 12;
  private static final int MAX_CALLS = 40;

  @TempDir Path directory;

  private enum Mode {
    ONE_OBJECT,
    JOURNAL,
    JOURNAL_AND_IDS
  }

  private record Order(String id, EthereumAddress to) {}

  @Test
  void fixedSeedsPayOnce() throws Exception {
    search(0, 6);
  }

  /** {@code -Dpayments.first} and {@code -Dpayments.seeds} choose other seeds. */
  @Test
  @Tag("slow")
  void freshSeedsPayOnce() throws Exception {
    search(
        Long.getLong("payments.first", FreshSeeds.first("payments")),
        Integer.getInteger("payments.seeds", 200));
  }

  private void search(long first, int seeds) throws InterruptedException {
    System.out.println(seeds + " seeds from " + first);
    for (long seed = first; seed != first + seeds; seed++) {
      Run run = new Run(seed, directory.resolve("seed" + seed));
      try {
        run.check();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + e + String.join("\n", run.log), e);
      }
    }
  }

  private static final class Run {
    final List<String> log = new ArrayList<>(List.of(""));

    private final SplittableRandom random;
    private final VirtualTime time;
    private final ModelL1 model;
    private final UnreliableGateway gateway;
    private final Mode mode;
    private final Path journal;
    private final List<Order> begun = new ArrayList<>();
    private final List<Order> open = new ArrayList<>();
    private final Set<String> named = new HashSet<>();
    private final Set<String> counted = new HashSet<>();
    private Sender wallet;

    Run(long seed, Path journal) {
      this.journal = journal;
      random = new SplittableRandom(seed);
      time = new VirtualTime(random.nextLong());
      model = new ModelL1(time, Duration.ofSeconds(12), 6, 2);
      model.setBalance(KEY.address(), BigInteger.TEN.pow(18));
      gateway = new UnreliableGateway(model, time, random, KEY);
      mode = Mode.values()[Math.floorMod(seed, Mode.values().length)];
      gateway.crashes = mode != Mode.ONE_OBJECT && random.nextBoolean();
      wallet = start();
    }

    private Sender start() {
      PaymentOptions options = PaymentOptions.defaults();
      return Sender.wallet(
          new L1Client(List.of(gateway), time),
          Payer.of(KEY),
          this::note,
          mode == Mode.ONE_OBJECT ? options : options.withJournal(journal));
    }

    private void note(String line) {
      log.add(time.nanoTime() / 1_000_000 + " ms: " + line);
    }

    void check() throws InterruptedException {
      time.sleep(Duration.ofMillis(120_000 + random.nextInt(12_000)));
      int orders = 2 + random.nextInt(2);
      for (int calls = 0; begun.size() < orders || !open.isEmpty(); calls++) {
        assertTrue(calls < MAX_CALLS, "a payment does not succeed");
        gateway.isFaulty = calls < FAULTY_CALLS;
        EthereumAddress to = RECIPIENTS.get(random.nextInt(RECIPIENTS.size()));
        // Without ids, an equal payment stands for the one that has failed.
        boolean isDistinct =
            mode == Mode.JOURNAL_AND_IDS || open.stream().noneMatch(it -> it.to().equals(to));
        if (begun.size() < orders && (open.isEmpty() || (isDistinct && random.nextBoolean()))) {
          begun.add(new Order("order " + calls, to));
          open.add(begun.getLast());
        }
        pay(open.get(random.nextInt(open.size())));
        requireNoExcess();
        time.sleep(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 100 : 60_000)));
      }
      gateway.releaseAll();
      time.sleep(Duration.ofMinutes(1));
      requireNoExcess();
      for (EthereumAddress to : gateway.hasReorganized ? List.<EthereumAddress>of() : RECIPIENTS) {
        assertEquals(meant(to), paid(to), "a payment has succeeded without being made");
      }
    }

    private void pay(Order order) throws InterruptedException {
      note(mode + " pays " + order);
      try {
        Json receipt =
            wallet.pay(
                mode == Mode.JOURNAL_AND_IDS ? order.id() : "",
                payment -> payment.send(order.to(), Bytes.EMPTY, BigInteger.ONE));
        note("success");
        close(order, receipt.field("transactionHash").text());
      } catch (IOException e) {
        note(e.toString());
        Matcher unclear = UNCLEAR.matcher(e.toString());
        if (unclear.find()) {
          boolean isNews = named.add(unclear.group(1));
          // The user first repeats blindly, which with an id fails again.
          if (!isNews && mode == Mode.JOURNAL_AND_IDS) {
            close(order, unclear.group(1));
          }
        }
      } catch (UnreliableGateway.Crash _) {
        note("crash");
        wallet = start();
      }
      if (mode != Mode.ONE_OBJECT && random.nextBoolean()) {
        wallet = start();
      }
    }

    /** The user looks up only what a failure has named, and pays anew if it is another order's. */
    private void close(Order order, String hash) throws InterruptedException {
      open.remove(order);
      if (!counted.add(hash) && named.contains(hash)) {
        time.sleep(Duration.ofMinutes(3));
        open.add(new Order(order.id() + " again", order.to()));
      }
    }

    private void requireNoExcess() {
      for (EthereumAddress to : RECIPIENTS) {
        assertTrue(paid(to) <= meant(to), "a payment was made twice");
      }
    }

    private long meant(EthereumAddress to) {
      return begun.stream().filter(it -> it.to().equals(to)).count();
    }

    private long paid(EthereumAddress to) {
      return model.latest().balance(to).longValueExact();
    }
  }
}
