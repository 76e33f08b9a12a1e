package io.hotshot4j.examples.l2adaptor.feed;

/**
 * The reason why a transaction was not executed.
 *
 * @param reason a description for the log
 * @param tooEarly whether it can be resubmitted after the account's earlier transactions execute
 */
public record Skip(String reason, boolean tooEarly) {}
