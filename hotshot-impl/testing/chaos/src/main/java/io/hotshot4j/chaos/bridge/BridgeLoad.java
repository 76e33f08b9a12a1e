package io.hotshot4j.chaos.bridge;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.chaos.bridge.Evidence.Block;
import io.hotshot4j.chaos.bridge.Evidence.Effects;
import io.hotshot4j.chaos.bridge.Evidence.Payment;
import io.hotshot4j.chaos.bridge.Network.Node;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** The users: they deposit, transfer, withdraw and claim, at any node and through all faults. */
final class BridgeLoad implements AutoCloseable {
  private static final int ACCOUNTS = 4;
  private static final int DEPOSITORS = 2;
  private static final int CLAIMERS = 6;

  /** A payment waits for finality, during which its wallet can make others. */
  private static final int THREADS_PER_WALLET = 3;

  private static final List<String> DEPOSITS =
      List.of("credit", "credit", "fail", "credit", "spin");
  private static final List<String> WITHDRAWALS =
      List.of("withdraw", "overdraw", "withdraw", "abort");
  private static final List<String> RECIPIENTS =
      List.of("0x" + "a1".repeat(20), "0x" + "a2".repeat(20));

  /** Its withdrawal is made under the founders, and claimed at the end with the joiner's help. */
  private static final String LATE = "0x" + "a3".repeat(20);

  final Map<String, Boolean> answers = new ConcurrentHashMap<>();
  final List<Long> claimed = new CopyOnWriteArrayList<>();
  final AtomicLong transfers = new AtomicLong();

  private final Network network;
  private final L1Chain l1;
  private final String bridge;
  private final JsonRpc rpc;
  private final List<L1Wallet> wallets = new ArrayList<>();
  private final List<String> payees = new CopyOnWriteArrayList<>(RECIPIENTS);
  private final Map<Long, Claim> claims = new ConcurrentSkipListMap<>();
  private final Map<String, Long> cursors = new ConcurrentHashMap<>();
  private final Set<String> taken = ConcurrentHashMap.newKeySet();
  private final AtomicLong ids = new AtomicLong();

  BridgeLoad(Network network, L1Chain l1, URI provider, String bridge, Random random)
      throws Exception {
    this.network = network;
    this.l1 = l1;
    this.bridge = bridge;
    rpc = new JsonRpc(provider, Duration.ofSeconds(60));
    for (int i = 0; i < DEPOSITORS + CLAIMERS; i++) {
      L1Wallet wallet = L1Wallet.connect(provider, bridge, BridgeDrill.secret(random));
      wallets.add(wallet);
      l1.fund(wallet.address());
      if (i < DEPOSITORS) {
        payees.add(wallet.address().toLowerCase(Locale.ROOT));
      }
    }
  }

  /** Returns all addresses that the bridge may pay. */
  List<String> addresses() {
    List<String> all = new ArrayList<>(payees);
    all.add(LATE);
    return all;
  }

  void startSpending(SeededWorkers workers) throws IOException {
    String outsider = rpc.call("eth_accounts").items().getLast().text();
    workers.repeat("deposit without a wallet", 600, random -> depositRaw(outsider, random));
    for (L1Wallet wallet : wallets.subList(0, DEPOSITORS)) {
      AtomicLong turn = new AtomicLong();
      for (int i = 0; i < THREADS_PER_WALLET; i++) {
        workers.repeat("deposit", 600, random -> deposit(wallet, next(DEPOSITS, turn), random));
      }
    }
    for (int i = 0; i < 2; i++) {
      workers.repeat("transfer", 200, this::transfer);
    }
    AtomicLong turn = new AtomicLong();
    workers.repeat(
        "withdraw",
        250,
        random ->
            withdraw(
                next(WITHDRAWALS, turn),
                RECIPIENTS.get(random.nextInt(RECIPIENTS.size())),
                random));
  }

  void startClaiming(SeededWorkers workers) throws IOException {
    workers.repeat("find claims", 400, this::findClaims);
    for (L1Wallet wallet : wallets.subList(DEPOSITORS, wallets.size())) {
      for (int i = 0; i < THREADS_PER_WALLET; i++) {
        workers.repeat("claim", 150, random -> claim(wallet, random));
      }
    }
    String outsider = rpc.call("eth_accounts").items().getFirst().text();
    workers.repeat("repeat a claim", 1000, random -> repeat(outsider, random));
  }

  private static String next(List<String> verbs, AtomicLong turn) {
    return verbs.get((int) (turn.getAndIncrement() % verbs.size()));
  }

