import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import io.hotshot4j.adaptor.Position;
import io.hotshot4j.adaptor.RollupNode;
import io.hotshot4j.client.OrderedTransaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

// snippet:executor
/** A rollup whose state is a file: the position, and then each transaction in hex. */
record Journal(Path file) implements RollupNode {
  @Override
  public Optional<Position> position() throws IOException {
    return lines().stream().findFirst().map(Position::parse);
  }

  @Override
  public void execute(List<OrderedTransaction> transactions, Position next) throws IOException {
    List<String> state = new ArrayList<>(List.of(next.toString()));
    lines().stream().skip(1).forEach(state::add);
    transactions.forEach(transaction -> state.add(transaction.payload().toHex()));
    Path draft = Files.write(Path.of(file + ".new"), state, CREATE, TRUNCATE_EXISTING, SYNC);
    Files.move(draft, file, ATOMIC_MOVE);
  }

  private List<String> lines() throws IOException {
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }
}
// end:executor
