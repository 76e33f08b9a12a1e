package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One lane's queue, and the thread that keeps a connection to some server and publishes on it. */
final class Channel {
  private static final Logger LOG = LoggerFactory.getLogger(Channel.class);

  private static final long MIN_BACKOFF = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long MAX_BACKOFF = TimeUnit.SECONDS.toNanos(2);

  /** A server checks a subscription only once, so a denied connection is renewed after this. */
  private static final long DENIED_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** A connection to a lame duck stays open this long, while new subscriptions spread. */
  private static final long OVERLAP_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration GOODBYE_TIMEOUT = Duration.ofMillis(500);

  /** What a channel needs from its transport. */
  interface Owner {
    /** Returns the subjects of both lanes, in a map that is replaced when they change. */
    Map<String, Subjects.Route> routes();

    Sealer.Sealed seal(Outgoing item, long maxPayload);

    void receive(String subject, byte[] message);

    /** Says that {@link Channel#state} has changed. */
    void wake();
  }

  /**
   * What the transport reports.
   *
   * @param isRefused whether the problem is a refusal by every server
   * @param subscriptions how often a server has confirmed the subscriptions of a new connection
   */
  record State(Optional<String> problem, boolean isRefused, long subscriptions) {}

  private final Lane lane;
  private final String name;
  private final Access access;
  private final Cluster cluster;
  private final Threads threads;
  private final Owner owner;
  private final Outbox outbox;
  private final Thread thread;
  private final ReentrantLock publishing = new ReentrantLock();
  private volatile @Nullable Link link;
  private volatile State state = new State(Optional.of("not connected yet"), false, 0);
  private volatile boolean unreachable;
  private volatile boolean connecting;
  private volatile boolean stopped;

  // The rest belongs to the channel's thread.
  private final List<Link> retiring = new ArrayList<>();
  private Map<String, Subjects.Route> subscribed = Map.of();
  private @Nullable Server avoided;
  private long confirmed;
  private final Backoff backoff = new Backoff(MIN_BACKOFF, MAX_BACKOFF);
  private long connectedAt;
  private long nextAttempt = System.nanoTime();

  Channel(Lane lane, PeerId self, Access access, Outbox outbox, Threads threads, Owner owner) {
    this.lane = lane;
    this.name = "hotshot " + self + " " + lane;
    this.access = access;
    this.cluster = new Cluster(access.servers());
    this.outbox = outbox;
    this.threads = threads;
    this.owner = owner;
    this.thread = threads.create(lane.toString(), this::run);
  }

  void start() {
    thread.start();
  }

  void wake() {
    LockSupport.unpark(thread);
  }

  State state() {
    return state;
  }

  long unsentBytes() {
    Link current = link;
    return outbox.bytes() + (current == null ? 0 : current.unwrittenBytes());
  }

  /** Queues an item. Items wait while the channel moves to another server. */
  SendResult queue(Outgoing item) {
    if (unreachable) {
      return SendResult.UNREACHABLE;
    }
    if (!outbox.add(item)) {
      return SendResult.BACK_PRESSURED;
    }
    // Sealing a small item takes less time than waking a thread. jnats drops what an interrupted
    // thread publishes.
    if (lane == Lane.CONTROL && !Thread.currentThread().isInterrupted() && publishing.tryLock()) {
      try {
        publishFragment();
      } finally {
        publishing.unlock();
      }
    }
    if (outbox.bytes() > 0) {
      wake();
    }
    return SendResult.SENT;
  }

  private boolean publishFragment() {
    Link current = link;
    Outgoing item = current != null && current.hasRoom() ? outbox.current() : null;
    if (current == null || item == null) {
      return false;
    }
    long limit = Math.max(current.maxPayload(), Envelope.MIN_MAX_PAYLOAD);
    Sealer.Sealed sealed = owner.seal(item, limit);
    current.publish(sealed.subject(), sealed.envelope().message());
    if (item.isDone()) {
      outbox.done();
    }
    return true;
  }

  private boolean publish() {
    publishing.lock();
    try {
      return publishFragment();
    } finally {
      publishing.unlock();
    }
  }

  private void run() {
    try {
      while (!stopped) {
        Link current = link;
        if (current != null) {
          maintain(current);
        } else if (isDue()) {
          connect(null);
        }
        if (!publish()) {
          long untilDue = nextAttempt - System.nanoTime();
          LockSupport.parkNanos(link == null || untilDue > 0 ? untilDue : OVERLAP_NANOS);
        }
      }
    } finally {
      finish();
    }
  }

  private boolean isDue() {
    return System.nanoTime() - nextAttempt >= 0;
  }

