package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.transport.SendResult;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The send queue for one kind of traffic (lane), control or bulk, and the thread that keeps a
 * connection to some server and publishes on it. The bulk lane stays on the server of the control
 * lane, so it reaches the same peers.
 */
final class PublishingChannel {
  private static final Logger LOG = LoggerFactory.getLogger(PublishingChannel.class);

  private static final long MIN_BACKOFF = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long MAX_BACKOFF = TimeUnit.SECONDS.toNanos(2);

  /**
   * How long to keep a connection with a denied permission before reconnecting. A server checks a
   * subscription only once.
   */
  private static final long DENIED_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * How long the old connection stays open after a move, such as from a server in lame duck mode,
   * while the new subscriptions propagate.
   */
  private static final long OVERLAP_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The bulk connection is replaced after this long without a heartbeat from this node or a
   * connected peer. Applies only while it is on a different NATS server than the control
   * connection.
   */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long MAX_FOLLOW_BACKOFF = TimeUnit.SECONDS.toNanos(30);

  /**
   * The maximum number of consecutive dials to reach a specific server, when its address leads to
   * several servers.
   */
  private static final int DIALS_FOR_ONE_SERVER = 4;

  private static final Duration SUBSCRIBE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration GOODBYE_TIMEOUT = Duration.ofMillis(500);

  /** The transport, as a channel uses it. */
  interface Owner {
    /** Returns the subjects of both lanes, in a map that is replaced when they change. */
    Map<String, Subjects.Route> routes();

    AuthenticatingFragmenter.Sealed seal(OutgoingItem item, long maxPayload);

    void receive(String subject, byte[] message);

    /** Returns the subject of the members' heartbeats. */
    String heartbeats();

    /**
     * Returns whether a heartbeat claims to come from this process, or from a peer process with an
     * open session.
     */
    boolean isKnown(byte[] heartbeat);

    /** Says that {@link PublishingChannel#state} has changed. */
    void wake();
  }

  /**
   * The connection state that the transport reports.
   *
   * @param isRefused whether the problem is a refusal by every server
   * @param subscriptions how often a server has confirmed the subscriptions of a new connection
   */
  record State(Optional<String> problem, boolean isRefused, long subscriptions) {}

  private final NatsTrafficLane lane;
  private final NatsDialer dialer;
  private final @Nullable PublishingChannel follower;
  private final Owner owner;
  private final NatsOutbox outbox;
  private final Thread thread;
  private final ReentrantLock publishing = new ReentrantLock();
  private volatile @Nullable ServerLink link;
  private volatile State state = new State(Optional.of("not connected yet"), false, 0);
  private volatile boolean unreachable;
  private volatile boolean stopped;
  private volatile long heardAt;

  /** The server to move to. The bulk lane keeps retrying it; the control lane tries it once. */
  private final AtomicReference<@Nullable ReachedNatsServer> wanted = new AtomicReference<>();

  // The rest belongs to the channel's thread.
  private final List<ServerLink> retiring = new ArrayList<>();
  private Map<String, Subjects.Route> subscribed = Map.of();
  private @Nullable ServerUrl avoided;
  private long confirmed;
  private final Backoff backoff = new Backoff(MIN_BACKOFF, MAX_BACKOFF);
  private long connectedAt;
  private long nextAttempt = System.nanoTime();
  private List<String> announced = List.of();
  private @Nullable ReachedNatsServer followed;
  private final Backoff followBackoff = new Backoff(MIN_BACKOFF, MAX_FOLLOW_BACKOFF);
  private long nextFollow;

  /**
   * Whether this bulk connection failed to move to the control connection's NATS server. It then
   * subscribes to heartbeats, to check that its own server still reaches the peers.
   */
  private boolean isApart;

