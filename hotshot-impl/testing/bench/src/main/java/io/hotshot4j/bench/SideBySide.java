package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.number;

import io.hotshot4j.bench.load.Workspace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Networks with storage in memory that run at the same time, and get the load in turns. */
final class SideBySide implements AutoCloseable {
  private final Workspace workspace;
  private final List<Network> networks = new ArrayList<>();
  private final Map<String, List<Figures>> measured = new HashMap<>();
  private final int repeat;
  private final int seconds;

  private record Network(String name, Settings settings, Measurement measurement) {
    Figures turn(int window, int seconds) throws InterruptedException {
      settings.window = window;
      settings.load(measurement.generator());
      measurement.window(name + ", settling", 1);
      Figures figures = measurement.window(name + ", " + window + " in flight", seconds);
      measurement.generator().drain();
      return figures;
    }
  }

  SideBySide(int repeat, int seconds) throws IOException {
    this.workspace = new Workspace();
    this.repeat = repeat;
    this.seconds = seconds;
  }

  void add(String name, Settings settings) throws Exception {
    networks.add(new Network(name, settings, new Measurement(settings, workspace)));
  }

  /** The speed of a shared machine drifts, so the turns are short and their order is reversed. */
  void alternate(int window, int warmupSeconds) throws InterruptedException {
    for (Network network : networks) {
      network.turn(window, warmupSeconds);
    }
    for (int round = 0; round < repeat; round++) {
      for (Network network : networks) {
        Figures figures = network.turn(window, seconds);
        measured.computeIfAbsent(network.name(), name -> new ArrayList<>()).add(figures);
      }
      Collections.reverse(networks);
    }
  }

  /** Returns the figures of all turns, by network. */
  Map<String, List<Figures>> measured() {
    return measured;
  }

  @Override
  public void close() {
    networks.forEach(network -> network.measurement().close());
    workspace.close();
  }

  static List<Figures> saturated(List<Figures> all) {
    return all.stream().filter(figures -> figures.number("window") > 1).toList();
  }

  static List<Figures> single(List<Figures> all) {
    return all.stream().filter(figures -> figures.number("window") == 1).toList();
  }

  static String ratio(List<Figures> own, List<Figures> base, String name) {
    return number(MarkdownTable.of(own, name).median() / MarkdownTable.of(base, name).median());
  }
}
