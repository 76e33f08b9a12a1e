package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The names of environment variables are released, and follow from the names of options. */
class VariablesTest {
  @Test
  void sequencerArgumentsKeepTheirVariables() {
    assertVariables(
        """
        --allow-uncertified-end=ESPRESSO_SEQUENCER_ALLOW_UNCERTIFIED_END
        --block-spacing=ESPRESSO_SEQUENCER_BLOCK_SPACING
        --cdn-url=ESPRESSO_SEQUENCER_CDN_URL
        --chain-id=ESPRESSO_SEQUENCER_CHAIN_ID
        --change-patience=ESPRESSO_SEQUENCER_CHANGE_PATIENCE
        --checkpoint=ESPRESSO_SEQUENCER_CHECKPOINT
        --commit-votes=ESPRESSO_SEQUENCER_COMMIT_VOTES
        --config=ESPRESSO_SEQUENCER_CONFIG
        --deny-keys=ESPRESSO_SEQUENCER_DENY_KEYS
        --genesis=ESPRESSO_SEQUENCER_GENESIS
        --host=ESPRESSO_SEQUENCER_API_HOST
        --key=ESPRESSO_SEQUENCER_KEY
        --key-password-file=ESPRESSO_SEQUENCER_KEY_PASSWORD_FILE
        --l1-inbox=ESPRESSO_SEQUENCER_L1_INBOX
        --l1-provider=ESPRESSO_SEQUENCER_L1_PROVIDER
        --light-client=ESPRESSO_SEQUENCER_LIGHT_CLIENT
        --log-file=ESPRESSO_SEQUENCER_LOG_FILE
        --log-file-size=ESPRESSO_SEQUENCER_LOG_FILE_SIZE
        --log-files=ESPRESSO_SEQUENCER_LOG_FILES
        --log-format=ESPRESSO_SEQUENCER_LOG_FORMAT
        --log-level=ESPRESSO_SEQUENCER_LOG_LEVEL
        --max-propose-time=ESPRESSO_SEQUENCER_MAX_PROPOSE_TIME
        --member-names=ESPRESSO_SEQUENCER_MEMBER_NAMES
        --min-propose-time=ESPRESSO_SEQUENCER_MIN_PROPOSE_TIME
        --min-transactions=ESPRESSO_SEQUENCER_MIN_TRANSACTIONS
        --nats-allow-plaintext=ESPRESSO_SEQUENCER_NATS_ALLOW_PLAINTEXT
        --nats-ca=ESPRESSO_SEQUENCER_NATS_CA
        --nats-credentials=ESPRESSO_SEQUENCER_NATS_CREDENTIALS
        --nats-observers=ESPRESSO_SEQUENCER_NATS_OBSERVERS
        --nats-subject-prefix=ESPRESSO_SEQUENCER_NATS_SUBJECT_PREFIX
        --nats-url=ESPRESSO_SEQUENCER_NATS_URL
        --next-view-timeout=ESPRESSO_SEQUENCER_NEXT_VIEW_TIMEOUT
        --page-origins=ESPRESSO_SEQUENCER_PAGE_ORIGINS
        --peer-address=ESPRESSO_SEQUENCER_PEER_ADDRESS
        --peer-host=ESPRESSO_SEQUENCER_PEER_HOST
        --peer-observers=ESPRESSO_SEQUENCER_PEER_OBSERVERS
        --peer-port=ESPRESSO_SEQUENCER_PEER_PORT
        --peers=ESPRESSO_SEQUENCER_PEERS
        --port=ESPRESSO_SEQUENCER_API_PORT
        --protocol-version=ESPRESSO_SEQUENCER_PROTOCOL_VERSION
        --query-db=ESPRESSO_SEQUENCER_QUERY_DB
        --retain=ESPRESSO_SEQUENCER_RETAIN
        --retrieval=ESPRESSO_SEQUENCER_RETRIEVAL
        --round-start-delay=ESPRESSO_SEQUENCER_ROUND_START_DELAY
        --spin-wait=ESPRESSO_SEQUENCER_SPIN_WAIT
        --stake-table=ESPRESSO_SEQUENCER_STAKE_TABLE
        --storage=ESPRESSO_SEQUENCER_STORAGE
        --submit-tokens=ESPRESSO_SEQUENCER_SUBMIT_TOKENS
        --timeout-ratio=ESPRESSO_SEQUENCER_TIMEOUT_RATIO
        --tls-certificate=ESPRESSO_SEQUENCER_TLS_CERTIFICATE
        --tls-key=ESPRESSO_SEQUENCER_TLS_KEY
        --transport=ESPRESSO_SEQUENCER_TRANSPORT
        --trusted-proxies=ESPRESSO_SEQUENCER_TRUSTED_PROXIES
        --vote-broadcast-limit=ESPRESSO_SEQUENCER_VOTE_BROADCAST_LIMIT
        --warm-up=ESPRESSO_SEQUENCER_WARM_UP
        """,
        SequencerArguments.VARIABLES);
  }

  @Test
  void cdnServerArgumentsKeepTheirVariables() {
    assertVariables(
        """
        --allow-plaintext=ESPRESSO_CDN_SERVER_ALLOW_PLAINTEXT
        --block-spacing=ESPRESSO_CDN_SERVER_BLOCK_SPACING
        --checkpoint=ESPRESSO_CDN_SERVER_CHECKPOINT
        --config=ESPRESSO_CDN_SERVER_CONFIG
        --da-committee=ESPRESSO_CDN_SERVER_DA_COMMITTEE
        --genesis=ESPRESSO_CDN_SERVER_GENESIS
        --host=ESPRESSO_CDN_SERVER_HOST
        --key=ESPRESSO_CDN_SERVER_KEY
        --key-password-file=ESPRESSO_CDN_SERVER_KEY_PASSWORD_FILE
        --log-file=ESPRESSO_CDN_SERVER_LOG_FILE
        --log-file-size=ESPRESSO_CDN_SERVER_LOG_FILE_SIZE
        --log-files=ESPRESSO_CDN_SERVER_LOG_FILES
        --log-format=ESPRESSO_CDN_SERVER_LOG_FORMAT
        --log-level=ESPRESSO_CDN_SERVER_LOG_LEVEL
        --max-propose-time=ESPRESSO_CDN_SERVER_MAX_PROPOSE_TIME
        --max-transactions=ESPRESSO_CDN_SERVER_MAX_TRANSACTIONS
        --metrics-port=ESPRESSO_CDN_SERVER_METRICS_PORT
        --min-propose-time=ESPRESSO_CDN_SERVER_MIN_PROPOSE_TIME
        --min-transactions=ESPRESSO_CDN_SERVER_MIN_TRANSACTIONS
        --next-view-timeout=ESPRESSO_CDN_SERVER_NEXT_VIEW_TIMEOUT
        --num-nodes=ESPRESSO_CDN_SERVER_NUM_NODES
        --observers=ESPRESSO_CDN_SERVER_OBSERVERS
        --port=ESPRESSO_CDN_SERVER_PORT
        --round-start-delay=ESPRESSO_CDN_SERVER_ROUND_START_DELAY
        --start-delay=ESPRESSO_CDN_SERVER_START_DELAY
        --timeout-ratio=ESPRESSO_CDN_SERVER_TIMEOUT_RATIO
        """,
        CdnServerArguments.VARIABLES);
  }

  private static void assertVariables(String expected, Map<String, String> actual) {
    assertEquals(
        expected.lines().toList(),
        new TreeMap<>(actual).entrySet().stream().map(Object::toString).toList());
  }
}
