package io.hotshot4j.transport.nats.internal;

import io.hotshot4j.support.internal.text.FailureText;
import io.nats.client.Connection;
import io.nats.client.ConnectionListener;
import io.nats.client.ErrorListener;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.ReadListener;
import io.nats.client.Subscription;
import io.nats.client.impl.NatsStatistics;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one server. It never reconnects: jnats would keep messages that were fragmented
 * for the old server's {@code max_payload}, and gives up after two refused logins.
 */
final class ServerLink {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** The bytes that may wait inside jnats, whose own queue is bounded only in messages. */
  private static final int WINDOW = 256 << 10;

  private static final int MAX_TEXT = 200;

  /** Why a server cannot be used. */
  static final class Failure extends Exception {
    private static final long serialVersionUID = 1L;

    /** Whether the cause is a configuration error, so that a retry is unlikely to help. */
    final boolean isRefusal;

    Failure(String reason, boolean isRefusal) {
      super(reason);
      this.isRefusal = isRefusal;
    }
  }

  private final ClusterServerList.Target target;
  private final InetAddress address;
  private final Runnable onChange;
  private final Map<String, Subscription> subscriptions = new HashMap<>();
  private final AtomicLong unwritten = new AtomicLong();
  private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();
  private volatile @Nullable Connection connection;
  private volatile @Nullable Socket underTls;
  private volatile @Nullable String denial;
  private @Nullable Thread dialing; // Guarded by this.

  /** Creates a link that calls {@code onChange} when its state changes or it has room again. */
  ServerLink(ClusterServerList.Target target, InetAddress address, Runnable onChange) {
    this.address = address;
    this.target = target;
    this.onChange = onChange;
  }

  /** Connects and logs in. The receiver runs on the thread that reads the socket. */
  void connect(
      ClusterAccessSettings access,
      String name,
      NatsTrafficLane lane,
      NatsThreadPools threads,
      BiConsumer<String, byte[]> receiver)
      throws Failure {
    Listener listener = new Listener(receiver);
    ServerUrl server = target.server();
    String host =
        address instanceof Inet6Address
            ? "[" + address.getHostAddress() + "]"
            : address.getHostAddress();
    Options.Builder options =
        new Options.Builder()
            .server("nats://" + host + ":" + server.port())
            .connectionName(name)
            .noReconnect()
            .ignoreDiscoveredServers()
            .noEcho()
            .connectionTimeout(TIMEOUT)
            .pingInterval(Duration.ofSeconds(lane == NatsTrafficLane.CONTROL ? 1 : 2))
            .maxPingsOut(3)
            .maxControlLine(16 << 10)
            .discardMessagesWhenOutgoingQueueFull()
            .executor(threads.pool)
            .readerExecutor(threads.watched(this::onReaderEnd))
            .connectExecutor(threads.pool)
            .scheduledExecutor(threads.timer)
            .callbackExecutor(threads.direct)
            .errorListener(listener)
            .connectionListener(listener)
            .readListener(listener)
            .statisticsCollector(new Writes());
    try {
      server.login().applyTo(options);
      if (access.requiresTls()) {
        SSLContext base = access.context() == null ? SSLContext.getDefault() : access.context();
        options.sslContext(
            new HostnameVerifyingSslContext(
                base, target.certifiedName(), socket -> underTls = socket));
      }
      setDialing(Thread.currentThread());
      Connection made = Nats.connect(options.build());
      connection = made;
      if (made.getStatus() != Connection.Status.CONNECTED) {
        fail("the server closed the connection", false);
      }
    } catch (IllegalArgumentException | GeneralSecurityException e) {
      fail(String.valueOf(e.getMessage()), true);
    } catch (IOException e) {
      fail(e);
    } catch (InterruptedException _) {
      fail("interrupted", false);
    } finally {
      setDialing(null);
      // The thread that interrupted the attempt has recorded the reason.
      Thread.interrupted();
    }
    check();
  }

  private synchronized void setDialing(@Nullable Thread thread) {
    dialing = thread;
  }

  /**
   * Fails a login in progress when the reader of jnats ends, and interrupts the dialing thread.
   * jnats would otherwise wait for the whole timeout.
   */
  private synchronized void onReaderEnd() {
    if (dialing != null) {
      String hint = underTls == null ? "" : "; it may want another client certificate";
      fail("it closed the connection" + hint, false);
      dialing.interrupt();
      dialing = null;
    }
  }

  /** Throws if the connection is of no more use. */
  void check() throws Failure {
    if (connection != null && maxPayload() < NatsEnvelope.MIN_MAX_PAYLOAD) {
      fail("its max_payload is " + maxPayload() + "; raise it to at least 4096", true);
    }
    Failure found = failure.get();
    if (found != null) {
      throw found;
    }
  }

  /** Returns the server at the other end of a link that has connected. */
  ReachedNatsServer place() {
    return new ReachedNatsServer(target, address, connection().getServerInfo().getServerId());
  }

  boolean isClustered() {
    String name = connection().getServerInfo().getCluster();
    return name != null && !name.isEmpty();
  }

  private Connection connection() {
    return Objects.requireNonNull(connection);
  }

  /**
   * Returns the {@code max_payload} of the server's latest INFO. A server may lower it after the
   * login.
   */
  long maxPayload() {
    long limit = connection().getMaxPayload();
    return limit > 0 ? limit : Integer.MAX_VALUE;
  }

  List<String> announcedServers() {
    return connection().getServerInfo().getConnectURLs();
  }

