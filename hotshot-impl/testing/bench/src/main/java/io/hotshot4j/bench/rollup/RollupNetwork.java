package io.hotshot4j.bench.rollup;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.bench.http.ClientPool;
import io.hotshot4j.bench.http.RollupTarget;
import io.hotshot4j.bench.load.Child;
import io.hotshot4j.bench.load.Release8;
import io.hotshot4j.bench.load.Target;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.loopback.LoopbackClient;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Anvil and four members, each in its own process, with all their state in one directory. */
public final class RollupNetwork implements AutoCloseable {
  public static final int MEMBERS = 4;

  static final long ANVIL_CHAIN_ID = 31_337;

  /** The first of anvil's public test accounts. */
  private static final String PAYER = Mnemonic.secret("test ".repeat(11) + "junk", 0).toHex();

  private static final Pattern VALUE = Pattern.compile("\"value\":\"(\\d+)\"");

  private final Path directory;
  private final RollupSettings settings;
  private final List<String> jars;
  private final List<Integer> ports = Stream.generate(FreePorts::next).limit(2 * MEMBERS).toList();
  private final URI l1 = URI.create("http://127.0.0.1:" + FreePorts.next());
  private final List<Child> members = new ArrayList<>();
  private final List<Target> targets = new ArrayList<>();

  private final ClientPool clients = new ClientPool(ports.subList(0, MEMBERS));

  private final Child anvil;
  private final Users users;

  /**
   * Starts the network in a directory, or founds one if that does not exist, and waits until it is
   * ready.
   *
   * @param jars those of another version, or none
   */
  public RollupNetwork(Path directory, RollupSettings settings, List<String> jars)
      throws IOException, InterruptedException {
    this.directory = directory;
    this.settings = settings;
    this.jars = jars;
    boolean isNew = Files.notExists(directory);
    DurableFiles.createDirectories(directory);
    anvil =
        Child.startWithoutAnswers(
            "anvil",
            List.of(
                settings.anvil,
                "--host=127.0.0.1",
                "--port=" + l1.getPort(),
                "--block-time=4",
                "--slots-in-an-epoch=1",
                "--state=" + directory.resolve("l1.json"),
                "--state-interval=86400",
                "--preserve-historical-states",
                "--cache-path=" + directory.resolve("anvil"),
                "--silent"));
    try {
      if (isNew) {
        found();
      }
      users =
          new Users(
              directory, GenesisFile.read(directory.resolve("genesis.json")).hash(), settings);
      for (int i = 0; i < MEMBERS; i++) {
        members.add(start(i, isNew));
      }
      for (int i = 0; i < MEMBERS; i++) {
        awaitReady(i);
        targets.add(new RollupTarget(ports.get(i), users::transfer, 1));
      }
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  private void found() throws IOException, InterruptedException {
    try (LoopbackClient provider = new LoopbackClient(l1.getPort())) {
      provider.awaitListening();
    }
    Users.create(directory, settings.accounts);
    List<Seat> seats =
        IntStream.range(0, MEMBERS).mapToObj(i -> Seat.of(NodeHome.of(home(i)).key())).toList();
    Genesis genesis =
        Release8.limitRules(
            Rollup.genesis(seats, new Token(Users.addresses(directory)), ANVIL_CHAIN_ID), jars);
    Files.writeString(directory.resolve("genesis.json"), GenesisFile.format(genesis));
    Files.writeString(directory.resolve("bridge"), deploy(genesis));
  }

  /** Deploys a bridge without an exit, in the newest version that the members recognize. */
  private String deploy(Genesis genesis) throws IOException, InterruptedException {
    BridgeKind newest = BridgeKind.state(ANVIL_CHAIN_ID);
    BridgeCreation contracts =
        (Release8.isIn(jars) ? newest.v1() : newest)
            .startingWith(Membership.of(genesis), 1, Duration.ofDays(30));
    try (L1Client provider = L1Client.open(List.of(l1))) {
      return Sender.wallet(provider, Payer.of(PAYER), PaymentOptions.defaults())
          .pay(payment -> {
            contracts.create(payment);
            return contracts.bridge().toString();
          });
    }
  }

  private Path home(int member) {
    return directory.resolve("node" + member);
  }

  private Child start(int member, boolean isFirst) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                Users.addresses(directory).toString(),
                "run",
                "--home=" + home(member),
                "--genesis=" + directory.resolve("genesis.json"),
                "--bridge=" + Files.readString(directory.resolve("bridge")),
                "--l1-provider=" + l1,
                "--port=" + ports.get(member),
                "--peer-port=" + ports.get(MEMBERS + member),
                "--peers=127.0.0.1:" + ports.get(MEMBERS),
                "--log-level=error"));
    if (isFirst && Release8.isIn(jars)) {
      arguments.add("--first-start");
    }
    List<String> command =
        new ArrayList<>(member == 0 ? List.of("env", "ROLLUP_PAYER=" + PAYER) : List.of());
    command.addAll(
        Child.java(Token.class.getName(), arguments, settings.flags(!jars.isEmpty()), jars));
    return Child.startWithoutAnswers("member " + member, command);
  }

  private void awaitReady(int member) throws IOException, InterruptedException {
    try (LoopbackClient api = new LoopbackClient(ports.get(member))) {
      api.await("/readyz");
    }
  }

  /** Returns a sender of transfers for each member, with one in each request. */
  public List<Target> targets() {
    return targets;
  }

  /** Reads a random balance. The number selects the member. Any thread. */
  public void read(int number) throws IOException, InterruptedException {
    if (get(number % MEMBERS, "/v0/tables/cash?key=" + users.anyAccount())
        .filter(VALUE.asPredicate())
        .isEmpty()) {
      throw new IOException("a balance could not be read");
    }
  }

  /** Returns the number of transfers in a member's state, by a linearizable read. */
  public long transfers(int member) throws IOException, InterruptedException {
    Matcher value =
        VALUE.matcher(
            get(member, "/v0/tables/totals?key=fees&consistency=linearizable")
                .orElseThrow(() -> new IOException("a linearizable read has failed")));
    return value.find() ? Long.parseLong(value.group(1)) : 0;
  }

  /** Returns whether each member serves its latest state, but no longer its oldest. */
  public boolean hasFullHistory() throws IOException, InterruptedException {
    String fees = "/v0/tables/totals?key=fees";
    for (int member = 0; member < MEMBERS; member++) {
      if (get(member, fees + "&consistency=at:1").isPresent() || get(member, fees).isEmpty()) {
        return false;
      }
    }
    return true;
  }

  private Optional<String> get(int member, String path) throws IOException, InterruptedException {
    return clients.use(own -> own.get(member).get(path));
  }

  /** Returns the average of a figure over the members' processes. */
  public double average(ToDoubleFunction<Child> figure) {
    return members.stream().mapToDouble(figure).average().orElseThrow();
  }

  /** Stops the members and then anvil, which saves its chain, so that they can start again. */
  public void stop() {
    targets.forEach(Target::close);
    members.forEach(Child::end);
    anvil.end();
  }

  @Override
  public void close() {
    targets.forEach(Target::close);
    clients.close();
    members.forEach(Child::signalKill);
    members.forEach(Child::close);
    anvil.end();
    anvil.close();
  }
}
