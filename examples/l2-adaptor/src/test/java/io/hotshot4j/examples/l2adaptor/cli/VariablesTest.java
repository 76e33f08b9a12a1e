package io.hotshot4j.examples.l2adaptor.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The names of environment variables are released, and follow from the names of options. */
class VariablesTest {
  @Test
  void adaptorArgumentsKeepTheirVariables() {
    assertVariables(
        """
        --allow-plaintext=ESPRESSO_ZKEVM_ALLOW_PLAINTEXT
        --batch-interval=ESPRESSO_ZKEVM_BATCH_INTERVAL
        --block-time=ESPRESSO_ZKEVM_BLOCK_TIME
        --checkpoint=ESPRESSO_ZKEVM_CHECKPOINT
        --config=ESPRESSO_ZKEVM_CONFIG
        --fee-recipient=ESPRESSO_ZKEVM_FEE_RECIPIENT
        --first-height=ESPRESSO_ZKEVM_FIRST_HEIGHT
        --gas-per-day=ESPRESSO_ZKEVM_GAS_PER_DAY
        --genesis=ESPRESSO_ZKEVM_GENESIS
        --host=ESPRESSO_ZKEVM_ADAPTOR_HOST
        --l1-inbox=ESPRESSO_ZKEVM_L1_INBOX
        --l1-provider=ESPRESSO_ZKEVM_L1_PROVIDER
        --l2-provider=ESPRESSO_ZKEVM_L2_PROVIDER
        --log-file=ESPRESSO_ZKEVM_LOG_FILE
        --log-file-size=ESPRESSO_ZKEVM_LOG_FILE_SIZE
        --log-files=ESPRESSO_ZKEVM_LOG_FILES
        --log-format=ESPRESSO_ZKEVM_LOG_FORMAT
        --log-level=ESPRESSO_ZKEVM_LOG_LEVEL
        --max-gas-price=ESPRESSO_ZKEVM_MAX_GAS_PRICE
        --max-state-age=ESPRESSO_ZKEVM_MAX_STATE_AGE
        --namespace=ESPRESSO_ZKEVM_NAMESPACE
        --port=ESPRESSO_ZKEVM_ADAPTOR_PORT
        --rollup-address=ESPRESSO_ZKEVM_ROLLUP_ADDRESS
        --sequencer-mnemonic=ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC
        --sequencer-url=ESPRESSO_SEQUENCER_URL
        --stake-table=ESPRESSO_ZKEVM_STAKE_TABLE
        --stake-urls=ESPRESSO_ZKEVM_STAKE_URLS
        --storage=ESPRESSO_ZKEVM_STORAGE
        --submit-token-file=ESPRESSO_ZKEVM_SUBMIT_TOKEN_FILE
        --trusted-proxies=ESPRESSO_ZKEVM_TRUSTED_PROXIES
        """,
        AdaptorArguments.VARIABLES);
  }

  private static void assertVariables(String expected, Map<String, String> actual) {
    assertEquals(
        expected.lines().toList(),
        new TreeMap<>(actual).entrySet().stream().map(Object::toString).toList());
  }
}
