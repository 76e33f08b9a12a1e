/**
 * A client for programs that use a network without taking part in consensus, such as rollups. It
 * submits transactions and streams those of one namespace, in order, without gaps and verified
 * against the genesis. Nodes are untrusted: the client fails over if one lies, lags or crashes.
 *
 * <p>{@link io.hotshot4j.client.HotShotClient} is thread-safe. A {@link
 * io.hotshot4j.client.NamespaceStream} may be read by one thread at a time.
 *
 * <h2>Failover</h2>
 *
 * <p>The client switches to the next node if the current one is unreachable, returns an error,
 * takes more than 10 seconds, or sends a response that is invalid or too long. It also switches if
 * the node has not delivered a block 2 seconds after another node proved it, does not prove its
 * height within 10 seconds, or reports less than was proven 2 seconds earlier. A node that claims a
 * later epoch has 60 seconds to prove the ends of all earlier epochs, and must reach the checkpoint
 * within 64 MiB of such proofs.
 *
 * <p>A node must prove within 10 seconds that a transaction which it has accepted is decided. The
 * client watches up to 1,024 transactions that neither a stream nor {@code status} has shown as
 * decided, and asks about the oldest 4 every 2 seconds. If those are decided, it drops the rest, so
 * a busy client without a stream checks only a sample. On a halted network all nodes are overdue.
 * The limit therefore doubles after each round of the nodes, up to 160 seconds, until a transaction
 * is decided within 10 seconds again. A node that delays transactions by less than the limit is
 * kept.
 *
 * <p>When all nodes have failed, a stream retries after 100 ms, and doubles the delay up to 5
 * seconds. Other calls try each node once. If a pool was full, {@code submitAsync} retries up to 7
 * times with the delays of a stream. {@code height} also asks up to 3 other nodes, at most every 10
 * seconds, and its first call waits up to 2 seconds for them.
 *
 * <h2>Batches</h2>
 *
 * <p>While 4 requests to a node are in flight, further transactions share a batch of up to 4,096
 * transactions and 1 MiB. Each pending transaction counts 512 bytes extra towards the limit of
 * {@code submitAsync}. A copy of a client has its own batches and limits. If a batch gets a 4xx
 * status other than 401 or 429, or loses its connection, the client sends that node single
 * transactions, 16 at a time, and tries a batch again after 5 seconds.
 *
 * <p>Only the transactions that a node has refused go to the next node. The whole batch does if the
 * response is missing or lacks exactly one valid result for each. Transactions that the first node
 * accepted all the same can then be decided twice.
 *
 * <h2>Secrets in URLs</h2>
 *
 * <p>Log lines and exception messages show only the scheme, host and port of a node. Listeners and
 * {@code ClientException.node()} get the URL as it was given. The client does not send a user name
 * or password from a URL.
 */
@NullMarked
package io.hotshot4j.client;

import org.jspecify.annotations.NullMarked;
