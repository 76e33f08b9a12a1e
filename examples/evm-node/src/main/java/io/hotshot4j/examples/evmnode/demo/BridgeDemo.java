package io.hotshot4j.examples.evmnode.demo;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.evmnode.bridge.Ether;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shows ether on its way from L1 to a chain that starts without coins, and back. */
public final class BridgeDemo {
  /** That of anvil's public test accounts. */
  private static final String MNEMONIC = "test ".repeat(11) + "junk";

  /** Runs {@code evm-node} in this process. */
  public interface Commands {
    /** Returns the exit code, after passing on each line of results and of messages. */
    int run(List<String> arguments, Consumer<String> results, Consumer<String> messages);
  }

  private final Workspace space;
  private final Commands commands;
  private final Clients clients;
  private final Chain chain;
  private final URI l1Url;
  private final JsonRpc l1;
  private final Map<String, EthereumKey> users = new LinkedHashMap<>();
  private final Map<String, String> contracts = new HashMap<>();
  private @Nullable Ledger ledger;

  /** Creates the demo of a chain with so many members, without starting anything. */
  public BridgeDemo(Workspace space, int members, Commands commands) {
    this.space = space;
    this.commands = commands;
    clients = EthereumJs.configureWithoutCoins(space);
    chain = new Chain(space, clients, true, members);
    l1Url = URI.create("http://127.0.0.1:" + space.l1Port());
    l1 = new JsonRpc(l1Url, L1Arguments.TIMEOUT);
  }

  /** Starts L1 and the chain, moves ether in and out, and leaves both running. */
  public void up(Path anvil) {
    prepare(anvil);
    deploy();
    show();
    chain.say("to go on, set these and run examples/bin/evm-node deposit 1, or withdraw 1:");
    for (String line :
        List.of(
            "ESPRESSO_ZKEVM_L1_PROVIDER=" + l1Url,
            "ESPRESSO_SEQUENCER_URL=" + chain.member(1).api().base(),
            "ESPRESSO_SEQUENCER_ETH_URL=" + chain.member(1).ethUrl(),
            "ESPRESSO_SEQUENCER_BRIDGE=" + bridge(),
            "ESPRESSO_SEQUENCER_ACCOUNT_KEY=" + space.file("Alice.key"))) {
      chain.say("  export " + line);
    }
  }

  /** Starts L1 and the execution clients, and gives the users ether on L1. */
  public void prepare(Path anvil) {
    Demo demo = space.demo();
    demo.say("starting anvil as L1 ...");
    demo.startInMemory(
        "l1",
        space.l1Port(),
        anvil,
        List.of(
            "--host=127.0.0.1",
            "--port=" + space.l1Port(),
            "--slots-in-an-epoch=1",
            "--block-time=1",
            "--silent"),
        Map.of("HOME", space.directory().toString()));
    chain.prepare();
    for (String name : List.of("Alice", "Bob")) {
      Bytes secret = EthereumJs.random(32);
      space.write(name + ".key", secret.toHex() + "\n");
      users.put(name, EthereumKey.of(secret));
      String account = user(name).toString();
      String wei = "0x" + Ether.parse("10").toString(16);
      await("response from L1", () -> Optional.of(l1.call("anvil_setBalance", account, wei)));
    }
  }

  /** Deploys the contracts and starts the members. */
  public void deploy() {
    chain.say("1. The operator deploys the bridge for a chain that has no coins");
    run(
        deployment(),
        line -> {
          int space = line.lastIndexOf(' ');
          contracts.put(line.substring(0, space), line.substring(space + 1));
        });
    List<String> follow = List.of("--l1-provider=" + l1Url, "--l1-inbox=" + bridge());
    List<String> settle = new ArrayList<>(follow);
    settle.addAll(
        List.of(
            "--light-client=" + contracts.get("light client"),
            "--sequencer-mnemonic=" + MNEMONIC,
            "--batch-interval=1s"));
    chain.startMembers(number -> number == 1 ? settle : follow);
    ledger = new Ledger(l1, bridge(), chain.member(1), List.of(user("Alice"), user("Bob")));
    printBalances();
  }

