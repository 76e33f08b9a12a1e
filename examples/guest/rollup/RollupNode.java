import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.tcp.MeshTransport;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Scanner;
import java.util.stream.Stream;

/** A complete node for {@link Tally}, on the published jars. The script beside it runs a network. */
public final class RollupNode {
  private static final String USAGE =
      """
      seat HOME                          print a member's entry, and create its key if necessary
      genesis FILE SEAT...               write a genesis file
      approve HOME CHANGE                sign a change of members
      backup HOME FILE                   back up a node, which may be running
      restore HOME FILE                  restore a backup into an empty home
      run HOME GENESIS PORT PEERS        run a node until its standard input ends, which takes:
        send TEXT                          submit a transaction
        propose CHANGE OLD_SEAT NEW_SEAT   write a change that replaces a member
        submit CHANGE                      submit an approved change
        settle URL                         deploy a contract and post states, paid by $PAYER
        status                             print the readiness, the epoch and why it must stay""";

  public static void main(String[] args) throws Exception {
    Path path = Path.of(args.length < 2 ? "" : args[1]);
    switch (args.length < 2 ? "" : args[0]) {
      case "seat" -> System.out.println(ChangeFile.format(Seat.of(NodeHome.of(path).key())));
      case "genesis" ->
          GenesisFile.write(
              path,
              Settlement.genesisWithoutL1(Stream.of(args).skip(2).map(RollupNode::seat).toList()));
      case "approve" -> {
        Change change = ChangeFile.read(Path.of(args[2]));
        ChangeFile.write(
            Path.of(args[2]), change.approvedBy(Ed25519.signer(NodeHome.of(path).key())));
      }
      case "backup" -> ChainTools.of(NodeHome.of(path)).backupWithKey(Path.of(args[2]));
      case "restore" -> ChainTools.of(NodeHome.of(path)).restore(Path.of(args[2]));
      case "run" -> run(NodeHome.of(path), args);
      default -> System.out.println(USAGE);
    }
  }

  private static void run(NodeHome home, String[] args) throws Exception {
    Members members = Members.create();
    Settlement settlement = Settlement.builder().members(members).build();
    LightClient writer = null;
    try (Node node =
        Node.builder(home)
            .genesis(Path.of(args[2]))
            .transport(
                run -> MeshTransport.open(run, Integer.parseInt(args[3]), args[4].split(",")))
            .application(_ -> new Tally())
            .with(members)
            .with(settlement)
            .start()) {
      for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
        String[] words = input.nextLine().split(" ");
        switch (words[0]) {
          case "send" -> node.engine().submit(Transaction.ofUtf8(words[1]));
          case "propose" ->
              ChangeFile.write(
                  Path.of(words[1]),
                  members.propose(
                      Duration.ofDays(1),
                      next -> next.remove(seat(words[2]).key()).add(seat(words[3]))));
          case "submit" -> members.submit(ChangeFile.read(Path.of(words[1])));
          case "settle" -> writer = settle(URI.create(words[1]), settlement);
          case "status" ->
              System.out.printf(
                  "ready=%s epoch=%d may-stop=%s%n",
                  node.readiness().isReady(),
                  node.engine().epochStatus().membership().epoch().value(),
                  settlement.reasonToStay().isEmpty());
          default -> System.out.println(USAGE);
        }
      }
      if (writer != null) {
        writer.close();
      }
    }
  }

  private static LightClient settle(URI l1, Settlement settlement) throws Exception {
    String payer = System.getenv("PAYER");
    return LightClient.builder(LightClient.deploy(l1, payer, settlement), List.of(l1))
        .payer(payer)
        .interval(Duration.ofSeconds(1))
        .onSettled(height -> System.out.println("settled " + height.value()))
        .start(settlement);
  }

  private static Seat seat(String file) {
    return ChangeFile.readEntry(Path.of(file));
  }
}
