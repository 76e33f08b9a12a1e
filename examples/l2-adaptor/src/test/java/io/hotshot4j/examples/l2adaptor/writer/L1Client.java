package io.hotshot4j.examples.l2adaptor.writer;

/** The errors of Ethereum's execution clients, each as a code and a message. */
enum L1Client {
  GETH(
      "-32000 already known",
      "-32000 replacement transaction underpriced",
      "-32000 nonce too low",
      "3 execution reverted"),
  NETHERMIND(
      "-32000 already known",
      "-32000 replacement transaction underpriced",
      "-32000 nonce too low",
      "3 execution reverted"),
  OLDER_NETHERMIND(
      "-32010 AlreadyKnown",
      "-32010 ReplacementNotAllowed",
      "-32010 OldNonce",
      "-32015 VM execution error"),
  ERIGON(
      "-32000 INTERNAL_ERROR: existing txn with same hash",
      "-32000 INTERNAL_ERROR: could not replace existing tx",
      "-32000 INTERNAL_ERROR: nonce too low",
      "3 execution reverted"),
  BESU(
      "-32000 Known transaction",
      "-32000 Replacement transaction underpriced",
      "-32001 Nonce too low",
      "3 Execution reverted"),
  RETH(
      "-32000 already known",
      "-32000 replacement transaction underpriced",
      "-32000 nonce too low: next nonce 1, tx nonce 0",
      "3 execution reverted");

  final String known;
  final String underpriced;
  final String lowNonce;
  final String reverted;

  L1Client(String known, String underpriced, String lowNonce, String reverted) {
    this.known = known;
    this.underpriced = underpriced;
    this.lowNonce = lowNonce;
    this.reverted = reverted;
  }
}
