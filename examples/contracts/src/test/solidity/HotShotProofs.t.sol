// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.39;

import {HotShotProofs} from "../../main/solidity/HotShotProofs.sol";
import {VM} from "./Vm.sol";

/// The proofs of hotshot-light are judged here as they are there. A Java test writes the vectors.
contract HotShotProofsTest {
    bytes32 private constant CLOSING = 0x1ad8f725fc257bb1feaee779b8b7014ce6b7d241fda70c23a3ebf235b1960471;

    string private json;
    string private vector;

    function setUp() public {
        json = VM.readFile("src/test/vectors/proofs.json");
    }

    function finalLeaf(bytes calldata leaf, bytes calldata proof, bytes32 blocks, uint64 until)
        external
        pure
        returns (uint64, bytes32)
    {
        return HotShotProofs.finalLeaf(leaf, proof, blocks, until);
    }

    function headerOf(bytes32 commitment, bytes calldata encoded) external pure returns (HotShotProofs.Header memory) {
        return HotShotProofs.headerOf(commitment, encoded);
    }

    function allOfNamespace(bytes calldata proof, bytes[] calldata transactions, bytes32 commitment)
        external
        pure
        returns (uint64)
    {
        return HotShotProofs.allOfNamespace(proof, transactions, commitment);
    }

    function transactionOf(bytes calldata proof, bytes calldata transaction, bytes32 commitment)
        external
        pure
        returns (uint64, uint32)
    {
        return HotShotProofs.transactionOf(proof, transaction, commitment);
    }

    function test_blocksBelowAFinalizedState() public {
        uint256 count;
        for (; _select("blocks", count); count++) {
            (bytes memory leaf, bytes32 blocks, uint64 until) =
                (_bytes("leaf"), _hash("blocks"), uint64(_number("until")));
            (uint64 height, bytes32 header) = this.finalLeaf(leaf, _bytes("proof"), blocks, until);
            VM.assertEq(height, _number("height"), "height");
            _assertHeader(header);
            for (uint256 i = 0; i < leaf.length; i++) {
                leaf[i] ^= 0x01;
                _assertJudged(abi.encodeCall(this.finalLeaf, (leaf, _bytes("proof"), blocks, until)), false);
                leaf[i] ^= 0x01;
            }
            bytes memory still = _bytes("stillRight");
            for (uint256 i = 0; i < still.length; i++) {
                _assertJudged(abi.encodeCall(this.finalLeaf, (leaf, _changed(i), blocks, until)), still[i] != 0);
            }
            _assertLengthMatters(abi.encodeCall(this.finalLeaf, (leaf, _longer(), blocks, until)));
        }
        VM.assertEq(count, 6, "vectors");
    }

    function test_allOfANamespaceOrNothing() public {
        uint256 count;
        for (; _select("namespaces", count); count++) {
            bytes[] memory all = VM.parseJsonBytesArray(json, string.concat(vector, "transactions"));
            bytes32 commitment = _hash("payloadCommitment");
            uint64 namespace = this.allOfNamespace(_bytes("proof"), all, commitment);
            VM.assertEq(namespace, _number("namespace"), "namespace");
            bytes memory still = _bytes("stillRight");
            for (uint256 i = 0; i < still.length; i++) {
                _assertJudged(abi.encodeCall(this.allOfNamespace, (_changed(i), all, commitment)), still[i] != 0);
            }
            _assertLengthMatters(abi.encodeCall(this.allOfNamespace, (_longer(), all, commitment)));
            _assertContentMatters(all, commitment, namespace);
        }
        VM.assertEq(count, 11, "vectors");
    }

    /// True entries, wrong claims of where they lie: nothing that is there can be shown to be absent.
    function test_absenceIsNotPutTogether() public {
        bytes32 commitment = VM.parseJsonBytes32(json, ".assembled.payloadCommitment");
        uint256[] memory asked = VM.parseJsonUintArray(json, ".assembled.asked");
        uint256 held;
        uint256 count;
        for (; _select("assembled.proofs", count); count++) {
            (bytes memory proof, bytes memory right) = (_bytes("proof"), _bytes("right"));
            for (uint256 i = 0; i < asked.length; i++) {
                proof[7] = bytes1(uint8(asked[i]));
                _assertJudged(abi.encodeCall(this.allOfNamespace, (proof, new bytes[](0), commitment)), right[i] != 0);
                if (right[i] != 0) held++;
            }
        }
        VM.assertTrue(count > 20 && held > 3, "vectors");
    }

    /// A payload commitment over an entry that lies about its transactions. No honest member votes for one.
    function test_entriesSpeakForTheirTransactions() public {
        bytes[] memory all = new bytes[](1);
        all[0] = abi.encodePacked(uint64(5), "a");
        bytes32 root = sha256(abi.encodePacked(uint8(0), all[0]));
        for (uint64 namespace = 5; namespace < 7; namespace++) {
            for (uint32 count = 1; count < 3; count++) {
                bytes memory entry = abi.encodePacked(namespace, count, root);
                bytes memory proof = abi.encodePacked(uint64(5), uint32(1), uint8(1), entry, uint32(0), uint32(0));
                bytes32 commitment = sha256(abi.encodePacked(uint8(0), entry));
                _assertJudged(
                    abi.encodeCall(this.allOfNamespace, (proof, all, commitment)), namespace == 5 && count == 1
                );
            }
        }
    }

    function test_numbersOutOfRangeAreRefused() public {
        bytes4 tooLarge = HotShotProofs.TooLarge.selector;
        VM.expectRevert(abi.encodeWithSelector(tooLarge, 1 << 31));
        this.transactionOf(abi.encodePacked(uint32(1 << 31)), "", 0);
        VM.expectRevert(abi.encodeWithSelector(tooLarge, 64));
        this.finalLeaf(new bytes(88), abi.encodePacked(uint32(64), new bytes(64 * 32)), 0, 1);
        VM.expectRevert(abi.encodeWithSelector(tooLarge, 3));
        this.allOfNamespace(abi.encodePacked(uint64(5), uint32(5), uint8(3)), new bytes[](0), 0);
    }

    function test_singleTransactions() public {
        uint256 count;
        for (; _select("transactions", count); count++) {
            (bytes memory transaction, bytes32 commitment) = (_bytes("transaction"), _hash("payloadCommitment"));
            (uint64 namespace, uint32 position) = this.transactionOf(_bytes("proof"), transaction, commitment);
            VM.assertEq(namespace, _number("namespace"), "namespace");
            VM.assertEq(position, _number("position"), "position");
            bytes memory still = _bytes("stillRight");
            for (uint256 i = 0; i < still.length; i++) {
                _assertJudged(abi.encodeCall(this.transactionOf, (_changed(i), transaction, commitment)), still[i] != 0);
            }
            _assertLengthMatters(abi.encodeCall(this.transactionOf, (_longer(), transaction, commitment)));
            transaction[0] ^= 0x01;
            VM.expectRevert(abi.encodeWithSelector(HotShotProofs.NotInNamespace.selector));
            this.transactionOf(_bytes("proof"), transaction, commitment);
        }
        VM.assertEq(count, 6, "vectors");
    }

    /// A leaf that closes an epoch is certified and on no chain, so it is refused wherever it comes.
    function test_theHeaderOfZerosIsRefused() public {
        bytes memory zeros = new bytes(116);
        VM.assertEq(sha256(abi.encodePacked("hotshot4j/header", uint8(0), zeros)), CLOSING, "its commitment");
        VM.expectRevert(abi.encodeWithSelector(HotShotProofs.ClosingLeaf.selector));
        this.headerOf(CLOSING, zeros);

        bytes memory leaf = bytes.concat(new bytes(56), CLOSING);
        bytes32 commitment = sha256(abi.encodePacked("hotshot4j/leaf", uint8(0), leaf));
        bytes32 root = sha256(abi.encodePacked(uint8(0), commitment));
        VM.expectRevert(abi.encodeWithSelector(HotShotProofs.ClosingLeaf.selector));
        this.finalLeaf(leaf, new bytes(4), root, 1);
        leaf[87] ^= 0x01;
        root = sha256(abi.encodePacked(uint8(0), sha256(abi.encodePacked("hotshot4j/leaf", uint8(0), leaf))));
        this.finalLeaf(leaf, new bytes(4), root, 1);
    }

    function testFuzz_anyBytesGiveAVerdict(bytes calldata proof, bytes[] calldata transactions, bytes32 commitment)
        public
    {
        _assertJudged(abi.encodeCall(this.finalLeaf, (new bytes(88), proof, commitment, 9)), false);
        _assertJudged(abi.encodeCall(this.allOfNamespace, (proof, transactions, commitment)), false);
        _assertJudged(abi.encodeCall(this.transactionOf, (proof, "12345678", commitment)), false);
    }

    function _assertHeader(bytes32 commitment) private {
        bytes memory encoded = _bytes("header");
        HotShotProofs.Header memory header = this.headerOf(commitment, encoded);
        VM.assertEq(header.payloadCommitment, _hash("payloadCommitment"), "payload commitment");
        VM.assertEq(header.payloadLength, _number("payloadLength"), "payload length");
        VM.assertEq(header.transactionCount, _number("transactionCount"), "transactions");
        VM.assertEq(header.timestampMillis, _number("timestampMillis"), "time");
        VM.assertEq(header.stateCommitment, _hash("stateCommitment"), "state commitment");
        for (uint256 i = 0; i < encoded.length; i++) {
            encoded[i] ^= 0x01;
            VM.expectRevert(abi.encodeWithSelector(HotShotProofs.WrongHeader.selector));
            this.headerOf(commitment, encoded);
            encoded[i] ^= 0x01;
        }
    }

    /// One transaction less, one more, another one.
    function _assertContentMatters(bytes[] memory all, bytes32 commitment, uint64 namespace) private {
        bytes[] memory others = new bytes[](all.length + 1);
        for (uint256 i = 0; i < all.length; i++) {
            others[i] = all[i];
        }
        others[all.length] = abi.encodePacked(namespace, "x");
        _assertContentRefused(others, commitment);
        if (all.length > 0) {
            others = new bytes[](all.length - 1);
            for (uint256 i = 0; i < others.length; i++) {
                others[i] = all[i];
            }
            _assertContentRefused(others, commitment);
            all[0][8] ^= 0x01;
            _assertContentRefused(all, commitment);
        }
    }

    function _assertContentRefused(bytes[] memory transactions, bytes32 commitment) private {
        VM.expectRevert(abi.encodeWithSelector(HotShotProofs.WrongTransactions.selector));
        this.allOfNamespace(_bytes("proof"), transactions, commitment);
    }

    function _assertLengthMatters(bytes memory call) private {
        (bool right, bytes memory reason) = address(this).call(call);
        VM.assertTrue(!right && bytes4(reason) == HotShotProofs.WrongLength.selector, "a byte too many");
    }

    /// Accepted as expected, and otherwise refused by one of the library's errors: never by a panic or without a word.
    function _assertJudged(bytes memory call, bool expected) private {
        (bool right, bytes memory reason) = address(this).call(call);
        bytes4 named = bytes4(reason);
        VM.assertTrue(
            right
                ? expected
                : !expected
                    && (named == HotShotProofs.WrongLength.selector
                        || named == HotShotProofs.TooLarge.selector
                        || named == HotShotProofs.NotBelow.selector
                        || named == HotShotProofs.NotInPayload.selector
                        || named == HotShotProofs.NotInNamespace.selector
                        || named == HotShotProofs.WrongTransactions.selector),
            "judged as by hotshot-light"
        );
    }

    function _select(string memory list, uint256 index) private returns (bool) {
        string memory element = string.concat(".", list, "[", VM.toString(index), "]");
        vector = string.concat(element, ".");
        return VM.keyExistsJson(json, element);
    }

    function _changed(uint256 index) private view returns (bytes memory proof) {
        proof = _bytes("proof");
        proof[index] ^= 0x01;
    }

    function _longer() private view returns (bytes memory) {
        return bytes.concat(_bytes("proof"), hex"00");
    }

    function _bytes(string memory key) private view returns (bytes memory) {
        return VM.parseJsonBytes(json, string.concat(vector, key));
    }

    function _hash(string memory key) private view returns (bytes32) {
        return VM.parseJsonBytes32(json, string.concat(vector, key));
    }

    function _number(string memory key) private view returns (uint256) {
        return VM.parseJsonUint(json, string.concat(vector, key));
    }
}
