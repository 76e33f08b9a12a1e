package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the members to download from. No time limit can tell a slow link from a faulty member, so
 * members are compared with each other: while the main download runs, one other member at a time
 * gets a trial (a parallel download that measures its speed), and takes over if it would finish in
 * less than half the time. At most two downloads run. On the loop of {@link
 * SnapshotDownloadCoordinator}.
 */
final class DownloadSourceSelector {
  /**
   * How long the main download runs before another member is first tried in parallel to compare
   * speeds. Most snapshots arrive within this time.
   */
  private static final long HEAD_START_NANOS = 3_000_000_000L;

  private static final long TRIAL_NANOS = 3_000_000_000L;

  /**
   * The number of round trips added to the duration of a trial (a parallel download that tests
   * another member's speed), so that its request window can grow.
   */
  private static final int TRIAL_ROUND_TRIPS = 4;

  /**
   * The cap on the round-trip time that extends a trial (a parallel download that tests another
   * member's speed), because that member controls that time.
   */
  private static final long MAX_ROUND_TRIP_NANOS = 2_000_000_000L;

  /**
   * A speed comparison of two members' downloads continues until both members together have sent
   * this many chunks.
   */
  private static final int TRIAL_CHUNKS = 4;

  /**
   * A speed comparison of two members' downloads ends after this time at the latest, because both
   * members may be faulty.
   */
  private static final long MAX_TRIAL_NANOS = 60_000_000_000L;

  /**
   * Trial downloads from members that turn out too slow to replace the current source may use at
   * most {@code 1 / TRIAL_SHARE} of the bandwidth.
   */
  private static final int TRIAL_SHARE = 5;

  /**
   * The lowest link speed assumed when computing the pause between trial downloads from other
   * members. The pause is longer on a slower link, so slow members could otherwise prolong it.
   */
  private static final double MIN_BYTES_PER_SECOND = 32 << 10;

  /**
   * The period of silence after which a resumable download counts as stalled, so that another
   * member is tried in parallel at once.
   */
  private static final long STALL_NANOS = 2_000_000_000L;

  private static final Comparator<SnapshotOfferingPeer> HIGHEST_FIRST =
      Comparator.comparing(SnapshotOfferingPeer::height).reversed();

  private final SourcePeers sources;
  private final int chunkBytes;
  private final SnapshotDownloads kind;
  private final Random random;
  private final Consumer<String> info;

  /** The members that have not failed, including those being downloaded from. */
  private final List<SnapshotOfferingPeer> candidates = new ArrayList<>();

  /** How many speed comparisons each candidate has lost against the current main download. */
  private final Map<SnapshotOfferingPeer, Integer> lostTrials = new HashMap<>();

  /**
   * The candidates that have won a speed comparison and so discarded another member's download.
   * Each may do that only once.
   */
  private final Set<SnapshotOfferingPeer> displacers = new HashSet<>();

  private final Set<PeerId> removed = new HashSet<>();
  private @Nullable SnapshotDownload main;
  private @Nullable SnapshotDownload trial;
  private long nextTrialNanos;

  // The start of the interval over which the two downloads are compared, and their byte counts at
  // that time.
  private long sinceNanos;
  private long mainBefore;
  private long trialBefore;
  private long transferredBefore;
  private long mainTransferredBefore;

  // Since when the main download has run alone, and what it had delivered by then.
  private long aloneNanos;
  private long aloneBefore;

  DownloadSourceSelector(
      SourcePeers sources,
      SnapshotDownloads kind,
      int chunkBytes,
      long seed,
      Consumer<String> info) {
    this.random = new Random(seed);
    this.sources = sources;
    this.kind = kind;
    this.chunkBytes = chunkBytes;
    this.info = info;
  }

  /**
   * Adds a candidate at a random position, so that among offers of the same height replying first
   * is no advantage.
   */
  void add(SnapshotOfferingPeer candidate) {
    candidates.add(random.nextInt(candidates.size() + 1), candidate);
  }

  Optional<SnapshotOfferingPeer> candidate(PeerId peer) {
    return candidates.stream().filter(each -> each.peer().equals(peer)).findFirst();
  }

  Optional<SnapshotDownload> download(PeerId peer) {
    return downloads().stream().filter(each -> each.candidate().peer().equals(peer)).findFirst();
  }

  /** Lets a member whose download has failed offer a snapshot again. */
  void readmit(PeerId peer) {
    removed.remove(peer);
  }

