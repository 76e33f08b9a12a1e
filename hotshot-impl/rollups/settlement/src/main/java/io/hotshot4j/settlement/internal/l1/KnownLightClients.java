package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.internal.l1.LightClientContract.Newest;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's durable record of which light clients have matched or contradicted its chain, and of
 * whether {@link ChainGuard} bars it from signing. The file exists once the node has been connected
 * to L1. Thread-safe.
 */
public final class KnownLightClients {
  private static final String HELD = "held";
  private static final String SECOND_CHAIN = "second-chain";
  private static final String ADDRESS = "0x\\p{XDigit}{40}";
  private static final Pattern LINE =
      Pattern.compile(
          HELD
              + "|"
              + SECOND_CHAIN
              + "|matched "
              + ADDRESS
              + "|conflict "
              + ADDRESS
              + " \\d+ \\d+ \\w+ \\d{1,18}");

  private final Optional<Path> file;
  private List<String> lines = List.of();
  private boolean exists;

  /** Creates an empty record that is kept only in memory. */
  public KnownLightClients() {
    file = Optional.empty();
  }

  /** Creates a record that is stored in a file, and loads that file if it exists. */
  public KnownLightClients(Path path) throws IOException {
    file = Optional.of(path);
    exists = !Files.notExists(path);
    lines = exists ? Files.readAllLines(path, StandardCharsets.ISO_8859_1) : lines;
    if (!lines.stream().allMatch(LINE.asMatchPredicate())) {
      throw new IOException("it is damaged; copy it from another node, or make it an empty file");
    }
  }

  /** Returns whether the node has ever been connected to L1. */
  public synchronized boolean exists() {
    return exists;
  }

  /** Records that the node is connected to L1. */
  public synchronized void create() throws IOException {
    store(lines);
  }

  /**
   * Returns whether the node must start barred from signing until it has checked L1, although it
   * may have voted since its forced rejoin.
   */
  public synchronized boolean isHeld() {
    return lines.contains(HELD);
  }

  /** Durably sets whether the node must start barred from signing; see {@link #isHeld}. */
  public void setHeld(boolean isHeld) throws IOException {
    replace(HELD, Optional.of("").filter(_ -> isHeld));
  }

  /**
   * Returns whether the node seems to be on a different chain than L1: its first comparison with a
   * light client found a contradiction, and none has matched since.
   */
  synchronized boolean isSecondChain() {
    return lines.contains(SECOND_CHAIN);
  }

  void setSecondChain(boolean isSecond) throws IOException {
    replace(SECOND_CHAIN, Optional.of("").filter(_ -> isSecond));
  }

  /** Returns the light clients that this chain has agreed with at least once. */
  public List<EthereumAddress> matched() {
    return values("matched ").map(EthereumAddress::parse).toList();
  }

  /** Durably records that this light client's state has matched the node's chain. */
  public void addMatch(EthereumAddress address) throws IOException {
    replace("matched " + address, Optional.of(""));
  }

  /** Durably forgets which light clients have matched the node's chain. */
  public void clearMatches() throws IOException {
    replace("matched ", Optional.empty());
  }

  /**
   * Records a light client's state that contradicts the chain, because this node's block may be
   * pruned later.
   */
  synchronized void addConflict(EthereumAddress address, Newest state, long nowMillis)
      throws IOException {
    replace(
        conflict(address), Optional.of(text(state) + conflictMillis(address).orElse(nowMillis)));
  }

  void removeConflict(EthereumAddress address) throws IOException {
    replace(conflict(address), Optional.empty());
  }

  boolean isConflict(EthereumAddress address, Newest state) {
    return values(conflict(address) + text(state)).findAny().isPresent();
  }

  /** Returns since when a light client is known to contradict the chain. */
  Optional<Long> conflictMillis(EthereumAddress address) {
    return values(conflict(address))
        .map(it -> Long.valueOf(it.substring(it.lastIndexOf(' ') + 1)))
        .findAny();
  }

  private static String conflict(EthereumAddress address) {
    return "conflict " + address + " ";
  }

  private static String text(Newest state) {
    return state.height() + " " + state.timestampMillis() + " " + state.blocks() + " ";
  }

  private synchronized Stream<String> values(String key) {
    return lines.stream().filter(it -> it.startsWith(key)).map(it -> it.substring(key.length()));
  }

  private synchronized void replace(String key, Optional<String> value) throws IOException {
    Stream<String> others = lines.stream().filter(it -> !it.startsWith(key));
    List<String> next = Stream.concat(others, value.map(key::concat).stream()).sorted().toList();
    if (!next.equals(lines)) {
      store(next);
    }
  }

  private void store(List<String> next) throws IOException {
    if (file.isPresent() && !(exists && next.equals(lines))) {
      String text = next.stream().map(line -> line + "\n").collect(Collectors.joining());
      DurableFiles.rewrite(
          file.get(), out -> out.write(text.getBytes(StandardCharsets.ISO_8859_1)));
    }
    exists = true;
    lines = next;
  }
}
