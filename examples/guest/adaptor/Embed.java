// snippet:embed
import io.hotshot4j.adaptor.Adaptor;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Scanner;

/** Submits each line of its input. Arguments: genesis hash, node's URL, L1's URL, contract. */
public final class Embed {
  public static void main(String[] args) throws Exception {
    Journal executor = new Journal(Path.of("journal"));
    try (Adaptor adaptor =
        Adaptor.builder(Hash.parse(args[0]), List.of(URI.create(args[1])), 901, executor)
            .storage(Path.of("outbox"))
            .contract(args[3], List.of(URI.create(args[2])))
            .payer(System.getenv("PAYER"))
            .interval(Duration.ofSeconds(1))
            .start()) {
      for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
        String line = input.nextLine();
        System.out.println(line.isEmpty() ? adaptor.status() : adaptor.submit(Bytes.ofUtf8(line)));
      }
    }
  }
}
// end:embed
