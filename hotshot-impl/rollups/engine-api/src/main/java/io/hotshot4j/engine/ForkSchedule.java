package io.hotshot4j.engine;

import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The times at which the forks of a chain begin. The network builds no block before Cancun. All
 * members and their clients must have the same schedule.
 */
public final class ForkSchedule {
  private static final long NEVER = Long.MAX_VALUE;
  private static final int MAX_FILE_BYTES = 64 << 20;
  private static final List<String> NAMES = List.of("Cancun", "Prague", "Osaka", "BPO1", "BPO2");

  private final long cancun;
  private final long prague;
  private final long osaka;

  /**
   * The activation times of the blob-parameter-only forks BPO1 and BPO2, which only the execution
   * client applies.
   */
  private final List<Long> blobForks;

  /** The total difficulty at which an earlier consensus algorithm ends; 0 if it is not known. */
  final BigInteger terminalDifficulty;

  private ForkSchedule(
      long cancun, long prague, long osaka, List<Long> blobForks, BigInteger terminalDifficulty) {
    if (prague < 0 || osaka < prague) {
      throw new IllegalArgumentException(
          prague < 0
              ? "the time of Prague is negative: " + prague
              : "Osaka begins at " + osaka + ", so Prague must begin at that time or earlier");
    }
    this.cancun = cancun;
    this.prague = prague;
    this.osaka = osaka;
    this.blobForks = blobForks;
    this.terminalDifficulty = terminalDifficulty;
  }

  /** Returns the schedule of a chain that stays at Cancun. */
  public static ForkSchedule cancun() {
    return new ForkSchedule(0, NEVER, NEVER, List.of(), BigInteger.ZERO);
  }

  /** Returns a copy in which Prague begins at this Unix time. */
  public ForkSchedule withPrague(long seconds) {
    return new ForkSchedule(cancun, seconds, osaka, blobForks, terminalDifficulty);
  }

  /** Returns a copy in which Osaka begins at this Unix time, which must not precede Prague. */
  public ForkSchedule withOsaka(long seconds) {
    return new ForkSchedule(cancun, prague, seconds, blobForks, terminalDifficulty);
  }

  /**
   * Reads {@code cancunTime}, {@code pragueTime} and {@code osakaTime} from the {@code config} of
   * an execution client's genesis file, in the format of Geth and Besu.
   *
   * @throws EngineException if the file is unreadable or invalid, or schedules an unsupported fork
   */
  public static ForkSchedule read(Path genesis) {
    String text = TextFiles.read(genesis, "execution genesis", MAX_FILE_BYTES);
    try {
      return parse(
          Json.parseFields(
              "the file", text.getBytes(StandardCharsets.UTF_8), "config", "timestamp"));
    } catch (JsonException | IllegalArgumentException e) {
      throw new EngineException(
          "cannot use the execution genesis " + genesis + ": " + e.getMessage(), e);
    }
  }

  private static ForkSchedule parse(Json genesis) throws JsonException {
    Json config = genesis.field("config");
    Map<String, Long> times = new HashMap<>();
    BigInteger terminalDifficulty = BigInteger.ZERO;
    for (String key : config.keys()) {
      // Geth and Besu both ignore the case of these names.
      String name = key.toLowerCase(Locale.ROOT);
      if (config.field(key).isNull()) {
        continue;
      }
      if (name.matches("(cancun|prague|osaka|bpo1|bpo2)time")) {
        times.put(name, config.field(key).integer());
      } else if (name.equals("terminaltotaldifficulty")) {
        String digits = String.valueOf(config.field(key).plain());
        terminalDifficulty = new BigInteger(digits.matches("[0-9]{1,78}") ? digits : "0");
      } else if (name.endsWith("time") && !name.equals("shanghaitime")) {
        throw new IllegalArgumentException(
            "it has '%s', but the supported forks are Cancun, Prague, Osaka, BPO1 and BPO2"
                .formatted(Json.excerpt(key)));
      }
    }
    long cancun = times.getOrDefault("cancuntime", NEVER);
    if (cancun == NEVER) {
      throw new IllegalArgumentException(
          "Cancun must be active for the network's blocks; set 'cancunTime' in 'config', to 0 for a new chain");
    }
    return new ForkSchedule(
        cancun == 0 || cancun <= seconds(genesis.field("timestamp")) ? 0 : cancun,
        times.getOrDefault("praguetime", NEVER),
        times.getOrDefault("osakatime", NEVER),
        List.of(times.getOrDefault("bpo1time", NEVER), times.getOrDefault("bpo2time", NEVER)),
        terminalDifficulty);
  }

  private static long seconds(Json timestamp) throws JsonException {
    if (timestamp.isNull()) {
      return 0;
    }
    if (!timestamp.isText()) {
      return timestamp.integer();
    }
    String text = timestamp.text().toLowerCase(Locale.ROOT);
    try {
      return text.startsWith("0x") ? Long.parseLong(text.substring(2), 16) : Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw new RpcException(
          "'timestamp' must be a decimal or hexadecimal number, but is " + Json.excerpt(text));
    }
  }

  long cancunSeconds() {
    return cancun;
  }

  /** Returns the fork of a block with this timestamp. */
  public Fork at(long seconds) {
    long time = Math.min(seconds, NEVER - 1);
    return time >= osaka ? Fork.OSAKA : time >= prague ? Fork.PRAGUE : Fork.CANCUN;
  }

  /**
   * Returns the activation times of Cancun and the following forks, in order. A fork beyond the end
   * of the list never begins.
   */
  List<Long> times() {
    return Stream.concat(Stream.of(cancun, prague, osaka), blobForks.stream()).toList();
  }

  /** Returns whether two lists of {@link #times} have the same effect from now on. */
  static boolean agree(List<Long> one, List<Long> other, long now) {
    return IntStream.range(0, Math.max(one.size(), other.size()))
        .allMatch(fork -> Math.max(now, time(one, fork)) == Math.max(now, time(other, fork)));
  }

  private static long time(List<Long> times, int fork) {
    return fork < times.size() ? times.get(fork) : NEVER;
  }

  /** Describes a list of {@link #times}, which may be that of a later release. */
  static String describe(List<Long> times) {
    StringJoiner text = new StringJoiner(", ").setEmptyValue("no fork");
    for (int fork = 0; fork < times.size(); fork++) {
      long time = times.get(fork);
      if (time != NEVER) {
        String name = fork < NAMES.size() ? NAMES.get(fork) : "an unknown fork";
        text.add(fork == 0 && time == 0 ? name : name + " from " + time);
      }
    }
    return text.toString();
  }

  @Override
  public String toString() {
    return describe(times());
  }
}