  boolean isLameDuck() {
    return connection().getServerInfo().isLameDuckMode();
  }

  /** Returns the server's first complaint about permissions, which leaves the connection open. */
  Optional<String> denial() {
    return Optional.ofNullable(denial);
  }

  /** Replaces the subscriptions. */
  void subscribe(Set<String> subjects) {
    try {
      for (String subject : subjects) {
        if (!subscriptions.containsKey(subject)) {
          Subscription subscription = connection().subscribe(subject);
          // Limit the subscription's queue to one message: nobody reads it, because messages are
          // received through the jnats read listener.
          subscription.setPendingLimits(1, 0);
          subscriptions.put(subject, subscription);
        }
      }
      for (String subject : List.copyOf(subscriptions.keySet())) {
        if (!subjects.contains(subject)) {
          Objects.requireNonNull(subscriptions.remove(subject)).unsubscribe();
        }
      }
    } catch (IllegalStateException e) {
      fail(e);
    }
  }

  /** Waits until the server has processed everything that was sent. */
  void flush(Duration timeout) {
    try {
      connection().flush(timeout);
    } catch (TimeoutException | IllegalStateException e) {
      fail(e);
    } catch (InterruptedException _) {
      fail("interrupted", false);
      Thread.currentThread().interrupt();
    }
  }

  boolean hasRoom() {
    return unwritten.get() < WINDOW && failure.get() == null;
  }

  /** Hands a message to the thread that writes the socket. */
  void publish(String subject, byte[] message) {
    // Count the bytes on the wire: PUB <subject> <length>\r\n<message>\r\n
    long bytes = 9L + subject.length() + Integer.toString(message.length).length() + message.length;
    unwritten.addAndGet(bytes);
    try {
      connection().publish(subject, message);
    } catch (IllegalStateException | IllegalArgumentException e) {
      fail(e);
    }
  }

  /** Closes the connection, which can take seconds if its threads are stuck. */
  void close() {
    // Clear the interrupt flag for now: jnats abandons closing on an interrupted thread.
    boolean wasInterrupted = Thread.interrupted();
    try {
      Socket socket = underTls;
      if (socket != null) {
        // Close the underlying socket first: jnats cannot wake a thread that is blocked in a TLS
        // read or write.
        socket.close();
      }
    } catch (IOException e) {
      fail(e);
    }
    try {
      Connection made = connection;
      if (made != null) {
        made.close();
      }
    } catch (InterruptedException _) {
      wasInterrupted = true;
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void fail(Exception exception) {
    Throwable cause = exception;
    boolean isCertificate = false;
    while (cause.getCause() != null) {
      cause = cause.getCause();
      isCertificate |= cause instanceof CertificateException;
    }
    String text = FailureText.message(cause);
    if (isCertificate) {
      fail("its certificate is not accepted: " + text, true);
    } else if (text.startsWith("SSL required")) {
      fail("it requires TLS; use a tls:// URL", true);
    } else if (text.startsWith("SSL connection wanted")) {
      fail("it does not offer TLS", true);
    } else if (cause instanceof TimeoutException) {
      fail("it does not answer", false);
    } else {
      fail(text, false);
    }
  }

  /**
   * Records a failure. The first one is kept, since later ones are its consequences, except that a
   * refusal replaces another kind of failure.
   */
  private void fail(String reason, boolean isRefusal) {
    Failure next = new Failure(printable(reason), isRefusal);
    failure.updateAndGet(first -> first == null || (isRefusal && !first.isRefusal) ? next : first);
    onChange.run();
  }

  private static String printable(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT)).replaceAll("[^ -~]", "?");
  }

  /**
   * Counts the bytes that jnats has written. The accessors of jnats are not used, because they need
   * its writer's lock.
   */
  private final class Writes extends NatsStatistics {
    @Override
    public void registerWrite(long bytes) {
      // Clamp at zero: pings and subscriptions are written without having been counted.
      if (unwritten.getAndUpdate(count -> Math.max(0, count - bytes)) >= WINDOW) {
        onChange.run();
      }
    }
  }

  /**
   * Receives the messages, errors and connection events of jnats. It replaces the default error
   * listener, which logs through java.util.logging.
   */
  private final class Listener implements ErrorListener, ConnectionListener, ReadListener {
    private final BiConsumer<String, byte[]> receiver;

    Listener(BiConsumer<String, byte[]> receiver) {
      this.receiver = receiver;
    }

    @Override
    public void message(String operation, Message message) {
      receiver.accept(message.getSubject(), message.getData());
    }

    @Override
    public void protocol(String operation, @Nullable String text) {
      if (operation.equals("INFO")) {
        onChange.run();
      }
    }

    @Override
    public void errorOccurred(Connection source, String error) {
      String lower = error.toLowerCase(Locale.ROOT);
      if (lower.startsWith("permissions violation")) {
        denial = denial().orElse(printable(error));
        onChange.run();
      } else if (lower.contains("auth") && !lower.contains("timeout")) {
        fail(error + "; check the credentials", true);
      } else {
        fail(error, false);
      }
    }

    @Override
    public void exceptionOccurred(Connection source, Exception exception) {
      fail(exception);
    }

    @Override
    public void messageDiscarded(Connection source, Message message) {
      fail("the client's queue is full", false);
    }

    @Override
    @SuppressWarnings("deprecation") // The interface still requires it.
    public void connectionEvent(Connection source, Events event) {
      if (connection != null && (event == Events.DISCONNECTED || event == Events.CLOSED)) {
        fail("the connection was closed", false);
      }
    }
  }
}
