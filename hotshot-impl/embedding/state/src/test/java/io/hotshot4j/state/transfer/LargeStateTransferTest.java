package io.hotshot4j.state.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.crypto.Ed25519;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A state of {@code -Dtransfer.mib} MiB, by default and at least 128, reaches a new node over the
 * mesh while the members decide blocks. Every JVM has a heap of 256 MiB. During the download the
 * serving member starts to send wrong bytes, the next one is killed, and then the new node is. It
 * needs about 12 times the size on disk.
 */
@Tag("full")
@Tag("slow-network")
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class LargeStateTransferTest {
  private static final int NEW = TransferNode.MEMBERS;

  /** A node restores after its start if no offer arrives in time. */
  private static final String RESTORED =
      "(?:starting|continuing) from the snapshot at height (\\d+)";

  @TempDir Path directory;
  private final int mib = Integer.getInteger("transfer.mib", 128);
  private final long bytes = (long) mib << 20;
  private final long begin = System.nanoTime();
  private final List<String> ports = new ArrayList<>();
  private final TreeMap<Integer, Process> running = new TreeMap<>();
  private int commands;

  @AfterEach
  void killAll() throws Exception {
    System.out.print(log(NEW));
    while (!running.isEmpty()) {
      kill(running.firstKey());
    }
  }

  @Test
  void reachesANewNodeDespiteALiarADeathAndARestart() throws Exception {
    assertTrue(mib >= 128, "transfer.mib must be at least 128");
    prepareMembers();
    start(NEW);

    loadUntil(() -> downloaded() > bytes / 6);
    int liar = source();
    corrupt(liar);
    say("member " + liar + " serves wrong bytes");
    loadUntil(() -> log(NEW).contains("is invalid at offset") && downloaded() > bytes / 2);

    int victim = source();
    assertNotEquals(liar, victim);
    kill(victim);
    say("killed member " + victim);
    long atDeath = downloaded();
    long death = System.nanoTime();
    await(() -> downloaded() > atDeath + (8 << 20));
    say("the download continues");
    assertTrue(System.nanoTime() - death < TimeUnit.SECONDS.toNanos(20));

    loadUntil(() -> downloaded() > bytes * 3 / 4);
    kill(NEW);
    long stored = downloaded();
    say("killed the new node");
    assertFalse(last(NEW, RESTORED).isPresent());
    start(NEW);
    loadUntil(() -> last(NEW, RESTORED).isPresent());
    say("the new node has restored the snapshot");
    assertTrue(Long.parseLong(last(NEW, "found (\\d+) bytes").orElseThrow()) > stored - (1 << 20));
    assertEquals(last(NEW, "height (\\d+) from an earlier"), last(NEW, RESTORED));

    ask(running.firstKey(), "grow 0");
    String digest = ask(NEW, "digest");
    assertEquals(ask(running.firstKey(), "digest"), digest);
    assertTrue(digest.contains(bytes + " bytes"), digest);
    say("the new node and a member both have " + digest);
  }

  private void prepareMembers() throws Exception {
    while (ports.size() <= NEW) {
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        String port = String.valueOf(free.getLocalPort());
        ports.remove(port);
        ports.add(port);
      }
    }
    for (int member = 0; member < NEW; member++) {
      start(member);
    }
    say("the state has " + ask(0, "grow " + mib));
    while (snapshots(0).isEmpty()) {
      ask(0, "grow 0");
    }
    for (int member : running.keySet()) {
      await(() -> log(member).contains("took the snapshot"));
      say("member " + member + " " + last(member, "(took the snapshot.*)").orElseThrow());
      assertTrue(
          snapshots(member).getFirst().length() > bytes, "it was taken after the state had grown");
    }
  }

  private void start(int index) throws IOException {
    Path home = Files.createDirectories(directory.resolve("node-" + index));
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + home,
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Dsnapshot.every=" + (mib * 5 / 8 + 40),
                "-cp",
                System.getProperty("java.class.path"),
                TransferNode.class.getName(),
                home.toString(),
                String.valueOf(index)));
    command.addAll(ports);
    running.put(
        index,
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile(index).toFile()))
            .start());
  }

  private void kill(int index) throws InterruptedException {
    Objects.requireNonNull(running.remove(index)).destroyForcibly().waitFor();
  }

  /** The member that the new node downloads from. */
  private int source() throws IOException {
    String peer = last(NEW, "received \\d+ of .* from (\\w+)").orElseThrow();
    return IntStream.range(0, NEW)
        .filter(
            index -> Ed25519.insecureKeyPair(index).publicKey().toPeerId().toString().equals(peer))
        .findFirst()
        .orElseThrow();
  }

  /** A member serves its file as it is, so this turns it into a liar. */
  private void corrupt(int member) throws IOException {
    for (File snapshot : snapshots(member)) {
      try (RandomAccessFile file = new RandomAccessFile(snapshot, "rw")) {
        for (long position = 1 << 20; position < bytes; position += 1 << 20) {
          file.seek(position);
          file.writeLong(position);
        }
      }
    }
  }

  private List<File> snapshots(int index) {
    File[] files =
        directory
            .resolve("node-" + index)
            .resolve("storage")
            .toFile()
            .listFiles((_, name) -> name.startsWith("snapshot-"));
    return files == null ? List.of() : List.of(files);
  }

  private long downloaded() {
    return snapshots(NEW).stream().mapToLong(File::length).max().orElse(0);
  }

  private String send(int index, String command) throws IOException {
    String line = command + " #" + commands++;
    OutputStream input = Objects.requireNonNull(running.get(index)).getOutputStream();
    input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    input.flush();
    return "done " + line + ": (.*)\\R";
  }

  private String ask(int index, String command) throws Exception {
    String reply = send(index, command);
    await(() -> last(index, reply).isPresent());
    return last(index, reply).orElseThrow();
  }

  /** Executes about two calls a second meanwhile. */
  private void loadUntil(Callable<Boolean> condition) throws Exception {
    AtomicInteger polls = new AtomicInteger();
    await(() -> {
      if (polls.incrementAndGet() % 10 == 0) {
        send(running.firstKey(), "grow 0");
      }
      return condition.call();
    });
  }

  private void await(Callable<Boolean> condition) throws Exception {
    long limit = System.nanoTime() + TimeUnit.SECONDS.toNanos(mib);
    while (!condition.call()) {
      assertTrue(System.nanoTime() - limit < 0, "timed out");
      for (Map.Entry<Integer, Process> each : running.entrySet()) {
        if (each.getValue().waitFor(10, TimeUnit.MILLISECONDS)) {
          throw new AssertionError("node " + each.getKey() + " has exited:\n" + log(each.getKey()));
        }
      }
    }
  }

  private Path logFile(int index) {
    return directory.resolve(index + ".log");
  }

  private String log(int index) throws IOException {
    return Files.exists(logFile(index)) ? Files.readString(logFile(index)) : "";
  }

  private Optional<String> last(int index, String pattern) throws IOException {
    return Pattern.compile(pattern)
        .matcher(log(index))
        .results()
        .map(found -> found.group(1))
        .reduce((_, second) -> second);
  }

  private void say(String what) {
    System.out.printf(
        "%6.1f s, %4d MiB downloaded: %s%n",
        (System.nanoTime() - begin) / 1e9, downloaded() >> 20, what);
  }
}
