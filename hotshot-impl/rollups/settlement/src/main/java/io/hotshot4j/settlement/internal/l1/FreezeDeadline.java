package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A reading of when a bridge with an exit can be frozen. A node stores its last one, because it
 * must count down also if it restarts while L1 is unreachable.
 *
 * @param freezableAt by L1's clock; empty until the bridge has opened
 * @param l1Time the time of L1's latest block
 * @param seenAt when this node first saw that block, by its own clock
 */
record FreezeDeadline(
    EthereumAddress bridge,
    ExitTerms exit,
    Optional<Instant> freezableAt,
    boolean isFrozen,
    Instant l1Time,
    Instant seenAt) {

  /**
   * Returns the time until anyone can freeze the bridge, at least zero; the whole delay before it
   * has opened. L1's clock is taken to have run on since its last block, because the next block
   * will catch up however long L1 has stood still.
   */
  Duration timeLeft(Instant now) {
    Instant onL1 = now.isAfter(seenAt) ? l1Time.plus(Duration.between(seenAt, now)) : l1Time;
    Duration left = freezableAt.map(at -> Duration.between(onL1, at)).orElse(exit.delay());
    return isFrozen || left.isNegative() ? Duration.ZERO : left;
  }

  /** Reads a stored deadline; empty if there is none for this bridge. */
  static Optional<FreezeDeadline> read(Path file, EthereumAddress bridge) throws IOException {
    if (Files.notExists(file)) {
      return Optional.empty();
    }
    Json json = Json.parse(file.toString(), Files.readAllBytes(file));
    if (!json.field("bridge").bytes().equals(bridge.bytes())) {
      return Optional.empty();
    }
    Duration delay = Duration.ofSeconds(json.field("delay").integer());
    return Optional.of(
        new FreezeDeadline(
            bridge,
            new ExitTerms(delay, json.field("balances").bytes()),
            Optional.of(time(json, "freezableAt")).filter(it -> it.isAfter(Instant.EPOCH)),
            json.field("frozen").isTrue(),
            time(json, "l1Time"),
            time(json, "seenAt")));
  }

  private static Instant time(Json json, String field) throws IOException {
    return Instant.ofEpochMilli(json.field(field).integer());
  }

  void write(Path file) throws IOException {
    DurableFiles.write(
        file,
        Json.write(
            Map.of(
                "bridge", bridge.toString(),
                "delay", exit.delay().toSeconds(),
                "balances", "0x" + exit.balances().toHex(),
                "freezableAt", freezableAt.orElse(Instant.EPOCH).toEpochMilli(),
                "frozen", isFrozen,
                "l1Time", l1Time.toEpochMilli(),
                "seenAt", seenAt.toEpochMilli())));
  }
}
