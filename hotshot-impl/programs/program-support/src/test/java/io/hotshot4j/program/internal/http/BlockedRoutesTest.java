package io.hotshot4j.program.internal.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.hotshot4j.tiers.Loopback;
import io.javalin.Javalin;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Routes that block, as on a stalled disk, take neither all threads nor all requests. */
class BlockedRoutesTest {
  private final CompletableFuture<String> disk = new CompletableFuture<>();
  private final Semaphore admitted = new Semaphore(0);
  private final Semaphore blocked = new Semaphore(0);
  private final Set<String> threads = ConcurrentHashMap.newKeySet();
  private final Logger jetty = (Logger) LoggerFactory.getLogger("org.eclipse.jetty");
  private final List<Socket> sockets = new ArrayList<>();
  private final List<Javalin> servers = new ArrayList<>();

  /** This module has no log configuration, and Jetty's debug lines take longer than the test. */
  @BeforeEach
  void quietJetty() {
    jetty.setLevel(Level.WARN);
  }

  @AfterEach
  void close() throws IOException {
    disk.complete("");
    for (Socket socket : sockets) {
      socket.close();
    }
    servers.forEach(Javalin::stop);
    jetty.setLevel(null);
  }

  private int serve(Handler.Wrapper front) {
    Javalin server =
        Javalin.create(config -> {
          HttpBounds.configure(config, TrustedProxies.NONE);
          config.jetty.modifyServer(it -> it.insertHandler(front));
          config.routes.get("/healthz", context -> context.result("alive"));
          for (String path : List.of("/read", "/metrics")) {
            config.routes.get(
                path,
                context -> {
                  blocked.release();
                  context.result(disk.join());
                });
          }
        });
    servers.add(server.start("127.0.0.1", 0));
    return server.port();
  }

  private Socket get(int port, int client, String path) throws IOException {
    Loopback.assumeSecondAddress();
    Socket socket = new Socket("127.0.0.1", port, InetAddress.getByName("127.0.0." + client), 0);
    sockets.add(socket);
    socket.setSoTimeout(60_000);
    socket
        .getOutputStream()
        .write(
            ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  private static void assertStatus(int status, Socket socket) throws IOException {
    String head =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
            .lines()
            .takeWhile(line -> !line.isEmpty())
            .collect(Collectors.joining("\n"));
    assertTrue(head.startsWith("HTTP/1.1 " + status), head);
    assertEquals(status != 200, head.contains("Retry-After: 1"), head);
  }

  @Test
  @Tag("slow")
  void healthzAnswersWhileAllThreadsAndRequestsAreTaken() throws Exception {
    int port =
        serve(
            new Handler.Wrapper() {
              @Override
              public boolean handle(Request request, Response response, Callback callback)
                  throws Exception {
                threads.add(Thread.currentThread().getName());
                admitted.release();
                return super.handle(request, response, callback);
              }
            });
    List<Socket> waiting = new ArrayList<>();
    for (int i = 0; i < HttpBounds.READS.total(); i++) {
      waiting.add(get(port, 2 + i % 2, i % 4 < 2 ? "/read" : "/metrics"));
    }
    assertTrue(admitted.tryAcquire(waiting.size(), 30, TimeUnit.SECONDS));
    assertStatus(429, get(port, 2, "/read"));
    assertStatus(503, get(port, 4, "/read"));
    assertStatus(200, get(port, 2, "/healthz"));
    disk.complete("");
    for (Socket each : waiting) {
      assertStatus(200, each);
    }
    threads.forEach(name -> assertTrue(name.startsWith("http"), name));
  }

  @Test
  void aRequestThatGetsNoThreadInTimeIsRefused() throws Exception {
    int port = serve(new ThreadBounds(new Quota(1, 1), Duration.ofMillis(1), TrustedProxies.NONE));
    Socket first = get(port, 2, "/read");
    assertTrue(blocked.tryAcquire(30, TimeUnit.SECONDS));
    assertStatus(503, get(port, 3, "/read"));
    disk.complete("");
    assertStatus(200, first);
  }
}
