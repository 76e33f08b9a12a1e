// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {StateProofs} from "./StateProofs.sol";

/// Reads a state machine's table of the type `Counters<Account>`. See doc/spec/typed.md.
library BalanceTable {
    /// The entry is not a decimal number from 0 to 2^63 - 1 in quotes.
    error MalformedBalance();

    bytes16 private constant HEX = "0123456789abcdef";
    uint256 private constant MAX_DIGITS = 19;

    /// Returns the proven entry of an Ethereum address, or 0 if it has none.
    /// @param table the table's name and a slash
    function balanceOf(bytes32 commitment, bytes memory table, address owner, bytes calldata proof)
        internal
        pure
        returns (uint64)
    {
        StateProofs.Entry memory entry = StateProofs.verify(commitment, _key(table, owner), proof);
        return entry.present ? _number(entry.value) : 0;
    }

    function _key(bytes memory table, address owner) private pure returns (bytes memory) {
        bytes memory digits = new bytes(40);
        for (uint256 i = 0; i < 40; i++) {
            digits[39 - i] = HEX[uint160(owner) >> (4 * i) & 15];
        }
        return bytes.concat(table, "0x", digits);
    }

    /// A machine can write any bytes under the key, such as a negative number, so this checks each of them.
    function _number(bytes memory text) private pure returns (uint64) {
        uint256 length = text.length;
        if (length < 3 || length > MAX_DIGITS + 2 || text[0] != '"' || text[length - 1] != '"') {
            revert MalformedBalance();
        }
        uint256 number = 0;
        for (uint256 i = 1; i < length - 1; i++) {
            if (text[i] < "0" || text[i] > "9") revert MalformedBalance();
            number = 10 * number + (uint8(text[i]) & 15);
        }
        if (number >> 63 != 0) revert MalformedBalance();
        return uint64(number);
    }
}
