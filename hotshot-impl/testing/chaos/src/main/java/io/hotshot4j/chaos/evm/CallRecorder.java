package io.hotshot4j.chaos.evm;

import io.hotshot4j.examples.evmnode.demo.Clients;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** TCP proxies that time the members' Engine API calls. Requests are parsed only afterwards. */
public final class CallRecorder implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<ServerSocket> listeners = new ArrayList<>();
  private final Queue<Exchange> exchanges = new ConcurrentLinkedQueue<>();

  /** A request and its response. A connection carries one at a time. */
  private static final class Exchange {
    final int client;
    volatile String request = "";
    volatile long start;
    volatile long end;

    Exchange(int client) {
      this.client = client;
    }
  }

  private interface Task {
    void run() throws IOException;
  }

  private interface Observer {
    void onRead(byte[] bytes, int length);
  }

  /** Creates a recorder without proxies. */
  public CallRecorder() {}

  /** Returns the same clients, with a proxy in front of each Engine API. */
  public Clients inFrontOf(Clients clients) throws IOException {
    List<URI> urls = new ArrayList<>();
    for (URI target : clients.engineUrls()) {
      if (!"http".equals(target.getScheme()) || target.getPort() < 0) {
        throw new DemoException("--measure needs --engine-urls of the form http://HOST:PORT");
      }
      ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
      listeners.add(listener);
      urls.add(URI.create("http://localhost:" + listener.getLocalPort() + target.getRawPath()));
      int client = urls.size();
      spawn(() -> {
        while (!listener.isClosed()) {
          Socket member = listener.accept();
          spawn(() -> serve(member, client, target));
        }
      });
    }
    return new Clients(
        urls, clients.ethUrls(), clients.jwtSecret(), clients.genesis(), clients.fundedKey());
  }

  /** Returns the calls that were answered. */
  List<Call> calls() throws IOException {
    List<Call> calls = new ArrayList<>();
    for (Exchange each : exchanges) {
      if (each.end > 0) {
        JsonNode request = JSON.readTree(each.request.substring(each.request.indexOf("\r\n\r\n")));
        calls.add(Call.of(each.client, request, each.start, each.end));
      }
    }
    return calls;
  }

  private void serve(Socket member, int client, URI target) throws IOException {
    try (member;
        Socket server = new Socket(target.getHost(), target.getPort())) {
      AtomicReference<Exchange> current = new AtomicReference<>(begin(client));
      spawn(() ->
          copy(server, member, (_, _) -> Objects.requireNonNull(current.get()).end = Call.now()));
      copy(
          member,
          server,
          (bytes, length) -> {
            Exchange exchange = Objects.requireNonNull(current.get());
            if (exchange.end > 0) {
              exchange = begin(client);
              current.set(exchange);
            }
            exchange.start = Call.now();
            String earlier = exchange.request;
            exchange.request = earlier + new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
          });
    }
  }

  private Exchange begin(int client) {
    Exchange exchange = new Exchange(client);
    exchanges.add(exchange);
    return exchange;
  }

  private static void copy(Socket from, Socket to, Observer observer) throws IOException {
    try (to) {
      to.setTcpNoDelay(true);
      byte[] bytes = new byte[1 << 16];
      InputStream in = from.getInputStream();
      for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
        observer.onRead(bytes, length);
        to.getOutputStream().write(bytes, 0, length);
      }
    }
  }

  private static void spawn(Task task) {
    DaemonThreads.start(
        "call-recorder",
        () -> {
          try {
            task.run();
          } catch (IOException _) {
            // A socket was closed. The member reports it if that breaks a call.
          }
        });
  }

  /** Stops listening. Open connections end with their members. */
  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners) {
      listener.close();
    }
  }
}
