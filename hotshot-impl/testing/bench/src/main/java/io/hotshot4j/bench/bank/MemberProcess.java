package io.hotshot4j.bench.bank;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A JVM with one or more members. It exits when its standard input ends, or if a member fails. */
record MemberProcess(
    Path directory,
    Genesis genesis,
    List<Integer> ports,
    String url,
    long historyBytes,
    int length) {
  private static final String HOST = "127.0.0.1";
  private static final long HISTORY_HEIGHTS = 1_000;

  /** Takes the result of {@link #arguments}. */
  public static void main(String[] arguments) throws IOException, DecodeException {
    MemberProcess process =
        new MemberProcess(
            Path.of(arguments[0]),
            Genesis.decode(Bytes.ofHex(arguments[1])),
            numbers(arguments[2]),
            arguments[3],
            Long.parseLong(arguments[4]),
            Integer.parseInt(arguments[5]));
    // After kill -9, the driver's native library would stay in the system's temporary directory.
    System.setProperty("org.sqlite.tmpdir", arguments[0]);
    for (int member : numbers(arguments[6])) {
      DaemonThreads.start("bench-member", () -> process.run(member));
    }
    System.in.transferTo(OutputStream.nullOutputStream());
    System.exit(0);
  }

  List<String> arguments(List<Integer> members) {
    return Stream.of(
            directory, genesis.encoded().toHex(), ports, url, historyBytes, length, members)
        .map(String::valueOf)
        .toList();
  }

  private static List<Integer> numbers(String list) {
    return Stream.of(list.substring(1, list.length() - 1).split(", ", -1))
        .map(Integer::valueOf)
        .toList();
  }

  static Path home(Path directory, int member) {
    return directory.resolve("member-" + member);
  }

  Path accounts() {
    return directory.resolve("accounts");
  }

  private void run(int member) {
    try {
      Counts counts = new Counts();
      new Member(start(member, counts), counts).serve(length);
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      e.printStackTrace();
      System.exit(1);
    }
  }

  /** Without a server's URL, each member has its own SQLite file. */
  private ReplicatedState<Long> start(int member, Counts counts) {
    Path home = home(directory, member);
    String own =
        url.isEmpty() ? "jdbc:sqlite:" + home + ".db?journal_mode=WAL&synchronous=NORMAL" : url;
    StateBackend backend =
        Backend.jdbc(new CountingDatabase(own, counts).source(), "member" + member + "_");
    List<PeerAddress> peers =
        ports.stream().map(port -> PeerAddress.parse(HOST + ":" + port)).toList();
    return ReplicatedState.builder(new Bank(accounts(), counts), backend)
        .home(home)
        .genesis(genesis)
        .transport(node ->
            MeshTransport.open(
                MeshOptions.of(node).withHost(HOST).withPort(ports.get(member)).withPeers(peers)))
        .history(HISTORY_HEIGHTS, historyBytes)
        .start();
  }
}
