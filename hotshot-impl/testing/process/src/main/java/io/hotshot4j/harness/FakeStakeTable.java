package io.hotshot4j.harness;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The stake table of a {@link FakeL1} at one moment, as far as members read it. */
record FakeStakeTable(String address, String terms, List<Seal> seals) {
  record Seal(FakeL1.Block block, List<String> seats) {}

  FakeStakeTable sealed(FakeL1.Block block, List<byte[]> seats) {
    Seal added = new Seal(block, seats.stream().map(HexFormat.of()::formatHex).toList());
    return new FakeStakeTable(
        address, terms, Stream.concat(seals.stream(), Stream.of(added)).toList());
  }

  /** Returns the table without the seals from a block on. */
  FakeStakeTable before(long block) {
    return new FakeStakeTable(
        address, terms, seals.stream().filter(it -> it.block().number() < block).toList());
  }

  /** Returns the digits of a call's result, or empty if it reverts. */
  Optional<String> call(long head, String data) {
    if (data.equals("d5025625")) {
      return Optional.of(terms);
    }
    return Optional.of(data)
        .filter(call -> call.startsWith("b3003f59"))
        .map(call -> Long.parseLong(call.substring(8), 16))
        .filter(until -> until <= head)
        .map(until -> before(until + 1).latest());
  }

  private String latest() {
    Seal seal = seals.isEmpty() ? new Seal(new FakeL1.Block(0, "", 0), List.of()) : seals.getLast();
    StringBuilder heads = new StringBuilder();
    StringBuilder tails = new StringBuilder();
    for (String seat : seal.seats()) {
      heads.append(word(32L * seal.seats().size() + tails.length() / 2));
      tails.append(word(seat.length() / 2)).append(seat);
      tails.append("0".repeat(Math.floorMod(-seat.length(), 64)));
    }
    String numbers =
        word(seals.size()) + word(seal.block().number()) + word(seal.block().timeSeconds());
    return numbers + word(4 * 32) + word(seal.seats().size()) + heads + tails;
  }

  private static String word(long number) {
    return "%064x".formatted(number);
  }
}
