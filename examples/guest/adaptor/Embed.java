// snippet:embed
import io.hotshot4j.adaptor.Adaptor;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;

/** Submits each line of its input. Arguments: genesis hash, node's URL, L1's URL, contract. */
void main(String[] args) throws Exception {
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
      IO.println(line.isEmpty() ? adaptor.status() : adaptor.submit(Bytes.ofUtf8(line)));
    }
  }
}
// end:embed
