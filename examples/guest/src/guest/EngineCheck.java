package guest;

import io.hotshot4j.engine.Fork;
import io.hotshot4j.engine.ForkSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Uses the library's copy of its JSON parser. This project has no Jackson. */
final class EngineCheck {
  private EngineCheck() {}

  static void run() throws IOException {
    Path genesis = Files.createTempFile("genesis", ".json");
    try {
      Files.writeString(genesis, "{\"config\": {\"cancunTime\": 0, \"pragueTime\": 7}}");
      Fork fork = ForkSchedule.read(genesis).at(7);
      if (fork != Fork.PRAGUE) {
        throw new AssertionError("fork: " + fork);
      }
    } finally {
      Files.delete(genesis);
    }
  }
}
