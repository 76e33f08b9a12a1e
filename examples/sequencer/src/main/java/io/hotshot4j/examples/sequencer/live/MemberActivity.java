package io.hotshot4j.examples.sequencer.live;

/**
 * A member's recent activity, as this node has seen it.
 *
 * @param present whether it is reachable
 * @param votes one character per recent certificate, oldest first: 1 if it signed in time, 0 if the
 *     quorum formed without it, and - for that in a certificate of commit votes, which are optional
 * @param led the number of views that it has led since this node started
 * @param failed how many of those timed out on this node
 * @param contradicted whether it has equivocated, by signing two conflicting statements
 */
public record MemberActivity(
    boolean present, String votes, long led, long failed, boolean contradicted) {}
