package io.hotshot4j.ethereum;

/**
 * An open connection to the providers of Ethereum (L1), as {@code L1Contracts.connection()} returns
 * it. Objects that are given one in place of URLs share its sockets and its knowledge of which
 * providers work. They never close it. Only the library implements this interface.
 *
 * <p>Every node, wallet and command starts with its first provider, and stays with a provider until
 * it fails. While another provider has not been tried, retries end after 3 s. Otherwise these rules
 * apply:
 *
 * <ul>
 *   <li>A rate limit (HTTP status 429 or a JSON-RPC error) is retried for 30 s. All threads observe
 *       {@code Retry-After}, up to 2 minutes; a request waits for it up to 90 s.
 *   <li>A lost answer or HTTP status 5xx gets 6 attempts, with pauses that double from 50 ms to 1
 *       s.
 *   <li>A provider that cannot be reached or does not answer gets 2 attempts. An answer may be
 *       dropped if it exceeds 10 s or 4 MiB; logs and blocks with their transactions may have 16
 *       MiB.
 *   <li>If a provider lacks a block that this connection has seen before, the request is repeated.
 *       It fails if no provider has the block after 15 s. A lower head counts as a reorganization
 *       if it was mined after that block was seen.
 *   <li>A provider's servers may lag behind each other. A Java wallet, or a command that pays,
 *       therefore calls contracts at the highest block that it has seen, which takes two requests
 *       per call. Balances and L1's time may still come from a server that lags, so a wallet can be
 *       late to see a payment, the end of a waiting period in the stake table contract, or that a
 *       bridge has closed to deposits.
 *   <li>If a provider limits the range of {@code eth_getLogs}, with any error, commands find a
 *       range that it accepts, from 1 to 10,000 blocks. They log their progress every 10 s.
 *   <li>If a provider denies access, is over its quota or lacks old state, the next one is asked at
 *       once. Errors are recognized partly by their text. After an unknown error, a read also goes
 *       to the next provider without a retry.
 *   <li>If a provider's head stands still or is a minute old, a provider that is more than 4 blocks
 *       ahead replaces it. This check costs a request a minute.
 *   <li>If a provider's finalized block stands still for 8 minutes, a provider that has finalized a
 *       later block replaces it, unless the head of that provider is behind.
 *   <li>A provider is not used if its chain ID differs from that of the first provider on which a
 *       contract answered.
 * </ul>
 */
public interface L1Connection {}