  /** Deposits, transfers and withdraws. */
  public void show() {
    chain.say("2. Alice deposits 5 ether");
    run(command("Alice", "deposit", "5"), _ -> printBalances());
    chain.say("3. Alice pays Bob 2 ether on the EVM chain");
    transfer(Objects.requireNonNull(users.get("Alice")), user("Bob"), Ether.parse("2"));
    printBalances();
    chain.say("4. Bob withdraws 1 ether");
    run(command("Bob", "withdraw", "1"), _ -> {});
    printBalances();
  }

  /** Returns the command that deploys the contracts. */
  public List<String> deployment() {
    return List.of(
        "deploy",
        "--bridge",
        "--new-chain",
        "--l1-provider=" + l1Url,
        "--sequencer-mnemonic=" + MNEMONIC,
        "--genesis=" + space.file("genesis.json"),
        "--evm-genesis=" + clients.genesis(),
        "--eth-url=" + chain.member(1).ethUrl());
  }

  /** Returns a user's command to deposit or withdraw. */
  public List<String> command(String user, String name, String argument) {
    List<String> command =
        new ArrayList<>(
            List.of(
                name,
                argument,
                "--timeout=2m",
                "--bridge=" + bridge(),
                "--l1-provider=" + l1Url,
                "--sequencer-url=" + chain.member(1).api().base(),
                "--account-key=" + space.file(user + ".key")));
    if (name.equals("withdraw")) {
      command.add("--eth-url=" + chain.member(1).ethUrl());
    }
    return command;
  }

  /** Returns the client of L1. */
  public JsonRpc l1() {
    return l1;
  }

  /** Returns the chain. */
  public Chain chain() {
    return chain;
  }

  /** Returns the bridge's address. */
  public EthereumAddress bridge() {
    return EthereumAddress.parse(Objects.requireNonNull(contracts.get("bridge")));
  }

  /** Returns the address of Alice or Bob. */
  public EthereumAddress user(String name) {
    return Objects.requireNonNull(users.get(name)).address();
  }

  /** Returns what the bridge holds and owes. */
  public Ledger.Sums sums() {
    return await("balances", Objects.requireNonNull(ledger)::read);
  }

  private void run(List<String> arguments, Consumer<String> onResult) {
    Consumer<String> print = line -> chain.say("  " + line);
    if (commands.run(arguments, print.andThen(onResult), print) != 0) {
      throw new DemoException("evm-node " + arguments.getFirst() + " failed");
    }
  }

  private void transfer(EthereumKey from, EthereumAddress to, BigInteger wei) {
    L1Client client = new L1Client(List.of(chain.member(1).eth()), Scheduler.SYSTEM);
    Sender wallet = Sender.wallet(client, Payer.of(from), _ -> {});
    Json receipt = Demo.attempt(() -> wallet.pay(payment -> payment.send(to, Bytes.EMPTY, wei)));
    long block = Demo.attempt(() -> receipt.field("blockNumber").counter());
    String hash = Demo.attempt(() -> receipt.field("transactionHash").text());
    chain.decision(chain.member(1), block);
    chain.say("  transfer %s, final in block %d".formatted(hash, block));
  }

  private void printBalances() {
    Ledger.Sums sums = sums();
    for (String name : users.keySet()) {
      String account = user(name).toString();
      chain.say(
          "    %-6s %9s on L1, %s on the EVM chain"
              .formatted(name, balance(l1, account), balance(chain.member(1).eth(), account)));
    }
    chain.say(
        "    bridge %9s %s %s spendable + %s undelivered + %s unpaid"
            .formatted(
                rounded(sums.locked()),
                sums.isCovered() ? "covers" : "DOES NOT COVER",
                rounded(sums.spendable()),
                rounded(sums.undelivered()),
                rounded(sums.unpaid())));
    if (!sums.isCovered()) {
      throw new DemoException("the bridge does not cover the coins: " + sums);
    }
  }

  private String balance(JsonRpc client, String account) {
    return rounded(await("balance", () -> Optional.of(client.balance(account))));
  }

  /** Rounds down, so that a balance shows a fee however far empty blocks have lowered it. */
  static String rounded(BigInteger wei) {
    return new BigDecimal(wei, 18).setScale(6, RoundingMode.DOWN).toPlainString();
  }

  /** Polls until a step has a result and does not fail. */
  private <T> T await(String what, Demo.Step<Optional<T>> step) {
    return space
        .demo()
        .await(
            what,
            () ->
                Demo.attempt(() -> {
                  try {
                    return step.run();
                  } catch (IOException _) {
                    return Optional.empty();
                  }
                }));
  }
}