  boolean isRemoved(PeerId peer) {
    return removed.contains(peer);
  }

  /** The members that have not failed. */
  List<PeerId> members() {
    return candidates.stream().map(SnapshotOfferingPeer::peer).toList();
  }

  List<SnapshotDownload> downloads() {
    return Stream.of(main, trial).filter(Objects::nonNull).toList();
  }

  /**
   * Returns the latest time at which the main download or the parallel trial download began or
   * received a chunk. They are taken together because they may share a slow link.
   */
  long progressNanos() {
    return downloads().stream().mapToLong(SnapshotDownload::progressNanos).max().orElse(0);
  }

  /** Ends a download. Its member is not used again unless it is readmitted. */
  void remove(SnapshotDownload download, long now) {
    candidates.remove(download.candidate());
    lostTrials.remove(download.candidate());
    displacers.remove(download.candidate());
    removed.add(download.candidate().peer());
    end(download, now);
  }

  /** Ends a download. Its member remains a candidate. */
  void end(SnapshotDownload download, long now) {
    if (download.equals(main)) {
      lead(trial, now);
    }
    endTrial(now);
  }

  /** Frees the downloads, once the snapshot search has ended. */
  void clear() {
    main = null;
    trial = null;
  }

  /**
   * Starts the main download if none runs. Otherwise starts or evaluates, when due, a parallel
   * trial download that tests whether another member is faster.
   */
  void advance(long now) {
    candidates.sort(HIGHEST_FIRST);
    SnapshotDownload first = main;
    SnapshotDownload second = trial;
    if (first == null) {
      if (!candidates.isEmpty()) {
        lead(begin(Collections.max(candidates, Comparator.comparingLong(kind::stored)), now), now);
      }
    } else if (second != null) {
      compare(first, second, now);
    } else if (now >= nextTrialNanos || hasStalled(first, now)) {
      challenger(first.candidate()).ifPresent(next -> beginTrial(first, begin(next, now), now));
    }
  }

  private boolean hasStalled(SnapshotDownload download, long now) {
    return kind.areResumable()
        && now - download.progressNanos()
            >= Math.max(STALL_NANOS, queueNanos(download, download.progressNanos()));
  }

  /**
   * Estimates how long replies queue on the link: the average time that this download has taken for
   * {@code TRIAL_CHUNKS} chunks.
   */
  private long queueNanos(SnapshotDownload download, long now) {
    return download.ageNanos(now) / (1 + download.delivered() / chunkBytes) * TRIAL_CHUNKS;
  }

  private SnapshotDownload begin(SnapshotOfferingPeer candidate, long now) {
    // Allows for the main download's queueing delay in the new download's timeout: if this node's
    // own link is the bottleneck, it delays both equally.
    SnapshotDownload first = main;
    SnapshotDownload next = kind.begin(candidate, first == null ? 0 : queueNanos(first, now), now);
    if (first != null && kind.areResumable()) {
      // The new download takes over the main download's time of last progress. Otherwise each short
      // trial of another member would reset that time, and hide that all members are silent.
      next.inheritSilence(first);
    }
    info.accept(
        "fetching the snapshot at height %s (%d bytes) from %s"
            .formatted(candidate.height(), next.length(), candidate.peer()));
    return next;
  }

  private void lead(@Nullable SnapshotDownload download, long now) {
    main = download;
    endTrial(now);
    nextTrialNanos = now + HEAD_START_NANOS;
    lostTrials.clear();
  }

  private int trialsLostBy(SnapshotOfferingPeer candidate) {
    return lostTrials.getOrDefault(candidate, 0);
  }

  /**
   * Returns the next member whose speed is compared with that of {@code leader}, the main
   * download's source. Members qualify in descending order of their snapshots' heights, until their
   * stake must include an honest one; otherwise a faulty member could win with an old snapshot. The
   * lowest qualifying snapshot is tried first, because faulty members attract a node by offering
   * the highest. Members that can continue a stored download also qualify, and come before the
   * others.
   */
  private Optional<SnapshotOfferingPeer> challenger(SnapshotOfferingPeer leader) {
    List<SnapshotOfferingPeer> contenders = new ArrayList<>();
    long stake = 0;
    for (SnapshotOfferingPeer next : candidates) {
      if (stake >= sources.oneHonest() && contenders.getLast().height().isAfter(next.height())) {
        break;
      }
      contenders.add(next);
      stake += sources.stake(next.peer());
    }
    candidates.stream()
        .filter(each -> kind.stored(each) > 0 && !contenders.contains(each))
        .filter(each ->
            !each.offer().hash().equals(leader.offer().hash())
                || !leader.height().isAfter(each.height()))
        .forEach(contenders::add);
    contenders.remove(leader);
    return contenders.stream()
        .min(
            Comparator.comparingInt(this::trialsLostBy)
                .thenComparingLong(each -> -kind.stored(each))
                .thenComparing(displacers::contains)
                .thenComparing(SnapshotOfferingPeer::height));
  }

