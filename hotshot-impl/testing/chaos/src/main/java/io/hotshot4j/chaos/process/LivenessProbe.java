package io.hotshot4j.chaos.process;

import io.hotshot4j.chaos.history.History;
import io.hotshot4j.harness.NodeApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/**
 * Measures the pauses at one member. It submits a transaction to that member now and then, once,
 * and waits until the member reports it as decided. It submits again only what the member had
 * accepted before it was killed.
 */
final class LivenessProbe {
  private static final long SUBMIT_NANOS = Duration.ofMillis(500).toNanos();
  private static final int MAX_OPEN = 40;

  /** After this time a transaction that its member forgot when it was killed is submitted again. */
  private static final long FORGOTTEN_NANOS = Duration.ofSeconds(20).toNanos();

  private final NodeApi own;
  private final Supplier<NodeApi> other;
  private final Supplier<OptionalLong> processNow;
  private final LongSupplier nanoTime;
  private final History history;
  private final String name;
  private final List<Waiting> waiting = new ArrayList<>();
  private Optional<Waiting> next = Optional.empty();
  private long submitted;
  private volatile long measuredSince;
  private OptionalLong process = OptionalLong.empty();
  private long count = -1;
  private int made;

  // Guarded by this.
  private final Stretch pause = new Stretch();
  private final Stretch unready = new Stretch();
  private final Stretch idle = new Stretch();
  private final List<Answer> answers = new ArrayList<>();
  private Duration slowest = Duration.ZERO;
  private long polls;

  /**
   * Creates the probe of a member.
   *
   * @param own API of the member
   * @param other API of a running member, for the last polls if this member is dead
   * @param process number of the member's process, if it runs
   * @param nanoTime a clock that never goes back
   * @param name begins the names of its transactions
   */
  LivenessProbe(
      NodeApi own,
      Supplier<NodeApi> other,
      Supplier<OptionalLong> process,
      LongSupplier nanoTime,
      History history,
      String name) {
    this.own = own;
    this.other = other;
    this.processNow = process;
    this.nanoTime = nanoTime;
    this.history = history;
    this.name = name;
    this.submitted = nanoTime.getAsLong() - SUBMIT_NANOS;
    this.measuredSince = submitted;
  }

  private record Answer(String text, String form, long begin) {}

  private static final class Waiting {
    private final Submission transaction;
    private long accepted;
    private boolean isForgotten;

    Waiting(Submission transaction) {
      this.transaction = transaction;
    }
  }

  /**
   * Polls the member once, and submits a transaction if one is due.
   *
   * @param isLast whether to submit nothing new
   * @return whether there is more to wait for
   */
  boolean poll(boolean isLast) {
    noticeRestart();
    long asked = nanoTime.getAsLong();
    // The run must end even if this member stays dead.
    NodeApi api = isLast && process.isEmpty() ? other.get() : own;
    if (!isLast || next.isPresent()) {
      submit(api);
    }
    Optional<NodeApi.Answer> readiness = api.get("/readyz");
    // A node that does not respond has been silent since the request.
    long told = readiness.isPresent() ? nanoTime.getAsLong() : asked;
    long total = api.body("/v0/node/transactions/count").map(JsonNode::longValue).orElse(count);
    long now = nanoTime.getAsLong();
    boolean decided = count >= 0 && total > count;
    count = total;
    record(readiness, told, decided, now);
    if (decided || isLast) {
      ask(api);
    }
    synchronized (this) {
      polls++;
    }
    return !waiting.isEmpty() || next.isPresent();
  }

  /** Returns the number of completed polls. */
  synchronized long polls() {
    return polls;
  }

  /** Excludes the pending transactions from the latency, because a fault has delayed them. */
  void excludePending() {
    measuredSince = nanoTime.getAsLong();
  }

  /** Returns the measurements since the previous call. */
  synchronized ProbeResult take() {
    long now = nanoTime.getAsLong();
    List<String> readiness = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      long end = i + 1 < answers.size() ? answers.get(i + 1).begin : now;
      readiness.add(
          String.format(
              Locale.ROOT, "%s (%.1f s)", answers.get(i).text, (end - answers.get(i).begin) / 1e9));
    }
    if (!answers.isEmpty()) {
      Answer last = answers.getLast();
      answers.clear();
      answers.add(new Answer(last.text, last.form, now));
    }
    ProbeResult result =
        new ProbeResult(own.node(), pause.take(), slowest, unready.take(), idle.take(), readiness);
    slowest = Duration.ZERO;
    return result;
  }

  private void noticeRestart() {
    OptionalLong now = processNow.get();
    if (!now.equals(process)) {
      process = now;
      count = -1;
      for (Waiting each : waiting) {
        each.isForgotten = true;
        each.accepted = nanoTime.getAsLong();
      }
      synchronized (this) {
        pause.end(nanoTime.getAsLong());
      }
    }
  }

  private void submit(NodeApi api) {
    long now = nanoTime.getAsLong();
    if (now - submitted < SUBMIT_NANOS || waiting.size() >= MAX_OPEN) {
      return;
    }
    submitted = now;
    Waiting each =
        next.orElseGet(() -> new Waiting(new Submission(history, name + "-" + ++made, 0, 0)));
    next = Optional.of(each);
    if (each.transaction.submit(api)) {
      next = Optional.empty();
      each.accepted = nanoTime.getAsLong();
      each.isForgotten = false;
      waiting.add(each);
      synchronized (this) {
        pause.since(each.accepted);
      }
    }
  }

  private synchronized void record(
      Optional<NodeApi.Answer> answer, long told, boolean decided, long now) {
    boolean ready = answer.filter(NodeApi.Answer::isOk).isPresent();
    boolean waits = waiting.stream().anyMatch(each -> !each.isForgotten);
    if (decided || !waits) {
      pause.end(now);
    }
    if (waits) {
      pause.since(now);
    }
    pause.look(now);
    if (ready) {
      unready.end(told);
    } else {
      unready.since(told);
    }
    unready.look(now);
    if (decided || !waits || !ready) {
      idle.end(ready ? now : told);
    } else {
      idle.since(now);
    }
    idle.look(now);
    String text = ready ? "ready" : answer.map(LivenessProbe::reason).orElse("no response");
    String form = text.replaceAll("[0-9]+", "0");
    if (answers.isEmpty() || !answers.getLast().form.equals(form)) {
      answers.add(new Answer(text, form, told));
    }
  }

  private static String reason(NodeApi.Answer answer) {
    JsonNode message = answer.body().path("message");
    return message.asString("").isBlank()
        ? answer.status() + " without a reason"
        : message.asString("");
  }

  private void ask(NodeApi api) {
    for (Iterator<Waiting> all = waiting.iterator(); all.hasNext(); ) {
      Waiting each = all.next();
      boolean isDecided = each.transaction.isDecided(api);
      long time = nanoTime.getAsLong() - each.accepted;
      if (isDecided) {
        all.remove();
        if (!each.isForgotten && each.accepted - measuredSince >= 0) {
          synchronized (this) {
            slowest = Duration.ofNanos(Math.max(slowest.toNanos(), time));
          }
        }
      } else if (each.isForgotten && time > FORGOTTEN_NANOS && next.isEmpty()) {
        history.forgotten();
        next = Optional.of(each);
        all.remove();
      }
    }
  }
}
