package io.hotshot4j.examples.l2adaptor.demo;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A {@link TallyNode} as a process of the demo. Without a payer, it writes nothing to L1. */
record TallyProcess(
    Demo demo, Http http, String name, int port, List<String> arguments, String payer) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  Process start() {
    List<String> command = new ArrayList<>(List.of("-Xmx128m", "-XX:TieredStopAtLevel=1"));
    command.addAll(
        List.of(
            "-cp", System.getProperty("java.class.path"), TallyNode.class.getName(), "" + port));
    command.addAll(arguments);
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    return demo.start(name, port, java, command, Map.of("PAYER", payer));
  }

  URI url() {
    return RollupDemo.local(port);
  }

  Json state() throws IOException {
    return http.getJson(url(), "/", TIMEOUT);
  }

  long number(String field) throws IOException {
    return state().field(field).integer();
  }

  Hash submit(String text) throws IOException {
    HttpRequest.Builder request =
        Http.request(url(), "/").POST(HttpRequest.BodyPublishers.ofString(text));
    return Json.parse("the response", http.send(request, TIMEOUT).body()).hash();
  }
}