  private void beginTrial(SnapshotDownload first, SnapshotDownload second, long now) {
    trial = second;
    sinceNanos = now;
    mainBefore = first.delivered();
    trialBefore = second.delivered();
    transferredBefore = second.transferred();
    mainTransferredBefore = first.transferred();
  }

  private void compare(SnapshotDownload first, SnapshotDownload second, long now) {
    long ofMain = first.delivered() - mainBefore;
    long ofTrial = second.delivered() - trialBefore;
    long roundTrip = Math.min(MAX_ROUND_TRIP_NANOS, second.candidate().roundTripNanos());
    long elapsed = now - sinceNanos;
    long transferred = second.transferred() - transferredBefore;
    if (elapsed < TRIAL_NANOS + TRIAL_ROUND_TRIPS * roundTrip
        || elapsed < maxTrialNanos(second) && ofMain + ofTrial < (long) TRIAL_CHUNKS * chunkBytes) {
      return;
    }
    double credited =
        sharesFile(first, second) ? Math.max(ofMain, ifAlone(first, elapsed)) : ofMain;
    // The trial loses unless it would finish in less than half the main download's time. A
    // download's time to finish is its remaining bytes divided by the bytes it delivered in this
    // interval.
    if (2.0 * second.remaining(first) * credited >= (double) first.remaining(second) * ofTrial) {
      lostTrials.merge(second.candidate(), 1, Integer::sum);
      endTrial(now);
      long wasted = transferred + Math.min(transferred, second.outstanding());
      double bytesPerSecond =
          Math.max(MIN_BYTES_PER_SECOND, (ofMain + transferred) * 1e9 / elapsed);
      double costNanos = wasted * 1e9 / bytesPerSecond;
      nextTrialNanos = now + (long) ((TRIAL_SHARE - 1) * costNanos);
    } else if (displacers.contains(second.candidate()) && !sharesFile(first, second)) {
      // The second member is faster, but has displaced a download before, so both continue and are
      // compared again. A member that is fast only at first must not discard another's progress
      // repeatedly.
      beginTrial(first, second, now);
    } else {
      info.accept(
          "%s sends its snapshot faster than %s"
              .formatted(second.candidate().peer(), first.candidate().peer()));
      if (!sharesFile(first, second)) {
        displacers.add(second.candidate());
      }
      lead(second, now);
    }
  }

  private void endTrial(long now) {
    trial = null;
    aloneNanos = now;
    aloneBefore = main == null ? 0 : main.delivered();
  }

  /**
   * Estimates the bytes that the main download would have delivered in {@code nanos} without the
   * parallel trial download. If both fill the same file, only the first to deliver a chunk is
   * credited, so a trial that is just ahead gets all the credit although it is no faster.
   */
  private double ifAlone(SnapshotDownload first, long nanos) {
    double atEarlierRate =
        (double) (mainBefore - aloneBefore) * nanos / Math.max(1, sinceNanos - aloneNanos);
    return Math.min(atEarlierRate, first.transferred() - mainTransferredBefore);
  }

  private boolean sharesFile(SnapshotDownload first, SnapshotDownload second) {
    return kind.areResumable()
        && first.candidate().offer().hash().equals(second.candidate().offer().hash());
  }

  /**
   * Returns the maximum duration of a trial, a parallel download that tests a member's speed. For
   * resumable downloads it starts short, to get past silent members, and doubles with each lost
   * trial, to allow for slow links.
   */
  private long maxTrialNanos(SnapshotDownload download) {
    return kind.areResumable()
        ? Math.min(MAX_TRIAL_NANOS, TRIAL_NANOS << Math.min(trialsLostBy(download.candidate()), 5))
        : MAX_TRIAL_NANOS;
  }
}
