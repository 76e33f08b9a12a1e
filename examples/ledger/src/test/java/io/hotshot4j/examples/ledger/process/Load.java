package io.hotshot4j.examples.ledger.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.ledger.process.LedgerProcess.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that each pay 1 into their own account, and read it back from another node. After a
 * transfer with an unknown outcome a client moves to a new account, so it knows each balance
 * exactly.
 */
final class Load implements AutoCloseable {
  private static final int CLIENTS = 8;

  private record Account(String name, long confirmed, boolean inDoubt) {}

  private final List<LedgerProcess> nodes;
  private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
  private final List<CompletableFuture<Void>> clients = new ArrayList<>();
  private final List<Account> accounts = new CopyOnWriteArrayList<>();
  private final AtomicLong confirmed = new AtomicLong();
  private final AtomicLong reads = new AtomicLong();
  private volatile boolean stopped;

  /** Starts to load a thread-safe list of nodes, whose elements may be replaced. */
  Load(List<LedgerProcess> nodes) {
    this.nodes = nodes;
    for (int i = 0; i < CLIENTS; i++) {
      int client = i;
      clients.add(CompletableFuture.runAsync(() -> run(client), threads));
    }
  }

  private void run(int client) {
    for (int round = 0; !stopped; round++) {
      accounts.add(fill("client" + client + "_" + round, client + round));
    }
  }

  private Account fill(String account, int firstTurn) {
    long balance = 0;
    for (int turn = firstTurn; !stopped; turn++) {
      Answer paid = node(turn).post("/transfers?from=bank&amount=1&to=" + account);
      if (paid.status() == 200) {
        balance++;
        confirmed.incrementAndGet();
        assertEquals(balance, paid.json().path("result").asLong(balance), account);
        Answer read = node(turn + 1 + turn % (nodes.size() - 1)).balance(account);
        if (read.status() == 200) {
          assertEquals(balance, Long.parseLong(read.body()), "a read of " + account);
          reads.incrementAndGet();
        }
      } else if (paid.status() == Answer.LOST || paid.json().path("inDoubt").asBoolean(false)) {
        return new Account(account, balance, true);
      } else {
        assertTrue(paid.status() == Answer.NOT_SENT || paid.status() == 503, paid::toString);
        LockSupport.parkNanos(50_000_000);
      }
    }
    return new Account(account, balance, false);
  }

  private LedgerProcess node(int turn) {
    return nodes.get(turn % nodes.size());
  }

  /** Throws if a client has seen a wrong answer. */
  void check() {
    clients.forEach(client -> client.getNow(null));
  }

  /** Stops the clients, and checks all balances on all nodes. */
  void audit() {
    stopped = true;
    clients.forEach(CompletableFuture::join);
    assertTrue(reads.get() > 0);
    for (LedgerProcess node : nodes) {
      long total = Long.parseLong(node.balance("bank").body());
      for (Account account : accounts) {
        long balance = Long.parseLong(node.balance(account.name()).body());
        long extra = balance - account.confirmed();
        assertTrue(extra == 0 || extra == 1 && account.inDoubt(), account + " has " + balance);
        total += balance;
      }
      assertEquals(1_000_000_000, total);
    }
  }

  @Override
  public String toString() {
    return "%s transfers, %s in doubt, %s reads"
        .formatted(confirmed, accounts.stream().filter(Account::inDoubt).count(), reads);
  }

  @Override
  public void close() {
    stopped = true;
    threads.shutdownNow();
  }
}
