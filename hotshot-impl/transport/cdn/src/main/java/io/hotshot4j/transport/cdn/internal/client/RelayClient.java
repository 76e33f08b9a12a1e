package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.support.internal.time.Backoff;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import io.hotshot4j.support.internal.transport.NetworkKeys;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ConnectionRefusal;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.cdn.internal.protocol.Nonces;
import io.hotshot4j.transport.cdn.internal.protocol.RelayHeader;
import io.hotshot4j.transport.netty.internal.Dialer;
import io.hotshot4j.transport.netty.internal.EventLoops;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.hotshot4j.transport.netty.internal.InboundFrameAllocatorAndLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A node's connection to the relay, for as long as the node lives: connects, registers, reconnects.
 * All state belongs to one event loop.
 */
public final class RelayClient implements AutoCloseable {
  private static final long OVERLOAD_PAUSE_MILLIS = 10;

  // Frames are handed to the engine, so each is a heap array of its own.
  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);

  /** The cause of a notice. */
  public enum Notice {
    UNREACHABLE,
    /** The server has permanently rejected the node, and the client has stopped retrying. */
    REFUSED,
    /**
     * The server has rejected the node as for {@code REFUSED}, but after the transport was started.
     * The client keeps retrying.
     */
    REFUSED_LATE,
    KEY_IN_USE,
    /** The server does not admit this key. The client keeps retrying. */
    NOT_ADMITTED,
    OTHER
  }

  /** Receives the client's events, on its event loop except for {@link #onClosed}. */
  public interface Listener {
    void onConnected();

    void onDisconnected(String reason);

    void onProgress(int connected, int expected);

    void onNotice(Notice cause, String text);

    void onStart(ControlMessages.Start start);

    /** The server rejected this node before it started; the client has stopped retrying. */
    void onRefused(String reason);

    void onClosed();
  }

  private final ClientSettings options;
  private final Listener listener;
  private final EventLoops loops;
  private final EventLoop loop;
  private final ClientSockets sockets;
  private final Dialer dialer;
  private final RelayTransport transport;
  private final Hash instance = Nonces.next();
  private final BlockSizes sizes = new BlockSizes();
  private final Owner owner = new Owner();
  private volatile boolean closed;

  // Touched by the event loop only.
  private final Backoff backoff = new Backoff(100, 2_000);
  private final Backoff bulkBackoff = new Backoff(100, 2_000);

  private final KnownEpochEnds ends = new KnownEpochEnds();
  private final NamedKeys named = new NamedKeys();

  /** The names last sent on the control connection, or null until the server asks for them. */
  private EpochMessages.@Nullable Names sentNames;

  private ControlMessages.@Nullable Subscribe subscribed;
  private Optional<Genesis> genesis;
  private boolean hasRun;
  private boolean started;
  private boolean registered;
  private long session;
  private @Nullable ClientLink control;
  private @Nullable ClientLink bulk;
  private String lastNotice = "";

  private RelayClient(ClientSettings options, Listener listener, Dialer.Resolver resolver) {
    this.options = options;
    this.listener = listener;
    this.genesis = options.genesis();
    this.hasRun = options.hasRun();
    genesis.ifPresent(known -> named.begin(known.committee()));
    this.sockets = new ClientSockets(options);
    this.loops = new EventLoops(1, "hotshot-cdn-client");
    this.loop = loops.next();
    this.dialer = sockets.dialer(loop, resolver);
    this.transport = new RelayTransport(this, options.signer().publicKey().toPeerId(), sizes);
    genesis.ifPresent(sizes::onGenesis);
  }

  /** Begins to connect in the background. */
  public static RelayClient start(
      ClientSettings options, Listener listener, Dialer.Resolver resolver) {
    RelayClient client = new RelayClient(options, listener, resolver);
    client.loop.execute(client::connect);
    // Reset the last notice after the startup period, so that a problem that persists is reported
    // again.
    client.loop.schedule(
        () -> client.lastNotice = "", LongWaitLogger.AT_START.toNanos(), TimeUnit.NANOSECONDS);
    return client;
  }

  /** The transport over this client; closing either closes both. */
  public Transport transport() {
    return transport;
  }

  @Override
  public void close() {
    closed = true;
    transport.end();
    loops.stop();
    listener.onClosed();
  }

  /**
   * Sends the transport's subscription to the server. Called when the transport starts or changes
   * its topics.
   */
  void subscribe() {
    onLoop(this::sendSubscription);
  }

  /**
   * Records the end of an epoch that the node has learned, and announces the new epoch to the
   * server.
   */
  void onEpochEnd(EpochEnd end, Bytes encoded) {
    onLoop(() -> {
      if (ends.add(end, encoded)) {
        named.onEpochEnd(end.next().committee());
        // Name the leavers first, so that the server has them when it learns of their removal.
        updateNames();
        if (control != null) {
          announceEpoch(control);
        }
        end.next().raisedLimits().ifPresent(this::onRaise);
      }
    });
  }

  private void onRaise(BlockLimits limits) {
    sizes.onEpoch(limits.maxBlockBytes());
    growBulkQueue();
    warnOfServer();
  }

  /** Warns if the server cannot relay the latest epoch's blocks, as after a downgrade. */
  private void warnOfServer() {
    sizes
        .presentProblem()
        .ifPresent(why -> listener.onNotice(Notice.OTHER, "this node may miss blocks: " + why));
  }

  /** Called when the transport has begun to carry larger blocks. */
  void onLargerBlocks() {
    onLoop(this::growBulkQueue);
  }

  /** Changes the keys that this node asks the server to admit. */
  void changeKeys(UnaryOperator<NetworkKeys> change) {
    onLoop(() -> {
      named.change(change);
      updateNames();
    });
  }

  private void updateNames() {
    if (control != null && sentNames != null && !named.names().equals(sentNames)) {
      sendNames(control);
    }
  }

  private void sendNames(ClientLink link) {
    sentNames = named.names();
    link.send(CdnWireFormat.NAMES, sentNames.encoded());
  }

  private void onLoop(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException _) {
      transport.end();
    }
  }

  private void sendSubscription() {
    ClientLink link = control;
    ControlMessages.Subscribe wanted = transport.subscription();
    if (link == null || !registered || !transport.wantsFrames() || wanted.equals(subscribed)) {
      return;
    }
    subscribed = wanted;
    link.send(CdnWireFormat.SUBSCRIBE, wanted.encoded());
  }

  private void announceEpoch(ClientLink link) {
    ends.latest().ifPresent(latest -> link.send(CdnWireFormat.LATEST, latest.encoded()));
  }

  private void connect() {
    if (!closed) {
      dialer.dial(
          channel -> handlers(channel, CdnTrafficLane.CONTROL, 0),
          failure -> retry(Notice.UNREACHABLE, failure, backoff));
    }
  }

  private void connectBulk(long forSession) {
    ClientLink first = control;
    if (!closed && first != null && registered && session == forSession && bulk == null) {
      // Dial the control connection's IP address, not the host name: the session exists only at
      // that address, and a name lookup would delay votes.
      dialer.dial(
          first.address(),
          channel -> handlers(channel, CdnTrafficLane.BULK, forSession),
          _ -> later(bulkBackoff, () -> connectBulk(forSession)));
    }
  }

  private List<ChannelHandler> handlers(Channel channel, CdnTrafficLane lane, long forSession) {
    InboundFrameAllocatorAndLimits room =
        InboundFrameAllocatorAndLimits.of(HEAP, Integer.MAX_VALUE);
    FrameDecoder decoder = new FrameDecoder(room, CdnWireFormat.LIMIT_BEFORE, System::nanoTime);
    return List.of(
        sockets.firstHandler(channel, decoder),
        decoder,
        new ClientLink(owner, options, lane, forSession, channel, decoder, sockets.tlsKey()));
  }

  private void retry(Notice cause, String why, Backoff wait) {
    if (!closed && !why.equals(lastNotice)) {
      lastNotice = why;
      transport.problem(Optional.of(why));
      listener.onNotice(cause, why);
    }
    later(wait, this::connect);
  }

  private void later(Backoff wait, Runnable task) {
    if (!closed) {
      loop.schedule(task, wait.nextWithJitter(), TimeUnit.MILLISECONDS);
    }
  }

  private final class Owner implements ClientLink.Owner {
    @Override
    public void onAccepted(ClientLink link, long given) {
      if (link.lane() == CdnTrafficLane.CONTROL) {
        control = link;
        session = given;
        subscribed = null;
        sentNames = null;
        announceEpoch(link);
        if (!options.memberData().isEmpty()) {
          link.send(CdnWireFormat.PING, options.memberData());
        }
        ControlMessages.Register register = new ControlMessages.Register(instance, hasRun, genesis);
        link.send(CdnWireFormat.REGISTER, register.encoded());
      } else {
        bulk = link;
        bulkBackoff.reset();
        growBulkQueue();
        transport.connected(CdnTrafficLane.BULK, link.queue());
      }
    }

    @Override
    public int longestFrame() {
      return CdnWireFormat.limitAfter(transport.maxFrameLength());
    }

    @Override
    public void onFrame(ClientLink link, int type, ByteBuf frame) throws DecodeException {
      if (closed) {
        return;
      }
      if (type == CdnWireFormat.DIRECT || type == CdnWireFormat.BROADCAST) {
        deliver(link, frame);
      } else if (link == control) {
        onControl(link, type, frame);
      } else {
        throw new DecodeException("frame of type " + type + " on a bulk connection");
      }
    }

    @Override
    public void onClosed(ClientLink link, ConnectionRefusal reason) {
      if (closed) {
        return;
      }
      if (link.lane() == CdnTrafficLane.BULK) {
        bulkLost(link);
      } else {
        controlLost(reason);
      }
    }
  }

  private void growBulkQueue() {
    if (bulk != null) {
      bulk.queue().growTo(options.link().bulkBytesFor(sizes.carried()));
    }
  }

  private void deliver(ClientLink link, ByteBuf frame) throws DecodeException {
    RelayHeader header = RelayHeader.of(frame, CdnWireFormat.MAX_RAISED_PAYLOAD);
    if (header.payloadLength() > transport.maxFrameLength()) {
      return; // Only a later epoch than this node's allows it.
    }
    Admission admission = transport.deliver(frame, header);
    // If the engine is overloaded, pause reading the bulk connection, but only for a member's
    // frame: a pause delays every sender, so a non-member must not be able to cause one.
    if (admission == Admission.OVERLOADED
        && link.lane() == CdnTrafficLane.BULK
        && isMember(header.sender(frame))) {
      link.pauseReading(OVERLOAD_PAUSE_MILLIS);
    }
  }

  private boolean isMember(PeerId peer) {
    PublicKey key = new PublicKey(Bytes.wrap(peer.toByteArray()));
    return ends.committee()
        .or(() -> genesis.map(Genesis::committee))
        .filter(committee -> committee.indexOf(key).isPresent())
        .isPresent();
  }

  private void onControl(ClientLink link, int type, ByteBuf frame) throws DecodeException {
    switch (type) {
      case CdnWireFormat.PROGRESS ->
          onProgress(link, ControlMessages.Progress.decode(CdnWireFormat.body(frame)));
      case CdnWireFormat.START ->
          onStart(link, ControlMessages.Start.decode(CdnWireFormat.body(frame)));
      case CdnWireFormat.RESUME ->
          onResume(link, EpochMessages.Resume.decode(CdnWireFormat.body(frame)));
      case CdnWireFormat.ENDS_REQUEST ->
          link.send(ends.answer(EpochMessages.EndsRequest.decode(CdnWireFormat.body(frame))));
      case CdnWireFormat.NAMES_REQUEST -> {
        link.requireRoomForAnswer();
        sendNames(link);
      }
      case CdnWireFormat.LIMITS ->
          sizes.onStated(EpochMessages.Limits.decode(CdnWireFormat.body(frame)));
      case CdnWireFormat.PEERS ->
          transport.notePeers(ControlMessages.Peers.decode(CdnWireFormat.body(frame)).present());
      case CdnWireFormat.PEER -> {
        ControlMessages.Peer peer = ControlMessages.Peer.decode(CdnWireFormat.body(frame));
        transport.notePeer(peer.peer(), peer.present());
      }
      default -> throw new DecodeException("unknown frame type " + type);
    }
  }

  private void onProgress(ClientLink link, ControlMessages.Progress progress) {
    if (!registered) {
      registered = true;
      sizes.onRegistered();
      backoff.reset();
      lastNotice = "";
      // Subscribe first, or the server would drop the answers to what the engine sends next.
      sendSubscription();
      transport.connected(CdnTrafficLane.CONTROL, link.queue());
      transport.problem(Optional.empty());
      transport.unadmitted(Optional.empty());
      connectBulk(session);
      listener.onConnected();
      warnOfServer();
    }
    if (!started) {
      listener.onProgress(progress.connected(), progress.expected());
    }
  }

  private void onResume(ClientLink link, EpochMessages.Resume resume) throws DecodeException {
    if (!hasRun || genesis.isEmpty()) {
      throw new DecodeException("a node that has not run cannot resume");
    }
    onStart(link, new ControlMessages.Start(false, resume.timing(), genesis.get()));
  }

  private void onStart(ClientLink link, ControlMessages.Start start) {
    Genesis offered = start.genesis();
    if (offered.chainId() != options.chainId()) {
      link.close(ConnectionRefusal.chainId(options.chainId(), offered.chainId()));
    } else if (genesis.isPresent() && !genesis.get().hash().equals(offered.hash())) {
      String text = "this node belongs to the network %s, but the CDN server serves %s";
      link.close(
          new ConnectionRefusal(
              CloseReason.GENESIS, text.formatted(genesis.get().hash(), offered.hash())));
    } else if (!started) {
      started = true;
      genesis = Optional.of(offered);
      named.begin(offered.committee());
      sizes.onGenesis(offered);
      growBulkQueue();
      hasRun = true;
      listener.onStart(start);
    }
  }

  private void bulkLost(ClientLink link) {
    if (bulk == link) {
      bulk = null;
      transport.disconnected(CdnTrafficLane.BULK);
    }
    long lost = session;
    if (registered) {
      later(bulkBackoff, () -> connectBulk(lost));
    }
  }

  private void controlLost(ConnectionRefusal reason) {
    boolean wasRegistered = registered;
    control = null;
    registered = false;
    sizes.onDisconnected();
    if (bulk != null) {
      bulk.close(reason);
    }
    transport.problem(Optional.of(reason.text()));
    transport.disconnected(CdnTrafficLane.CONTROL);
    if (wasRegistered) {
      listener.onDisconnected(reason.text());
    }
    // A node whose transport has started without the server keeps retrying after a refusal, so that
    // it survives a misconfigured server like any running node.
    boolean isRefused = !started && reason.reason().retryUseless();
    if (isRefused && transport.wantsFrames()) {
      retry(Notice.REFUSED_LATE, reason.text(), backoff);
    } else if (isRefused) {
      listener.onNotice(Notice.REFUSED, reason.text());
      listener.onRefused(reason.text());
    } else if (reason.reason() == CloseReason.NOT_ADMITTED) {
      transport.unadmitted(Optional.of(reason.text()));
      retry(Notice.NOT_ADMITTED, reason.text(), backoff);

    } else {
      // The close reason is the same for a duplicate key and a full server; only this text
      // distinguishes them.
      boolean isInUse = reason.text().startsWith("this key is in use by another process");
      retry(isInUse ? Notice.KEY_IN_USE : Notice.OTHER, reason.text(), backoff);
    }
  }
}