  private void maintain(Link current) {
    Server server = current.target().server();
    try {
      current.check();
      if (!subscribed.equals(owner.routes())) {
        subscribe(current, subscribed.isEmpty());
        publishState(current);
      }
    } catch (Link.Failure e) {
      LOG.warn("Lost a connection to the NATS server {} ({}): {}", server, lane, e.getMessage());
      cluster.announce(current.target(), current.announcedServers());
      link = null;
      avoided = server;
      threads.pool.execute(current::close);
      if (System.nanoTime() - connectedAt > MAX_BACKOFF) {
        backoff.reset();
        nextAttempt = System.nanoTime();
      } else {
        backOff();
      }
      return;
    }
    long age = System.nanoTime() - connectedAt;
    if (age > OVERLAP_NANOS && !retiring.isEmpty()) {
      retiring.forEach(old -> threads.pool.execute(old::close));
      retiring.clear();
    }
    boolean isDenied = current.denial().isPresent();
    if (isDenied) {
      publishState(current);
    }
    if ((current.isLameDuck() || (isDenied && age > DENIED_NANOS))
        && retiring.isEmpty()
        && isDue()) {
      cluster.announce(current.target(), current.announcedServers());
      avoided = server;
      connect(current);
    }
  }

  /** Tries each server once. An old connection is used until there is a new one. */
  private void connect(@Nullable Link old) {
    Set<String> reasons = new TreeSet<>();
    boolean isRefused = true;
    for (Cluster.Target target : cluster.round(avoided)) {
      Link next;
      try {
        next = open(target);
      } catch (Link.Failure e) {
        reasons.add(target.server() + ": " + e.getMessage());
        isRefused &= e.isRefusal;
        continue;
      }
      LOG.info("Connected to the NATS server {} ({})", target.server(), lane);
      if (old != null) {
        retiring.add(old);
      }
      connectedAt = System.nanoTime();
      link = next;
      unreachable = false;
      publishState(next);
      return;
    }
    backOff();
    if (old == null) {
      unreachable = true;
      publishing.lock();
      try {
        outbox.clear();
      } finally {
        publishing.unlock();
      }
      String all = reasons.stream().limit(3).collect(Collectors.joining("; "));
      set(new State(Optional.of("cannot connect to " + all), isRefused, confirmed));
    }
  }

  /** Tries each address of a server. A refusal says more than the failures of other addresses. */
  private Link open(Cluster.Target target) throws Link.Failure {
    Link.Failure failure = null;
    for (InetAddress address : resolve(target.server().host())) {
      Link next = new Link(target, address, this::wake);
      try {
        dial(next);
        if (next.isLameDuck()) {
          throw new Link.Failure("it is shutting down", false);
        }
        subscribe(next, true);
        return next;
      } catch (Link.Failure e) {
        next.close();
        failure = failure == null || e.isRefusal ? e : failure;
      }
    }
    throw failure == null ? new Link.Failure("its host is unknown", false) : failure;
  }

  private List<InetAddress> resolve(String host) {
    try {
      return stopped ? List.of() : List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  private void dial(Link next) throws Link.Failure {
    connecting = true;
    try {
      if (stopped) {
        throw new Link.Failure("the transport is closed", false);
      }
      next.connect(access, name, lane, threads, owner::receive);
    } finally {
      connecting = false;
    }
  }

  private void backOff() {
    nextAttempt = System.nanoTime() + backoff.nextWithJitter();
  }

  private void subscribe(Link to, boolean isFirst) throws Link.Failure {
    Map<String, Subjects.Route> routes = owner.routes();
    to.subscribe(
        routes.entrySet().stream()
            .filter(route -> route.getValue().lane() == lane)
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet()));
    if (isFirst && !routes.isEmpty()) {
      to.flush(SUBSCRIBE_TIMEOUT);
      to.check();
      confirmed++;
    }
    subscribed = routes;
  }

  private void publishState(Link current) {
    Optional<String> problem =
        current.denial().map(text -> current.target().server() + " denies access: " + text);
    set(new State(problem, problem.isPresent(), confirmed));
  }

  private void set(State next) {
    if (!next.equals(state)) {
      state = next;
      owner.wake();
    }
  }

  /** Lets the thread send what it can without waiting, close the connection and end. */
  void stop() {
    stopped = true;
    if (connecting) {
      thread.interrupt();
    }
    wake();
  }

  void join(long deadline) {
    DaemonThreads.join(thread, deadline - System.nanoTime());
  }

  private void finish() {
    Thread.interrupted();
    unreachable = true;
    Link current = link;
    if (current != null) {
      if (lane == Lane.CONTROL) {
        long deadline = System.nanoTime() + GOODBYE_TIMEOUT.toNanos();
        while (outbox.bytes() > 0 && deadline - System.nanoTime() > 0) {
          if (!publish()) {
            LockSupport.parkNanos(deadline - System.nanoTime());
          }
        }
        current.flush(GOODBYE_TIMEOUT);
      }
      retiring.add(current);
    }
    link = null;
    retiring.forEach(Link::close);
    outbox.clear();
  }
}
