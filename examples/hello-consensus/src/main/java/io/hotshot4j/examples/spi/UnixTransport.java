package io.hotshot4j.examples.spi;

import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.TransportException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the processes of one machine through Unix domain sockets in a shared directory. Each
 * peer dials the sockets whose names sort before its own. The first two frames of a connection are
 * the sender's identity and its topics. Peers are not authenticated, so keep the directory private.
 */
public final class UnixTransport implements Transport {
  private static final Logger LOG = LoggerFactory.getLogger(UnixTransport.class);

  private record Peer(PeerId id, List<String> topics, Link link) {}

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private final PeerId self;
  private final Path directory;
  private final Path socket;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<PeerId, Peer> peers = new ConcurrentHashMap<>();
  private volatile List<String> ownTopics = List.of();
  private volatile boolean running;

  /** Creates a transport that will listen on {@code NAME.sock}. Each peer needs its own name. */
  public UnixTransport(PeerId self, Path directory, String name) {
    this.self = self;
    this.directory = directory;
    this.socket = directory.resolve(name + ".sock");
  }

  @Override
  public synchronized CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
    if (running || threads.isShutdown()) {
      return CompletableFuture.failedStage(new TransportException("already started or closed"));
    }
    running = true;
    ownTopics = topics.stream().map(Topic::name).toList();
    CompletableFuture<Void> listening = new CompletableFuture<>();
    spawn(() -> listen(handler, listening));
    spawn(() -> dial(handler));
    return listening;
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    check(frame);
    if (!running) {
      return SendResult.CLOSED;
    }
    Peer peer = peers.get(to);
    return peer == null ? SendResult.UNREACHABLE : peer.link().offer(frame);
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    check(frame);
    if (!running) {
      return SendResult.CLOSED;
    }
    SendResult result = SendResult.SENT;
    for (Peer peer : peers.values()) {
      if (peer.topics().contains(topic.name()) && peer.link().offer(frame) != SendResult.SENT) {
        result = SendResult.BACK_PRESSURED;
      }
    }
    return result;
  }

  @Override
  public int maxFrameLength() {
    return Link.MAX_FRAME_BYTES;
  }

  @Override
  public void close() {
    synchronized (this) { // Callbacks hold this lock, so this waits for a running one.
      running = false;
      threads.shutdownNow(); // An interrupt closes the channel that a thread is using.
    }
    try {
      threads.awaitTermination(10, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // A callback that closes does not wait for itself.
    }
  }

  private void check(ByteBuffer frame) {
    if (!frame.hasArray() || frame.remaining() > maxFrameLength()) {
      throw new IllegalArgumentException("not a heap buffer, or too long: " + frame);
    }
  }

  private void listen(InboundHandler handler, CompletableFuture<Void> listening)
      throws IOException {
    try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      Files.deleteIfExists(socket); // left by the previous run
      server.bind(UnixDomainSocketAddress.of(socket));
      listening.complete(null);
      while (running) {
        SocketChannel channel = server.accept();
        if (!spawn(() -> serve(channel, handler))) {
          channel.close();
        }
      }
    } catch (IOException e) {
      listening.completeExceptionally(new TransportException("cannot listen on " + socket, e));
      throw e;
    }
  }

  private void dial(InboundHandler handler) throws IOException, InterruptedException {
    Set<Path> dialed = ConcurrentHashMap.newKeySet();
    while (running) {
      try (var sockets = Files.newDirectoryStream(directory, "*.sock")) {
        for (Path other : sockets) {
          if (other.compareTo(socket) < 0 && dialed.add(other)) {
            spawn(() -> {
              try {
                serve(SocketChannel.open(UnixDomainSocketAddress.of(other)), handler);
              } finally {
                dialed.remove(other);
              }
            });
          }
        }
      }
      Thread.sleep(100);
    }
  }

  private void serve(SocketChannel channel, InboundHandler handler)
      throws IOException, InterruptedException {
    try (channel) {
      Link link = new Link(channel);
      link.offer(ByteBuffer.wrap(self.toByteArray()));
      link.offer(StandardCharsets.UTF_8.encode(String.join(",", ownTopics)));
      Future<Void> writer = threads.submit(link::writeForever);
      try {
        PeerId id = PeerId.of(link.read().array());
        String topics = StandardCharsets.UTF_8.decode(link.read()).toString();
        receive(new Peer(id, List.of(topics.split(",")), link), handler);
      } finally {
        writer.cancel(true);
      }
    }
  }

  private void receive(Peer peer, InboundHandler handler) throws IOException, InterruptedException {
    if (peers.putIfAbsent(peer.id(), peer) != null) {
      return; // Its previous connection has not ended yet.
    }
    try {
      reportPresence(handler, peer.id(), true);
      Admission answer;
      do {
        answer = deliver(handler, peer.id(), peer.link().read());
        if (answer == Admission.OVERLOADED) {
          Thread.sleep(1);
        }
      } while (answer != Admission.BANNED);
    } finally {
      reportPresence(handler, peer.id(), false);
      peers.remove(peer.id());
    }
  }

  private synchronized void reportPresence(InboundHandler handler, PeerId peer, boolean present) {
    if (running) {
      handler.onPeer(peer, present);
    }
  }

  private synchronized Admission deliver(InboundHandler handler, PeerId from, ByteBuffer frame)
      throws IOException {
    if (!running) {
      throw new IOException("the transport is closed");
    }
    return handler.onFrame(from, frame);
  }

  /** Runs a task on its own thread, or returns false if the transport is closed. */
  private synchronized boolean spawn(Task task) {
    if (running) {
      threads.execute(() -> {
        try {
          task.run();
        } catch (IOException | InterruptedException | RejectedExecutionException e) {
          LOG.debug("A task of {} has ended: {}", socket, e.toString());
        }
      });
    }
    return running;
  }
}