  private void deposit(L1Wallet wallet, String verb, Random random) throws Exception {
    String data = verb + " " + ids.incrementAndGet() + " " + random.nextInt(ACCOUNTS);
    wallet.deposit(100_000 + random.nextInt(900_000), Bytes.ofUtf8(data));
  }

  /** Sends a deposit that, unlike a wallet's, stays removed after a reorganization. */
  private void depositRaw(String from, Random random) throws IOException {
    Bytes data = Bytes.ofUtf8("credit " + ids.incrementAndGet() + " " + random.nextInt(ACCOUNTS));
    rpc.call(
        "eth_sendTransaction",
        Map.of(
            "from",
            from,
            "to",
            bridge,
            "gas",
            "0x80000",
            "value",
            Json.quantity(100_000_000_000_000L),
            "data",
            Calls.deposit(data)));
  }

  private String execute(String verb, long id, Object to, Random random) throws Exception {
    String call = verb + " " + id + " " + random.nextInt(ACCOUNTS) + " " + to + " ";
    long gwei = verb.equals("overdraw") ? 1 : 1 + random.nextInt(200_000);
    return network.ask(network.any(random), "execute " + call + gwei);
  }

  private void transfer(Random random) throws Exception {
    if (execute("transfer", ids.incrementAndGet(), random.nextInt(ACCOUNTS), random)
        .equals("done")) {
      transfers.incrementAndGet();
    }
  }

  private boolean withdraw(String verb, String to, Random random) throws Exception {
    long id = ids.incrementAndGet();
    String answer = execute(verb, id, to, random);
    if (!answer.matches("done|refused (REFUSED|THREW)")) {
      throw new IOException(answer);
    }
    answers.put(verb + "-" + id, answer.equals("done"));
    return answer.equals("done");
  }

  /** Tries to make a withdrawal that stays unclaimed until {@link #claimLate}. */
  boolean withdrawLate(Random random) throws Exception {
    return withdraw("withdraw", LATE, random);
  }

  void claimLate() {
    payees.add(LATE);
  }

  private static Set<Long> paid(List<Block> blocks) {
    return Evidence.all(blocks, Effects::payments).stream()
        .map(Payment::index)
        .collect(Collectors.toSet());
  }

  private void findClaims(Random random) throws Exception {
    Set<Long> settled = paid(l1.finalizedBlocks());
    for (String to : payees) {
      Node node = to.equals(LATE) ? network.joiner() : network.any(random);
      long cursor = cursors.getOrDefault(to, 0L);
      String page = network.ask(node, "claims " + to + " " + cursor);
      // The audit compares each payment with a state that already has its withdrawal.
      if (!page.isEmpty()) {
        network.sample(node);
      }
      boolean isSettled = true;
      for (String line : page.lines().toList()) {
        Claim claim = Claim.decode(Bytes.ofHex(line));
        long index = claim.withdrawal().index();
        claims.put(index, claim);
        isSettled &= settled.contains(index);
        if (isSettled) {
          cursors.put(to, index + 1);
        }
      }
    }
  }

  /** Some claims are left to a second wallet too, so that both send them at the same time. */
  private void claim(L1Wallet wallet, Random random) throws Exception {
    Set<Long> paid = paid(l1.blocks());
    // A wallet whose transaction was removed waits long, so each reorganization frees all claims.
    String fork = l1.forks().size() + "/";
    Optional<Map.Entry<Long, Claim>> next =
        claims.entrySet().stream()
            .filter(it -> !paid.contains(it.getKey()) && taken.add(fork + it.getKey()))
            .findFirst();
    if (next.isEmpty()) {
      return;
    }
    Long index = next.get().getKey();
    if (random.nextInt(4) == 0) {
      taken.remove(fork + index);
    }
    try {
      if (wallet.claim(next.get().getValue())) {
        claimed.add(index);
      }
    } finally {
      taken.remove(fork + index);
    }
  }

  /** Sends the newest claim twice, and an old one, without a wallet's checks. */
  private void repeat(String from, Random random) throws IOException {
    List<Claim> known = List.copyOf(claims.values());
    if (!known.isEmpty()) {
      Claim newest = known.getLast();
      for (Claim claim : List.of(newest, newest, known.get(random.nextInt(known.size())))) {
        rpc.call(
            "eth_sendTransaction",
            Map.of("from", from, "to", bridge, "gas", "0x80000", "data", Calls.claim(claim)));
      }
    }
  }

  @Override
  public void close() {
    wallets.forEach(L1Wallet::close);
  }
}
