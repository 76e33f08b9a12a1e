package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.message.Message;
import java.util.function.BiPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/** What goes wrong on the network of a cluster, as a test sets it. */
abstract class Faults {
  /** Whether a message from one node to another is lost. */
  BiPredicate<Integer, Integer> lost = (_, _) -> false;

  /** Whether a payload on its way ahead of its block is lost. */
  BiPredicate<Integer, Integer> payloadLost = (_, _) -> false;

  /** Whether a certain message to a node is lost. */
  BiPredicate<Integer, Message> messageLost = (_, _) -> false;

  /** What a relay makes of a message. */
  UnaryOperator<Message> cut = message -> message;

  /** What the leader of a block makes of its header. */
  UnaryOperator<BlockHeader> header = built -> built;

  /** What the network takes its time for. */
  Predicate<Message> slow = _ -> false;

  long slowMillis = 5;

  /** How many milliseconds longer than usual messages take from one node to another. */
  ToLongBiFunction<Integer, Integer> distance = (_, _) -> 0;

  /** How many milliseconds the application of a node takes to judge a block. */
  IntToLongFunction judgeMillis = _ -> 0;

  /** How many milliseconds the application takes to build a block with this payload. */
  ToLongFunction<Payload> buildMillis = _ -> 0;

  /** What the application of a node says about a block. */
  BiPredicate<Integer, Block> accepted = (_, _) -> true;
}
