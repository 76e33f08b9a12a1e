package io.hotshot4j.transport.nats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the blocks of a guide, so that tests run the configuration that it shows. */
final class Guide {
  private Guide() {}

  static String block(String page, String language) throws IOException {
    String text = Files.readString(Path.of("../../../doc", page)).replace("\r\n", "\n");
    return text.split("```" + language + "\n", 2)[1].split("```", 2)[0];
  }
}
