package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the members to download from. No time limit can tell a slow link from a faulty member, so
 * members are compared with each other: while the main download runs, one other member at a time
 * gets a trial, and takes over if it would finish in less than half the time. At most two downloads
 * hold memory. On the loop of {@link SnapshotFetch}.
 */
final class Race {
  /** Most snapshots arrive before the first trial starts. */
  private static final long HEAD_START_NANOS = 3_000_000_000L;

  private static final long TRIAL_NANOS = 3_000_000_000L;

  /** A trial lasts this many round trips longer, in which its window opens. */
  private static final int TRIAL_ROUND_TRIPS = 4;

  /** The member determines its round-trip time, so no more than this counts. */
  private static final long MAX_ROUND_TRIP_NANOS = 2_000_000_000L;

  /** A trial continues until both members together have sent this many chunks. */
  private static final int TRIAL_CHUNKS = 4;

  /** A trial ends after this time at the latest, because both members may be faulty. */
  private static final long MAX_TRIAL_NANOS = 60_000_000_000L;

  /** Lost trials take at most one part in this many of the bandwidth. */
  private static final int TRIAL_SHARE = 5;

  /** The link is assumed to be at least this fast, so slow members cannot delay the next trial. */
  private static final double SLOWEST_BYTES_PER_SECOND = 32 << 10;

  private static final Comparator<Candidate> HIGHEST_FIRST =
      Comparator.comparing(Candidate::height).reversed();

  private final Sources sources;
  private final int chunkBytes;
  private final Random random;
  private final Consumer<String> info;

  /** The members that have not failed, including those being downloaded from. */
  private final List<Candidate> candidates = new ArrayList<>();

  private @Nullable Download main;
  private @Nullable Download trial;
  private long nextTrialNanos;

  // The interval over which the two downloads are compared.
  private long sinceNanos;
  private long mainBefore;
  private long trialBefore;

  Race(Sources sources, int chunkBytes, long seed, Consumer<String> info) {
    this.random = new Random(seed);
    this.sources = sources;
    this.chunkBytes = chunkBytes;
    this.info = info;
  }

  /** Offers of the same height are tried in random order, so replying first is no advantage. */
  void add(Candidate candidate) {
    candidates.add(random.nextInt(candidates.size() + 1), candidate);
  }

  /** The members that have not failed. */
  List<PeerId> members() {
    return candidates.stream().map(candidate -> candidate.peer).toList();
  }

  List<Download> downloads() {
    return Stream.of(main, trial).filter(Objects::nonNull).toList();
  }

  /** When a download last began or received a chunk. The two may share a slow link. */
  long progressNanos() {
    return downloads().stream().mapToLong(Download::progressNanos).max().orElse(0);
  }

  /** Ends a download. Its member is not used again. */
  void remove(Download download, long now) {
    candidates.remove(download.candidate);
    if (download.equals(main)) {
      lead(trial, now);
    }
    trial = null;
  }

  /** Frees the downloads, once the loop has ended. */
  void clear() {
    main = null;
    trial = null;
  }

  /** Starts and ends downloads as due. */
  void advance(long now) {
    candidates.sort(HIGHEST_FIRST);
    Download first = main;
    Download second = trial;
    if (first == null) {
      if (!candidates.isEmpty()) {
        lead(begin(candidates.get(0), now), now);
      }
    } else if (second != null) {
      compare(first, second, now);
    } else if (now >= nextTrialNanos) {
      challenger(first.candidate).ifPresent(next -> beginTrial(first, begin(next, now), now));
    }
  }

  private Download begin(Candidate candidate, long now) {
    info.accept(
        "fetching the snapshot at height %s (%d bytes) from %s"
            .formatted(candidate.height(), candidate.offer.length(), candidate.peer));
    // If the node's own link is what limits the main download, it delays this one as much.
    Download first = main;
    long queueNanos =
        first == null
            ? 0
            : (now - first.begunNanos) / (1 + first.delivered() / chunkBytes) * TRIAL_CHUNKS;
    return new Download(candidate, chunkBytes, queueNanos, now);
  }

  private void lead(@Nullable Download download, long now) {
    main = download;
    trial = null;
    nextTrialNanos = now + HEAD_START_NANOS;
    candidates.forEach(candidate -> candidate.lostTrials = 0);
  }

  /**
   * Only the highest offers compete, down to the height at which they include an honest member.
   * Otherwise a faulty member could win with an old snapshot. The lowest of them is tried first,
   * because faulty members attract a node by offering the highest.
   */
  private Optional<Candidate> challenger(Candidate leader) {
    List<Candidate> contenders = new ArrayList<>();
    long stake = 0;
    for (Candidate next : candidates) {
      if (stake >= sources.oneHonest()
          && contenders.get(contenders.size() - 1).height().isAfter(next.height())) {
        break;
      }
      contenders.add(next);
      stake += sources.stake(next.peer);
    }
    contenders.remove(leader);
    return contenders.stream()
        .min(
            Comparator.comparingInt((Candidate each) -> each.lostTrials)
                .thenComparing(each -> each.hasDisplaced)
                .thenComparing(Candidate::height));
  }

  private void beginTrial(Download first, Download second, long now) {
    trial = second;
    sinceNanos = now;
    mainBefore = first.delivered();
    trialBefore = second.delivered();
  }

  private void compare(Download first, Download second, long now) {
    long ofMain = first.delivered() - mainBefore;
    long ofTrial = second.delivered() - trialBefore;
    long roundTrip = Math.min(MAX_ROUND_TRIP_NANOS, second.candidate.roundTripNanos);
    long elapsed = now - sinceNanos;
    if (elapsed < TRIAL_NANOS + TRIAL_ROUND_TRIPS * roundTrip
        || elapsed < MAX_TRIAL_NANOS && ofMain + ofTrial < (long) TRIAL_CHUNKS * chunkBytes) {
      return;
    }
    // Each one's time to finish is its remaining bytes divided by its bytes in the same interval.
    if (2.0 * second.remaining() * ofMain >= (double) first.remaining() * ofTrial) {
      second.candidate.lostTrials++;
      trial = null;
      long wasted = ofTrial + Math.min(ofTrial, second.outstanding());
      double bytesPerSecond =
          Math.max(SLOWEST_BYTES_PER_SECOND, (ofMain + ofTrial) * 1e9 / elapsed);
      double costNanos = wasted * 1e9 / bytesPerSecond;
      nextTrialNanos = now + (long) ((TRIAL_SHARE - 1) * costNanos);
    } else if (second.candidate.hasDisplaced) {
      // Both continue. A member that is quick only at first must not undo progress repeatedly.
      beginTrial(first, second, now);
    } else {
      info.accept(
          "%s sends its snapshot faster than %s"
              .formatted(second.candidate.peer, first.candidate.peer));
      second.candidate.hasDisplaced = true;
      lead(second, now);
    }
  }
}
