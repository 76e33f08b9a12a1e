// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {SignedTransactions} from "../../main/solidity/SignedTransactions.sol";
import {VM} from "./Vm.sol";

/// Compares the reader with the one in Java, on the transactions that `ForgeTest` writes before it runs forge.
contract SignedTransactionsTest {
    string private constant VECTORS = "target/vectors/transactions.txt";

    function test_agreesWithJava() public view {
        uint256 count = 0;
        while (this.checkNext()) count++;
        VM.assertTrue(count > 1000, "too few transactions");
    }

    /// A line has a transaction. The next has its signer, recipient and value, or no bytes if it is invalid.
    function checkNext() external view returns (bool) {
        string memory line = VM.readLine(VECTORS);
        if (bytes(line).length == 0) return false;
        bytes memory expected = VM.parseBytes(VM.readLine(VECTORS));
        try this.read(VM.parseBytes(line)) returns (SignedTransactions.Transfer memory transfer) {
            VM.assertEq(keccak256(abi.encode(transfer)), keccak256(expected), line);
        } catch (bytes memory reason) {
            bytes4 selector = bytes4(reason);
            bool isNamed = selector == SignedTransactions.MalformedTransaction.selector
                || selector == SignedTransactions.UnsupportedType.selector
                || selector == SignedTransactions.InvalidTransactionSignature.selector;
            VM.assertTrue(expected.length == 0 && isNamed, line);
        }
        return true;
    }

    function read(bytes calldata transaction) external pure returns (SignedTransactions.Transfer memory) {
        return SignedTransactions.read(transaction);
    }
}