  /**
   * Creates a channel. Whenever it connects to a NATS server, it asks the {@code follower} channel,
   * if any, to move to the same server.
   */
  PublishingChannel(
      NatsTrafficLane lane,
      NatsDialer dialer,
      NatsOutbox outbox,
      Owner owner,
      @Nullable PublishingChannel follower) {
    this.lane = lane;
    this.dialer = dialer;
    this.outbox = outbox;
    this.owner = owner;
    this.follower = follower;
    this.thread = dialer.threads.create(lane.toString(), this::run);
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

  /** Returns the connection in use, if any. */
  @Nullable ServerLink link() {
    return link;
  }

  /**
   * Asks the channel to reconnect to this NATS server; null cancels the request. The old connection
   * is used until the new one is open.
   */
  void moveTo(@Nullable ReachedNatsServer serverInstance) {
    wanted.set(serverInstance);
    wake();
  }

  /** Queues an item. Items wait while the channel moves to another server. */
  SendResult queue(OutgoingItem item) {
    if (unreachable) {
      return SendResult.UNREACHABLE;
    }
    if (!outbox.add(item)) {
      return SendResult.BACK_PRESSURED;
    }
    // Publish control messages on the caller's thread: authenticating a small message takes less
    // time than waking a thread. Skip this if the caller is interrupted, because jnats would drop
    // the message.
    if (lane == NatsTrafficLane.CONTROL
        && !Thread.currentThread().isInterrupted()
        && publishing.tryLock()) {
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
    ServerLink current = link;
    OutgoingItem item = current != null && current.hasRoom() ? outbox.current() : null;
    if (current == null || item == null) {
      return false;
    }
    long limit = Math.max(current.maxPayload(), NatsEnvelope.MIN_MAX_PAYLOAD);
    AuthenticatingFragmenter.Sealed sealed = owner.seal(item, limit);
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
        ServerLink current = link;
        if (current != null) {
          maintain(current);
        } else if (isDue()) {
          connect(null);
        }
        if (!publish()) {
          long untilDue = nextAttempt - System.nanoTime();
          long idle = isApart ? MIN_BACKOFF : OVERLAP_NANOS;
          LockSupport.parkNanos(link == null || untilDue > 0 ? untilDue : idle);
        }
      }
    } finally {
      finish();
    }
  }

  private boolean isDue() {
    return System.nanoTime() - nextAttempt >= 0;
  }

  private void maintain(ServerLink current) {
    ReachedNatsServer serverInstance = current.place();
    ServerUrl server = serverInstance.target().server();
    if (!announced.equals(current.announcedServers())) {
      announced = current.announcedServers();
      dialer.cluster.announce(serverInstance.target(), announced);
    }
    try {
      current.check();
      if (!subscribed.equals(owner.routes())) {
        subscribe(current, subscribed.isEmpty());
        publishState(current);
      }
    } catch (ServerLink.Failure e) {
      LOG.warn(
          "Lost a connection to the NATS server {} ({}): {}. The node reconnects. If this"
              + " repeats, look for 'Slow Consumer' in the server's log, and check this node's"
              + " link and machine",
          server,
          lane,
          e.getMessage());
      link = null;
      avoided = server;
      lead(null);
      dialer.threads.pool.execute(current::close);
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
      retiring.forEach(old -> dialer.threads.pool.execute(old::close));
      retiring.clear();
    }
    boolean isDenied = current.denial().isPresent();
    if (isDenied) {
      publishState(current);
    }
    if (!retiring.isEmpty() || follow(current)) {
      return;
    }
    boolean isCutOff = isApart && System.nanoTime() - heardAt > SILENCE_NANOS;
    if ((current.isLameDuck() || isCutOff || (isDenied && age > DENIED_NANOS)) && isDue()) {
      avoided = server;
      connect(current);
    }
  }

  /**
   * Reconnects to the server requested with {@code moveTo}, unless already there or backing off
   * after a failure. Returns whether the connection was replaced.
   */
  private boolean follow(ServerLink current) {
    ReachedNatsServer serverInstance =
        lane == NatsTrafficLane.BULK ? wanted.get() : wanted.getAndSet(null);
    if (serverInstance == null || serverInstance.isSameServer(current.place())) {
      setApart(current, false);
      followed = null;
      return false;
    }
    if (lane == NatsTrafficLane.CONTROL || !serverInstance.equals(followed)) {
      followed = serverInstance;
      followBackoff.reset();
    } else if (System.nanoTime() - nextFollow < 0) {
      return false;
    }
    ServerLink next = reach(serverInstance);
    if (next != null) {
      use(next, current);
      return true;
    }
    nextFollow = System.nanoTime() + followBackoff.nextWithJitter();
    setApart(current, lane == NatsTrafficLane.BULK);
    return false;
  }

  private void setApart(ServerLink current, boolean now) {
    if (isApart != now) {
      isApart = now;
      heardAt = System.nanoTime();
      current.subscribe(subjects(subscribed));
    }
  }

  /** Returns a connection to exactly this server, or null. */
  private @Nullable ServerLink reach(ReachedNatsServer serverInstance) {
    try {
      for (int i = 0; i < DIALS_FOR_ONE_SERVER; i++) {
        ServerLink next = open(serverInstance.target(), serverInstance.address(), serverInstance);
        if (next != null) {
          return next;
        }
      }
    } catch (ServerLink.Failure e) {
      LOG.debug("Cannot move to the NATS server {} ({}): {}", serverInstance, lane, e.getMessage());
    }
    return null;
  }

