package io.hotshot4j.bench.bank;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.bench.load.Counters;
import io.hotshot4j.bench.load.LoadServer;
import io.hotshot4j.bench.load.Loaded;
import io.hotshot4j.bench.load.Outbox;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.server.internal.api.RollupApi;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A member that takes requests from the load generator, each preceded by its id. */
final class Member implements Loaded {
  private static final Pattern OLDEST = Pattern.compile("oldest height\\D*(\\d+)");

  private final Outbox outbox = new Outbox();
  private final ReplicatedState<Long> node;
  private final Counts counts;
  private @Nullable RollupApi api;

  Member(ReplicatedState<Long> node, Counts counts) {
    this.node = node;
    this.counts = counts;
  }

  /** Announces its port once the node is ready, and returns when the generator hangs up. */
  void serve(int length) throws IOException, InterruptedException {
    while (!node.readiness().isReady()) {
      node.ended().toCompletableFuture().getNow(null); // Throws if the node has failed.
      Thread.sleep(50);
    }
    try (LoadServer server = new LoadServer()) {
      server.serve(this, outbox, length);
    } catch (SocketException _) {
      // The generator has hung up with answers unread.
    }
  }

  @Override
  public void submit(byte[] packed, int length) {
    for (int at = 0; at < packed.length; at += length) {
      long id = ByteBuffer.wrap(packed).getLong(at);
      Bytes request = Bytes.wrap(Arrays.copyOfRange(packed, at + Long.BYTES, at + length));
      try {
        var _ =
            node.execute(Request.decode(request)).whenComplete((_, failure) -> answer(id, failure));
      } catch (DecodeException e) {
        throw new IllegalArgumentException(e);
      }
    }
  }

  private void answer(long id, @Nullable Throwable failure) {
    if (failure == null) {
      outbox.decided(new long[] {id});
    } else if (isBusy(failure)) {
      outbox.full(new long[] {id});
    } else {
      outbox.failed(id);
    }
  }

  /** Takes it from the refusal of a read, because reading past heights would add to the load. */
  private long oldestHeight() {
    try {
      return node.read(Consistency.at(BlockHeight.GENESIS), _ -> 0L).join();
    } catch (CompletionException e) {
      Matcher oldest = OLDEST.matcher(e.toString());
      if (!oldest.find()) {
        throw e;
      }
      return Long.parseLong(oldest.group(1));
    }
  }

  private RollupApi api() {
    if (api == null) {
      api =
          RollupApi.of(node)
              .start(
                  new ApiSettings(
                      "127.0.0.1", 0, TrustedProxies.NONE, PageOrigins.OWN, Access.OPEN, "bench"));
    }
    return api;
  }

  private static boolean isBusy(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof RequestException refusal
        && refusal.reason() == RequestException.Reason.BUSY;
  }

  @Override
  public long number(int index) {
    Count count = Count.values()[index];
    return switch (count) {
      case HEIGHT -> node.summary().height().value();
      case OLDEST_HEIGHT -> oldestHeight();
      case TRANSFERS ->
          node.read(Consistency.LINEARIZABLE, state -> state.getLong(Bank.FEES)).join();
      case API_PORT -> api().port();
      default -> counts.get(count);
    };
  }

  @Override
  public Counters counters() {
    return Counters.ofPeer(0);
  }
}
