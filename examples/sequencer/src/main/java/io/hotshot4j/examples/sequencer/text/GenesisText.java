package io.hotshot4j.examples.sequencer.text;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;

/** Formats a genesis as JSON. */
public final class GenesisText {
  private GenesisText() {}

  /** Returns the content of a genesis file. */
  public static String of(Genesis genesis) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    root.put("chainId", genesis.chainId());
    ArrayNode members = root.putArray("members");
    for (Member member : genesis.committee().members()) {
      members.addObject().put("key", member.key().toString()).put("stake", member.stake());
    }
    root.put("maxTransactions", genesis.maxTransactions());
    root.put("maxBlockBytes", genesis.maxBlockBytes());
    if (genesis.availability().isDispersed()) {
      root.put("daCommittee", genesis.availability().committeeSize());
    }
    root.put("application", genesis.application().toHex());
    if (!genesis.initialState().equals(Hash.ZERO)) {
      root.put("initialState", genesis.initialState().toString());
    }
    root.put("hash", genesis.hash().toString());
    return root.toPrettyString() + "\n";
  }
}
