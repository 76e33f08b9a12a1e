package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.transport.cdn.CdnAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CdnConnectionTest {
  private static final CdnAddress SERVER = new CdnAddress("localhost", 1);
  private static final String IN_USE = "this key is in use by another process, at 127.0.0.1:2";
  private static final String DOWN = "no connection";

  private final List<String> consequences = new ArrayList<>();

  private CdnConnection connection(boolean keyInUse) {
    return new CdnConnection(
        SERVER,
        new RunState("waiting", () -> 0),
        keyInUse,
        new CdnConnection.Consequences() {
          @Override
          public void refused(String reason) {
            consequences.add("refused");
          }

          @Override
          public void displaced(String reason) {
            consequences.add("displaced");
          }
        });
  }

  @Test
  void anUnreachableServerDoesNotHoldTheNodeBack() {
    CdnConnection connection = connection(false);
    assertFalse(connection.cleared().isDone());
    connection.onNotice(DOWN);
    assertTrue(connection.cleared().isDone());
    assertTrue(connection.useMesh());
    connection.onNotice("observer limit of 1 reached");
    assertEquals(List.of(), consequences);
  }

  @Test
  void aKeyInUseHoldsTheNodeBackUntilItIsAdmitted() {
    CdnConnection refused = connection(false);
    refused.onNotice(IN_USE);
    for (CdnConnection connection : List.of(refused, connection(true))) {
      connection.onNotice(DOWN);
      assertTrue(connection.isKeyInUse());
      assertFalse(connection.cleared().isDone());
      connection.onConnected(SERVER);
      assertTrue(connection.cleared().isDone());
      assertTrue(connection.useMesh());
    }
    assertEquals(List.of(), consequences);
  }

  @Test
  void aRefusalJustBeforeTheMeshOpensCounts() {
    CdnConnection connection = connection(false);
    connection.onNotice(DOWN);
    connection.onNotice(IN_USE);
    assertFalse(connection.useMesh());
    assertEquals(List.of("displaced"), consequences);
  }

  @Test
  void aNodeOnTheMeshStopsIfAServerOfTheFirstReleaseReplacesIt() {
    CdnConnection connection = connection(false);
    String replaced = "another connection with the same key has taken over";
    connection.onNotice(replaced);
    assertEquals(List.of(), consequences, "without the mesh, it reaches nobody");
    connection.onConnected(SERVER);
    assertTrue(connection.useMesh());
    connection.onNotice(replaced);
    assertEquals(List.of("refused"), consequences);
  }
}