  /** Tries each server once. An old connection is used until there is a new one. */
  private void connect(@Nullable ServerLink old) {
    ReachedNatsServer leader = lane == NatsTrafficLane.BULK && old == null ? wanted.get() : null;
    ServerLink beside = leader == null ? null : reach(leader);
    if (beside != null) {
      use(beside, null);
      return;
    }
    Set<String> reasons = new TreeSet<>();
    boolean isRefused = true;
    for (ClusterServerList.Target target : dialer.cluster.round(avoided)) {
      try {
        use(open(target), old);
        return;
      } catch (ServerLink.Failure e) {
        reasons.add(target.server() + ": " + e.getMessage());
        isRefused &= e.isRefusal;
      }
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
      String all = String.join("; ", reasons.stream().limit(3).toList());
      set(new State(Optional.of("cannot connect to " + all), isRefused, confirmed));
    }
  }

  private void use(ServerLink next, @Nullable ServerLink old) {
    LOG.info("Connected to the NATS server {} ({})", next.place(), lane);
    if (old != null) {
      retiring.add(old);
    }
    connectedAt = System.nanoTime();
    heardAt = connectedAt;
    link = next;
    unreachable = false;
    lead(next.place());
    publishState(next);
    wake();
  }

  private void lead(@Nullable ReachedNatsServer serverInstance) {
    if (follower != null) {
      wanted.set(null);
      follower.moveTo(serverInstance);
    }
  }

  /**
   * Connects to the first address of the server that works. If all fail, a refusal is thrown in
   * preference to other failures, because it is more informative.
   */
  private ServerLink open(ClusterServerList.Target target) throws ServerLink.Failure {
    ServerLink.Failure failure = null;
    for (InetAddress address : dialer.resolve(target)) {
      try {
        return Objects.requireNonNull(open(target, address, null));
      } catch (ServerLink.Failure e) {
        failure = failure == null || e.isRefusal ? e : failure;
      }
    }
    throw failure == null ? new ServerLink.Failure("its host is unknown", false) : failure;
  }

  /** Returns a connection with its subscriptions, or null if it is not to the expected server. */
  private @Nullable ServerLink open(
      ClusterServerList.Target target, InetAddress address, @Nullable ReachedNatsServer expected)
      throws ServerLink.Failure {
    ServerLink next = new ServerLink(target, address, this::wake);
    try {
      dialer.dial(next, lane.toString(), lane, this::receive);
      if (expected == null || expected.isSameServer(next.place())) {
        subscribe(next, true);
        return next;
      }
    } catch (ServerLink.Failure e) {
      next.close();
      throw e;
    }
    next.close();
    return null;
  }

  private void receive(String subject, byte[] message) {
    if (lane == NatsTrafficLane.CONTROL || !subject.equals(owner.heartbeats())) {
      owner.receive(subject, message);
    } else if (owner.isKnown(message)) {
      heardAt = System.nanoTime();
    }
  }

  private void backOff() {
    nextAttempt = System.nanoTime() + backoff.nextWithJitter();
  }

  private void subscribe(ServerLink to, boolean isFirst) throws ServerLink.Failure {
    Map<String, Subjects.Route> routes = owner.routes();
    to.subscribe(subjects(routes));
    if (isFirst && !routes.isEmpty()) {
      to.flush(SUBSCRIBE_TIMEOUT);
      to.check();
      confirmed++;
    }
    subscribed = routes;
  }

  private Set<String> subjects(Map<String, Subjects.Route> routes) {
    Set<String> subjects = new HashSet<>(isApart ? Set.of(owner.heartbeats()) : Set.of());
    routes.forEach((subject, route) -> {
      if (route.lane() == lane) {
        subjects.add(subject);
      }
    });
    return subjects;
  }

  private void publishState(ServerLink current) {
    Optional<String> problem =
        current.denial().map(text -> current.place() + " denies access: " + text);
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
    wake();
  }

  void join(long deadline) {
    DaemonThreads.join(thread, deadline - System.nanoTime());
  }

  private void finish() {
    Thread.interrupted();
    unreachable = true;
    ServerLink current = link;
    if (current != null) {
      if (lane == NatsTrafficLane.CONTROL) {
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
    retiring.forEach(ServerLink::close);
    outbox.clear();
  }
}
