package io.hotshot4j.bench.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.bench.load.Outcomes;
import io.hotshot4j.program.internal.http.Access;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.PageOrigins;
import io.hotshot4j.program.internal.http.TrustedProxies;
import io.hotshot4j.server.internal.api.RollupApi;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.Outcome;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RollupTargetTest implements Outcomes {
  private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  @Tag("slow")
  void countsOnlyCallsThatHaveSucceeded(int batch) throws Exception {
    Iterator<String> calls = List.of("no", "yes", "yes").iterator();
    var settings =
        new ApiSettings("127.0.0.1", 0, TrustedProxies.NONE, PageOrigins.OWN, Access.OPEN, "test");
    try (var cluster =
            LocalCluster.<String>start(
                1,
                (_, call, _) ->
                    call.utf8().equals("yes") ? Outcome.done("") : Outcome.never("no"));
        var api = RollupApi.of(cluster.node(0)).start(settings);
        var target =
            new RollupTarget(
                api.port(),
                () ->
                    cluster.sign("alice", Transaction.ofUtf8(calls.next())).encoded().toByteArray(),
                batch)) {
      target.listen(this);
      target.submit(new long[] {1, 2, 3});
      Set<String> heard = new HashSet<>();
      for (int i = 0; i < 3; i++) {
        heard.add(outcomes.poll(60, TimeUnit.SECONDS));
      }
      assertEquals(Set.of("failed 1", "decided 2", "decided 3"), heard);
    }
  }

  @Override
  public void decided(long[] ids) {
    LongStream.of(ids).forEach(id -> outcomes.add("decided " + id));
  }

  @Override
  public void full(long[] ids) {
    outcomes.add("full");
  }

  @Override
  public void failed(long id) {
    outcomes.add("failed " + id);
  }
}
