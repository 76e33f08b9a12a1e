package io.hotshot4j.examples.l2adaptor.process;

import io.hotshot4j.ethereum.internal.http.JsonRpc;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Stands before a rollup node and spoils chosen requests. */
final class FaultyNode implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String LENGTH = "content-length:";

  /** What happens to a request. */
  enum Fault {
    NONE,
    /** It is not executed, and the error looks like a verdict on a transaction. */
    ERROR,
    /** It is executed, but the connection closes without an answer. */
    LOST,
    /** Only the second half of a batch is executed. */
    PARTIAL,
    /** The calls of a batch are executed backwards. */
    REVERSED,
    /** The connection closes, and a request to mine is executed a few requests later. */
    LATE;

    static Fault rarely(Random random) {
      return random.nextInt(100) == 0 ? values()[1 + random.nextInt(REVERSED.ordinal())] : NONE;
    }
  }

  private final JsonRpc node;
  private final Function<JsonNode, Fault> choice;
  private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private int faults;
  private Optional<JsonNode> late = Optional.empty();
  private int lateIn;

  FaultyNode(JsonRpc node, Function<JsonNode, Fault> choice) throws IOException {
    this.node = node;
    this.choice = choice;
    threads.execute(this::accept);
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + server.getLocalPort());
  }

  synchronized int faults() {
    return faults;
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        sockets.add(socket);
        threads.execute(() -> serve(socket));
      }
    } catch (IOException _) {
      // Closed.
    }
  }

  /** The JDK's HTTP server would add a TCP delay to each of thousands of requests. */
  private void serve(Socket socket) {
    try (socket) {
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
      int length = 0;
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        if (line.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
          length = Integer.parseInt(line.substring(LENGTH.length()).trim());
        } else if (line.isEmpty()) {
          String body = answer(JSON.readTree(read(in, length))).toString();
          String response = "HTTP/1.1 200 OK\r\n" + LENGTH + body.length() + "\r\n\r\n" + body;
          socket.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
        }
      }
    } catch (IOException | JacksonException _) {
      // The client sees a closed connection.
    }
  }

  private static String read(BufferedReader in, int length) throws IOException {
    char[] body = new char[length];
    for (int at = 0; at < length; ) {
      int count = in.read(body, at, length - at);
      if (count < 0) {
        throw new IOException("the client is gone");
      }
      at += count;
    }
    return new String(body);
  }

  private synchronized JsonNode answer(JsonNode request) throws IOException {
    if (late.isPresent() && --lateIn == 0) {
      forward(late.get());
      late = Optional.empty();
    }
    Fault fault = choice.apply(request);
    faults += fault == Fault.NONE ? 0 : 1;
    if (fault == Fault.LOST) {
      forward(request);
    } else if (fault == Fault.LATE && request.path("method").asString("").equals("evm_mine")) {
      late = Optional.of(request);
      lateIn = 1 + faults % 17;
    }
    if (fault == Fault.LOST || fault == Fault.LATE) {
      throw new IOException("no answer");
    }
    if (fault == Fault.NONE || !request.isArray()) {
      return fault == Fault.ERROR ? error(request) : forward(request);
    }
    ArrayNode answers = JSON.createArrayNode();
    for (int i = request.size() - 1; i >= 0; i--) {
      boolean fails = fault == Fault.ERROR || (fault == Fault.PARTIAL && i < request.size() / 2);
      answers.add(fails ? error(request.get(i)) : forward(request.get(i)));
    }
    return answers;
  }

  private static JsonNode error(JsonNode call) {
    ObjectNode answer = JSON.createObjectNode().set("id", call.get("id"));
    answer.putObject("error").put("code", -32003).put("message", "Insufficient funds");
    return answer;
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdownNow();
  }

  private JsonNode forward(JsonNode request) throws IOException {
    return JSON.readTree(node.post(JSON.writeValueAsBytes(request)).body());
  }
}
