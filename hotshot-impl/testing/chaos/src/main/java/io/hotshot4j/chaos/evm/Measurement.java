package io.hotshot4j.chaos.evm;

import io.hotshot4j.examples.evmnode.demo.Chain;
import io.hotshot4j.examples.evmnode.demo.ClientBlock;
import io.hotshot4j.examples.evmnode.demo.Member;
import io.hotshot4j.examples.evmnode.demo.Wallet;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the time to finality and the members' share of it; see
 * doc/contributing/benchmarking.md#evm-chain.
 */
public final class Measurement {
  /** Any 100 consecutive transactions arrive at every 10 ms of a slot. */
  private static final long INTERVAL_MILLIS = 730;

  private static final int REPORT_TRANSACTIONS = 40;
  private static final int GRACE_BLOCKS = 60;

  private final Chain chain;
  private final CallRecorder recorder;

  private record Sent(int client, long start, long accepted) {}

  private record Latency(long total, long ours) {}

  /** Creates a measurement of a running chain whose calls pass through a recorder. */
  public Measurement(Chain chain, CallRecorder recorder) {
    this.chain = chain;
    this.recorder = recorder;
  }

  /** Sends transfers during the warm-up and the measured time, and prints the figures. */
  public void run(Wallet wallet, Duration warmUp, Duration measured) throws IOException {
    Member reader = chain.member(1);
    int skipped = (int) (warmUp.toMillis() / INTERVAL_MILLIS);
    List<String> signed =
        wallet.sign(reader, skipped + (int) (measured.toMillis() / INTERVAL_MILLIS));
    chain.say("warming up for %s s ...".formatted(warmUp.toSeconds()));
    send(signed.subList(0, skipped));
    chain.say("measuring for %s s ...".formatted(measured.toSeconds()));
    long first = reader.finalized() + 1;
    Map<String, Sent> sent = send(signed.subList(skipped, signed.size()));
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    report(blocksWith(sent.keySet(), first), sent);
    chain.say(
        String.format(
            Locale.ROOT,
            "load average %.1f on %d processors",
            load,
            Runtime.getRuntime().availableProcessors()));
  }

  private Map<String, Sent> send(List<String> signed) {
    Map<String, Sent> sent = new HashMap<>();
    long due = System.nanoTime();
    for (String raw : signed) {
      due += TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS);
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      Member via = chain.member(sent.size() % Chain.FOUNDERS + 1);
      long start = Call.now();
      String hash = via.call("eth_sendRawTransaction", raw);
      sent.put(hash, new Sent(via.number(), start, Call.now()));
      if (sent.size() % REPORT_TRANSACTIONS == 0) {
        chain.say("  %s of %s transactions".formatted(sent.size(), signed.size()));
      }
    }
    return sent;
  }

  private List<ClientBlock> blocksWith(Set<String> hashes, long first) {
    Member reader = chain.member(1);
    long last = reader.finalized();
    // Reading the blocks would disturb the last transactions.
    chain.awaitFinalized(reader, last + 2);
    List<ClientBlock> blocks = new ArrayList<>();
    long missing = hashes.size();
    for (long number = first; missing > 0; number++) {
      if (number > last + GRACE_BLOCKS) {
        throw new DemoException(
            "%s transactions were not final after %s blocks".formatted(missing, GRACE_BLOCKS));
      }
      chain.awaitFinalized(reader, number);
      ClientBlock block = reader.block(number);
      blocks.add(block);
      missing -= block.transactions().stream().filter(hashes::contains).count();
    }
    // With one more block, all calls for these have returned.
    chain.awaitEverywhere(first + blocks.size());
    return blocks;
  }

  private void report(List<ClientBlock> blocks, Map<String, Sent> sent) throws IOException {
    List<Call> calls = recorder.calls();
    List<BlockTimes> times = new ArrayList<>();
    List<Latency> latencies = new ArrayList<>();
    for (ClientBlock block : blocks) {
      int builder = chain.decision(chain.member(1), block.number()).at("/proposer/index").asInt();
      BlockTimes path = BlockTimes.of(block, builder + 1, calls);
      times.add(path);
      for (String hash : block.transactions()) {
        Sent one = sent.get(hash);
        if (one != null) {
          latencies.add(
              new Latency(
                  path.finalization(one.client()).end() - one.start(),
                  path.oursSince(one.accepted(), one.client())));
        }
      }
    }
    long seconds = blocks.getLast().timestamp() - blocks.getFirst().timestamp() + 1;
    chain.say(
        "%s blocks in %s s, with %s transactions".formatted(blocks.size(), seconds, sent.size()));
    Table table = new Table(chain::say);
    table.row("transaction, total", latencies, Latency::total);
    table.row("transaction, ours", latencies, Latency::ours);
    table.blocks(times);
  }
}
