package io.hotshot4j.program.internal.cli;

import static io.hotshot4j.program.internal.cli.SampleCommand.PREFIX;
import static io.hotshot4j.program.internal.cli.SampleCommand.parse;
import static io.hotshot4j.program.internal.cli.SampleCommand.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KnownVariablesTest {
  @ParameterizedTest
  @CsvSource({
    "ESPRESSO_SEQUENCER_SUBMIT_TOKEN, SUBMIT_TOKENS",
    "ESPRESSO_SEQUENCER_SUBMIT_TOKEN_FILE, SUBMIT_TOKENS",
    "ESPRESSO_SEQUENCER_HOST, API_HOST",
    "ESPRESSO_SEQUENCER_PORT, API_PORT",
    "ESPRESSO_SEQUENCER_KEY_FILE, KEY",
    "ESPRESSO_SEQUENCER_PRIVATE_KEY, KEY",
    "ESPRESSO_SEQUENCER_STORAGE_PATH, STORAGE",
    "ESPRESSO_SEQUENCER_KEY_PASWORD, KEY_PASSWORD",
    "ESPRESSO_SEQUENCER_SUBMIT-TOKENS, SUBMIT_TOKENS",
    "espresso_sequencer_storage, STORAGE",
    "ESPRESSO_SEQUENCR_SUBMIT_TOKENS, SUBMIT_TOKENS",
    "ESPRESSO_SEQEUNCER_STORAGE, STORAGE",
  })
  void anUnknownVariableIsNamedWithTheNearestAndWithoutItsValue(String name, String meant) {
    assertEquals(
        "unknown environment variable %s (did you mean %s?): correct or unset it"
            .formatted(name, PREFIX + meant),
        refusal(Map.of(name, "s3cr3t")));
  }

  @Test
  void allAreNamedAtOnceEvenIfEmptyOrUnlikeAny() {
    assertEquals(
        "unknown environment variable %sQQQQQQ, %sZZZZZZ ...: correct or unset it"
            .formatted(PREFIX, PREFIX),
        refusal(Map.of(PREFIX + "QQQQQQ", "", PREFIX + "ZZZZZZ s3cr3t", "")));
  }

  @Test
  void helpIsStillGiven() {
    parse(Map.of(PREFIX + "HOST", "a"), "--help");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ESPRESSO_SEQUENCER_KEY_PASSWORD",
        "ESPRESSO_SEQUENCER_ENGINE_URL",
        "ESPRESSO_SEQUENCER_URL",
        "ESPRESSO_CDN_SERVER_PORT",
        "ESPRESSO_ZKEVM_ANYTHING",
        "ROLLUP_ADDRESS",
        "PATH"
      })
  void thoseOfOtherCommandsAndProgramsAreAccepted(String name) {
    assertEquals(1, parse(Map.of(name, "a"), "--port=1").port);
  }

  @ParameterizedTest
  @CsvSource({
    "SERVICE_HOST, 10.0.0.1",
    "SERVICE_PORT, 80",
    "SERVICE_PORT_MESH_TLS, 80",
    "PORT, tcp://10.0.0.1:80",
    "0_PORT, udp://[fd00::1]:80",
    "PORT_80_TCP, tcp://10.0.0.1:80",
    "LB_PORT_80_TCP_PROTO, tcp",
    "PORT_80_SCTP_PORT, 80",
    "PORT_80_UDP_ADDR, 10.0.0.1"
  })
  void thoseOfKubernetesServicesAreAccepted(String name, String value) {
    assertEquals(0, parse(Map.of(PREFIX + name, value)).port);
  }

  @Test
  void aServiceWhoseVariableIsAnOptionsSetsNothing() {
    String address = "tcp://10.0.0.1:80";
    assertEquals(
        0,
        parse(Map.of(PREFIX + "API_PORT", address, PREFIX + "API_SERVICE_HOST", "10.0.0.1")).port);
    assertEquals(
        7, parse(Map.of(PREFIX + "API_PORT", "7", PREFIX + "API_SERVICE_HOST", "10.0.0.1")).port);
    assertTrue(refusal(Map.of(PREFIX + "API_PORT", address)).contains("--port"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"STORAGE", "NATS_URL", "KEY_PASSWORD", "URL"})
  void aVariableThatWasJoinedToAnotherIsRefused(String name) {
    String message = refusal(Map.of(PREFIX + name, "s3cr3t" + PREFIX + "SUBMIT_TOKENS=/t"));
    assertTrue(
        message.contains(name + " ends in another setting, " + PREFIX + "SUBMIT_TOKENS"), message);
    assertFalse(message.contains("s3cr3t"), message);
    assertEquals(name.equals("STORAGE"), message.contains("could vote twice"), message);
  }
}
