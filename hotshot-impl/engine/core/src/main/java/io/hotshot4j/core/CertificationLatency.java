package io.hotshot4j.core;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the time from proposal to certificate that honest members need. A view's leader and its
 * vote collector can each lengthen that time, so a member's stake counts once in each role. Samples
 * that weigh more than two thirds of the stake then include one in which both were honest (L12).
 */
final class CertificationLatency {
  private record Sample(int leader, int collector, long nanos) {}

  private final long[] stakes;
  private final long totalStake;

  /**
   * The latest sample for each member as leader, by member index, followed by the latest for each
   * member as vote collector.
   */
  private final @Nullable Sample[] samples;

  private long measuredViews;
  private long provenNanos = -1;
  private long guessedNanos = -1;

  CertificationLatency(Committee committee) {
    stakes = committee.members().stream().mapToLong(Member::stake).toArray();
    totalStake = committee.totalStake();
    samples = new Sample[2 * stakes.length];
  }

  /**
   * Returns the estimated time from proposal to certificate, which faulty members cannot inflate,
   * or -1 until enough views have been measured.
   */
  long provenNanos() {
    return provenNanos;
  }

  /**
   * Returns the latency estimate that faulty members cannot inflate, once it is known and as many
   * views as there are members have been measured. Until then, returns an estimate that faulty
   * members can raise, or -1 before the first measurement.
   */
  long guessedNanos() {
    return provenNanos >= 0 && measuredViews >= stakes.length ? provenNanos : guessedNanos;
  }

  void add(int leader, int collector, long nanos) {
    samples[leader] = samples[stakes.length + collector] = new Sample(leader, collector, nanos);
    measuredViews++;
    update();
  }

  /**
   * Copies the previous epoch's samples. {@code seats} maps each previous member index to the new
   * one, or to -1 for a member that has left.
   */
  void inherit(CertificationLatency previous, int[] seats) {
    for (int slot = 0; slot < previous.samples.length; slot++) {
      Sample old = previous.samples[slot];
      if (old != null && seats[old.leader] >= 0 && seats[old.collector] >= 0) {
        samples[slot / seats.length * stakes.length + seats[slot % seats.length]] =
            new Sample(seats[old.leader], seats[old.collector], old.nanos);
      }
    }
    measuredViews = previous.measuredViews;
    update();
  }

  private void update() {
    List<Sample> slowestFirst = new ArrayList<>(samples.length);
    for (Sample sample : samples) {
      if (sample != null) {
        slowestFirst.add(sample);
      }
    }
    slowestFirst.sort((one, other) -> Long.compare(other.nanos, one.nanos));
    long[] asLeader = stakes.clone();
    long[] asCollector = stakes.clone();
    long missing = 2 * totalStake / 3 + 1;
    for (int i = 0; i < slowestFirst.size() && missing > 0; i++) {
      Sample sample = slowestFirst.get(i);
      long weight = Math.min(asLeader[sample.leader], asCollector[sample.collector]);
      asLeader[sample.leader] -= weight;
      asCollector[sample.collector] -= weight;
      missing -= weight;
      // If the samples cover too little stake to include a view with an honest leader and vote
      // collector, they may lower the latency estimate but not raise it.
      provenNanos = missing > 0 ? Math.min(provenNanos, sample.nanos) : sample.nanos;
    }
    guessedNanos =
        slowestFirst.isEmpty() ? -1 : slowestFirst.get(2 * slowestFirst.size() / 3).nanos;
  }
}
