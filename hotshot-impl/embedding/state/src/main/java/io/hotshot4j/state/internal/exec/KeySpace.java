package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.Bytes;

/** The key spaces of the trie. A key starts with the ordinal of its space. */
enum KeySpace {
  APPLICATION,
  REQUESTS,
  COMMITTEE,
  APPROVALS,
  REGIME,
  L1_POSITION,
  L1_FAILURES,
  ACCOUNT,
  WITHDRAWALS,
  SUBTREES,
  RECIPIENTS,
  L1_SKIPS,
  OUTPUTS,
  LIMITS,
  LIMIT_APPROVALS;

  /** Returns the trie's key for a key in this space. */
  Bytes key(Bytes within) {
    byte[] key = new byte[1 + within.length()];
    key[0] = (byte) ordinal();
    within.copyTo(key, 1);
    return Bytes.wrap(key);
  }

  /** Returns what all keys of this space start with. */
  Bytes prefix() {
    return key(Bytes.EMPTY);
  }
}
