package io.hotshot4j.examples.chaos.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.examples.chaos.history.History;
import io.hotshot4j.examples.chaos.history.Transactions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A client of one member that never insists: it submits a transaction to that member now and then,
 * once, waits until the member says that it is decided, and measures how long all this takes. Only
 * what a member had accepted before it was killed goes to it again.
 */
final class Patient {
  private static final long SUBMIT_NANOS = Duration.ofMillis(500).toNanos();
  private static final int MOST_OPEN = 40;

  /** After this time a transaction that its member forgot when it was killed is submitted again. */
  private static final long FORGOTTEN_NANOS = Duration.ofSeconds(20).toNanos();

  private final NodeApi own;
  private final Supplier<NodeApi> other;
  private final Supplier<OptionalLong> processNow;
  private final LongSupplier nanoTime;
  private final History history;
  private final int node;
  private final String name;
  private final List<Waiting> waiting = new ArrayList<>();
  private Optional<Waiting> next = Optional.empty();
  private long submitted;
  private volatile long forgiven;
  private OptionalLong process = OptionalLong.empty();
  private long count = -1;
  private int made;

  // Guarded by this.
  private final Stretch pause = new Stretch();
  private final Stretch unready = new Stretch();
  private final Stretch idle = new Stretch();
  private final List<Answer> answers = new ArrayList<>();
  private Duration slowest = Duration.ZERO;
  private long looks;

  /**
   * Of a member.
   *
   * @param own API of the member
   * @param other API of one that runs, for the end, should the member be dead then
   * @param process number of the member's process, if it runs
   * @param nanoTime a clock that never goes back
   * @param name begins the names of its transactions
   */
  Patient(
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
    this.node = own.node();
    this.name = name;
    this.submitted = nanoTime.getAsLong() - SUBMIT_NANOS;
    this.forgiven = submitted;
  }

  private record Answer(String text, String form, long begin) {}

  private static final class Waiting {
    private final byte[] payload;
    private final String hash;
    private long accepted;
    private boolean isForgotten;

    Waiting(byte[] payload) {
      this.payload = payload;
      this.hash = Transactions.hash(0, payload);
    }
  }

  /**
   * One round.
   *
   * @param isLast whether to submit nothing new
   * @return whether there is more to wait for
   */
  boolean look(boolean isLast) {
    noticeRestart();
    long asked = nanoTime.getAsLong();
    // A member that is dead for ever must not keep the rest from an end.
    NodeApi api = isLast && process.isEmpty() ? other.get() : own;
    if (!isLast || next.isPresent()) {
      submit(api);
    }
    Optional<NodeApi.Answer> readiness = api.get("/readyz");
    // Who never answers has been silent since it was asked.
    long told = readiness.isPresent() ? nanoTime.getAsLong() : asked;
    long total =
        api.get("/v0/node/transactions/count")
            .filter(NodeApi.Answer::isOk)
            .map(answer -> answer.body().longValue())
            .orElse(count);
    long now = nanoTime.getAsLong();
    boolean decided = count >= 0 && total > count;
    count = total;
    record(readiness, told, decided, now);
    if (decided || isLast) {
      ask(api);
    }
    synchronized (this) {
      looks++;
    }
    return !waiting.isEmpty() || next.isPresent();
  }

  /** How often it has looked. */
  synchronized long looks() {
    return looks;
  }

  /** Something was done to the member: what waits since then says nothing of what comes next. */
  void forgive() {
    forgiven = nanoTime.getAsLong();
  }

  /** What it saw since this was asked last. */
  synchronized Seen take() {
    long now = nanoTime.getAsLong();
    List<String> said = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      long end = i + 1 < answers.size() ? answers.get(i + 1).begin : now;
      said.add(
          String.format(
              Locale.ROOT, "%s (%.1f s)", answers.get(i).text, (end - answers.get(i).begin) / 1e9));
    }
    if (!answers.isEmpty()) {
      Answer last = answers.get(answers.size() - 1);
      answers.clear();
      answers.add(new Answer(last.text, last.form, now));
    }
    Seen seen = new Seen(node, pause.take(), slowest, unready.take(), idle.take(), said);
    slowest = Duration.ZERO;
    return seen;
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
    if (now - submitted < SUBMIT_NANOS || waiting.size() >= MOST_OPEN) {
      return;
    }
    submitted = now;
    Waiting transaction = next.orElseGet(this::make);
    next = Optional.of(transaction);
    api.submit(0, transaction.payload)
        .filter(NodeApi.Answer::isOk)
        .ifPresent(
            answer -> {
              history.acknowledged(node, transaction.hash, answer.body().asText());
              next = Optional.empty();
              transaction.accepted = nanoTime.getAsLong();
              transaction.isForgotten = false;
              waiting.add(transaction);
              synchronized (this) {
                pause.since(transaction.accepted);
              }
            });
  }

  private Waiting make() {
    String what = name + "-" + ++made;
    Waiting transaction = new Waiting(what.getBytes(StandardCharsets.US_ASCII));
    history.submitting(transaction.hash, what);
    return transaction;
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
    String text = ready ? "ready" : answer.map(Patient::reason).orElse("no response");
    String form = text.replaceAll("[0-9]+", "0");
    if (answers.isEmpty() || !answers.get(answers.size() - 1).form.equals(form)) {
      answers.add(new Answer(text, form, told));
    }
  }

  private static String reason(NodeApi.Answer answer) {
    JsonNode message = answer.body().path("message");
    return message.asText().isBlank() ? answer.status() + " without a reason" : message.asText();
  }

  private void ask(NodeApi api) {
    for (Iterator<Waiting> all = waiting.iterator(); all.hasNext(); ) {
      Waiting each = all.next();
      Optional<NodeApi.Answer> place = api.transaction(each.hash).filter(NodeApi.Answer::isOk);
      long time = nanoTime.getAsLong() - each.accepted;
      if (place.isPresent()) {
        history.decided(node, each.hash, NodeApi.place(place.get().body()));
        all.remove();
        if (!each.isForgotten && each.accepted - forgiven >= 0) {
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
