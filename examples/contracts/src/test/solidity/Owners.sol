// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {VM} from "./Vm.sol";

/// The accounts in the table of a `Machine`.
library Owners {
    bytes internal constant TABLE = "cash/";

    /// The addresses use every hexadecimal digit, and differ only in the last.
    /// @param number 0 to 9
    function account(uint256 number) internal pure returns (address) {
        return address(uint160(0x0009abcdef0123456789fedcba9876543210aabbc0 + number));
    }

    function key(bytes memory table, address owner) internal pure returns (bytes memory) {
        return bytes.concat(table, bytes(VM.toLowercase(VM.toString(owner))));
    }

    /// The bytes that `Counters` stores for a number.
    function value(uint256 amountGwei) internal pure returns (bytes memory) {
        return abi.encodePacked('"', VM.toString(amountGwei), '"');
    }
}
