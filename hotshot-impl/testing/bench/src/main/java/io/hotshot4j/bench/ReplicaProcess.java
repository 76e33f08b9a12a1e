package io.hotshot4j.bench;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.bench.load.LoadServer;
import io.hotshot4j.bench.load.LoadTransaction;
import io.hotshot4j.bench.load.Outbox;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A replica in a process of its own. Prints the port it takes load on and ends when the generator
 * hangs up.
 */
final class ReplicaProcess {
  private ReplicaProcess() {}

  /**
   * Arguments: index, transport, port, the genesis in hexadecimal, the three of {@link
   * ReplicaSettings}, and a directory if the storage is durable.
   */
  public static void main(String[] arguments) throws Exception {
    int index = Integer.parseInt(arguments[0]);
    Settings.TransportKind kind = Settings.TransportKind.valueOf(arguments[1]);
    Genesis own = Genesis.decode(Bytes.ofHex(arguments[3]));
    ReplicaSettings settings = ReplicaSettings.parse(List.of(arguments).subList(4, 8));
    Optional<Path> directory =
        arguments.length > 8 ? Optional.of(Path.of(arguments[8])) : Optional.empty();

    Outbox outbox = new Outbox();
    try (LoadServer server = new LoadServer()) {
      Connection connection = Connection.open(kind, index, Integer.parseInt(arguments[2]), own);
      Genesis genesis = connection.genesis().get();
      CountingTransport transport = new CountingTransport(connection.transport().apply(genesis));
      ReplicaParts parts = new ReplicaParts(index, genesis, transport, directory, settings, outbox);
      try (ReplicaUnderTest replica = new ReplicaUnderTest(parts)) {
        server.serve(replica, outbox, LoadTransaction.ID_BYTES + settings.payload());
      }
    }
  }
}
